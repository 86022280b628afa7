/**
 * The entry point of `npm test -- peers [[--real | --record] PART OF A NAME ...]`, which runs Pairbeat and
 * Heartbeat 3.0.6 in one cluster. `--real` runs Heartbeat on both nodes, to test the harness and the baselines.
 * `--record` does the same and adds their warnings to baselines.json.
 */
import { currentLabMode, enterLab, labAvailability } from '../../../src/demo/lab/enter.ts';
import { expectEqual } from '../../../src/demo/lab/expect.ts';
import { countLine, type LabCount, type LabTest, runLabTests, skipLabTests } from '../../system/lab/runner.ts';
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

const options = process.argv.slice(2).filter((word) => word.startsWith('--'));
const wanted = process.argv.slice(2).filter((word) => !word.startsWith('--'));
const recording = options.includes('--record');
const realOnly = recording || options.includes('--real');
/** Heartbeat 3 nodes mostly wait, so two labs can run at once. */
const running = { atOnce: 2, requiredBy: 'PEERS' };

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
const tests: LabTest[] = [
  ...performances.map((one) =>
    testOf(one, (complaints) => (recording ? record(one, complaints) : judge(one, complaints))),
  ),
  ...(realOnly ? [] : [...migrationTests, ...asWrittenTests, ...pingPeerTests, ...keyTests, ...stockScriptTests]),
].filter(({ name }) => wanted.length === 0 || wanted.some((part) => name.includes(part)));

if (tests.length === 0) {
  console.error(`no test has ${wanted.map((part) => `"${part}"`).join(' or ')} in its name`);
  process.exit(1);
}
const missing = realUnavailable();
if (missing !== undefined) finish(skipLabTests(tests, missing, running));
const availability = currentLabMode() === undefined ? labAvailability() : undefined;
if (availability?.available === false) finish(skipLabTests(tests, availability.reason, running));
await enterLab(import.meta.url, async () => finish(await runLabTests(tests, running)));

function record({ scenario }: ScenarioRun, complaints: Complaints): void {
  baselines[scenario.name] = merged(baselines[scenario.name], complaints);
  writeBaselines(baselines);
}

function judge({ scenario }: ScenarioRun, complaints: Complaints): void {
  const recorded = scenario.mixedOnly === true ? baselineOfAnyStart() : baselines[scenario.name];
  const baseline = scenario.eitherSide === true ? ofEitherSide(recorded) : recorded;
  expectEqual(unknownComplaints(complaints, baseline), [], 'complaints that a real peer does not cause');
}

function finish(count: LabCount): never {
  console.log(countLine(count));
  process.exit(count.failed === 0 ? 0 : 1);
}
