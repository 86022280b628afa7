/** Tests `pairbeat demo` from the packed files, as a user without root. Run `npm run build` first. */
import { once } from 'node:events';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { findCommand } from '../../../src/demo/lab/enter.ts';
import { eventually } from '../../../src/demo/lab/expect.ts';
import type { ResourceOnNode } from '../../../src/protocol/cluster-model.ts';
import { ability, publicNode, succeeds } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { Installation, ordinaryUser, type RunningDemo } from './running-demo.ts';

const userNamespaces = ability('user namespaces for an ordinary user, and ip (Debian package iproute2)', () =>
  succeeds(
    'unshare',
    [
      ...'--user --map-root-user --net --mount --pid --fork --mount-proc'.split(' '),
      findCommand('ip') ?? 'ip',
      ...'link add try type bridge'.split(' '),
    ],
    ordinaryUser,
  ),
);

let installation: Installation;
beforeEach(() => {
  installation = new Installation();
});
afterEach(() => installation.remove());

const nothingIsLeft = () =>
  eventually(
    'nothing is left',
    () => installation.leftovers(),
    (left) => left.length === 0,
  );

/** No node may lose its peer only because the machine is busy. */
const patientTimers = ['--timers', '500/8000'];
const noNamespaces = { PAIRBEAT_LAB_USE: 'nothing' };

it.each([
  ['in namespaces', {}],
  ['without namespaces', noNamespaces],
])('names a fault of the passive host and refuses a move before the power cut, %s', async (_name, environment) => {
  const isPretended = environment === noNamespaces;
  needs(publicNode, ...(isPretended ? [] : [userNamespaces]));
  const { code, output } = await installation.play(patientTimers, environment);
  const steps = [
    'The keepalive is 500 ms and the deadtime 8000 ms, but "pairbeat init" sets 500 ms and 2000 ms',
    'node1# pairbeat status .*CANNOT FAIL OVER Failover: .* - If node1 fails, node2 cannot serve website: .*unknown directive "lisen"',
    'node1# pairbeat move node2 pairbeat move: service cannot move to node2',
    'node1# pairbeat readiness',
    'node1 loses its power',
    'node1# pairbeat move node1 .*service: on node1',
    'node1# pairbeat standby node1 .*service: on node2',
    'node1# pairbeat online node1 .*node1 may run resources again',
  ];
  expect(output.replace(/\s+/g, ' ')).toMatch(new RegExp(steps.join('.*')));
  expect(output.includes('PRETENDED')).toBe(isPretended);
  expect(code).toBe(0);
  await nothingIsLeft();
});

it("prints the moves by Heartbeat's verbs as JSON in haresources mode", async () => {
  needs(publicNode, userNamespaces);
  const { code, output } = await installation.play(['--mode', 'haresources', '--json', ...patientTimers]);
  const outageMs = expect.any(Number);
  expect(JSON.parse(output).scenes).toEqual([
    { title: 'crash of the owner', from: 'node1', to: 'node2', outageMs },
    { title: 'failback', from: 'node2', to: 'node1', outageMs },
    { title: 'hb_standby on node1', from: 'node1', to: 'node2', outageMs },
    { title: 'hb_takeover local on node1', from: 'node2', to: 'node1', outageMs },
  ]);
  expect(code).toBe(0);
});

/** Waits until the web server on node2 is as `holds` demands. */
const websiteOnNode2 = (demo: RunningDemo, sentence: string, holds: (on: ResourceOnNode) => boolean) =>
  eventually(
    sentence,
    async () => (await demo.view()).own.status?.cluster?.resources.find(({ id }) => id === 'website')?.on['node2'],
    (on) => on !== undefined && holds(on),
    undefined,
    200,
  );

it.each([
  ['in namespaces', 'crm', {}],
  ['without namespaces', 'haresources', noNamespaces],
])('has buttons that make and repair a fault of the passive host, %s', async (_name, mode, environment) => {
  needs(publicNode, ...(environment === noNamespaces ? [] : [userNamespaces]));
  const demo = await installation.startWeb(['--mode', mode, ...patientTimers], environment);
  await demo.answersFrom('node1');
  await demo.press('break-configuration-node2');
  await websiteOnNode2(demo, 'the status names the fault', ({ unready = '' }) => unready.includes('"lisen"'));
  await demo.press('repair-configuration-node2');
  await websiteOnNode2(demo, 'the finding ends', ({ unready }) => unready === undefined);

  await demo.press('break-configuration-node2');
  await demo.press('pull-node1');
  await websiteOnNode2(demo, 'the same fault fails the start', (on) => on.state === 'failed' || on.failCount > 0);
});

it('fails over, obeys an action of the page, and leaves nothing after kill -9', async () => {
  needs(publicNode, userNamespaces);
  // These variables would lead the page's commands to another pair.
  const demo = await installation.startWeb(patientTimers, {
    CIB_file: '/nonexistent',
    PAIRBEAT_RUN_DIR: '/nonexistent',
  });
  expect(demo.start).toMatchObject({ mode: 'crm', url: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+\/$/) });
  expect(demo.start.pretended).toBeUndefined();
  await demo.answersFrom('node1');
  await expect(demo.press('restore-node1')).rejects.toThrow('demo-button-failed');

  await demo.press('pull-node1');
  const view = (await demo.answersFrom('node2')).demo!;
  // A busy machine may lose a later request too, and that is then the last outage.
  const [last, first] = [
    view.answers.findLast(({ node }) => node === 'node1')!,
    view.answers.find(({ node }) => node === 'node2')!,
  ];
  expect(first.atMs - last.atMs).toBeGreaterThan(1000);
  const lostAt = view.answers.findLastIndex(({ node }, at) => !node && view.answers[at + 1]?.node);
  const [before, after] = [view.answers.slice(0, lostAt).findLast(({ node }) => node)!, view.answers[lostAt + 1]!].map(
    ({ atMs, delayMs = 0 }) => atMs + delayMs,
  );
  expect(view.lastOutageMs).toBe(Math.max(0, Math.round(after! - before!)));
  expect(view.buttons.map(({ id }) => id)).toContain('restore-node1');

  await demo.act({ kind: 'standby', node: 'node2', isOn: true });
  await demo.answersFrom(undefined);

  expect(installation.leftovers()).not.toEqual([]);
  demo.child.kill('SIGKILL');
  await nothingIsLeft();
});

it.each([
  ['Ctrl-C', 'SIGINT', 0],
  ['kill -9', 'SIGKILL', null],
] as const)('says what is pretended without namespaces, and leaves nothing after %s', async (_name, signal, code) => {
  needs(publicNode);
  const demo = await installation.startWeb(['--mode', 'haresources', ...patientTimers], noNamespaces);
  expect(demo.start.pretended).toBeDefined();
  expect((await demo.answersFrom('node1')).demo?.address).toContain('PRETENDED');
  expect(installation.leftovers()).not.toEqual([]);
  process.kill(-demo.child.pid!, signal);
  expect((await once(demo.child, 'exit'))[0]).toBe(code);
  await nothingIsLeft();
});
