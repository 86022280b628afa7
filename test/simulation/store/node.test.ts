import { expect, it } from 'vitest';
import { nodeSha256 } from '../../../src/io/files/configuration-store.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { StoreNode, type StoreWorld } from './node.ts';

/** Returns a world with one node. A power failure cancels the node's scheduled events, as in the cluster simulator. */
function loneWorld() {
  let planned: { atUs: number; run: () => void }[] = [];
  const answers: unknown[] = [];
  const world = {
    nowUs: 0,
    checker: { started: () => {}, died: () => {} },
    plan: (delayUs: number, run: () => void) => void planned.push({ atUs: world.nowUs + delayUs, run }),
    trace: () => {},
    count: () => {},
    membershipChanged: () => {},
    send: () => {},
    onLocalEffect: (_: StoreNode, effect: { type: string }) => void (effect.type === 'answer' && answers.push(effect)),
  };
  const runUntil = (endUs: number): void => {
    for (;;) {
      const [next] = planned.filter(({ atUs }) => atUs <= endUs).toSorted((left, right) => left.atUs - right.atUs);
      if (next === undefined) break;
      planned = planned.filter((each) => each !== next);
      world.nowUs = next.atUs;
      next.run();
    }
    world.nowUs = endUs;
  };
  const forget = (): void => {
    planned = [];
  };
  return { world: world as unknown as StoreWorld, answers, runUntil, forget };
}

it('restarts its clock after each power failure', () => {
  const { world, answers, runUntil, forget } = loneWorld();
  const node = new StoreNode(world, 'node1', 0, new Draw(1, 'node'));
  const document = '<cib admin_epoch="0" epoch="1" num_updates="0"/>';
  const candidate = { document, parent: nodeSha256(new Uint8Array()), who: 'root', when: '', tool: 'crm' };
  for (const incarnation of [1, 2]) {
    node.powerOn();
    runUntil(world.nowUs + 1_000_000);
    // The peer never answers, so a commit waits until its timeout.
    node.handle({ type: 'peer', isMember: true, isLocalCoordinator: false });
    node.handle({ type: 'commit', id: incarnation, candidate });
    if (incarnation === 1) {
      node.losePower();
      forget();
    }
  }
  runUntil(world.nowUs + 60_000_000);
  expect(answers).toMatchObject([{ id: 2, result: { ok: false, problem: { code: 'configuration-not-in-sync' } } }]);
});
