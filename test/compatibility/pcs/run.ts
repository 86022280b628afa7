/**
 * `npm test -- pcs [--package FILE] [--only everyday|others]`: runs Debian 13's unmodified pcs, Ansible's Pacemaker
 * modules and the calls of Checkmk's agent against a pair on whole hosts, and checks the effect of each command.
 */
import { parseArguments } from '../../support/arguments.ts';
import { exitCode, reportCheck } from '../../support/results.ts';
import { enterHosts } from '../../system/hosts/enter.ts';
import { furtherOperations } from './further-operations.ts';
import { attempt, type Operation } from './operation.ts';
import { everydayOperations } from './operations.ts';
import { checkAnsible, checkCheckmk } from './other-clients.ts';
import { Pair } from './pair.ts';

const { values } = parseArguments({ options: { package: { type: 'string' }, only: { type: 'string' } } });
const packages = ['pcs', 'ansible', 'resource-agents', 'nginx-light', 'iputils-ping'];

async function checkPcs(pair: Pair, kind: string, operations: readonly Operation[]): Promise<void> {
  let working = 0;
  for (const operation of operations) {
    const [command, , details] = operation;
    const failure = await attempt(pair, operation);
    if (failure === undefined) working += 1;
    if (!details?.isUnsupported) reportCheck(`pcs ${command}`, failure === undefined, failure?.slice(0, 1500));
    else reportCheck(`pcs ${command} is refused`, failure?.startsWith('exit code') === true, 'It reported success.');
  }
  console.log(`${working} of ${operations.length} ${kind} operations of pcs work.`);
}

await enterHosts(import.meta.url, { packages, packageFile: values.package }, async (site) => {
  const pair = await Pair.start(site);
  if (values.only !== 'everyday') {
    await checkCheckmk(pair);
    await checkAnsible(pair);
    await checkPcs(pair, 'further', furtherOperations);
  }
  if (values.only !== 'others') await checkPcs(pair, 'everyday', everydayOperations());
  return exitCode();
});
