import { expect, it } from 'vitest';
import { LifeCycle, type LifeEvent } from '../../../../src/postgresql/manager/state.ts';
import { World } from '../../../simulation/postgresql/world.ts';

function after(...events: readonly LifeEvent[]): LifeCycle {
  const life = new LifeCycle();
  for (const event of events) life.advance(event);
  return life;
}

it('does not let a probe that ends late withdraw the claim of a promotion', () => {
  expect(after('begin', 'adopt', 'act', 'claim', 'adopted').wantsPromotion).toBe(true);
});

it('does not let a monitor revive an instance that has just stopped', () => {
  expect(after('begin', 'act', 'stop', 'finish', 'begin', 'adopt').isLeaving).toBe(true);
});

it.each(['monitor', 'start'] as const)('resumes with a %s if the agent has died during a stop', async (action) => {
  const world = new World();
  const [a, b] = world.nodes;
  for (const node of [a, b]) await node.run('start');
  await a.run('promote');
  await world.checks.recovers(5);
  await world.finish(b.agent.ask('stop'));
  b.daemon.start('unknown');
  await b.run(action);
  b.daemon.setFacts({ state: 'started', role: 'stopped' });
  expect(await world.checks.recovers(10)).toBe(a);
});
