/** Two machines for `pairbeat init`, with real directories, and with systemd, the firewall and the network in memory. */
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ipaddr from 'ipaddr.js';
import type { Argv } from '../../../../../src/admin/firewall.ts';
import type { HostNetworks } from '../../../../../src/admin/procedures/init/host.ts';
import { type LocalHost, localHost } from '../../../../../src/admin/procedures/init/local-host.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';
import type { LinkTestLink, LinkTestReport } from '../../../../../src/protocol/link-test.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

/** Each entry is `DEVICE IP/PREFIX`. The first device has the default route. */
export function networksOf(name: string, ...entries: string[]): HostNetworks {
  const addresses = entries.map((entry) => {
    const [device = '', ip = '', prefix] = entry.split(/[ /]/);
    return { device, ip, prefix: Number(prefix), isUsable: true };
  });
  const routes = addresses.map(({ device, ip, prefix }) => {
    const network = ipaddr[ip.includes(':') ? 'IPv6' : 'IPv4'].networkAddressFromCIDR(`${ip}/${prefix}`);
    return { device, ip: network.toString(), prefix, viaGateway: false };
  });
  return {
    name,
    addresses,
    routes: [...routes, { device: addresses[0]!.device, ip: '0.0.0.0', prefix: 0, viaGateway: true }],
  };
}

export function reportOf(changes: Partial<LinkTestLink> = {}): LinkTestReport {
  const counts = { sent: 30, reached: 30, answered: 30, late: 0, heard: 15, expected: 15 };
  const link = {
    link: 'ucast/eth0/x',
    device: 'eth0',
    ...counts,
    roundTripMs: { least: 1, median: 1, most: 1 },
    ...changes,
  };
  return {
    node: 'alpha',
    peer: 'beta',
    product: 'pairbeat',
    durationMs: 3000,
    keepaliveMs: 200,
    deadtimeMs: 2000,
    links: [link],
  };
}

export class FakeMachine {
  readonly root = temporaryDirectory();
  readonly units: Record<string, { isEnabled: boolean; isActive: boolean; triggeredBy?: string; type?: string }> = {
    'heartbeat.service': { isEnabled: true, isActive: false },
    'nginx.service': { isEnabled: true, isActive: true },
  };
  isPortOpen = false;
  isAddressInUse = (): boolean => false;
  /** Sees each command first, and makes it fail by returning true. */
  refuses = (_command: string): boolean => false;
  networks: HostNetworks;

  constructor(name: string, ip: string) {
    this.networks = networksOf(name, `eth0 ${ip}/24`);
  }

  read(path: string): string {
    return readFileSync(join(this.root, path), 'utf8');
  }

  write(path: string, text: string): void {
    mkdirSync(join(this.root, path, '..'), { recursive: true });
    writeFileSync(join(this.root, path), text);
  }

  state(): unknown {
    const paths = readdirSync(this.root, { recursive: true, encoding: 'utf8' }).sort();
    const files = paths.map((path) => [path, statSync(join(this.root, path)).isFile() && this.read(path)]);
    return structuredClone({ files, units: this.units, isPortOpen: this.isPortOpen });
  }

  reboot(): void {
    for (const unit of Object.values(this.units)) unit.isActive = unit.isEnabled;
    if (!existsSync(join(this.root, 'ha.d/ha.cf'))) this.units['heartbeat.service']!.isActive = false;
  }

  open(create: typeof localHost = localHost): LocalHost {
    const at = (name: string): string => join(this.root, name);
    const block = { firewall: 'ufw', port: 694, open: [['ufw', 'allow']], undo: [['ufw', 'delete']] } as const;
    return create({
      places: { haDir: at('ha.d'), stateDir: at('state'), runDir: at('run'), unitDir: at('units') },
      node: this.networks.name,
      hasSystemd: true,
      run: async (argv) => this.#run(argv),
      network: {
        networks: async () => success(this.networks),
        findBlocks: async () => success(this.isPortOpen ? [] : [block]),
        checkAddress: async () => (this.isAddressInUse() ? failure('init-address-in-use') : success(undefined)),
        testLinks: async () => (this.isPortOpen ? success(reportOf()) : failure('link-test-nobody')),
      },
    });
  }

  #run(argv: Argv): Result<string> {
    const [program, verb] = argv;
    if (this.refuses(argv.join(' '))) return failure('init-command-failed', { command: argv.join(' ') });
    if (program === 'ufw') this.isPortOpen = verb === 'allow';
    const id = argv.at(-1)!.replace(/(\.service|(?<!\.(socket|timer)))$/, '.service');
    const unit = this.units[id];
    if (verb === 'show')
      return success(
        `Id=${id}\nType=${unit?.type ?? 'simple'}\nRemainAfterExit=yes\nTriggeredBy=${unit?.triggeredBy ?? ''}\nLoadState=${unit ? 'loaded' : 'not-found'}\nActiveState=${unit?.isActive ? 'active' : 'inactive'}`,
      );
    if (unit && (verb === 'enable' || verb === 'disable')) unit.isEnabled = verb === 'enable';
    if (unit && (verb === 'start' || verb === 'stop')) unit.isActive = verb === 'start';
    if (verb === 'start' && id === 'heartbeat.service')
      for (const path of ['state/hb_uuid', 'run/pid']) this.write(path, '1');
    return success(unit?.isEnabled ? 'enabled' : '');
  }
}
