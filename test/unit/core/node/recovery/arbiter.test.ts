import { expect, it } from 'vitest';
import { arbitrate, type Facts, never } from '../../../../../src/core/node/recovery/arbiter.ts';

const s = 1_000_000;
type Changes = Partial<Facts> & Partial<Facts['complaint']>;

/** The complaint began at 990 s, and it is now 1000 s. Nothing speaks against a move. */
function verdictOf({ stop = 'works', restart = 'never', ...changes }: Changes): string {
  const verdict = arbitrate({
    ...{ complaint: { stop, restart }, sinceUs: 990 * s, nowUs: 1000 * s, stalledUntilUs: 0, nextMoveUs: 0 },
    ...{ canRestart: true, canPeerServe: true, canFence: true, restartedUs: undefined, orderedUs: undefined },
    ...changes,
  });
  const until = 'untilUs' in verdict && verdict.untilUs !== never ? ` until ${verdict.untilUs / s}` : '';
  return `${verdict.action} ${verdict.reason}${until}`;
}

it.each<[Changes, string]>([
  [{}, 'move better-host'],
  [{ stalledUntilUs: 1001 * s }, 'wait stall until 1001'],
  [{ stalledUntilUs: 1001 * s, restart: 'now', sinceUs: 1000 * s }, 'wait stall until 1001'],
  [{ stalledUntilUs: 1000 * s }, 'move better-host'],
  [{ restart: 'now', sinceUs: 1000 * s }, 'restart may-help'],
  [{ restart: 'now', canRestart: false }, 'move better-host'],
  [{ restart: 'now', restartedUs: 995 * s }, 'wait restarting until 1015'],
  [{ restart: 'now', restartedUs: 980 * s }, 'move better-host until 1280'],
  [{ restart: 'later', restartedUs: 995 * s }, 'move better-host until 1295'],
  [{ restart: 'later', canPeerServe: false }, 'wait no-better-host until 1290'],
  [{ restart: 'later', canPeerServe: false, sinceUs: 700 * s }, 'restart may-help'],
  [{ canPeerServe: false, stop: 'fails' }, 'wait no-better-host'],
  [{ nextMoveUs: 1001 * s }, 'wait moved-too-often until 1001'],
  [{ nextMoveUs: 1001 * s, stop: 'fails' }, 'wait moved-too-often until 1001'],
  [{ nextMoveUs: 1000 * s }, 'move better-host'],
  [{ nextMoveUs: 1001 * s, orderedUs: 999 * s }, 'move better-host'],
  [{ stop: 'fails' }, 'fence cannot-stop'],
  [{ stop: 'fails', canFence: false }, 'wait cannot-stop'],
  [{ stop: 'doubtful' }, 'fence cannot-stop'],
  [{ stop: 'doubtful', canFence: false }, 'move better-host'],
  [{ stop: 'likely' }, 'move better-host until 1010'],
  [{ stop: 'likely', orderedUs: 995 * s }, 'move better-host until 1005'],
  [{ stop: 'likely', orderedUs: 990 * s }, 'fence stop-overdue'],
  [{ stop: 'likely', orderedUs: 990 * s, canFence: false }, 'move better-host'],
])('%j gives: %s', (changes, expected) => {
  expect(verdictOf(changes)).toBe(expected);
});
