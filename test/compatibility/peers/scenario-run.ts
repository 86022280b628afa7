/**
 * Defines one run of a mixed-pair scenario: which software runs on which node, over which kind of link, and the checks
 * at its end.
 */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type LabTest, type LabTestContext, labTest } from '../../system/lab/runner.ts';
import { type Complaints, complaintsAtWork } from './log-judge.ts';
import type { Scenario } from './scenario.ts';
import { describeSetup, longInitdeadMs, type Medium, type Method, type Setup, shortDeadtimeMs } from './setup.ts';
import { type Cast, Stage } from './stage.ts';

export interface ScenarioRun {
  readonly scenario: Scenario;
  readonly cast: Cast;
  readonly setup: Setup;
}

const media: readonly Medium[] = ['ucast', 'bcast', 'mcast'];
const methods: readonly Method[] = ['sha1', 'md5', 'crc'];
const mixed: readonly [Cast, Cast] = [
  { node1: 'real', node2: 'pairbeat' },
  { node1: 'pairbeat', node2: 'real' },
];

/** The timeout allows for booting machines on a busy computer. */
const timeoutMs = 1_200_000;

/**
 * Returns the runs. Every scenario gets each link type, each authentication method and both assignments, and all
 * scenarios together cover every pair of these.
 */
export function matrixOf(scenarios: readonly Scenario[]): ScenarioRun[] {
  return scenarios.flatMap((scenario, row) =>
    media.map((medium, column) => ({
      scenario,
      cast: mixed[(row + column) % 2]!,
      setup: setupOf(scenario.setup, medium, methods[(row + column) % 3]!),
    })),
  );
}

export function setupOf(own: Scenario['setup'], medium: Medium, method: Method): Setup {
  const timers = { deadtimeMs: shortDeadtimeMs, initdeadMs: longInitdeadMs };
  return { medium, method, autoFailback: 'on', groups: 'two', ...timers, ...own };
}

export function nameOf({ scenario, cast, setup }: ScenarioRun): string {
  return `${scenario.name} (${describeSetup(setup)}, node1 ${cast.node1}, node2 ${cast.node2})`;
}

/** Returns the lab test of a run. `judge` gets the warnings of the Heartbeat 3 nodes, by node. */
export function testOf(performance: ScenarioRun, judge: (complaints: Complaints) => void): LabTest {
  return labTest(nameOf(performance), (context) => perform(context, performance, judge), timeoutMs);
}

async function perform(
  context: LabTestContext,
  { scenario, cast, setup }: ScenarioRun,
  judge: (complaints: Complaints) => void,
): Promise<void> {
  const stage = await Stage.open(context, cast, setup);
  try {
    await scenario.play(stage);
    if (scenario.splits !== true) await stage.expectNothingTwice();
    judge(complaintsAtWork(stage));
  } catch (error) {
    if (error instanceof Error) error.stack = `${error.stack}\non the wire:\n${stage.wire.transcript().join('\n')}`;
    throw error;
  } finally {
    keepRecords(stage, nameOf({ scenario, cast, setup }));
    stage.wire.close();
  }
}

/** Saves the logs and packets of every run if `PEERS_RECORDS=DIRECTORY` is set. */
function keepRecords(stage: Stage, name: string): void {
  const root = process.env['PEERS_RECORDS'];
  if (root === undefined) return;
  const directory = join(root, name.replace(/[^a-z0-9]+/gi, '-'));
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'wire'), `${stage.wire.transcript(Number.POSITIVE_INFINITY).join('\n')}\n`);
  for (const { host } of stage.nodes) cpSync(host.logDirectory, join(directory, host.name), { recursive: true });
}
