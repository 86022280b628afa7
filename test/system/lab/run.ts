/**
 * The entry point of `npm test -- lab [PART OF A NAME ...]`. It runs the lab tests in one set of namespaces, which
 * disappears afterwards. `--short` runs only the basic tests of takeover, handover and recovery in both modes.
 */

import { currentLabMode, enterLab, labAvailability } from '../../../src/demo/lab/enter.ts';
import { contractTests } from '../../compatibility/contract/contract.lab.test.ts';
import { addressTests } from './agents/address.lab.test.ts';
import { clusterAddressTests } from './agents/clusterip.lab.test.ts';
import { sourceAddressTests } from './agents/source-address.lab.test.ts';
import { agentTests } from './agents.lab.test.ts';
import { attributeTests } from './attributes.lab.test.ts';
import { chaosTests } from './chaos.lab.test.ts';
import { checkTests } from './checks.lab.test.ts';
import { cloneKindTests } from './clone-kinds.lab.test.ts';
import { cloneTests } from './clones.lab.test.ts';
import { configurationTests } from './configuration.lab.test.ts';
import { crmTests } from './crm.lab.test.ts';
import { crmDyingTests } from './crm-daemon-failures.lab.test.ts';
import { crmFencingTests } from './crm-fencing.lab.test.ts';
import { dyingTests } from './daemon-failures.lab.test.ts';
import { differenceTests } from './difference.lab.test.ts';
import { drillTests } from './drill.lab.test.ts';
import { failureTests } from './failures.lab.test.ts';
import { fencingTests } from './fencing.lab.test.ts';
import { hostileAgentTests } from './hostile/agents.lab.test.ts';
import { exhaustionTests } from './hostile/exhaustion.lab.test.ts';
import { floodTests } from './hostile/flood.lab.test.ts';
import { socketTests } from './hostile/sockets.lab.test.ts';
import { stateTests } from './hostile/state.lab.test.ts';
import { keysTests } from './keys.lab.test.ts';
import { linkTests } from './links.lab.test.ts';
import { monitoringTests } from './monitoring.lab.test.ts';
import { networkTests } from './network.lab.test.ts';
import { pageCommandTests } from './page-commands.lab.test.ts';
import { pingTests } from './ping.lab.test.ts';
import { recorderTests } from './recorder.lab.test.ts';
import { reloadTests } from './reload.lab.test.ts';
import { returningTests } from './returning.lab.test.ts';
import { countLine, type LabCount, runLabTests, skipLabTests } from './runner.ts';
import { scriptTests } from './scripts.lab.test.ts';
import { secretTests } from './secrets.lab.test.ts';
import { selfTests } from './self.lab.test.ts';
import { serviceTests } from './services.lab.test.ts';
import { storageFencingTests } from './storage-fencing.lab.test.ts';
import { takeoverTests } from './takeover.lab.test.ts';
import { selectedWitnessTests } from './witness/witness.lab.test.ts';

const args = process.argv.slice(2);
const wanted = args.filter((arg) => arg !== '--short');
const shortTests = [...selfTests, ...takeoverTests, ...failureTests, ...crmTests];
const allTests = [
  ...selfTests,
  ...takeoverTests,
  ...failureTests,
  ...dyingTests,
  ...networkTests,
  ...returningTests,
  ...fencingTests,
  ...floodTests,
  ...hostileAgentTests,
  ...socketTests,
  ...exhaustionTests,
  ...stateTests,
  ...linkTests,
  ...agentTests,
  ...serviceTests,
  ...pingTests,
  ...addressTests,
  ...sourceAddressTests,
  ...clusterAddressTests,
  ...scriptTests,
  ...monitoringTests,
  ...keysTests,
  ...differenceTests,
  ...reloadTests,
  ...crmTests,
  ...crmDyingTests,
  ...drillTests,
  ...attributeTests,
  ...checkTests,
  ...cloneTests,
  ...cloneKindTests,
  ...crmFencingTests,
  ...storageFencingTests,
  ...configurationTests,
  ...chaosTests,
  ...recorderTests,
  ...secretTests,
  ...pageCommandTests,
  ...contractTests,
  ...selectedWitnessTests,
];
const tests = (args.includes('--short') ? shortTests : allTests).filter(
  (test) => wanted.length === 0 || wanted.some((part) => test.name.includes(part)),
);

if (tests.length === 0) {
  console.error(`no test has ${wanted.map((part) => `"${part}"`).join(' or ')} in its name`);
  process.exit(1);
}
const availability = currentLabMode() === undefined ? labAvailability() : undefined;
if (availability?.available === false) finish(skipLabTests(tests, availability.reason));
await enterLab(import.meta.url, async (mode) => {
  console.log(`lab: ${mode === 'root' ? 'as root' : 'in a user namespace, without real-time priority'}`);
  return finish(await runLabTests(tests));
});

function finish(count: LabCount): never {
  console.log(countLine(count));
  process.exit(count.failed === 0 ? 0 : 1);
}
