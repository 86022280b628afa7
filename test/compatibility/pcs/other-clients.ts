/** Checks Ansible's Pacemaker modules, which call pcs, and the calls that Checkmk's agent makes. */

import { reportCheck } from '../../support/results.ts';
import { within } from '../../system/hosts/commands.ts';
import { effectTimeoutMs } from './operation.ts';
import { isOneNode, type Pair } from './pair.ts';

type Task = readonly [module: string, parameters: object, effect: (pair: Pair, output: string) => boolean];

const resource = { name: 'played' };
const dummy = { resource_standard: 'ocf', resource_provider: 'heartbeat', resource_name: 'Dummy' };
const creation = { ...resource, state: 'present', resource_type: dummy, resource_option: ['fake=1'] };
const runs = (pair: Pair): boolean => isOneNode(pair.dummyRunsOn(resource.name));

const tasks: readonly Task[] = [
  ['pacemaker_resource', creation, (pair, output) => runs(pair) && output.includes('"changed": true')],
  ['pacemaker_resource', creation, (pair, output) => runs(pair) && output.includes('"changed": false')],
  ['pacemaker_resource', { ...resource, state: 'disabled' }, (pair) => pair.dummyRunsOn(resource.name) === ''],
  ['pacemaker_resource', { ...resource, state: 'enabled' }, runs],
  ['pacemaker_info', {}, (_, output) => output.includes('"id": "played"') && output.includes('"name": "node2"')],
  ['pacemaker_resource', { ...resource, state: 'absent' }, (pair) => !runs(pair) && !pair.cib.includes('id="played"')],
  ['pacemaker_cluster', { state: 'maintenance' }, (pair) => pair.sets('maintenance-mode', 'true')],
];

export async function checkAnsible(pair: Pair): Promise<void> {
  await pair.mustPcs('property set stonith-enabled=false');
  for (const [module, parameters, effect] of tasks) {
    // Ansible refuses an empty object as arguments.
    const options = Object.keys(parameters).length === 0 ? [] : ['-a', JSON.stringify(parameters)];
    const call = ['-m', `community.general.${module}`, ...options];
    const { code, stdout, stderr } = await pair.node1.run(['ansible', 'localhost', ...call]);
    const isDone = code === 0 && (await within(effectTimeoutMs, () => effect(pair, stdout)));
    reportCheck(`ansible ${module} ${JSON.stringify(parameters)}`, isDone, `${stdout}${stderr}`);
  }
  await pair.mustPcs('property unset maintenance-mode');
}

/** The agent asks for the cluster's status only if the first test succeeds. */
const checkmkCalls: readonly (readonly [string, RegExp])[] = [
  ['test -S /var/run/heartbeat/crm/cib_ro', /^$/],
  ['env TZ=UTC crm_mon -1 -r', /Current DC: node\d.*Last updated: .*2 nodes configured.*\d+ resource instances? conf/s],
  ['cl_status rscstatus', /^(all|local|foreign|none)$/m],
  ['cl_status listnodes', /^node2$/m],
  ['cl_status nodestatus node2', /^active$/m],
  ['cl_status listhblinks node2', /eth1/],
  ['cl_status hblinkstatus node2 eth1', /^up$/m],
];

export async function checkCheckmk(pair: Pair): Promise<void> {
  for (const [line, expected] of checkmkCalls) {
    const { code, stdout, stderr } = await pair.node1.run(line.split(' '));
    reportCheck(`Checkmk: ${line}`, code === 0 && expected.test(stdout), `exit code ${code}\n${stdout}${stderr}`);
  }
}
