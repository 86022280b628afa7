/** Tests how an agent is identified as one that fences storage. */
import { expect, it, onTestFinished } from 'vitest';
import { createFenceRun } from '../../../../src/io/fencing/fence-run.ts';
import { runOnOwnDevice } from '../../../../src/io/fencing/unfence.ts';
import { openFenceBench } from './bench.ts';

it.each([
  [`echo '<action name="on" automatic="1"/>'`, 60_000, 'storage'],
  [`echo '<action name="on" automatic="0"/>'`, 60_000, 'power'],
  ['exit 1', 60_000, 'power'],
  ['exec sleep 100', 200, 'failed'],
])('identifies an agent that runs %s, within %d ms, as %s', async (script, timeoutMs, outcome) => {
  const bench = openFenceBench();
  onTestFinished(() => bench.close());
  const haDir = bench.directory;
  const run = createFenceRun({ toolsDir: haDir, marker: haDir, nowMs: () => performance.now() }, timeoutMs);
  const device = bench.device('fence_a', 'ip=x', script);
  expect(await runOnOwnDevice(device, 'identify', { run, node: 'node1', haDir })).toMatchObject({ outcome });
});
