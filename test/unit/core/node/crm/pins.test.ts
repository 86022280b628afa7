/** A resource that may still run keeps its dependencies on its node, also if it is unmanaged or has been deleted. */

import { describe, expect, it } from 'vitest';
import { situationNow } from '../../../../../src/core/node/crm/question.ts';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { conditionProblems } from '../../../../../src/core/node/status/condition.ts';
import { explain } from '../../../../../src/core/scheduler/explain/explain.ts';
import { decide } from '../../../../../src/core/scheduler/simulate.ts';
import { PlanService } from '../../../../../src/planner/plan-service.ts';
import { cibOf, dummy, environment, nowS } from '../../../planner/cluster.ts';
import { inventoryOf, LoneNode } from '../lone-node.ts';
import { type Name, Pair } from './pair.ts';

type Cib = ReturnType<typeof cibOf>;
const meta = (name: string, value: string): string =>
  `<meta_attributes id="m-${name}"><nvpair id="p-${name}" name="${name}" value="${value}"/></meta_attributes>`;
const at = (node: Name, score: string): string => `<rsc_location id="l" rsc="base" node="${node}" score="${score}"/>`;
const promotedAt = (node: Name, score: string): string =>
  `<rsc_location id="l" rsc="base"><rule id="r" role="Promoted" score="${score}"><expression id="e" attribute="#uname" operation="eq" value="${node}"/></rule></rsc_location>
  <rsc_location id="l2" rsc="base"><rule id="r2" role="Promoted" score="5"><expression id="e2" attribute="#uname" operation="defined"/></rule></rsc_location>`;
const base = (last = ''): string => `<group id="base">${dummy('vip')}${dummy('disk')}${last}</group>`;
const colocation = (id = 'writer', more = ''): string =>
  `<rsc_colocation id="c" rsc="${id}" with-rsc="base" score="INFINITY" ${more}/>`;

/** Each shape makes `writer` depend on `base`. An empty `writer` means that it has been deleted. */
interface Shape {
  readonly resources: (writer: string) => string;
  readonly constraints: string;
  readonly locate?: typeof at;
}
const member: Shape = { resources: base, constraints: '' };
const colocated: Shape = { resources: (writer) => base() + writer, constraints: colocation() };
const shapes: Record<string, Shape> = {
  'group member': member,
  'colocated primitive': colocated,
  'ordered primitive': {
    resources: (writer) => base() + writer,
    constraints: `<rsc_order id="o" first="base" then="writer"/><rsc_location id="w" rsc="writer" node="node1" score="9"/>`,
  },
  'member of a colocated group': {
    resources: (writer) => base() + (writer && `<group id="top">${dummy('log')}${writer}</group>`),
    constraints: colocation('top'),
  },
  'colocated clone': {
    resources: (writer) => base() + (writer && `<clone id="top">${writer}</clone>`),
    constraints: colocation('top'),
  },
  'primitive on a promoted instance': {
    resources: (writer) => `<clone id="base">${meta('promotable', 'true')}${dummy('db')}</clone>${writer}`,
    constraints: colocation('writer', 'with-rsc-role="Promoted"'),
    locate: promotedAt,
  },
};
const fencing: FencingSettings = {
  devices: [{ name: 'board', type: 'fence_ipmilan' }],
  action: 'reset',
  timeoutMs: 5000,
  delayMs: 0,
  waitForAll: true,
  probeIntervalMs: 0,
};

class Site {
  readonly pair: Pair;
  readonly node1: LoneNode;
  readonly node2: LoneNode;
  readonly #shape: Shape;
  readonly #options: Record<string, string>;
  #writer = dummy('writer');
  #location: [Name, string] = ['node1', '50'];
  #cib: Cib;

  constructor(shape: Shape, coordinator: Name, options: Record<string, string> = {}) {
    this.#shape = shape;
    this.#options = options;
    this.#cib = this.#build();
    this.pair = new Pair(this.#cib, coordinator, false, options['stonith-enabled'] === 'true' ? { fencing } : {});
    ({ node1: this.node1, node2: this.node2 } = this.pair.rounds(25).nodes);
    expect(this.pair.held.node1).toContain('writer');
    for (const node of [this.node1, this.node2])
      node.effects.splice(0, Infinity, ...node.ofType('advertise').slice(-1));
  }

  #build(): Cib {
    const { resources, constraints, locate = at } = this.#shape;
    return cibOf(resources(this.#writer), this.#options, locate(...this.#location) + (this.#writer && constraints));
  }

  commit(writer = this.#writer, location = this.#location): this {
    [this.#writer, this.#location] = [writer, location];
    this.#cib = this.#build();
    this.pair.reload('node2', this.#cib).reload('node1', this.#cib).rounds(20);
    return this;
  }

  /** Sets how `writer` answers on node1. Everything else there works. */
  answers(stop: 'hold' | 'failed' | 'done', status: 'running' | 'not-running' = 'running'): this {
    this.node1.answer = ({ action, group }) => {
      if (action === 'status') return group === 'writer' ? status : 'running';
      return group === 'writer' && action === 'stop' ? stop : 'done';
    };
    return this;
  }

  /** The starts and stops of everything but `writer`. */
  get changes(): string[] {
    this.pair.rounds(25);
    return [...this.node1.changes, ...this.node2.changes].filter((change) => !change.includes('writer'));
  }

  get hasMoved(): boolean {
    return this.pair.rounds(40).held.node2.some((key) => key === 'disk' || key === 'db#promoted');
  }

  /** Runs the scheduler on the CIB that tools such as `crm_mon` get on that node. */
  shownOn({ state }: LoneNode): ReturnType<typeof decide> {
    return decide(
      new PlanService(this.#cib, environment).withStatus(this.#cib, situationNow(state)!, nowS),
      environment,
    );
  }
}

const unmanaged = dummy('writer', meta('is-managed', 'false'));
const keepsOrphans = { 'stop-orphan-resources': 'false' };
const causes: Record<string, (shape: Shape, coordinator: Name) => Site> = {
  'is deleted and stops slowly': (...where) => new Site(...where).answers('hold').commit(''),
  'is deleted and fails to stop': (...where) => new Site(...where).answers('failed').commit(''),
  'is deleted and kept': (...where) => new Site(...where, keepsOrphans).answers('hold').commit(''),
  'is unmanaged': (...where) => new Site(...where).answers('done').commit(unmanaged),
  'fails to stop': (...where) =>
    new Site(...where).answers('failed').commit(dummy('writer', meta('target-role', 'Stopped'))),
};
const standby = (site: Site): Site => {
  site.node1.command({ verb: 'standby', scope: 'all' });
  return site;
};
const problemsOn = ({ state }: LoneNode) => conditionProblems(state).map(({ problem }) => problem);

describe.each<Name>(['node1', 'node2'])('while %s coordinates', (coordinator) => {
  for (const [cause, siteWith] of Object.entries(causes))
    it.each(Object.keys(shapes))(`a %s that ${cause} keeps its dependencies in place`, (name) => {
      const site = siteWith(shapes[name]!, coordinator);
      expect(site.commit(undefined, ['node2', 'INFINITY']).changes, 'move').toEqual([]);
      expect(site.commit(undefined, ['node1', '-INFINITY']).changes, 'ban').toEqual([]);
      expect(standby(site).changes, 'standby').toEqual([]);
      site.node1.dispatch({ type: 'stopRequested' });
      expect(site.changes, 'shutdown').toEqual([]);
      expect(site.node1.stage).toBe(cause === 'is unmanaged' ? 'left' : 'leaving');
      expect(site.node1.alarms.includes('leave-refused')).toBe(cause.includes('fails'));
    });

  it.each(Object.keys(shapes))('a deleted %s whose stop fails late has its node fenced', (name) => {
    const site = new Site(shapes[name]!, coordinator, { 'stonith-enabled': 'true' }).answers('hold').commit('');
    site.answers('failed').node1.result(site.node1.held[0]!, 'failed');
    expect(site.changes.filter((change) => change.startsWith('start'))).toEqual([]);
    const [fence] = site.node2.ofType('fence');
    expect(fence).toMatchObject({ target: 'node1' });
    site.node2.dispatch({
      type: 'fenceResult',
      attempt: fence!.attempt,
      outcome: 'confirmed',
      verified: true,
      detail: '',
    });
    site.pair.cutPower('node1').rounds(30);
    expect(site.hasMoved).toBe(true);
  });

  it('the dependencies move once the slow stop has finished', () => {
    const site = standby(new Site(member, coordinator).answers('hold').commit(''));
    expect(site.hasMoved).toBe(false);
    site.node1.result(site.node1.held[0]!, 'done');
    expect(site.hasMoved).toBe(true);
  });

  it.each(['is deleted and fails to stop', 'is deleted and kept', 'is unmanaged'])(
    'a refresh releases the dependencies of a resource that %s, once it was stopped by hand',
    (cause) => {
      const site = standby(causes[cause]!(colocated, coordinator));
      site.node1.command({ verb: 'cleanup', group: 'writer', reprobe: true });
      expect(site.hasMoved).toBe(false);
      site.answers('done', 'not-running').node1.command({ verb: 'cleanup', group: 'writer', reprobe: true });
      site.pair.rounds(500);
      expect(site.hasMoved).toBe(true);
    },
  );

  it('a shutdown stops a deleted resource that was kept, and then hands its dependencies over', () => {
    const site = new Site(colocated, coordinator, keepsOrphans).commit('');
    site.node1.dispatch({ type: 'stopRequested' });
    expect(site.hasMoved).toBe(true);
    expect(site.node1.changes).toEqual(['stop writer#0', 'stop disk#0', 'stop vip#0']);
  });

  it.each([
    ['is deleted and stops slowly', 'condition-removed-stopping', undefined],
    ['is deleted and fails to stop', 'condition-removed-stop-failed', 'stop'],
    ['is deleted and kept', 'condition-removed-running', undefined],
  ])('both nodes show a resource that %s', (cause, code, failed) => {
    const site = standby(causes[cause]!(member, coordinator));
    site.pair.rounds(10);
    for (const node of [site.node1, site.node2]) {
      expect(problemsOn(node)).toEqual([{ code, fields: { group: 'writer', node: 'node1', pinned: 'disk vip' } }]);
      const shown = site.shownOn(node);
      const writer = shown.cluster.primitives.find(({ id }) => id === 'writer');
      expect(writer).toMatchObject({ removed: true, class: 'ocf', provider: 'heartbeat', type: 'Dummy' });
      expect(writer?.active.map((each) => [each.node.name, each.failure?.operation])).toEqual([['node1', failed]]);
      expect(explain(shown, 'disk')?.sentence).toBe(
        'disk runs on node1, and the cluster does not act on it: writer depends on it and may still run on node1.',
      );
    }
  });

  it.each(['is deleted and fails to stop', 'fails to stop'])(
    'without fencing, the dependencies of a resource that %s on a lost node start only after a cleanup',
    (cause) => {
      const site = causes[cause]!(member, coordinator);
      site.pair.cutPower('node1');
      expect(site.hasMoved).toBe(false);
      site.node2.command({ verb: 'cleanup', group: 'writer' });
      expect(site.hasMoved).toBe(true);
    },
  );
});

describe('the explanation of a pinned resource', () => {
  it('does not call it stopped while a later member waits for it', () => {
    const shape: Shape = { resources: (writer) => base(writer + dummy('web')), constraints: '' };
    const site = standby(causes['is deleted and kept']!(shape, 'node2'));
    site.pair.rounds(25);
    expect(explain(site.shownOn(site.node2), 'web')?.sentence).toContain('vip (base), which cannot leave node1');
  });

  it('names the pin after its node has left', () => {
    const site = causes['is unmanaged']!(member, 'node2');
    site.node1.dispatch({ type: 'stopRequested' });
    site.pair.rounds(25).off.add('node1');
    for (const { message } of site.node1.ofType('send')) site.node2.message(message);
    expect(site.node2.state.peer.presence).toBe('left');
    expect(explain(site.shownOn(site.node2), 'disk')?.sentence).toContain('writer depends on it');
  });
});

it('a coordinator that never knew the deleted resource learns its dependencies from the peer', () => {
  const site = new Site(member, 'node2').answers('failed').commit('');
  const { options } = site.node2.state;
  const { writer: _, ...stopOrder } = options.crm!.stopOrder!;
  site.node2.state.options = { ...options, crm: { ...options.crm!, stopOrder } };
  expect(standby(site).changes).toEqual([]);
});

it('a coordinator keeps the dependencies in place for an older peer, which does not report them', () => {
  const site = new Site(member, 'node2').answers('failed');
  const receive = site.node2.message.bind(site.node2);
  site.node2.message = ({ fields }) => receive({ fields: fields.filter(({ name }) => name !== 'pbcrd') });
  expect(standby(site.commit('').commit()).changes).toEqual([]);
});

it('a restarted daemon that leaves alone keeps the dependencies of a deleted resource that failed to stop', () => {
  const { groups, options } = new Site(colocated, 'node1').answers('failed').commit('').node1.state;
  const inventory = groups.flatMap(({ key, configuration }) =>
    inventoryOf(configuration, key === 'writer' ? 'stop-failed' : 'running'),
  );
  const node = new LoneNode(new Pair(cibOf(base())).nodes.node1.state.options);
  node.boot({ adopted: true, inventory, stopOrder: options.crm!.stopOrder!, lastBeatUs: node.nowUs });
  node.dispatch({ type: 'stopRequested' });
  expect(node.pass(100).changes).toEqual([]);
  expect(node.alarms).toContain('leave-refused');
});

it('a pinned resource is restarted in place when its parameters change', () => {
  const { pair, node1 } = new Site(member, 'node1', keepsOrphans).commit('');
  const parameters = '<instance_attributes id="i"><nvpair id="i1" name="state" value="/new"/></instance_attributes>';
  const changed = cibOf(base().replace(dummy('disk'), dummy('disk', parameters)), keepsOrphans, at('node2', '50'));
  pair.reload('node1', changed).reload('node2', changed).rounds(30);
  expect(node1.changes.filter((change) => !change.startsWith('reload'))).toEqual(['stop disk#0', 'start disk#0']);
});

it('deleted resources whose constraints form a cycle all stop', () => {
  const cycle = `${colocation()}<rsc_order id="o" first="writer" then="base"/>`;
  const { pair } = new Site({ ...colocated, constraints: cycle }, 'node1');
  const empty = cibOf('');
  expect(pair.reload('node1', empty).reload('node2', empty).rounds(20).held).toEqual({ node1: [], node2: [] });
});
