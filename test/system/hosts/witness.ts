/** A real witness server with TLS at the client's address, and the commands that add it to a node. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { WitnessConfiguration } from '../../../src/core/config/runtime/witness.ts';
import type { WitnessServer } from '../../unit/io/witness/witness-server.ts';
import { startServer, type WitnessKind } from '../lab/witness/server.ts';
import type { AnyHost, AnySite } from './any-host.ts';
import { must } from './commands.ts';
import { clientAddress } from './network.ts';

interface Command {
  readonly argv: readonly string[];
  readonly input?: string;
}

export interface SiteWitness {
  readonly server: WitnessServer;
  /** The hosts have no ssh, so each command changes one node. */
  readonly add: Command;
  readonly remove: Command;
  readonly cutFrom: (host: AnyHost) => Promise<void>;
  readonly reconnect: () => Promise<void>;
}

export async function startSiteWitness(site: AnySite, kind: WitnessKind): Promise<SiteWitness> {
  const server = await startServer(kind, clientAddress);
  const configuration = await server.configurationFor('pair');
  const port = configuration.addresses[0]!.split(':').at(-1)!;
  return {
    server,
    add: addCommand(site, configuration),
    remove: { argv: ['pairbeat', 'witness', 'remove', '--local'] },
    cutFrom: (host) => cut(port, host),
    reconnect: () => cut(port, undefined),
  };
}

function addCommand(site: AnySite, { kind, addresses, name, credentialsDirectory }: WitnessConfiguration): Command {
  const fileOf = (fileName: string): string => join(credentialsDirectory, fileName);
  const files = ['ca', 'cert', 'key'].flatMap((option) => [`--${option}`, site.share(fileOf(`${option}.pem`))]);
  const argv = ['pairbeat', 'witness', 'add', kind, ...addresses, '--name', name, '--local', ...files];
  if (!existsSync(fileOf('user'))) return { argv };
  const [user = '', password = ''] = readFileSync(fileOf('user'), 'utf8').split(':');
  return { argv: [...argv, '--user', user, '--password-file', '-'], input: password };
}

/** Drops the packets from the host to the server's port, or passes all again if there is no host. */
async function cut(port: string, host: AnyHost | undefined): Promise<void> {
  const rule = `ip saddr ${host?.address} tcp dport ${port} drop`;
  const table = `table ip witness { chain input { type filter hook input priority 0; ${rule}; }; }\n`;
  await must(['nft', '-f', '-'], { input: `table ip witness\ndelete table ip witness\n${host ? table : ''}` });
}
