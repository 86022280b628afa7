/** Tests the rollback of `commit --confirm` on a virtual pair, when others commit before the deadline. */
import '../../compatibility/differential/virtual/mocks.ts';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { NodeName } from '../../compatibility/differential/story.ts';
import { crm, pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from '../../compatibility/differential/virtual/pair.ts';

const timing = 'crm respawn\nkeepalive 500ms\ndeadtime 3000ms\ninitdead 6000ms';

async function configure(pair: VirtualPair, node: NodeName, lines: string): Promise<void> {
  expect(await crm(pair, node, ['-F', 'configure'], `${lines}\n`)).toMatchObject({ code: 0 });
}

function withUnconfirmed(use: (pair: VirtualPair) => Promise<void>): Promise<void> {
  return withVirtualPair({ timing, haresources: '', autoFailback: 'legacy' }, async (pair) => {
    for (const machine of Object.values(pair.machines))
      machine.journalDirectory = join(machine.ocfRoot, `journal-${machine.name}`);
    await pair.start(...nodeNames);
    await pair.pass(8000);
    await configure(pair, 'node1', 'property stonith-enabled=false\nprimitive disk ocf:test:Recorder\ncommit');
    await configure(pair, 'node1', 'primitive trial ocf:test:Recorder\ncommit --confirm 20s');
    await use(pair);
  });
}

const ban = 'location outdated disk -inf: node2\ncommit';
const onlyBan = /^(?!.*trial).*location outdated/s;
const shownOn = async (pair: VirtualPair, node: NodeName): Promise<string> =>
  (await crm(pair, node, ['configure', 'show'])).out;

async function alarmsOf(pair: VirtualPair): Promise<string[]> {
  const codes: string[] = [];
  for (const node of nodeNames) {
    const answer = JSON.parse((await pairbeat(pair, node, 'status', '--json')).out);
    codes.push(...answer.alarms.map(({ code }: { code: string }) => code));
  }
  return codes.filter((code) => code.startsWith('rollback'));
}

async function rebootBoth(pair: VirtualPair): Promise<void> {
  for (const node of nodeNames) pair.cutPower(node);
  await pair.start(...nodeNames);
}

describe('a rollback', { timeout: 120_000 }, () => {
  it.each([
    ['both nodes run', () => {}],
    ['the committer has died', (pair: VirtualPair) => pair.cutPower('node1')],
    ['both nodes have rebooted', rebootBoth],
    [
      'another unconfirmed commit follows',
      (pair: VirtualPair) => configure(pair, 'node2', 'group trials trial\ncommit --confirm 5s'),
    ],
  ])('keeps a later commit if %s', (_, happen) =>
    withUnconfirmed(async (pair) => {
      await configure(pair, 'node2', ban);
      await happen(pair);
      await pair.pass(30_000);
      expect(await shownOn(pair, 'node2')).toMatch(onlyBan);
    }),
  );

  it.each(nodeNames)('in a split does not displace a commit on %s', (node) =>
    withUnconfirmed(async (pair) => {
      for (const device of ['eth0', 'eth1']) pair.cutDevices.add(device);
      await pair.pass(8000);
      await configure(pair, node, ban);
      await pair.pass(20_000);
      pair.cutDevices.clear();
      await pair.pass(20_000);
      for (const each of nodeNames) expect(await shownOn(pair, each)).toMatch(onlyBan);
      for (const { history } of pair.services.values()) expect(history!.lostCommits.alarms()).toEqual([]);
    }),
  );

  it('changes nothing after a conflict, and raises an alarm on both nodes until "crm confirm"', () =>
    withUnconfirmed(async (pair) => {
      await configure(pair, 'node2', 'location needed trial 5: node2\ncommit');
      const before = await shownOn(pair, 'node1');
      await pair.pass(30_000);
      expect(await shownOn(pair, 'node1')).toBe(before);
      expect(await alarmsOf(pair)).toEqual(['rollback-failed', 'rollback-failed']);
      await configure(pair, 'node2', ban);
      await rebootBoth(pair);
      await pair.pass(10_000);
      expect(await alarmsOf(pair)).toEqual(['rollback-failed', 'rollback-failed']);
      expect((await crm(pair, 'node2', ['confirm'])).code).toBe(0);
      await pair.pass(1000);
      expect(await alarmsOf(pair)).toEqual([]);
    }));

  it('does not remove a change that was reverted and then committed for good', () =>
    withUnconfirmed(async (pair) => {
      await configure(pair, 'node2', ban);
      await configure(pair, 'node2', 'delete trial\ncommit');
      await configure(pair, 'node2', 'primitive trial ocf:test:Recorder\ncommit');
      await pair.pass(30_000);
      expect(await shownOn(pair, 'node1')).toContain('trial');
    }));
});
