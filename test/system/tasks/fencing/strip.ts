/** Two mocked power strips for the stock agent `fence_eps`. At first, node1 has outlet 01 of the first, and node2 outlet 02. */
import assert from 'node:assert/strict';
import { devicePassword } from '../../../support/fence-devices/mocks.ts';
import { StripMock } from '../../../support/fence-devices/strip-mock.ts';
import type { AnyHost, AnySite } from '../../hosts/any-host.ts';
import { clientAddress } from '../../hosts/network.ts';
import { until } from '../../units/pair.ts';
import { isProtected } from '../pair.ts';

export const stripPackages = ['fence-agents-eps'];

/** The agent ignores `ipport`. */
export const stripAddresses = [`${clientAddress}:8081`, `${clientAddress}:8082`] as const;
const ownOutlets = [`ip=${stripAddresses[0]}`, 'node1:plug=01', 'node2:plug=02'];

export async function startStrip({ hosts }: AnySite): Promise<StripMock> {
  const mock = new StripMock();
  for (const strip of [1, 2]) await mock.serve(strip, clientAddress, 8080 + strip);
  mock.wire({ '1/01': hosts[0], '1/02': hosts[1] });
  for (const host of hosts) await host.write('/root/strip-password', `${devicePassword}\n`, 0o600);
  return mock;
}

export const stripCommand = (parameters: readonly string[] = ownOutlets): string[] => [
  ...['pairbeat', 'add', 'fencing', 'eps', ...parameters],
  ...['--user', 'admin', '--password-file', '/root/strip-password', '--reset', '--yes'],
];

/** Returns what the command has printed, also after the boot of its host. */
export async function runToEnd(host: AnyHost, argv: readonly string[]): Promise<string> {
  const bootId = ['cat', '/proc/sys/kernel/random/boot_id'];
  const before = await host.must(bootId);
  const { stdout, stderr } = await host.run(argv, { timeoutMs: 600_000 });
  if ((await host.run(bootId)).stdout === before) return stdout + stderr;
  // A failed disk also shows no record, so the host itself must answer.
  const idle = 'test ! -e /var/lib/heartbeat/procedure.json && ! systemctl is-active pairbeat-resume';
  await until('the task has ended', async () => (await host.run(['sh', '-c', idle])).code === 0);
  return stdout + stderr + (await host.must(['journalctl', '-b', '-o', 'cat', '-u', 'pairbeat-resume']));
}

/** Adds the strip from node1, which resets node2 and then node1. The services end on node2. */
export async function addStripAgent({ hosts: [node1] }: AnySite, parameters?: readonly string[]): Promise<string> {
  const output = await runToEnd(node1, stripCommand(parameters));
  assert.match(output.replace(/\s+/g, ' '), /Each node has cut the power of its peer/);
  await isProtected(node1);
  return output;
}
