import { expect, it } from 'vitest';
import { mayRunAtPeer } from '../../../../../src/core/node/ownership/facts.ts';
import { LoneNode } from '../lone-node.ts';

it('a group may run on a peer that last reported it as held, or whose earlier incarnation failed to stop it', () => {
  const answers = (node: LoneNode): boolean[] => node.state.groups.map((group) => mayRunAtPeer(node.state, group));
  expect(answers(LoneNode.settled())).toEqual([false, true]);
  expect(answers(LoneNode.settled().peerReports({ web: 'offered' }))[1]).toBe(false);
  const failedStopCase = LoneNode.settled().peerReports({ web: 'stopFailed' }).peerRestarts().heard();
  expect(answers(failedStopCase)).toEqual([false, true]);
});
