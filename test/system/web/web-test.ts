/**
 * Turns a story about the web page into a lab test for each mode. Whatever the story does, the test fails if one of its
 * pages had a fault (visit.ts), or if a state that it examined looked wrong (appearance.ts).
 */
import { writeFileSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { expectEqual } from '../../../src/demo/lab/expect.ts';
import { execOrThrow } from '../../../src/demo/lab/processes.ts';
import { type LabCount, type LabTest, labTest, runLabTests } from '../lab/runner.ts';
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

export async function runWebTests(tests: readonly LabTest[]): Promise<LabCount> {
  await prepareLoopback();
  // No test here has a time limit, so none is repeated after a stall of the machine.
  return runLabTests(tests, { cores: { longestSince: () => Promise.resolve(0), stop: () => undefined } });
}

/** Returns the tests whose names contain one of the parts, or all tests if there is no part. */
export function selectTests(tests: readonly LabTest[], parts: readonly string[]): readonly LabTest[] {
  const selected = tests.filter(({ name }) => parts.length === 0 || parts.some((part) => name.includes(part)));
  if (selected.length === 0) throw new Error(`no test has "${parts.join('" or "')}" in its name`);
  return selected;
}
