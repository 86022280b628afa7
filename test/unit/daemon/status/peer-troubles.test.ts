/** A bug in the list of troubles must not end the daemon. */

import { expect, it, onTestFinished, vi } from 'vitest';
import { Activity } from '../../../../src/daemon/activity.ts';
import { PeerTroubles } from '../../../../src/daemon/status/peer-troubles.ts';
import { TestLink } from '../../../support/peer-channel.ts';

it('logs a lasting error once, and sends the troubles when it is over', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { engine, channel, sent } = new TestLink('node1', 'node2');
  const codes: string[] = [];
  let isBroken = true;
  new PeerTroubles({
    activity: new Activity(),
    engine,
    channel,
    nowUs: () => 0,
    log: { write: (_, { code }) => void codes.push(code) },
    own() {
      if (isBroken) throw new Error('a bug');
      return [{ state: 'degraded', code: 'commit-lost', text: 'A commit was lost.' }];
    },
  }).begin();
  vi.advanceTimersByTime(3000);
  expect(codes).toEqual(['reporting-fault']);
  isBroken = false;
  vi.advanceTimersByTime(1000);
  expect(sent).toHaveLength(1);
});
