/**
 * Turns a story about the web page into a lab test for each mode. Whatever the story does, the test fails if one of its
 * pages had a fault (visit.ts), or if a state that it examined looked wrong (appearance.ts).
 */
import { writeFileSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { expectEqual } from '../../../src/demo/lab/expect.ts';
import { execOrThrow } from '../../../src/demo/lab/processes.ts';
import { type LabTest, labTest } from '../lab/runner.ts';
import type { Examine } from './appearance.ts';
import { startChromium } from './chromium.ts';
import { type Cluster, type ClusterOptions, labOptions, type Mode, modes, startCluster } from './cluster.ts';
import { Visit } from './visit.ts';

export interface StoryContext {
  readonly mode: Mode;
  readonly start: (options?: ClusterOptions) => Promise<Cluster>;
  readonly open: (url: string) => Promise<Visit>;
  /** Examines the page as it is now. `state` names it in messages and screenshots. */
  readonly examine: (visit: Visit, state: string) => Promise<void>;
}

export interface Story {
  readonly name: string;
  readonly run: (context: StoryContext) => Promise<void>;
}

/** Returns the tests of the stories. Each starts its own browser, so that it inherits nothing from a failed one. */
export function testsOf(stories: readonly Story[], examine: Examine): LabTest[] {
  return stories.flatMap(({ name, run }) =>
    modes.map((mode) =>
      labTest(`${mode} mode: ${name}`, async ({ lab }) => {
        const browser = await startChromium();
        try {
          const start: StoryContext['start'] = async (options) => startCluster(await lab(labOptions), mode, options);
          await runStory(run, browser, examine, { mode, start });
        } finally {
          await browser.close();
        }
      }),
    ),
  );
}

async function runStory(
  run: Story['run'],
  browser: Browser,
  examine: Examine,
  { mode, start }: Pick<StoryContext, 'mode' | 'start'>,
): Promise<void> {
  const visits: Visit[] = [];
  const faults: string[] = [];
  await run({
    mode,
    start,
    async open(url) {
      const visit = await Visit.open(browser, url);
      visits.push(visit);
      return visit;
    },
    async examine(visit, state) {
      await visit.answered();
      faults.push(...(await examine(visit.page, `${mode}-${state}`)));
    },
  });
  for (const visit of visits) faults.push(...(await visit.recordedFaults()));
  expectEqual(faults, [], 'faults of the page');
}

/** Prepares the lab's own network namespace, in which the browser runs. Call it inside `enterLab`. */
export async function prepareLoopback(): Promise<void> {
  await execOrThrow('ip', ['link', 'set', 'lo', 'up']);
  try {
    // Chromium aborts its requests when an address appears or disappears, such as the IPv6 address of a bridge port.
    writeFileSync('/proc/sys/net/ipv6/conf/default/disable_ipv6', '1');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
