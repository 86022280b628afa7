/** Runs the commands on two state directories. The sandboxes and the daemon are replaced. */
import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { rehearsalSteps } from '../../../../src/admin/procedures/rehearsal/host-steps.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import { success } from '../../../../src/core/base/result.ts';
import { productFile } from '../../../../src/io/system/product-files.ts';
import type { ReadinessFinding } from '../../../../src/protocol/readiness.ts';
import { readRehearsal } from '../../../../src/readiness/rehearsal/record.ts';
import type { Observation } from '../../../../src/readiness/rehearsal/script.ts';
import { fieldFacts, missingFrom, parseFacts } from '../../../compatibility/contract/facts.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { healthy } from '../../cli/fixtures.ts';
import { run } from '../../cli/run-command.ts';

const nodes = ['node1', 'node2'] as const;
type Node = (typeof nodes)[number];
const start: Observation = { resource: 'web', kind: 'start', subject: 'web.service', result: 'runs', isGood: true };
const crash: Observation = { ...start, result: 'does not start', isGood: false, output: 'no module' };
const newHost = () => ({ stateDir: temporaryDirectory(), observations: [start], findings: [] as ReadinessFinding[] });
let hosts: Record<Node, ReturnType<typeof newHost>>;
let status: object;

const stepsOn = (node: Node) => ({
  ...rehearsalSteps.on(hosts[node] as never),
  plan: async () => success({ units: [{ resource: 'web' }], doubts: {}, known: [] }),
  perform: async () => success({ kind: 'done', value: { observations: hosts[node].observations } }),
});
/** As in the daemon, the findings include those of the stored rehearsal. */
const reportOf = (node: Node) => {
  const stored = readRehearsal(hosts[node].stateDir, 'result').resources.filter((one) => one.node === node);
  return { node, checked: [], findings: [...hosts[node].findings, ...stored.flatMap(({ findings }) => findings)] };
};

vi.mock('../../../../src/client/connection.ts', () => ({
  ask: async (_: string, verb: string) =>
    success(verb === 'status' ? status : { nodes: nodes.map(reportOf), isCurrent: true }),
}));
vi.mock('../../../../src/cli/pairbeat/tasks/perform-task.ts', () => ({ findNodes: async () => success(nodes) }));
vi.mock('../../../../src/admin/procedures/runner/running-pair.ts', async (original) => ({
  ...(await original<object>()),
  runningPair: () => ({ nodes, directories: {}, on: stepsOn }),
}));
vi.mock('../../../../src/admin/procedures/runner/wait.ts', () => ({ checkOnline: async () => success(undefined) }));
vi.mock('../../../../src/admin/procedures/rolling/ready.ts', () => ({
  readModel: async () => success({ nodes: [], resources: [] }),
  servedOnlyBy: (_: unknown, node: string) => (node === 'node1' ? ['web'] : []),
}));

beforeEach(() => {
  hosts = { node1: newHost(), node2: newHost() };
  status = healthy;
  vi.spyOn(process as { getuid(): number }, 'getuid').mockReturnValue(0);
});

async function pairbeat(...words: string[]) {
  const { code, out, error } = await run((terminal) => runPairbeat(words, terminal, { version: '0' } as never));
  return { code, out, text: (out + error).replace(/\s+/g, ' ') };
}
const passed = () => nodes.map((node) => Object.keys(readRehearsal(hosts[node].stateDir, 'result').passedMs).sort());

describe('the time of the last pass', () => {
  it.each<ReadinessFinding>([
    { level: 'blocker', text: 'Port 80 is taken.' },
    { level: 'warning', text: 'A file differs.', differences: ['/etc/nginx/nginx.conf'] },
  ])('does not advance for a host with the finding "$text"', async (finding) => {
    hosts.node2.findings = [finding];
    const { text } = await pairbeat('rehearse');
    expect(passed()).toEqual([['node1'], ['node1']]);
    expect(text).toMatch(/does not count this as a pass for node2.*pairbeat readiness/);
  });

  it('advances despite a warning that concerns no takeover', async () => {
    hosts.node2.findings = [{ level: 'warning', text: 'A certificate expires soon.' }];
    expect((await pairbeat('rehearse')).text).not.toContain('does not count');
    expect(passed()).toEqual([nodes, nodes]);
  });

  it("advances with the first rehearsal after a repair of the rehearsal's own finding", async () => {
    hosts.node2.observations = [crash];
    await pairbeat('rehearse');
    expect(passed()).toEqual([['node1'], ['node1']]);
    hosts.node2.observations = [start];
    await pairbeat('rehearse');
    expect(passed()).toEqual([nodes, nodes]);
  });
});

it.each(nodes)('fails with the cause if %s cannot run a client test', async (node) => {
  const test: Observation = { kind: 'test', subject: 'the test login', result: 'passes', isGood: true };
  for (const host of Object.values(hosts)) host.observations = [start, test];
  hosts[node].observations = [start, { ...test, kind: 'refusal', isGood: false, output: 'it is not executable' }];
  const { code, text } = await pairbeat('rehearse');
  expect(text).toMatch(RegExp(`FAILED .* ${node} cannot run the test login.* it is not executable.* Correct the test`));
  expect([code, passed()[0]?.includes('node2')]).toEqual([1, false]);
});

it.each([
  ['in haresources mode', undefined, true],
  ['while automatic rehearsals are off', { isOn: false, passedMs: {} }, true],
  ['while they are on', { isOn: true, passedMs: {} }, false],
])('readiness --no-rehearsal %s', async (_, rehearsal, warns) => {
  status = { ...healthy, rehearsal };
  expect(/warning: .*--no-rehearsal/.test((await pairbeat('readiness', '--no-rehearsal')).text)).toBe(warns);
  expect(passed()).toEqual([[], []]);
});

it('keeps the fields of rehearse --json', async () => {
  const factsOf = async (...words: string[]) =>
    fieldFacts(words.slice(0, 2).join(' '), JSON.parse((await pairbeat(...words, '--json')).out));
  const facts = [...(await factsOf('rehearse')), ...(await factsOf('rehearse', '--automatic', 'on'))];
  for (const node of ['node2', 'node1'] as const) {
    hosts[node].observations = [crash];
    facts.push(...(await factsOf('rehearse')));
  }
  const frozen = parseFacts(readFileSync(productFile('test/support/data/samples/rehearse.facts'), 'utf8'));
  expect(frozen).not.toEqual([]);
  expect(missingFrom(facts, frozen)).toEqual([]);
});
