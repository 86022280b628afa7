/** Runs every built-in agent through the OCF conformance sequence, both as an executable and inside the agent host. */
import { readdirSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { bytesOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { metaData } from '../../../resource-agents/meta-data.ts';
import {
  builtInAgent,
  builtInAgentTypes,
  fallbackAgent,
  fallbackAgentTypes,
} from '../../../resource-agents/registry.ts';
import { groupKey } from '../../../src/core/base/types.ts';
import { promotedRole } from '../../../src/core/config/crm-configuration.ts';
import { parseAgentMetadata } from '../../../src/io/agents/agent-metadata.ts';
import { runAsExecutable } from '../../../src/io/agents/built-in/executable.ts';
import { createBuiltInRunner } from '../../../src/io/agents/built-in/runner.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { fakeNetwork } from './fake-network.ts';

let server: Server;
let root = '';
beforeAll(async () => {
  root = temporaryDirectory();
  server = createServer((_request, response) => response.end('all is well'));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  for (const [name, lines] of Object.entries(commands))
    writeFileSync(join(root, name), `#!/bin/sh\n${lines}\n`, { mode: 0o755 });
});
afterAll(() => {
  server.close();
});

/** Fakes of the commands that agents run. */
const commands = {
  ping: 'exit 0',
  attrd_updater: 'exit 0',
  drbdadm:
    'f=$HA_RSCTMP/role; case $1 in role) cat "$f" 2>/dev/null || echo Secondary ;; primary) echo Primary >"$f" ;; *) rm -f "$f" ;; esac',
};

/** The parameters for each agent. CLUSTERIP has its own test, because its behaviour depends on its other parts. */
const parametersByAgent: Readonly<Record<string, () => Record<string, string>>> = {
  Dummy: () => ({}),
  Stateful: () => ({}),
  Delay: () => ({ startdelay: '0' }),
  MailTo: () => ({ email: 'root' }),
  SendArp: () => ({ ip: '10.0.0.6' }),
  process: () => ({ command: '/bin/sleep 1000', settle_ms: '20' }),
  http: () => ({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, body: 'well' }),
  IPaddr: () => ({ ip: '10.0.0.9' }),
  IPsrcaddr: () => ({ ipaddress: '10.0.0.6' }),
  Route: () => ({ destination: '10.9.0.0/16', gateway: '10.0.0.1', device: 'eth0' }),
  portblock: () => ({ protocol: 'tcp', portno: '80', action: 'block' }),
  pingd: () => ({ host_list: '10.0.0.1 10.0.0.2' }),
  drbddisk: () => ({ drbd_resource: 'r0' }),
};

it('has parameters for every built-in agent', () => {
  const all = new Set(
    [...builtInAgentTypes, ...fallbackAgentTypes].map(
      (type) => (builtInAgent(type) ?? fallbackAgent(type))!.description.name,
    ),
  );
  expect(Object.keys(parametersByAgent).toSorted()).toEqual([...all].filter((name) => name !== 'CLUSTERIP').toSorted());
});

const links = [
  { index: 2, name: 'eth0', hardware: Uint8Array.of(2, 0, 0, 0, 0, 2), up: true, loopback: false, ethernet: true },
];
const network = () =>
  fakeNetwork(
    links,
    [
      {
        family: 'ipv4',
        destination: Uint8Array.of(10, 0, 0, 0),
        prefixLength: 24,
        index: 2,
        viaGateway: false,
        metric: 0,
      },
    ],
    [{ index: 2, family: 'ipv4', address: bytesOfAddress('10.0.0.6')!, prefixLength: 24, secondary: false }],
  );
const clock = { nowUs: () => Math.round(performance.now() * 1000), wallSeconds: () => 1 };

type Run = (action: 'start' | 'stop' | 'status') => Promise<number | undefined>;

function executable(type: string, parameters: Record<string, string>): Run {
  const { net, filter } = network();
  const environment: Record<string, string> = {
    HA_RSCTMP: join(root, 'ocf'),
    OCF_RESOURCE_INSTANCE: type,
    PATH: `${root}:/usr/bin:/bin`,
  };
  for (const [name, value] of Object.entries(parameters)) environment[`OCF_RESKEY_${name}`] = value;
  const system = { net: () => net, filter, clock, environment, output: () => undefined, errorOutput: () => undefined };
  return (action) => runAsExecutable((builtInAgent(type) ?? fallbackAgent(type))!, action, system);
}

function hosted(type: string, parameters: Record<string, string>): Run {
  const environment = { PATH: `${root}:/usr/bin:/bin` };
  const settings = { initDir: '/x', ocfRoot: '/x', agentStateDir: join(root, 'host'), environment };
  const calls = { one: { resource: type, class: 'ocf', provider: 'pairbeat', type, parameters } };
  const runner = createBuiltInRunner({
    ...network(),
    nowUs: clock.nowUs,
    haDir: () => '/x',
    settings: () => ({ ...settings, calls }),
    conflictCheck: () => false,
    log: () => undefined,
    conflict: () => undefined,
  });
  const resource = { written: type, kind: 'call', type: `ocf:pairbeat:${type}`, args: ['one'] } as const;
  return async (action) =>
    (await runner.run({ id: 1, group: groupKey('g'), index: 0, resource, action, timeoutMs: 10_000 })).exitCode;
}

describe.each([
  ['executable', executable],
  ['hosted', hosted],
])('%s', (_name, open) => {
  it.each(Object.keys(parametersByAgent))('%s follows the OCF API', async (type) => {
    const run = open(type, parametersByAgent[type]!());
    const codes: (number | undefined)[] = [];
    for (const action of ['status', 'start', 'start', 'status', 'stop', 'stop', 'status'] as const)
      codes.push(await run(action));
    expect(codes).toEqual([7, 0, 0, 0, 0, 0, 7]);
  });

  it.each(['process', 'http', 'MailTo', 'portblock', 'Route', 'pingd'])('%s requires its parameters', async (type) => {
    expect(await open(type, {})('start')).toBe(6);
  });
});

it.each([
  ['http', { url: 'nothing' }],
  ['process', { command: 'sleep 1' }],
  ['portblock', { protocol: 'tcp', portno: 'http', action: 'block' }],
  ['portblock', { protocol: 'tcp', portno: '80', action: 'close' }],
  ['Delay', { startdelay: 'long' }],
])('%s refuses %j before it does anything', (type, parameters) => {
  expect(fallbackAgent(type)!.validate(parameters as Record<string, string>).ok).toBe(false);
});

it('parses a URL with an IPv6 address from haresources arguments', () => {
  const args = 'http://[2001:db8::1]:80/::200::well'.split('::');
  expect(fallbackAgent('http')!.parametersFromArguments(args)).toEqual({
    ok: true,
    value: { url: 'http://[2001:db8::1]:80/', status: '200', body: 'well' },
  });
});

it('promotes and demotes, also inside the agent host', async () => {
  const settings = { initDir: '/x', ocfRoot: '/x', agentStateDir: join(root, 'host'), environment: {} };
  const call = { resource: 'db', class: 'ocf', provider: 'pairbeat', type: 'Stateful', parameters: {} };
  const runner = createBuiltInRunner({
    net: network().net,
    nowUs: clock.nowUs,
    haDir: () => '/x',
    settings: () => ({ ...settings, calls: { one: call } }),
    conflictCheck: () => false,
    log: () => undefined,
    conflict: () => undefined,
  });
  const run = async (what: 'instance' | 'role', action: 'start' | 'stop' | 'status') => {
    const args = what === 'role' ? ['one', promotedRole] : ['one'];
    const resource = { written: 'db', kind: 'call', type: 'ocf:pairbeat:Stateful', args } as const;
    return (await runner.run({ id: 1, group: groupKey('db'), index: 0, resource, action, timeoutMs: 1000 })).outcome;
  };
  expect([await run('instance', 'start'), await run('role', 'status')]).toEqual(['done', 'not-running']);
  expect([await run('role', 'start'), await run('role', 'status'), await run('instance', 'status')]).toEqual([
    'done',
    'running',
    'running',
  ]);
  expect([await run('role', 'stop'), await run('role', 'status'), await run('instance', 'status')]).toEqual([
    'done',
    'not-running',
    'running',
  ]);
  expect(await run('instance', 'stop')).toBe('done');
});

it('leaves no state note behind', () => {
  expect([...readdirSync(join(root, 'ocf')), ...readdirSync(join(root, 'host'))]).toEqual([]);
});

it.each([...builtInAgentTypes, ...fallbackAgentTypes])('%s lists its parameters and actions', (type) => {
  const { description } = (builtInAgent(type) ?? fallbackAgent(type))!;
  const facts = parseAgentMetadata(metaData(description));
  expect(facts?.parameters.map(({ name }) => name)).toEqual(description.parameters.map(({ name }) => name));
  expect(facts?.actions.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['start', 'stop', 'monitor', 'validate-all', 'meta-data']),
  );
});

it.each([
  ['Delay', 'startdelay', 'start'],
  ['Delay', 'startdelay', 'stop'],
  ['http', 'wait_seconds', 'start'],
  ['process', 'stop_seconds', 'stop'],
])('%s advises a timeout that is longer than its default %s in a %s', (type, parameter, action) => {
  const { parameters, actions } = fallbackAgent(type)!.description;
  const usual = Number(parameters.find(({ name }) => name === parameter)!.default);
  expect(actions.find(({ name }) => name === action)!.timeoutSeconds).toBeGreaterThan(usual);
});

it.each([
  ['in', ['tcp dport { 80 } drop']],
  ['out', ['tcp sport { 80 } drop']],
  ['both', ['tcp dport { 80 } drop', 'tcp sport { 80 } drop']],
])('portblock closes a port in the direction %s', async (direction, rules) => {
  const { net, filter } = network();
  const system = { net: () => net, filter, clock, output: () => undefined, errorOutput: () => undefined };
  const environment = {
    HA_RSCTMP: join(root, 'directions'),
    OCF_RESKEY_protocol: 'tcp',
    OCF_RESKEY_portno: '80',
    OCF_RESKEY_action: 'block',
    OCF_RESKEY_direction: direction,
  };
  const run = (action: string) => runAsExecutable(fallbackAgent('portblock')!, action, { ...system, environment });
  expect(await run('start')).toBe(0);
  const shown = await filter.show([`inet pairbeat_port_tcp_80_0_0_0_0_0${direction === 'in' ? '' : `_${direction}`}`]);
  expect(shown.ok && shown.value.match(/tcp .* drop/g)).toEqual(rules);
  expect([await run('monitor'), await run('stop'), await run('monitor')]).toEqual([0, 0, 7]);
});
