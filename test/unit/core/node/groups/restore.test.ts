/** A network manager removes devices, addresses and routes under a running pair, in both modes. */
import { describe, expect, it } from 'vitest';
import type { ResourceConfiguration } from '../../../../../src/core/config/configuration.ts';
import { withConditions } from '../../../../../src/core/network/conditions.ts';
import { reachabilityOf } from '../../../../../src/core/network/reachability.ts';
import type { NetworkView } from '../../../../../src/core/network/view.ts';
import type { Operation, OperationOutcome } from '../../../../../src/core/node/agents.ts';
import type { NodeEvent } from '../../../../../src/core/node/events.ts';
import type { NodeState } from '../../../../../src/core/node/state.ts';
import { commandToManage } from '../../../../../src/core/node/status/waits.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from '../crm/pair.ts';
import { emptyHello, resourceOf, type Untimed, vip } from '../lone-node.ts';
import { type Name, TwoNodes } from '../two-nodes.ts';

const names = ['node1', 'node2'] as const;
const parts = ['10.7.7.120', '10.7.7.121', '10.7.7.122', 'route', 'web'];

/** The kernel and the agents of one node. The service `web` fails its check without the first address. */
class Machine {
  hasDevice = true;
  hasGateway = true;
  readonly has = new Set<string>();
  readonly calls: string[] = [];
  readonly forced = new Map<string, OperationOutcome>();
  readonly usual = new Map<string, string>();
  reported = '';

  answer({ action, resource }: Operation): OperationOutcome {
    const part = parts.find((one) => resource.written.toLowerCase().includes(one)) ?? '';
    if (action === 'start' || action === 'stop') this.calls.push(`${action} ${part}`);
    const forced = this.forced.get(`${action} ${part}`);
    if (forced !== undefined) return forced;
    if (action === 'status')
      return this.has.has(part) && (part !== 'web' || this.has.has('10.7.7.120')) ? 'running' : 'not-running';
    if (action === 'stop') this.has.delete(part);
    if (action !== 'start') return 'done';
    if (!this.hasDevice || (part === 'route' && !this.hasGateway)) return 'failed';
    this.has.add(part);
    return 'done';
  }

  flush(): void {
    for (const part of parts.slice(0, -1)) this.has.delete(part);
  }

  deleteDevice(): void {
    this.hasDevice = false;
    this.flush();
  }

  view(): NetworkView {
    const device = (index: number, name: string) => ({ index, name, kind: '', loopback: false, carrier: true });
    const route = (index: number, destination: string, prefixLength: number) => ({
      ...{ index, destination, prefixLength },
      viaGateway: prefixLength < 24,
      metric: 0,
    });
    return {
      devices: [device(1, 'eth0'), ...(this.hasDevice ? [device(2, 'lan')] : [])],
      addresses: [...this.has]
        .filter((one) => /^\d/.test(one))
        .map((address) => ({ index: 2, address, prefixLength: 24 })),
      routes: [
        route(1, '0.0.0.0', 0),
        ...(this.hasDevice ? [route(2, '10.7.7.0', 24)] : []),
        ...(this.hasDevice && this.hasGateway ? [route(2, '10.8.8.0', 24)] : []),
        ...(this.has.has('route') ? [route(2, '10.20.0.0', 16)] : []),
      ],
    };
  }
}

interface Daemons {
  state(name: Name): NodeState;
  send(name: Name, event: Untimed<NodeEvent>): void;
  pass(ms: number): void;
  crash(name: Name): void;
}
type Machines = Record<Name, Machine>;
type Mode = (machines: Machines, intervalMs: number, device: string) => Daemons;

const haresources: Mode = (machines, intervalMs, device) => {
  const address = (last: number): ResourceConfiguration => resourceOf(`10.7.7.${last}/24${device && `/${device}`}`);
  const route = { ...resourceOf('Route'), args: ['10.20.0.0/16', 'lan', '10.8.8.1'] };
  const pair = TwoNodes.settled({
    groups: [{ ...vip, resources: [address(120), address(121), address(122), route, resourceOf('web')] }],
    monitoring: { intervalMs, intervalsMs: {}, failuresMax: 3, failureWindowMs: 600_000 },
  });
  pair.outcome = (name, operation) => machines[name].answer(operation);
  return {
    state: (name) => pair.members[name].engine.node,
    send: (name, event) => pair.sendEvent(name, event),
    pass: (ms) => pair.run(ms),
    crash: (name) => pair.crash(name),
  };
};

function crmCib(intervalMs: number, device: string, options: Record<string, string> = {}): ReturnType<typeof cibOf> {
  const monitor = (id: string): string =>
    intervalMs === 0 ? '' : `<operations><op id="${id}-m" name="monitor" interval="${intervalMs}ms"/></operations>`;
  const primitive = (id: string, type: string, values: Record<string, string>): string => {
    const pairs = Object.entries(values).map(
      ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
    );
    return `<primitive id="${id}" class="ocf" provider="heartbeat" type="${type}">
      <instance_attributes id="${id}-p">${pairs.join('')}</instance_attributes>${monitor(id)}</primitive>`;
  };
  const address = (ip: string, more = {}): string =>
    primitive(`a${ip}`, 'IPaddr2', { ip, cidr_netmask: '24', nic: device, ...more });
  const members = [
    address('10.7.7.120'),
    address('10.7.7.121'),
    // With a label, the stock agent runs it.
    address('10.7.7.122', { iflabel: 'x' }),
    primitive('route', 'Route', { destination: '10.20.0.0/16', device: 'lan', gateway: '10.8.8.1' }),
    dummy('web', monitor('web')),
  ];
  return cibOf(`<group id="g">${members.join('')}</group>`, options);
}

function crm(machines: Machines, intervalMs: number, device: string): Daemons & { readonly pair: Pair } {
  const pair = new Pair(crmCib(intervalMs, device));
  for (const name of names) pair.nodes[name].answer = (operation) => machines[name].answer(operation);
  return {
    pair,
    state: (name) => pair.nodes[name].state,
    send: (name, event) => pair.nodes[name].dispatch(event),
    pass: (ms) => pair.rounds(ms / 10),
    crash: (name) => pair.cutPower(name),
  };
}

function running<Kind extends Daemons>(mode: (...args: Parameters<Mode>) => Kind, intervalMs = 1000, device = 'lan') {
  const machines = { node1: new Machine(), node2: new Machine() };
  for (const part of parts) machines.node1.has.add(part);
  const daemons = mode(machines, intervalMs, device);
  const report = (name: Name): void => {
    const machine = machines[name];
    const [view, configuration] = [machine.view(), { ...daemons.state(name).options, links: [] }];
    if (JSON.stringify(view) === machine.reported) return;
    machine.reported = JSON.stringify(view);
    const reachability = withConditions(reachabilityOf(view, configuration), view, configuration, machine.usual);
    daemons.send(name, { type: 'network', reachability: { ...reachability, cutOff: [] } });
  };
  const pass = (ms: number): void => {
    for (let passed = 0; passed < ms; passed += 50) {
      names.forEach(report);
      daemons.pass(50);
      expect(parts.filter((part) => names.every((name) => machines[name].has.has(part)))).toEqual([]);
    }
  };
  pass(2500);
  const failuresOn = ({ crm, groups }: NodeState): number =>
    (crm?.failures.reduce((sum, { count }) => sum + count, 0) ?? 0) +
    groups.flatMap(({ monitor, ownership }) => (ownership === 'startFailed' ? [0] : monitor.failures)).length;
  return {
    ...machines,
    daemons,
    pass,
    server: () => names.find((name) => machines[name].has.size === parts.length),
    failures: () => failuresOn(daemons.state('node1')) + failuresOn(daemons.state('node2')),
  };
}

describe.each<[string, Mode]>([
  ['haresources', haresources],
  ['crm', crm],
])('in %s mode', (_, mode) => {
  it.each([1000, 0])('repeated flushes stop and count nothing, with a monitor interval of %i ms', (intervalMs) => {
    const { node1, pass, server, failures } = running(mode, intervalMs);
    for (let time = 0; time < 6; time++) {
      node1.flush();
      pass(1000);
      expect(server()).toBe('node1');
    }
    expect(node1.calls.filter((call) => /stop|web/.test(call))).toEqual([]);
    expect(failures()).toBe(0);
  });

  it('a route that vanishes alone is restored without waiting for a monitor', () => {
    const { node1, pass } = running(mode, 0);
    node1.has.delete('route');
    pass(100);
    expect(node1.calls).toEqual(['start route']);
  });

  it.each(['lan', ''])('the service outlasts the recreation of the device "%s" on each node in turn', (device) => {
    const { node1, node2, pass, server, failures } = running(mode, 1000, device);
    for (const [machine, other] of [
      [node1, 'node2'],
      [node2, 'node1'],
    ] as const) {
      machine.deleteDevice();
      pass(3000);
      expect(server()).toBe(other);
      machine.hasDevice = true;
      pass(3000);
    }
    expect(failures()).toBe(0);
  });

  it('nothing is tried while both nodes lack the device, and everything is restored when it returns', () => {
    const { node1, node2, pass, server, failures } = running(mode);
    for (const machine of [node1, node2]) machine.deleteDevice();
    pass(8000);
    expect([...node1.calls, ...node2.calls]).toEqual([]);
    node1.hasDevice = true;
    pass(500);
    expect([server(), failures()]).toEqual(['node1', 0]);
  });

  it('a survivor that lacked the device starts when it appears, and restores later losses', () => {
    const { node1, node2, daemons, pass, server, failures } = running(mode);
    node2.deleteDevice();
    pass(100);
    node1.deleteDevice();
    node1.has.clear();
    daemons.crash('node1');
    pass(2000);
    expect(node2.calls).toContain('start 10.7.7.120');
    node2.hasDevice = true;
    pass(500);
    expect([server(), failures()]).toEqual(['node2', 0]);
    node2.flush();
    pass(500);
    expect(server()).toBe('node2');
  });

  it('the service moves if the gateway of its route stays away', () => {
    const { node1, pass, server } = running(mode);
    node1.hasGateway = false;
    node1.has.delete('route');
    pass(4000);
    expect(node1.calls).toEqual([]);
    pass(3000);
    expect(server()).toBe('node2');
  });

  it('the service moves if an address cannot be restored although its device is there', () => {
    const { node1, pass, server } = running(mode);
    node1.forced.set('start 10.7.7.121', 'failed');
    node1.has.delete('10.7.7.121');
    pass(9000);
    expect(server()).toBe('node2');
    expect(node1.calls.filter((call) => call === 'start 10.7.7.121')).toHaveLength(21);
  });

  it('an expired address is restored although its only check was lost with the agent host', () => {
    const { node1, daemons, pass, server, failures } = running(mode, 0);
    node1.forced.set('status 10.7.7.121', 'unknown');
    node1.has.delete('10.7.7.121');
    pass(100);
    daemons.send('node1', { type: 'hostLost', reason: 'hung' });
    node1.forced.clear();
    pass(2000);
    const inventory = daemons
      .state('node1')
      .groups.flatMap(({ configuration: { key, resources } }) =>
        resources.map((resource, index) => ({ group: key, index, resource, state: 'unknown' as const })),
      );
    daemons.send('node1', { type: 'hostReady', hello: { ...emptyHello, inventory } });
    pass(200);
    expect([server(), failures(), node1.calls]).toEqual(['node1', 0, ['start 10.7.7.121']]);
  });
});

it('nothing is restored in maintenance mode', () => {
  const { node1, daemons, pass } = running(crm);
  const cib = crmCib(1000, 'lan', { 'maintenance-mode': 'true' });
  for (const name of names) daemons.pair.reload(name, cib);
  node1.flush();
  pass(2000);
  expect(node1.calls).toEqual([]);
});

it.each([
  ['maintenance', 'true', 'crm resource maintenance web off'],
  ['is-managed', 'false', 'crm resource manage web'],
])('the status knows the command that ends %s=%s', (name, value, command) => {
  const meta = `<meta_attributes id="m"><nvpair id="n" name="${name}" value="${value}"/></meta_attributes>`;
  const { state } = new Pair(cibOf(dummy('web', meta))).nodes.node1;
  expect(commandToManage(state, state.groups[0]!)).toBe(command);
});

it('in crm mode, the failed start of a service outlasts the return of a device', () => {
  const { node1, node2, pass, server } = running(crm);
  for (const machine of [node1, node2]) machine.forced.set('start web', 'failed');
  node1.has.delete('web');
  pass(3000);
  node1.forced.clear();
  node1.deleteDevice();
  pass(100);
  node1.hasDevice = true;
  pass(8000);
  expect(server()).toBeUndefined();
});
