/** The host steps of `pairbeat add fencing AGENT`, with an agent whose outlets are files. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type AgentSteps, agentSteps } from '../../../../../src/admin/procedures/fencing/agent/host-steps.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { nodeName } from '../../../../../src/core/base/types.ts';
import { createFencer } from '../../../../../src/io/fencing/fencer.ts';

vi.mock('../../../../../src/client/connection.ts', () => ({
  ask: async () => success({ cluster: { nodes: [{ online: true }, { online: false }] } }),
}));

const script = (on: string): string => `#!/bin/sh
cd "$(dirname "$0")/.."
while IFS== read -r name value; do case $name in action) action=$value;; plug) plug=$value;; token) token=$value;; esac; done
[ $action = metadata ] && exec echo '<resource-agent><action name="off"/><action name="status"/><action name="on" ${on}/>'
[ "$token" = s3cret ] && [ $plug != broken ] || { echo "Failed: $token is refused" >&2; exit 1; }
case $action in status) [ ! -e off$plug ] || exit 2; exit;; off) : >off$plug;; on) rm -f off$plug;; esac
echo $plug $action >>log
`;

let haDir: string;
let steps: AgentSteps;
const id = '0123abcd';
const tokenFile = (): string => join(haDir, 'fencing', id, 'node2/token');
const switched = (): string[] => readFileSync(join(haDir, 'log'), 'utf8').trim().split('\n');
const feed = (...plugs: string[]) => ({
  ...{ id, agent: 'fence_files', node: 'node2' },
  supplies: plugs.map((plug) => ({ plug, token: `file:${tokenFile()}` })),
});

beforeEach(async () => {
  haDir = mkdtempSync(join(tmpdir(), 'fence-agent-'));
  mkdirSync(join(haDir, 'stonith'));
  writeFileSync(join(haDir, 'stonith/fence_files'), script(''), { mode: 0o755 });
  writeFileSync(join(haDir, 'stonith/fence_disks'), script('automatic="1"'), { mode: 0o755 });
  steps = agentSteps.on({ node: 'node1', haDir, runDir: haDir, stateDir: haDir, logDir: haDir });
  await steps.store({ id, secrets: { node2: { token: 's3cret' } } });
});
afterEach(() => rmSync(haDir, { recursive: true }));

it('gives the agent a secret that only its owner can read, and masks it in an error', async () => {
  expect(statSync(tokenFile()).mode & 0o777).toBe(0o600);
  expect(await steps.examine(feed('1'))).toMatchObject({ ok: true });
  expect(JSON.stringify(await steps.examine(feed('broken')))).toContain('Failed: ****** is refused');
});

it("lets the daemon's fencer read the stored secret, and name its file if that is missing", async () => {
  const parameters = { form: 'named', values: feed('1').supplies[0]! } as const;
  const fencer = createFencer({
    ...{ nowMs: () => performance.now(), haDir: () => haDir, toolsDir: () => haDir, secretsDir: haDir },
    devices: () => [{ name: 'strip', type: 'fence_files', kind: 'agent', parameters }],
    marker: 'test',
    log: () => undefined,
  });
  const probe = { device: 'strip', target: nodeName('node2'), timeoutMs: 60_000, power: true } as const;
  expect(await fencer.probe(probe)).toMatchObject({ power: 'on' });
  rmSync(tokenFile());
  expect(await fencer.probe(probe)).toMatchObject({ ok: false, detail: expect.stringContaining('node2/token') });
});

it('reads no secret outside the folder of the configuration', async () => {
  const foreign = join(haDir, 'other/fencing', id, 'node2');
  mkdirSync(foreign, { recursive: true });
  writeFileSync(join(foreign, 'token'), 's3cret');
  const supplies = [{ plug: '1', token: `file:${foreign}/token` }];
  expect(await steps.examine({ ...feed(), supplies })).toMatchObject({ problem: { code: 'fencing-device-unusable' } });
});

it('refuses an outlet that is off while its node runs', async () => {
  writeFileSync(join(haDir, 'off2'), '');
  expect(await steps.examine(feed('1', '2'))).toMatchObject({ problem: { code: 'fencing-reported-off' } });
});

it('has both outlets off before it switches one on', async () => {
  expect(await steps.cycle(feed('1', '2'))).toMatchObject({ ok: true });
  expect(switched()).toEqual(['1 off', '2 off', '1 on', '2 on']);
});

it('switches the outlets on when the peer is lost', async () => {
  await steps.restore(feed('1', '2'));
  expect(switched()).toEqual(['1 on', '2 on']);
});

it('switches nothing once the command has undone its changes', async () => {
  await steps.restore({ ...feed('1'), id: 'ffffffff' });
  expect(switched).toThrow(/ENOENT/);
});

it('refuses an agent that fences storage', async () => {
  expect(await steps.describe({ agent: 'fence_files' })).toMatchObject({ ok: true });
  expect(await steps.describe({ agent: 'fence_disks' })).toMatchObject({
    problem: { code: 'fencing-agent-unsuitable' },
  });
});

it.each([
  ['fence_no_such', 'fence-agents-no-such'],
  ['fence_no_tripplite_snmp', 'fence-agents-no-apc-snmp'],
])('names the package of the missing %s', async (agent, name) => {
  expect(await steps.describe({ agent })).toMatchObject({ problem: { fields: { package: name } } });
});
