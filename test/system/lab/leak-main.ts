/**
 * A program for the lab's self-test. It boots two hosts, reports that, and then ends in the way that its argument
 * names.
 */
import { finished } from 'node:stream/promises';
import { enterLab } from '../../../src/demo/lab/enter.ts';
import { createLab } from '../../../src/demo/lab/lab.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { seedAddress } from '../../../src/demo/lab/seed.ts';

await enterLab(import.meta.url, async (mode) => {
  const lab = await createLab();
  const host = lab.host('node1');
  await host.spawn(['sleep', '1000']);
  await lab.probe(seedAddress);
  const answer = await host.exec(['hostname']);
  console.log(`${mode}: ${answer.stdout.trim()} is up`);
  const fate = process.argv[2];
  // Wait until the test has finished inspecting the lab.
  if (fate === 'ends' || fate === 'fails') await finished(process.stdin.resume());
  if (fate === 'fails') throw new Error('as asked');
  if (fate !== 'ends') await sleep(60_000);
  return 0;
});
