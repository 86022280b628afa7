/** Gives the inputs of `cases.ts` to the product, in a process whose heap is capped. It fails if the heap runs out. */
import { join } from 'node:path';
import { execa } from 'execa';
import { projectRoot } from '../project-root.ts';

export interface Measurement {
  readonly name: string;
  readonly stated: string;
  readonly refusal: string;
  readonly answer: string;
  readonly cpuMs: number;
  readonly wallMs: number;
}

export async function measureRefusals(): Promise<Measurement[]> {
  const argv = ['--max-old-space-size=256', join(projectRoot, 'test/support/limits/refuse-all.ts')];
  const { stdout } = await execa(process.execPath, argv, { lines: true });
  return stdout.map((line) => JSON.parse(line) as Measurement);
}
