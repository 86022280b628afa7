/**
 * Detects stalls of one CPU core. It sleeps 5 ms at a time on that core at the highest priority, and prints a line when
 * it wakes much too late. Usage: core-watch-main CORE
 */
import { createWaiter, fastBootClock, pinToCore, runAtRealTimePriority } from '../../../src/demo/lab/libc.ts';

const tickUs = 5000;
const stallUs = 5_000;

// At normal priority, a busy machine would look like a stalled one.
if (!pinToCore(Number(process.argv[2])) || !runAtRealTimePriority(99)) process.exit(0);
const nowUs = fastBootClock();
const wait = createWaiter([0]);
for (let before = nowUs(); ; ) {
  const [parentIsGone] = wait(tickUs);
  if (parentIsGone) process.exit(0);
  const now = nowUs();
  const lateUs = now - before - tickUs;
  if (lateUs >= stallUs) console.log(`${Math.round(now)} ${Math.round(lateUs / 1000)}`);
  before = now;
}
