/** Tests a fencing level: a machine with two power supplies is off only when both outlets are. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { soon } from '../../../support/soon.ts';
import { agentHead, type FenceBench, openFenceBench } from './bench.ts';

let bench: FenceBench;
beforeEach(() => {
  bench = openFenceBench();
});
afterEach(() => bench.close());

const all = 'on off reboot status monitor';
/** A fake outlet that records `NAME action`. `off` cuts its power, unless the outlet is jammed. */
const outlet = (name: string, actions = all): string => `${agentHead(actions)}echo "${name} $action" >> $D/both
case $action in
  off) [ -e $D/stuck-${name} ] || touch $D/off-${name} ;;
  on) rm -f $D/off-${name} ;;
  status) if [ -e $D/off-${name} ]; then exit 2; fi ;;
esac`;

function level(actions = all): void {
  const parts = ['left', 'right'].map((name) => ({
    ...bench.device(`fence_${name}`, `ip=${name}`, outlet(name, actions)),
  }));
  bench.use({ ...parts[0]!, name: 'both', parts });
}

test('confirms only when both outlets are off, and then restores power to both', async () => {
  level();
  expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed', verified: true });
  expect(bench.lines('both').filter((line) => !line.endsWith('status'))).toEqual(
    expect.arrayContaining(['left off', 'right off']),
  );
  await soon(() => expect(bench.lines('both').at(-1)).toBe('right on'));
  expect(bench.lines('both').indexOf('left on')).toBeGreaterThan(bench.lines('both').indexOf('right off'));
});

test('powers both outlets off, even if each would cycle by itself', async () => {
  const parts = ['left', 'right'].map((name) => bench.device(`fence_${name}`, 'method=cycle', outlet(name)));
  bench.use({ ...parts[0]!, name: 'both', parts });
  expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed', verified: true });
  await soon(() => expect(bench.lines('both').at(-1)).toBe('right on'));
  expect(bench.lines('actions')).not.toContain('reboot');
});

test('fails if one outlet stays on, and restores power to the other', async () => {
  level();
  bench.note('stuck-right');
  expect(await bench.fence('reset')).toMatchObject({ outcome: 'failed' });
  await soon(() => expect(bench.lines('both')).toContain('left on'));
});

test('fails for outlets that can only be rebooted one after the other', async () => {
  level('reboot status monitor');
  expect(await bench.fence('reset')).toMatchObject({ outcome: 'failed', detail: expect.stringContaining('rebooted') });
});

test('is probed as a whole, and reports the first device that fails', async () => {
  level();
  expect(await bench.probe()).toMatchObject({ device: 'both', ok: true });
});

test.each([
  [all, true],
  ['on off monitor', false],
])('powers off with the actions "%s", and reports verified: %s', async (actions, verified) => {
  level(actions);
  expect(await bench.fence('off')).toMatchObject({ outcome: 'confirmed', verified });
});

describe('a level with a heuristic', () => {
  const heuristic = () =>
    bench.device(
      'fence_heuristics_ping',
      'ping_targets=router',
      `${agentHead('on off reboot monitor')}echo "reach $action" >> $D/both; [ ! -e $D/cut-off ]`,
    );

  function guarded(actions = all): void {
    const strip = bench.device('fence_left', 'ip=left', outlet('left', actions));
    bench.use({ ...strip, name: 'both', parts: [strip, heuristic()] });
  }

  test('asks the heuristic first, and then fences by the real device', async () => {
    guarded();
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed', verified: true });
    await soon(() => expect(bench.lines('both')).toEqual(['reach off', 'left off', 'left status', 'left on']));
  });

  test('switches nothing if the heuristic objects', async () => {
    guarded();
    bench.note('cut-off');
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'failed' });
    expect(bench.lines('both')).toEqual(['reach off']);
    expect(await bench.probe()).toMatchObject({ ok: false });
  });

  test('fails if the heuristic agrees and the real device fails', async () => {
    guarded();
    bench.note('stuck-left');
    expect(await bench.fence('off')).toMatchObject({ outcome: 'failed' });
  });

  test('accepts the reboot of its only real device', async () => {
    guarded('reboot monitor');
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed', verified: false });
  });

  test('never confirms without a real device', async () => {
    const reach = heuristic();
    bench.use({ ...reach, name: 'both', parts: [reach, reach] });
    expect(await bench.fence('off')).toMatchObject({ outcome: 'failed', detail: expect.stringContaining('no proof') });
    expect(bench.lines('both')).toEqual([]);
  });
});
