/** After a stall, the event loop may deliver any input before the overdue timers. */
import { expect, it } from 'vitest';
import { parseScenario, runScenario } from './scenario.ts';

it('detects a stall before it acts on a command that has waited', () => {
  const { world } = runScenario(parseScenario('at 0s node1 on\nat 0s node2 on\nat 1s node1 sigstop\nuntil 2s'));
  const daemon = world.machines[0].daemon!;
  const codes: string[] = [];
  world.watchEffects((effect) => void (effect.type === 'log' && codes.push(effect.message.code)));
  daemon.stopped = false;
  daemon.command({ verb: 'standby', scope: 'all' });
  expect(codes).toContain('own-pause');
  expect(codes).not.toContain('handover-asked');
});
