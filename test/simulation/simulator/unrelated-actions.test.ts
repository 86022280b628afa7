/**
 * No recovery waits for an unrelated action. A database with its address meets an accident, while an action of a shop
 * takes a minute. The outage of the database must end as soon as its own actions allow.
 */
import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { usPerSecond } from '../../../src/core/base/types.ts';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { parseConfiguration } from '../../../src/core/config/parse-configuration.ts';
import { buildPair } from '../../../src/prove/crm/build-pair.ts';
import { type Planner, plannerFor } from '../../../src/prove/crm/planner.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { nodeNames, type Setup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';

const slowS = 60;
/** The deadtime or a monitor's interval, a fencing, the database's own actions, and the wait for short actions. */
const outageMaxS = 8;

interface Edits {
  readonly shopOn?: string | undefined;
  readonly shopRole?: 'Started' | 'Stopped' | 'Promoted';
  readonly standby?: string;
  readonly primary?: string;
  readonly resources?: string;
  readonly constraints?: string;
  readonly options?: Readonly<Record<string, unknown>>;
}

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

function filesOf(nodeName: string) {
  const haCf = `node node1 node2\nbcast eth0\nkeepalive 650ms\nwarntime 1\ndeadtime 2\ninitdead 8\ncrm respawn
stonith_host * fence_apc ip=192.0.2.8 pcmk_host_map=node1:1;node2:2\n`;
  const texts = { haCf, authkeys: `auth 1\n1 sha256 ${sha256('key')}\n` };
  return parseConfiguration(texts, { nodeName, directory: '/etc/ha.d', sha256 }).configuration!;
}

const pairs = (tag: string, id: string, values: Readonly<Record<string, unknown>>): string =>
  `<${tag} id="${id}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</${tag}>`;

const primitive = (id: string, meta = {}): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${pairs('meta_attributes', `${id}-m`, meta)}
    ${pairs('instance_attributes', `${id}-p`, { state: id })}
    <operations><op id="${id}-o" name="monitor" interval="2s"/></operations></primitive>`;

const promotable = (id: string, first: string, meta = {}): readonly [resource: string, constraint: string] => [
  `<clone id="${id}s">${pairs('meta_attributes', `${id}s-m`, { promotable: true, notify: true, ...meta })}${primitive(id)}</clone>`,
  `<rsc_location id="${id}-l" rsc="${id}s">
    <rule id="${id}-r1" role="Promoted" score="10"><expression id="${id}-e1" attribute="#uname" operation="defined"/></rule>
    <rule id="${id}-r2" role="Promoted" score="1000"><expression id="${id}-e2" attribute="#uname" operation="eq" value="${first}"/></rule>
  </rsc_location>`,
];

function cibText({ shopOn, shopRole = 'Started', standby, primary = 'node1', ...more }: Edits): string {
  const db = promotable('db', primary);
  const plainShop = [
    primitive('shop', { 'target-role': shopRole }),
    `<rsc_location id="shop-l" rsc="shop" node="${shopOn}" score="1000"/>`,
  ];
  const shop = shopOn === undefined ? ['', ''] : shopRole === 'Promoted' ? promotable('shop', shopOn) : plainShop;
  const nodes = nodeNames.map(
    (name) =>
      `<node id="${name}" uname="${name}">${pairs('instance_attributes', `${name}-a`, { standby: name === standby })}</node>`,
  );
  return `<cib validate-with="pacemaker-3.9"><configuration>
    <crm_config>${pairs('cluster_property_set', 'options', more.options ?? {})}</crm_config><nodes>${nodes.join('')}</nodes>
    <resources>${db[0]}${primitive('vip')}${shop[0]}${more.resources ?? ''}</resources>
    <constraints>${db[1]}${shop[1]}${more.constraints ?? ''}
      <rsc_colocation id="with" rsc="vip" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="after" first="dbs" first-action="promote" then="vip" then-action="start"/></constraints>
    <op_defaults>${pairs('meta_attributes', 'timeouts', { timeout: '100s' })}</op_defaults></configuration></cib>`;
}

class Site {
  readonly world: World;
  /** The agent calls other than monitors, as `ACTION RESOURCE NODE`. */
  readonly calls: string[] = [];
  readonly #planners = new Map<string, Planner>();
  #edits: Edits;
  questions = 0;
  changesAttributes = true;
  readonly monitors: string[] = [];
  /** The nodes that the last notification before a promotion named as demoted. */
  announcedDemotion: string | undefined;
  #slow = '';
  isSlowCallRunning = false;

  constructor(edits: Edits) {
    this.#edits = edits;
    this.world = new World({
      seed: 1,
      setup: this.#setup(),
      checkers: allCheckers(),
      isPlannerReliable: true,
      planner: (question) => {
        this.questions++;
        return this.#planners.get(question.configuration)?.(question);
      },
    });
    for (const machine of this.world.machines) {
      this.#watchAgents(machine);
      machine.powerOn();
    }
    this.wait(15);
    expect(this.serves()).toBe(true);
    this.calls.length = 0;
  }

  machine(name: string): Machine {
    return this.world.machines.find((each) => each.name === name)!;
  }

  commit(change: Edits): void {
    this.#edits = { ...this.#edits, ...change };
    this.world.files = this.#setup();
    for (const machine of this.world.machines) machine.write(this.world.files);
  }

  kill(resource: string, node: string): void {
    this.machine(node).agents.die(this.machine(node), resource, 0);
  }

  /** Makes the next such call take a minute. */
  slowDown(call: string): void {
    this.#slow = call;
  }

  /** Makes each probe on the node end a millisecond after the previous one, the first after two seconds. */
  staggerProbes(node: string): void {
    const { agents } = this.machine(node);
    const behave = agents.behave.bind(agents);
    let tookUs = 2 * usPerSecond;
    agents.behave = (operation) => {
      if (operation.action !== 'status' || operation.intervalMs !== undefined) return behave(operation);
      tookUs += 1000;
      return { ...behave(operation), tookUs };
    };
  }

  /** Returns for how many of these seconds the database did not serve. */
  wait(seconds: number): number {
    let downTicks = 0;
    for (let tick = 0; tick < seconds * 10; tick++) {
      this.world.runUntil(this.world.nowUs + usPerSecond / 10);
      if (!this.serves()) downTicks++;
    }
    expect(this.world.violation).toBeUndefined();
    return downTicks / 10;
  }

  runs = (resource: string, node: string): boolean =>
    this.world.truth.ofGroup(this.machine(node).index, resource).length > 0;

  serves = (): boolean => nodeNames.some((node) => ['db#promoted', 'vip'].every((key) => this.runs(key, node)));

  #setup(): Setup {
    const text = cibText(this.#edits);
    const parsed = parseCib(text);
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.problem));
    const { setup, crm } = buildPair([filesOf('node1'), filesOf('node2')], parsed.value.cib, 1_700_000_000).pair;
    const digest = sha256(text).slice(0, 32);
    this.#planners.set(digest, plannerFor(crm, nodeNames));
    return {
      ...setup,
      daemonSettings: setup.daemonSettings!.map((each) => ({ ...each, crm: { ...each.crm!, digest } })),
      orders: [['db#promoted', 'vip']],
      serviceActionUs: [200_000, 300_000],
      fencing: { ...setup.fencing!, latencyUs: [300_000, 500_000], bootUs: [500_000_000, 500_000_000] },
    };
  }

  #watchAgents(machine: Machine): void {
    const behave = machine.agents.behave.bind(machine.agents);
    machine.agents.behave = (operation) => {
      const { action, group, metaAttributes: meta = {} } = operation;
      const name = action === 'notify' ? `${meta['notify_type']}-${meta['notify_operation']}` : action;
      const call = `${name} ${group} ${machine.name}`;
      (action === 'status' ? this.monitors : this.calls).push(call);
      if (name === 'pre-promote') this.announcedDemotion = meta['notify_demote_uname'];
      // As with real agents, a demotion changes an attribute, which aborts the plan.
      if (action === 'stop' && group === 'db#promoted' && this.changesAttributes)
        this.world.schedule(1000, () => machine.daemon?.command({ verb: 'attribute', name: 'role', value: 'replica' }));
      if (call !== this.#slow) return behave(operation);
      this.#slow = '';
      this.isSlowCallRunning = true;
      this.world.schedule(slowS * usPerSecond, () => {
        this.isSlowCallRunning = false;
      });
      return { ...behave(operation), tookUs: slowS * usPerSecond };
    };
  }
}

/** Returns a pair in which `call` has been running for three seconds. */
function during(call: string, before: Edits, cause: (site: Site) => void): Site {
  const site = new Site(before);
  site.slowDown(call);
  cause(site);
  for (let second = 0; second < 10 && !site.isSlowCallRunning; second++) site.wait(1);
  site.wait(3);
  expect(site.isSlowCallRunning).toBe(true);
  return site;
}

const slowActions: Readonly<Record<string, (node: string, more?: Edits) => Site>> = {
  start: (node, more) => during(`start shop ${node}`, { shopOn: node, ...more }, (site) => site.kill('shop', node)),
  stop: (node, more) =>
    during(`stop shop ${node}`, { shopOn: node, ...more }, (site) => site.commit({ shopRole: 'Stopped' })),
  probe: (node, more) => during(`status shop ${node}`, { ...more }, (site) => site.commit({ shopOn: node })),
  promotion: (node, more) =>
    during(`start shop#promoted ${node}`, { ...more }, (site) => site.commit({ shopOn: node, shopRole: 'Promoted' })),
  removal: (node, more) =>
    during(`stop shop ${node}`, { shopOn: node, ...more }, (site) => site.commit({ shopOn: undefined })),
};

/** Each accident strikes the primary's node, and names the node that must serve afterwards. */
const accidents: Readonly<Record<string, (site: Site, node: string, other: string) => string>> = {
  'a power cut'(site, node, other) {
    site.machine(node).hasPowerSupply = false;
    site.machine(node).crash();
    return other;
  },
  'a standby'(site, node, other) {
    site.commit({ standby: node });
    return other;
  },
  'a shutdown'(site, node, other) {
    site.machine(node).isServiceDisabled = true;
    site.machine(node).daemon!.requestStop();
    return other;
  },
  'a move'(site, _, other) {
    site.commit({ primary: other });
    return other;
  },
  'a failed monitor'(site, node) {
    site.kill('vip', node);
    return node;
  },
};

describe.each([
  ['node1', 'node2'],
  ['node2', 'node1'],
])('with the primary on %s', (primary, other) => {
  describe.each(Object.entries(accidents))('%s', (_, strike) => {
    const cases = Object.keys(slowActions).flatMap((action) => nodeNames.map((node) => [action, node] as const));
    it.each(cases)('does not wait for the slow %s of the shop on %s', (action, node) => {
      const site = slowActions[action]!(node, { primary });
      const server = strike(site, primary, other);
      expect(site.wait(20)).toBeLessThan(outageMaxS);
      expect(site.runs('vip', server)).toBe(true);
      expect(site.wait(slowS)).toBe(0);
      const shops = nodeNames.filter((name) => site.runs(action === 'promotion' ? 'shop#promoted' : 'shop', name));
      expect(shops).toHaveLength(action === 'stop' || action === 'removal' ? 0 : 1);
    });
  });

  it.each(Object.keys(accidents))(
    '%s does not wait for a slow probe on the peer that has just returned',
    (accident) => {
      const site = during(`status shop ${other}`, { primary, shopOn: primary }, (each) => {
        each.machine(other).daemon!.requestStop();
        each.wait(5);
        each.machine(other).startDaemon();
      });
      const server = accidents[accident]!(site, primary, other);
      expect(site.wait(20)).toBeLessThan(outageMaxS);
      expect(site.runs('vip', server)).toBe(true);
    },
  );

  it.each(['a standby', 'a shutdown'])('%s moves the database while it stops the shop', (accident) => {
    const site = new Site({ primary, shopOn: primary });
    site.slowDown(`stop shop ${primary}`);
    accidents[accident]!(site, primary, other);
    expect(site.wait(slowS + 10)).toBeLessThan(outageMaxS);
    expect([site.runs('vip', other), site.runs('shop', other)]).toEqual([true, true]);
  });
});

const order = (first: string, then: string, more = ''): string =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}" ${more}/>`;

describe('an action in progress still holds back', () => {
  it('the start of a resource that is ordered after it', () => {
    const site = slowActions['start']!('node2');
    site.commit({ resources: primitive('cart'), constraints: order('shop', 'cart') });
    site.wait(20);
    expect(site.calls.join()).not.toContain('start cart');
    site.wait(slowS);
    expect(site.calls.join()).toContain('start cart');
  });

  it.each(['start', 'stop', 'probe', 'removal'])('the move of what its resource needs (%s)', (action) => {
    const constraints = order('dbs', 'shop', 'first-action="promote" then-action="start"');
    const isAdded = action === 'probe';
    const site =
      action === 'removal'
        ? during('stop shop node1', { shopOn: 'node1', constraints }, (each) =>
            each.commit({ shopOn: undefined, constraints: '' }),
          )
        : slowActions[action]!('node1', isAdded ? {} : { constraints });
    site.commit({ primary: 'node2', ...(isAdded && { constraints }) });
    expect(site.wait(20)).toBe(0);
    expect(site.runs('vip', 'node1')).toBe(true);
    expect(site.wait(slowS)).toBeLessThan(outageMaxS);
    expect(site.runs('vip', 'node2')).toBe(true);
  });

  it('a resource that may replace a removed one', () => {
    const site = during('stop shop node1', { shopOn: 'node1' }, (each) =>
      each.commit({ shopOn: undefined, resources: primitive('store') }),
    );
    site.wait(20);
    expect(site.calls.join()).not.toContain('start store');
    site.wait(slowS);
    expect(site.calls.join()).toContain('start store');
  });

  it('every task that exceeds batch-limit', () => {
    const site = slowActions['start']!('node2', { options: { 'batch-limit': 1 } });
    site.kill('vip', 'node1');
    site.wait(20);
    expect(site.calls.join()).not.toContain('vip');
    site.wait(slowS);
    expect(site.serves()).toBe(true);
  });
});

it('a resource does not wait for another one that only needs the same database', () => {
  const site = slowActions['start']!('node1', { constraints: order('dbs', 'shop') });
  site.kill('vip', 'node1');
  expect(site.wait(20)).toBeLessThan(outageMaxS);
});

it('a resource continues when its slow action ends, although a later plan is busy with another', () => {
  const site = during('stop shop node2', { shopOn: 'node2' }, (each) => each.kill('shop', 'node2'));
  site.wait(30);
  site.slowDown('start vip node1');
  site.kill('vip', 'node1');
  site.wait(35);
  expect(site.calls).toEqual(['stop shop node2', 'stop vip node1', 'start vip node1', 'start shop node2']);
});

it.each(nodeNames)('a slow promotion on %s is announced once, although other plans have run meanwhile', (node) => {
  const site = slowActions['promotion']!(node);
  const announced = (): string[] => site.calls.filter((call) => call.startsWith('post-promote shop')).sort();
  site.kill('vip', 'node1');
  site.wait(20);
  expect(announced()).toEqual([]);
  site.wait(slowS);
  expect(announced()).toEqual(['post-promote shop node1', 'post-promote shop node2']);
});

it('many slow actions that end one after another cause few requests to the planner', () => {
  const site = new Site({});
  for (const node of nodeNames) site.staggerProbes(node);
  site.questions = 0;
  site.commit({ resources: Array.from({ length: 30 }, (_, at) => primitive(`extra${at}`)).join('') });
  site.wait(5);
  expect(site.calls.filter((call) => call.startsWith('start extra'))).toHaveLength(30);
  expect(site.questions).toBeLessThan(15);
});

it('the end of a slow action does not keep the new primary from learning of the demotion', () => {
  const site = slowActions['stop']!('node2');
  site.changesAttributes = false;
  site.slowDown('stop db#promoted node1');
  site.commit({ primary: 'node2' });
  site.wait(slowS + 10);
  expect([site.runs('vip', 'node2'), site.announcedDemotion]).toEqual([true, 'node1']);
});

it('an instance that is being demoted stays unmonitored while plans are made around it', () => {
  const site = during('stop db#promoted node1', { shopOn: 'node2' }, (each) => each.commit({ primary: 'node2' }));
  site.monitors.length = 0;
  site.kill('shop', 'node2');
  site.wait(20);
  expect(site.runs('shop', 'node2')).toBe(true);
  expect(site.monitors).not.toContain('status db node1');
});
