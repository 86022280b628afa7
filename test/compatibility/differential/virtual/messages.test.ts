/** Tests what a pair in crm mode logs and answers in situations whose messages were written for haresources mode. */
import './mocks.ts';
import { expect, it } from 'vitest';
import { crm, pacemakerCommand } from './commands.ts';
import { type VirtualPair, withVirtualPair } from './pair.ts';

const texts = { timing: 'crm on\nkeepalive 200ms\ndeadtime 2\ninitdead 4', haresources: '' };
const recorder = 'ocf:test:Recorder';

function withResources(lines: readonly string[], use: (pair: VirtualPair) => Promise<void>): Promise<void> {
  return withVirtualPair(texts, async (pair) => {
    await pair.start('node1', 'node2');
    await pair.pass(5000);
    const input = ['property stonith-enabled=false', ...lines, 'commit force', ''].join('\n');
    expect(await crm(pair, 'node1', ['configure'], input)).toMatchObject({ code: 0 });
    await pair.pass(5000);
    await use(pair);
  });
}

it('lets a new pair wait quietly, and warns when its first resource cannot start', () =>
  withVirtualPair(texts, async (pair) => {
    await pair.start('node1', 'node2');
    await pair.pass(30_000);
    expect(pair.log).not.toMatch(/planner has ended/i);
    for (const node of ['node1', 'node2'] as const)
      expect((await pacemakerCommand(pair, node, 'crm_mon', '-1')).out).toMatch(/Current DC: node1 .* with quorum/);
    const { error } = await crm(pair, 'node1', ['-F', 'configure', 'primitive', 'web', recorder]);
    expect(error).toMatch(/WARNING: Fencing is enabled, but no fence device/);
    await pair.pass(2000);
    const { out } = await pacemakerCommand(pair, 'node1', 'crm_resource', '--why', '-r', 'web');
    expect(out).toMatch(/no fence device.*\n-> Configure a fence device/);
  }));

it('reports the copy that a monitor of the Stopped role finds as a failed action', () =>
  withResources(
    [
      `primitive web ${recorder} op monitor interval=2s op monitor interval=3s role=Stopped`,
      'location l web 10: node1',
    ],
    async (pair) => {
      pair.machines.node2.running.set('web', 0);
      await pair.pass(8000);
      expect([pair.machines.node1.running.has('web'), pair.machines.node2.running.has('web')]).toEqual([true, false]);
      expect(pair.log).toContain('web was found running here, although the cluster had not started it.');
      expect(pair.log).not.toContain('at boot');
      const { out } = await pacemakerCommand(pair, 'node1', 'crm_mon', '-1');
      expect(out).toMatch(/Failed Resource Actions:.*web.*node2.*running where it should be stopped/s);
      expect((await crm(pair, 'node1', ['resource', 'refresh', 'web'])).out).toContain('requested a new probe');

      await pair.stop('node2');
      await pair.pass(1000);
      const cleanup = await crm(pair, 'node1', ['resource', 'cleanup', 'web', 'node2']);
      expect([cleanup.code === 0, cleanup.error]).toEqual([false, expect.stringContaining('node2 is offline')]);
    },
  ));

it('speaks of promotion, and says that a primary was found unpromoted', () =>
  withResources(
    [
      `primitive db ${recorder} op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted`,
      'clone db-clone db meta promotable=true',
      `primitive web ${recorder} op monitor interval=2s`,
    ],
    async (pair) => {
      pair.machines.node1.running.set('db', 0);
      pair.fail('node1', 'web', 'monitor');
      pair.fail('node2', 'web', 'start');
      pair.fail('node1', 'web', 'start');
      pair.machines.node2.running.delete('web');
      await pair.pass(6000);
      await crm(pair, 'node1', ['-F', 'resource', 'param', 'db', 'set', 'x', '1']);
      await pair.pass(3000);
      await crm(pair, 'node1', ['-F', 'configure', 'delete', 'web']);
      await pair.pass(3000);
      expect(pair.log).toContain('db is no longer promoted: its monitor returned 0, running unpromoted');
      expect(pair.log).toContain('db is promoted here');
      expect(pair.log).not.toMatch(/#promoted|\bgroups?\b|web in web/);
    },
  ));
