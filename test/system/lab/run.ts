/** The program of the suites `lab` and `failover`. */

import { existsSync } from 'node:fs';
import { execOrThrow } from '../../../src/demo/lab/processes.ts';
import { contractTests } from '../../compatibility/contract/contract.lab.test.ts';
import { addressTests } from './agents/address.lab.test.ts';
import { clusterAddressTests } from './agents/clusterip.lab.test.ts';
import { sourceAddressTests } from './agents/source-address.lab.test.ts';
import { agentTests } from './agents.lab.test.ts';
import { alertTests } from './alerts.lab.test.ts';
import { attributeTests } from './attributes.lab.test.ts';
import { checkTests } from './checks.lab.test.ts';
import { clockTests } from './clock.lab.test.ts';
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
import { fencingGapTests } from './fencing-gap.lab.test.ts';
import { hostileAgentTests } from './hostile/agents.lab.test.ts';
import { exhaustionTests } from './hostile/exhaustion.lab.test.ts';
import { floodTests } from './hostile/flood.lab.test.ts';
import { socketTests } from './hostile/sockets.lab.test.ts';
import { stateTests } from './hostile/state.lab.test.ts';
import { keysTests } from './keys.lab.test.ts';
import { lateNetworkTests } from './late-network.lab.test.ts';
import { linkTests } from './links.lab.test.ts';
import { monitoringTests } from './monitoring.lab.test.ts';
import { networkTests } from './network.lab.test.ts';
import { pageCommandTests } from './page-commands.lab.test.ts';
import { pingTests } from './ping.lab.test.ts';
import { labCommand, runLabProgram } from './program.ts';
import { recorderTests } from './recorder.lab.test.ts';
import { reloadTests } from './reload.lab.test.ts';
import { returningTests } from './returning.lab.test.ts';
import { alone } from './runner.ts';
import { scriptTests } from './scripts.lab.test.ts';
import { secretTests } from './secrets.lab.test.ts';
import { selfTests } from './self.lab.test.ts';
import { serviceTests } from './services.lab.test.ts';
import { storageFencingTests } from './storage-fencing.lab.test.ts';
import { takeoverTests } from './takeover.lab.test.ts';
import { selectedWitnessTests } from './witness/witness.lab.test.ts';

const command = labCommand('lab', 3)
  .option('--short', 'run only the basic tests of takeover and handover, in both modes')
  .option('--slice', 'run only the tests of the ci tier: failures, fencing, the witness, commits and the contract')
  .parse();
const isSlice = command.opts()['slice'] === true;
const shortTests = [...takeoverTests, ...crmTests];
const sliceTests = [
  ...alone(selfTests),
  ...contractTests,
  ...failureTests,
  ...lateNetworkTests,
  ...dyingTests,
  ...networkTests,
  ...fencingTests,
  ...crmFencingTests,
  ...selectedWitnessTests,
  ...cloneTests,
  ...configurationTests,
  ...agentTests,
  ...alertTests,
  ...secretTests(isSlice),
];
const allTests = [
  ...shortTests,
  ...sliceTests,
  ...returningTests,
  ...alone(floodTests),
  ...hostileAgentTests,
  ...socketTests,
  ...exhaustionTests,
  ...stateTests,
  ...linkTests,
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
  ...crmDyingTests,
  ...drillTests,
  ...attributeTests,
  ...checkTests,
  ...cloneKindTests,
  ...storageFencingTests,
  ...fencingGapTests,
  ...clockTests,
  ...recorderTests,
  ...pageCommandTests,
];

if (command.opts()['short']) await runLabProgram(import.meta.url, command, shortTests, { prepare: hideStockAgents });
else await runLabProgram(import.meta.url, command, isSlice ? sliceTests : allTests);

/** The basic tests must give the same result whichever agents the machine has. The mount exists only in the lab. */
async function hideStockAgents(): Promise<void> {
  if (existsSync('/usr/lib/ocf')) await execOrThrow('mount', ['-t', 'tmpfs', '-o', 'mode=0755', 'lab', '/usr/lib/ocf']);
}
