/** The daemon dies and its successors fail to start. The guardian must keep the peer informed until its stops have ended. */
import { describe, expect, it } from 'vitest';
import { parseScenario, runScenario } from './scenario.ts';

/** The deadtime is 300 ms. The guardian acts at 4.1 s, and the service takes 900 ms to stop. */
function traceOf(steps: readonly string[], owner = 'node1'): string {
  const script = [
    'setup serviceActionUs=900000',
    `group vip ${owner} address service`,
    ...['at 0s node1 on', 'at 0s node2 on', 'at 4s node1 kill-daemon'],
    ...steps,
    'until 9s',
  ];
  const { trace, violation } = runScenario(parseScenario(script.join('\n')));
  expect(violation).toBeUndefined();
  return trace;
}

describe.each(['connected', 'booted'])('a daemon that fails once it has %s', (stage) => {
  it.each([
    ['before the guardian acts', [4020]],
    ['while the guardian acts', [4090]],
    ['while the guardian stops the service', [4300]],
    ['again and again', [4020, 4150, 4280, 4410, 4540]],
  ])('does not make the peer start the service early: %s', (_when, timesMs) => {
    const trace = traceOf(timesMs.map((atMs) => `at ${atMs}ms node1 fail-start ${stage}`));
    const starts = trace.match(/node2 notice group-starting .*/g);
    expect(starts).toEqual(['node2 notice group-starting group=vip evidence=guardianStopped']);
  });
});

it('reports that nothing runs although a starting daemon was connected at the deadline', () => {
  expect(traceOf(['at 4090ms node1 fail-start connected'], 'node2')).toContain('node2 notice peer-all-stopped');
});
