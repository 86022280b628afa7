/** The parts of the contract that need a running pair: the answers of commands and routes, and a start on stored files. */

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import { Pair } from '../../../src/demo/lab/pair.ts';
import { installPowerSwitch } from '../../../src/demo/lab/power-switch.ts';
import { readIdentity } from '../../../src/io/files/node-identity.ts';
import { productFile } from '../../../src/io/system/product-files.ts';
import { type LabTest, labTest } from '../../system/lab/runner.ts';
import { missingServer } from '../../system/lab/witness/server.ts';
import { missingFrom } from './facts.ts';
import { frozenFacts, type Release, releases, unpackStoredFiles } from './releases.ts';
import { replayTests } from './replay/replay.lab.test.ts';
import { commonOptions, hasWitness, play, releasesWith, type Scenario, scenarios } from './scenarios.ts';

/** A field that depends on timing may be absent from one run. A field that was removed is absent from all. */
const runsMax = 3;

const answersTest = (scenario: Scenario): LabTest =>
  labTest(`contract: the ${scenario.name} pair gives the answers of every frozen release`, async (context) => {
    const obstacle = hasWitness(scenario) ? missingServer('etcd') : undefined;
    if (obstacle !== undefined) context.skip(obstacle);
    let missing = releasesWith(scenario).flatMap((release) => frozenFacts(release, scenario.name));
    const count = missing.length;
    let runs = 0;
    for (; runs < runsMax && missing.length > 0; runs++) {
      const facts = await play(scenario, {
        release: releases.at(-1)!,
        bin: productFile('dist/bin'),
        createLab: context.lab,
      });
      missing = missingFrom(facts, missing);
    }
    expectEqual(missing, [], 'the facts that are missing');
    context.note(`${count} facts, ${runs} of ${runsMax} runs`);
  });

const startTest = ({ name }: Scenario, release: Release): LabTest =>
  labTest(`contract: a ${name} pair starts on the files of release ${release}`, async (context) => {
    const lab = await context.lab();
    installPowerSwitch(lab);
    const pair = new Pair(lab, { ...commonOptions, haresources: '' });
    const folder = join(lab.host('node1').storage, 'unpacked');
    unpackStoredFiles(release, name, folder);
    for (const host of lab.hosts) cpSync(join(folder, host.name), host.storage, { recursive: true });
    await pair.startBoth();
    await eventually('the service runs', () => lab.hosts.some((host) => pair.httpdRuns(host)), Boolean);
    for (const host of lab.hosts) {
      const [before, after] = [
        await readIdentity(join(folder, host.name, 'state')),
        await readIdentity(host.stateDirectory),
      ];
      const isSameNode =
        before.ok &&
        after.ok &&
        after.value.uuid === before.value.uuid &&
        after.value.generation > before.value.generation;
      expectTrue(isSameNode, `${host.name} keeps its UUID and raises its generation`, before, after);
    }
  });

export const contractTests: readonly LabTest[] = [
  ...scenarios.map(answersTest),
  ...replayTests,
  // The recordings of the pairs with a witness have no credentials.
  ...scenarios
    .filter((one) => !hasWitness(one))
    .flatMap((one) => releasesWith(one).map((release) => startTest(one, release))),
];
