/** The program of the suite `peers`, which runs Pairbeat and Heartbeat 3.0.6 in one cluster. */

import { expectEqual } from '../../../src/demo/lab/expect.ts';
import { labCommand, runLabProgram } from '../../system/lab/program.ts';
import { stockScriptTests } from '../../system/lab/stock-scripts.lab.test.ts';
import { asWrittenTests } from './as-written.ts';
import { keyTests } from './keys.ts';
import {
  baselineOfAnyStart,
  type Complaints,
  merged,
  ofEitherSide,
  readBaselines,
  unknownComplaints,
  writeBaselines,
} from './log-judge.ts';
import { migrationTests } from './migration.ts';
import { pingPeerTests } from './ping.ts';
import { realPair, type Scenario } from './scenario.ts';
import { matrixOf, type ScenarioRun, testOf } from './scenario-run.ts';
import { administrationScenarios } from './scenarios/administration.ts';
import { failedStopScenarios } from './scenarios/failed-stops.ts';
import { joiningScenarios } from './scenarios/joining.ts';
import { leavingScenarios } from './scenarios/leaving.ts';
import { requestScenarios } from './scenarios/requests.ts';
import { splitScenarios } from './scenarios/splits.ts';
import { realUnavailable } from './software.ts';

const command = labCommand('peers', 2)
  .option('--real', 'run Heartbeat on both nodes, to test the harness and the baselines')
  .option('--record', 'do the same, and add their warnings to baselines.json')
  .parse();
const { record: recording, real } = command.opts<{ readonly record?: true; readonly real?: true }>();
const realOnly = recording || real;

const scenarios: readonly Scenario[] = [
  ...joiningScenarios,
  ...requestScenarios,
  ...leavingScenarios,
  ...splitScenarios,
  ...failedStopScenarios,
  ...administrationScenarios,
];
const performances = realOnly
  ? matrixOf(scenarios.filter((one) => one.mixedOnly !== true)).map((one) => ({ ...one, cast: realPair }))
  : matrixOf(scenarios);
const baselines = readBaselines();
const tests = [
  ...performances.map((one) =>
    testOf(one, (complaints) => (recording ? record(one, complaints) : judge(one, complaints))),
  ),
  ...(realOnly ? [] : [...migrationTests, ...asWrittenTests, ...pingPeerTests, ...keyTests, ...stockScriptTests]),
];

await runLabProgram(import.meta.url, command, tests, { obstacle: realUnavailable() });

function record({ scenario }: ScenarioRun, complaints: Complaints): void {
  baselines[scenario.name] = merged(baselines[scenario.name], complaints);
  writeBaselines(baselines);
}

function judge({ scenario }: ScenarioRun, complaints: Complaints): void {
  const recorded = scenario.mixedOnly === true ? baselineOfAnyStart() : baselines[scenario.name];
  const baseline = scenario.eitherSide === true ? ofEitherSide(recorded) : recorded;
  expectEqual(unknownComplaints(complaints, baseline), [], 'complaints that a real peer does not cause');
}
