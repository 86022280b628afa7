/** Runs and reports tests that fail by throwing. */
import { report } from '../../support/results.ts';

/** A step may return what it measured. */
export type Step = readonly [name: string, run: () => Promise<string | undefined>];

/** Runs one test, and returns whether it passed. */
export async function reportRun(...[name, run]: Step): Promise<boolean> {
  const beganMs = performance.now();
  try {
    const detail = (await run()) ?? '';
    report({ name, outcome: 'passed', detail, ms: performance.now() - beganMs });
    return true;
  } catch (error) {
    report({ name, outcome: 'failed', detail: (error as Error).message, ms: performance.now() - beganMs });
    return false;
  }
}

/** Runs steps that build on each other, and returns whether all passed. The steps after a failure are skipped. */
export async function reportSteps(steps: readonly Step[]): Promise<boolean> {
  let havePassed = true;
  for (const [name, run] of steps) {
    if (havePassed) havePassed = await reportRun(name, run);
    else report({ name, outcome: 'skipped', detail: 'an earlier step failed' });
  }
  return havePassed;
}

/** Steps by their names, in the order in which they run. */
export type Story = Readonly<Record<string, () => Promise<unknown>>>;

export function reportStory(title: string, story: Story): Promise<boolean> {
  return reportSteps(
    Object.entries(story).map(([name, run]): Step => [`${title}: ${name}`, () => run().then(() => undefined)]),
  );
}
