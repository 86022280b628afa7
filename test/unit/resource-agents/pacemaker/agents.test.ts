/** The built-in `ocf:pacemaker` agents, run as the agent host runs them, with fake `ping` and attribute commands. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import type { AgentContext } from '../../../../resource-agents/context.ts';
import { HealthCPU } from '../../../../resource-agents/pacemaker/HealthCPU.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import { promotedRole } from '../../../../src/core/config/crm-configuration.ts';
import { agentNamed, findAgent } from '../../../../src/io/agent-kit/callable-agents.ts';
import { agentMetadata, installedAgents } from '../../../../src/io/agents/agent-catalogue.ts';
import { readAgentMetadata } from '../../../../src/io/agents/agent-metadata.ts';
import { createBuiltInRunner } from '../../../../src/io/agents/built-in/runner.ts';
import type { AgentAction } from '../../../../src/ports/agents.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { fakeMachine } from '../fake-machine.ts';

let root: string;
const path = (name: string): string => join(root, name);
function install(name: string, script: string): void {
  mkdirSync(dirname(path(name)), { recursive: true });
  writeFileSync(path(name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}
beforeEach(() => {
  root = temporaryDirectory();
  install('bin/ping', `echo "$*" >${path('pinged')}; case "$*" in *down) exit 1 ;; esac`);
  const recorder = `case "$*" in *-Q* | *-G) exec cat ${path('answer')} ;; esac; echo "$*" >>${path('updates')}`;
  install('bin/attrd_updater', recorder);
  install('bin/crm_master', recorder);
});

const updates = (): string[] => readFileSync(path('updates'), 'utf8').trim().split('\n');

function resourceOf(type: string, given: Record<string, string> = {}) {
  const parameters = { state: path('RESOURCE_ID.state'), pidfile: path('RESOURCE_ID.state'), ...given };
  const calls = { r: { resource: 'r', class: 'ocf', provider: 'pacemaker', type, parameters } };
  const environment = { PATH: `${path('bin')}:/usr/bin:/bin` };
  const runner = createBuiltInRunner({
    net: {} as never,
    nowUs: () => 0,
    haDir: () => root,
    settings: () => ({ initDir: root, ocfRoot: root, agentStateDir: root, environment, calls }),
    conflictCheck: () => false,
    log: () => undefined,
    conflict: () => undefined,
  });
  const resource = { written: 'r', kind: 'call', type: `ocf:pacemaker:${type}`, args: ['r'] } as const;
  const run = async (action: AgentAction, ...role: string[]): Promise<string> => {
    const operation = { id: 1, group: groupKey('r'), index: 0, action, timeoutMs: 20_000 };
    return (await runner.run({ ...operation, resource: { ...resource, args: ['r', ...role] } })).outcome;
  };
  return {
    run,
    isBuiltIn: () => runner.serves({ resource }),
    canReload: (...changed: string[]) => runner.canReload({ resource }, changed),
  };
}

it.each(['ping', 'Dummy', 'Stateful', 'attribute', 'HealthCPU'])('%s is built in until it is installed', (type) => {
  const search = { ocfRoot: root, builtInProgram: 'face.js' };
  expect(resourceOf(type).isBuiltIn()).toBe(true);
  expect(installedAgents('ocf', undefined, root)).toContain('pacemaker');
  expect(installedAgents('ocf', 'pacemaker', root)).toContain(type);
  expect(agentMetadata('ocf', 'pacemaker', type, root)).toContain(`<resource-agent name="${type}"`);
  expect(readAgentMetadata('pacemaker', type, root)?.parameters).not.toEqual([]);
  expect(agentNamed('pacemaker', type, search)?.command.at(-1)).toBe(`pacemaker:${type}`);
  expect(findAgent(`ocf:pacemaker:${type}`, search).ok).toBe(true);

  install(`resource.d/pacemaker/${type}`, `echo '<resource-agent name="installed"/>'`);
  expect(resourceOf(type).isBuiltIn()).toBe(false);
  expect(agentMetadata('ocf', 'pacemaker', type, root)).toContain('installed');
  expect(readAgentMetadata('pacemaker', type, root)?.parameters).toEqual([]);
  expect(findAgent(`ocf:pacemaker:${type}`, search)).toMatchObject({
    value: { command: [path(`resource.d/pacemaker/${type}`)] },
  });
});

it('offers no other built-in agent under the provider pacemaker', () => {
  expect(resourceOf('IPaddr2').isBuiltIn()).toBe(false);
  expect(readAgentMetadata('pacemaker', 'pingd', root)).toBeUndefined();
});

it('reports invalid parameters to the check of the configuration', () => {
  const faultIn = readAgentMetadata('pacemaker', 'ping', root)?.faultIn;
  expect(faultIn?.({ host_list: 'up', multiplier: 'many' })).toContain('multiplier');
  expect(faultIn?.({ host_list: 'up', dampen: '5s', timeout: '2s' })).toBeUndefined();
});

it('ping sets the score of the hosts that answer, and deletes it at its stop', async () => {
  const { run } = resourceOf('ping', { host_list: 'up down up2', multiplier: '100', options: '-I eth1' });
  expect([await run('status'), await run('start'), await run('stop')]).toEqual(['not-running', 'done', 'done']);
  expect(updates()).toEqual(['-n pingd -v 200 -d 5s', '-D -n pingd -d 5s']);
  expect(readFileSync(path('pinged'), 'utf8')).toContain('-c 3 -W 2 -I eth1 ');
});

it('ping fails only below failure_score', async () => {
  expect(await resourceOf('ping', { host_list: 'down' }).run('start')).toBe('done');
  expect(await resourceOf('ping', { host_list: 'down', failure_score: '1' }).run('status')).toBe('failed');
  expect(await resourceOf('ping', { host_list: 'up', failure_score: '1' }).run('status')).toBe('running');
});

it('Dummy follows its state file, migrates, and reloads only reloadable parameters', async () => {
  const { run, canReload } = resourceOf('Dummy');
  await run('start');
  rmSync(path('r.state'));
  expect(await run('status')).toBe('not-running');
  expect([await run('migrate_from'), await run('status')]).toEqual(['done', 'running']);
  expect([canReload('fake'), canReload('fake', 'state'), await run('reload-agent')]).toEqual([true, false, 'done']);
  expect([await run('migrate_to'), await run('status')]).toEqual(['done', 'not-running']);
});

it('Dummy reports a failed start on the node of fail_start_on, and runs', async () => {
  const { run } = resourceOf('Dummy', { fail_start_on: hostname() });
  expect([await run('start'), await run('status')]).toEqual(['failed', 'running']);
});

it('Stateful sets the promotion score of each role, and restores a missing one', async () => {
  const { run } = resourceOf('Stateful');
  await run('start');
  await run('start', promotedRole);
  expect(await run('status', promotedRole)).toBe('running');
  await run('stop', promotedRole);
  writeFileSync(path('answer'), '77');
  expect(await run('status', promotedRole)).toBe('not-running');
  await run('stop');
  expect(updates()).toEqual(['-v 5', '-v 10', '-v 10', '-v 5', '-D'].map((action) => `-r r -l reboot ${action}`));
});

it('attribute sets its two values, and fails if the value is changed', async () => {
  const { run } = resourceOf('attribute');
  await run('start');
  writeFileSync(path('answer'), 'name="opa-r" host="a" value="1"\n');
  expect(await run('status')).toBe('running');
  writeFileSync(path('answer'), 'name="opa-r" host="a" value="11"\n');
  expect(await run('status')).toBe('failed');
  await run('stop');
  expect(updates()).toEqual(['-n opa-r -v 1', '-n opa-r -v 0']);
});

it.each(['ping', 'Stateful', 'attribute'])('%s stops when the daemon is gone', async (type) => {
  const { run } = resourceOf(type, { host_list: 'up' });
  await run('start');
  install('bin/attrd_updater', 'exit 102');
  install('bin/crm_master', 'exit 102');
  expect(await run('stop')).toBe('done');
  expect(existsSync(path('r.state'))).toBe(false);
});

it.each([
  [50, 'green'],
  [49, 'yellow'],
  [10, 'yellow'],
  [9, 'red'],
])('HealthCPU with %i percent idle time is %s', async (idle, colour) => {
  const { tools, commands } = fakeMachine();
  const stat = tools.file('/proc/stat');
  stat.write('cpu  1000 0 0 9000 0 0 0 0 0 0\ncpu0 1 1 1 1');
  const sleep = async (): Promise<void> => stat.write(`cpu  ${1100 - idle} 0 0 ${9000 + idle} 0 0 0 0 40 0\n`);
  await HealthCPU.start({ parameters: {}, machine: tools, sleep } as unknown as AgentContext);
  expect(commands).toEqual([`attrd_updater -n #health-cpu -v ${colour}`]);
});

it.each([
  [{}, '30s'],
  [{ dampening: '5' }, '5'],
])('HealthCPU with %j dampens the results of its monitors by %s', async (parameters, delay) => {
  const { tools, commands } = fakeMachine();
  const stat = tools.file('/proc/stat');
  let idle = 0;
  const sleep = async (): Promise<void> => stat.write(`cpu  0 0 0 ${++idle} 0 0 0 0\n`);
  await sleep();
  const context = { parameters, machine: tools, sleep } as unknown as AgentContext;
  await HealthCPU.start(context);
  await HealthCPU.monitor(context);
  expect(commands).toEqual(['', ` -d ${delay}`].map((rest) => `attrd_updater -n #health-cpu -v green${rest}`));
});

it.each([
  ['ping', {}],
  ['ping', { host_list: 'up', timeout: 'soon' }],
  ['Dummy', { op_sleep: 'long' }],
  ['Stateful', { notify_delay: 'long' }],
  ['HealthCPU', { red_limit: 'low' }],
])('%s with the invalid parameters %j does not start, but stops', async (type, parameters) => {
  const { run } = resourceOf(type, parameters);
  expect(await run('start')).toBe('failed');
  // A reload may have given the invalid parameters to a resource that runs.
  writeFileSync(path('r.state'), 'Promoted\n');
  if (type === 'Stateful') expect(await run('stop', promotedRole)).toBe('done');
  expect(await run('stop')).toBe('done');
  expect(existsSync(path('r.state'))).toBe(false);
});
