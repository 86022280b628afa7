/** The agent calls of a cleanup, a refresh and a maintenance, on two nodes with the real planner. */
import { describe, expect, it } from 'vitest';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, Pair } from './pair.ts';

const names = ['node1', 'node2'] as const;
const prefers = '<rsc_location id="l" rsc="web" node="node1" score="100"/>';

function web(meta: Record<string, string> = {}, onFail = 'restart') {
  const pairs = Object.entries(meta).map(([name, value]) => `<nvpair id="${name}" name="${name}" value="${value}"/>`);
  const monitor = `<operations><op id="m" name="monitor" interval="1s" on-fail="${onFail}"/></operations>`;
  return cibOf(dummy('web', `<meta_attributes id="meta">${pairs.join('')}</meta_attributes>${monitor}`), {}, prefers);
}

/** A pair whose agents report where `web` really runs. It begins on node1. */
class Site {
  readonly pair: Pair;
  readonly runsOn = new Set<Name>(['node1']);
  #calls: string[] = [];

  constructor(cib: ReturnType<typeof web>) {
    this.pair = new Pair(cib);
    for (const name of names)
      this.pair.nodes[name].answer = ({ action, intervalMs }) => {
        if (intervalMs === undefined) this.#calls.push(`${action === 'status' ? 'probe' : action} ${name}`);
        if (action === 'status') return this.runsOn.has(name) ? 'running' : 'not-running';
        if (action === 'start') this.runsOn.add(name);
        else this.runsOn.delete(name);
        return 'done';
      };
    this.settle();
  }

  /** Lets three seconds pass, and returns the calls since the last time, without recurring monitors. */
  settle(): string[] {
    for (let step = 0; step < 15; step += 1) {
      for (const name of names) this.pair.nodes[name].pass(100);
      this.pair.rounds(10);
    }
    return this.#calls.splice(0);
  }

  crash(): string[] {
    this.runsOn.clear();
    return this.settle();
  }

  cleanup(reprobe = false): string[] {
    for (const node of names) this.pair.nodes[node].command({ verb: 'cleanup', group: 'web', node, reprobe });
    return this.settle();
  }

  commit(cib: ReturnType<typeof web>): string[] {
    this.pair.reload('node1', cib).reload('node2', cib);
    return this.settle();
  }
}

describe('a cleanup', () => {
  it('calls no agent if nothing has failed', () => {
    expect(new Site(web()).cleanup()).toEqual([]);
  });

  it('probes a recovered resource where it failed, and leaves it running', () => {
    const site = new Site(web());
    site.crash();
    expect(site.cleanup()).toEqual(['probe node1']);
    expect(site.pair.held).toEqual({ node1: ['web'], node2: [] });
  });

  it('probes the node that the resource has left, before it returns', () => {
    const site = new Site(web({ 'migration-threshold': '1' }));
    site.crash();
    expect(site.cleanup()).toEqual(['probe node1', 'stop node2', 'start node1']);
  });

  it('starts a dead resource that on-fail=block has held', () => {
    const site = new Site(web({}, 'block'));
    expect(site.crash()).toEqual([]);
    expect(site.cleanup()).toEqual(['probe node1', 'start node1']);
  });

  it('does so while the peer is gone too', () => {
    const site = new Site(web({}, 'block'));
    site.pair.cutPower('node2');
    site.crash();
    site.pair.nodes.node1.command({ verb: 'cleanup', group: 'web' });
    expect(site.settle()).toEqual(['probe node1', 'start node1']);
  });
});

describe('a refresh', () => {
  it('probes both nodes, and leaves the resource running', () => {
    const site = new Site(web());
    expect(site.cleanup(true)).toEqual(['probe node1', 'probe node2']);
    expect(site.pair.held).toEqual({ node1: ['web'], node2: [] });
  });

  it('ends a second copy that was started by hand', () => {
    const site = new Site(web({ 'resource-stickiness': '1000' }));
    site.runsOn.add('node2');
    site.cleanup(true);
    expect(site.runsOn.size).toBe(1);
  });
});

describe('maintenance', () => {
  it('begins without a last monitor', () => {
    expect(new Site(web()).commit(web({ maintenance: 'true' }))).toEqual([]);
  });

  it('ends with a stop and a start of a resource whose monitor failed meanwhile', () => {
    const site = new Site(web());
    site.commit(web({ 'is-managed': 'false' }));
    site.crash();
    expect(site.commit(web()).filter((call) => !call.startsWith('probe'))).toEqual(['stop node1', 'start node1']);
  });

  it('ends without touching the copy on the node to which it was moved by hand', () => {
    const sticky = { 'resource-stickiness': '1000' };
    const site = new Site(web(sticky));
    site.commit(web({ ...sticky, 'is-managed': 'false' }));
    site.crash();
    site.runsOn.add('node2');
    expect(site.commit(web(sticky)).filter((call) => !call.startsWith('probe'))).toEqual(['stop node1']);
    expect(site.pair.held).toEqual({ node1: [], node2: ['web'] });
  });
});

describe.each([
  [{}, ['stop node2']],
  [{ 'multiple-active': 'stop_unexpected' }, ['stop node2']],
  [{ 'multiple-active': 'stop_start' }, ['start node1', 'stop node1', 'stop node2']],
])('a second copy with the options %j', (meta, expected) => {
  const changes = (calls: string[]): string[] => calls.filter((call) => !call.startsWith('probe')).sort();

  it.each(['refresh', 'maintenance'])(`leads to ${expected.join(', ')} after a %s`, (cause) => {
    const site = new Site(web(meta));
    if (cause === 'maintenance') site.commit(web({ ...meta, maintenance: 'true' }));
    site.runsOn.add('node2');
    // The stop takes long enough for a report to show it.
    const node = site.pair.nodes.node2;
    const { answer } = node;
    node.answer = (operation) => {
      const outcome = answer(operation);
      return operation.action === 'stop' ? 'hold' : outcome;
    };
    const calls = cause === 'refresh' ? site.cleanup(true) : site.commit(web(meta));
    for (const operation of [...node.held]) node.result(operation, 'done');
    expect(changes([...calls, ...site.settle()])).toEqual(expected);
    expect(site.pair.held).toEqual({ node1: ['web'], node2: [] });
  });
});
