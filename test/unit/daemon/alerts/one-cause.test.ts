/** Counts what a recipient gets from both nodes together. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { nodeName } from '../../../../src/core/base/types.ts';
import { Activity } from '../../../../src/daemon/activity.ts';
import { type Alerts, createAlerts } from '../../../../src/daemon/alerts/alerts.ts';
import * as delivery from '../../../../src/daemon/alerts/delivery.ts';
import type { Alert } from '../../../../src/protocol/alerts.ts';
import type { Verdict } from '../../../../src/protocol/cluster-model.ts';
import { configurationWith, memoryDisk } from './alerts-fixture.ts';

vi.mock('../../../../src/daemon/alerts/delivery.ts', { spy: true });
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const verdictOf = (...codes: string[]): Verdict => ({
  state: codes.length === 0 ? 'ok' : 'degraded',
  canFailOver: !codes.some((code) => code.startsWith('survival')),
  reasons: codes.map((code) => ({ state: 'degraded', code, text: code, advice: '' })),
});

async function pairOf(names: readonly string[], withoutServer = '', disks = names.map(() => memoryDisk())) {
  const got = { mail: [] as string[], webhook: [] as string[] };
  vi.mocked(delivery.attemptDelivery).mockImplementation(async ({ configuration }, { kind }, { alert }) => {
    if (configuration().localNode === withoutServer) return { outcome: 'failed', reason: 'refused' };
    got[kind].push(alert.text);
    return { outcome: 'delivered' };
  });
  const configuration = configurationWith('alert_mail ops@example.com\nalert_webhook https://chat.example.com/a\n');
  const activity = new Activity();
  const members = names.map((name) => ({ name, online: true, standby: false, maintenance: false }));
  let verdict = verdictOf();
  const nodes: Alerts[] = names.map((name, at) =>
    createAlerts({
      ...{ activity, runDir: '', disk: disks[at]!, nowMs: Date.now, host: { runHook() {} }, log: { write() {} } },
      configuration: () => ({ ...configuration, localNode: nodeName(name) }),
      model: () => ({ nodes: members, resources: [], verdict }),
      toPeer: (message) => void nodes[1 - at]?.receive(message),
    }),
  );
  for (const node of nodes) await node.open();
  function change(...codes: string[]): void {
    verdict = verdictOf(...codes);
    activity.noteChange();
  }
  async function hold(...codes: string[]): Promise<void> {
    change(...codes);
    await vi.advanceTimersByTimeAsync(40_000);
  }
  return { got, hold, change, disks, first: nodes[0]! };
}

const runs = (group: string): Alert => ({ kind: 'group', node: 'node2', group, text: `${group} runs` });
const lost: Alert = { kind: 'node', node: 'node1', state: 'lost', text: 'lost' };
const fenced: Alert = { kind: 'fencing', node: 'node1', action: 'off', succeeded: true, text: 'fenced' };

it('a power cut gives one mail, and a webhook keeps each event', async () => {
  const { got, hold, first } = await pairOf(['node2']);
  for (const alert of [lost, fenced, runs('ip'), runs('web')]) first.send(alert);
  await hold('survival-alone');
  expect(got.mail).toEqual(['lost; fenced; ip runs; web runs; the cluster cannot fail over: survival-alone']);
  expect(got.webhook).toHaveLength(5);
});

it('a verdict carries the events of its incident for the body of the mail', async () => {
  const { hold, first } = await pairOf(['node2']);
  const lastMail = () => vi.mocked(delivery.attemptDelivery).mock.calls.findLast(([, { kind }]) => kind === 'mail')![2];
  for (const alert of [lost, fenced, runs('web')]) first.send(alert);
  await hold('survival-alone');
  expect(lastMail().alert).toMatchObject({ kind: 'verdict', incident: 'lost; fenced; web runs' });
  await hold('link');
  expect(lastMail().alert).not.toHaveProperty('incident');
});

it.each(['', 'node1', 'node2'])('each finding is sent once, and so is its end (no server: %s)', async (node) => {
  const { got, hold } = await pairOf(['node1', 'node2'], node);
  for (const codes of [['link'], ['link', 'agent-finding'], ['link', 'agent-finding'], ['link'], []])
    await hold(...codes);
  expect(got.mail).toEqual([
    'the cluster is degraded: link',
    'the cluster is degraded: agent-finding link',
    'resolved: agent-finding But the cluster is degraded: link',
    'the cluster is healthy again',
  ]);
  expect(got.webhook).toEqual(got.mail);
});

it('neither a retry nor the expiry of a fail count gives another mail', async () => {
  const { got, hold, first } = await pairOf(['node1', 'node2']);
  for (const code of ['survival-refused', 'survival-refused', 'earlier-start-failed']) {
    first.send({
      kind: 'resource',
      node: 'node1',
      resource: 'web',
      task: 'start',
      outcome: 'failed',
      exitCode: 1,
      tookMs: 1,
      text: 'failed',
    });
    first.send(runs('ip'));
    await hold(code);
  }
  expect(got.mail).toEqual(['failed; ip runs; the cluster cannot fail over: survival-refused']);
  expect(got.webhook.filter((text) => text === 'failed')).toHaveLength(1);
});

it('a mail waits neither after a failed fencing nor beyond a restart', async () => {
  const { got, first } = await pairOf(['node2']);
  for (const alert of [lost, { ...fenced, succeeded: false, text: 'not fenced' }, runs('ip')]) first.send(alert);
  await first.save();
  await vi.advanceTimersByTimeAsync(1);
  expect(got.mail).toEqual(['lost; not fenced', 'ip runs']);
});

it.each([
  [1500, ['lost; fenced']],
  [10_000, []],
])('after a crash at %i ms, the next daemon mails what was still collected', async (afterMs, mails) => {
  const { first, disks } = await pairOf(['node2']);
  for (const alert of [lost, fenced]) first.send(alert);
  await vi.advanceTimersByTimeAsync(afterMs);
  vi.clearAllTimers();
  const { got, hold } = await pairOf(['node2'], '', disks);
  await hold();
  expect(got).toEqual({ mail: mails, webhook: [] });
});

it('a verdict that waits for the peer survives a crash', async () => {
  const { change, disks } = await pairOf(['node1', 'node2'], 'node1');
  change('link');
  await vi.advanceTimersByTimeAsync(22_000);
  vi.clearAllTimers();
  const { got, hold } = await pairOf(['node2'], '', disks.slice(1));
  await hold('link');
  expect(got).toEqual({ mail: ['the cluster is degraded: link'], webhook: ['the cluster is degraded: link'] });
});

it('a mail waits at most 30 s for a verdict that keeps changing', async () => {
  const { got, change, first } = await pairOf(['node2']);
  first.send(lost);
  for (const code of ['link', 'survival-alone', 'link']) {
    change(code);
    await vi.advanceTimersByTimeAsync(10_000);
  }
  expect(got.mail).toEqual(['lost']);
});
