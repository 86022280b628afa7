/**
 * Helpers for the CLUSTERIP lab tests: start servers on both nodes, run clients, and evaluate which server answered.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { eventually, expectEqual, expectTrue } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import type { Machine } from '../../../../src/demo/lab/machine.ts';
import type { Pair } from '../../../../src/demo/lab/pair.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import type { LoadReport } from './shares-main.ts';

const main = fileURLToPath(new URL('./shares-main.js', import.meta.url));

/** 200 unused addresses of the service network. */
export const clientAddresses: readonly string[] = Array.from({ length: 244 }, (_, at) => at + 10)
  .filter((last) => ![100, 200, 201].includes(last))
  .slice(0, 200)
  .map((last) => `192.168.1.${last}`);

export const clientAddresses6: readonly string[] = Array.from({ length: 100 }, (_, at) => `fd00:1::a:${at + 1}`);

export async function giveAddresses(client: Machine, addresses: readonly string[]): Promise<void> {
  const lines = addresses.map((address) =>
    address.includes(':') ? `address add ${address}/64 dev eth0 nodad` : `address add ${address}/24 dev eth0`,
  );
  const done = await client.exec(['ip', '-batch', '-'], { input: `${lines.join('\n')}\n` });
  expectEqual([done.code, done.stderr], [0, ''], 'the client has its addresses');
}

/** Starts a server on each node. With CLUSTERIP they run on both nodes all the time. */
export async function serve(hosts: readonly Host[], address: string): Promise<void> {
  for (const host of hosts) {
    const server = await host.spawn([process.execPath, main, 'serve', address, host.name]);
    await eventually(
      'a server has the address',
      () => server.output(),
      (text) => text.includes('bound'),
    );
  }
}

export const rulesOf = async (host: Host): Promise<string> =>
  (await host.exec(['nft', '--stateless', 'list', 'ruleset'])).stdout;

/** Waits until each node has found its peer on the network. Until then, the director answers every client itself. */
export async function knowEachOther(hosts: readonly Host[]): Promise<void> {
  for (const host of hosts)
    await eventually(
      `the rules of ${host.name} know the other node`,
      () => rulesOf(host),
      (text) => text.includes('dup to'),
    );
}

export interface Load {
  end(): Promise<LoadReport>;
}

export function startLoad(client: Machine, address: string, rate: number, addresses: readonly string[]): Load {
  const namespaces = ['--target', String(client.pid), '--net', '--mount', '--pid', '--uts', '--ipc'];
  const argv = ['--', process.execPath, main, 'load', address, String(rate), ...addresses];
  const child = spawn('nsenter', [...namespaces, ...argv], { stdio: ['pipe', 'pipe', 'inherit'] });
  let output = '';
  child.stdout.on('data', (chunk) => {
    output += chunk;
  });
  return {
    async end() {
      child.stdin.end();
      await once(child, 'close');
      return JSON.parse(output) as LoadReport;
    },
  };
}

export const holdConnections = (client: Machine, address: string, addresses: readonly string[]) =>
  client.spawn([process.execPath, main, 'hold', address, ...addresses]);

export function expectOnce(report: LoadReport, sentence: string): void {
  const { connections, datagrams } = report;
  expectTrue(datagrams.asked > 0 && connections.asked > 0, `${sentence}: something was asked`, report);
  expectEqual(datagrams.twice, 0, `${sentence}: datagrams answered twice`);
  expectEqual(datagrams.asked - datagrams.answered, 0, `${sentence}: datagrams without an answer`);
  expectEqual(connections.failed, [], `${sentence}: connections refused`);
}

/** Groups the clients by the server that answered them, and checks that no client was answered by both. */
export function halves(report: LoadReport): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const [client, servers] of Object.entries(report.servers)) {
    expectEqual(servers.length, 1, `servers that answered ${client}`);
    counts[servers[0]!] = (counts[servers[0]!] ?? 0) + 1;
  }
  return counts;
}

/** Returns the node of each part from a status report, such as `{ director: 'node1', 1: 'node1', 2: 'node2' }`. */
export function holdersOf(status: StatusReport | undefined, address: string): Record<string, string> {
  const parts = (status?.groups ?? []).filter(({ key }) => key.startsWith(`${address}#`));
  return Object.fromEntries(
    parts.map(({ key, holdings }) => [
      key.slice(address.length + 1),
      Object.entries(holdings)
        .filter(([, word]) => word === 'running')
        .map(([node]) => node)
        .join(' '),
    ]),
  );
}

export const allHeld = (
  pair: Pair,
  host: Host,
  address: string,
  sentence: string,
  pleases: (holders: string[]) => boolean,
) =>
  eventually(
    sentence,
    async () => holdersOf(await pair.status(host), address),
    (holders) => Object.keys(holders).length > 0 && pleases(Object.values(holders)),
  );
