/** The fixture for tests of crm mode: two node machines that exchange their reports, with the real planner. */
import type { CrmConfiguration } from '../../../../../src/core/config/crm-configuration.ts';
import type { NodeOptions } from '../../../../../src/core/node/settings.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { withResources } from '../../../../../src/daemon/crm/crm-mode.ts';
import { CallNames } from '../../../../../src/planner/call-name.ts';
import { PlanService } from '../../../../../src/planner/plan-service.ts';
import { prepareConfiguration } from '../../../../../src/planner/prepare-configuration.ts';
import { type cibOf, environment, nowS } from '../../../planner/cluster.ts';
import { LoneNode, node1, node2, nodeOptions } from '../lone-node.ts';

type Cib = ReturnType<typeof cibOf>;
export type Name = 'node1' | 'node2';
const names = new CallNames();
const planning = { ...environment, nameCall: (description: string) => names.name(description) };
export const other = (name: Name): Name => (name === 'node1' ? 'node2' : 'node1');

function optionsOf(cib: Cib, digest: string, self: Name) {
  const crm: CrmConfiguration = prepareConfiguration(cib, digest, self, planning).configuration;
  const { monitoring: usual } = nodeOptions(self);
  const configuration = { localNode: self === 'node1' ? node1 : node2, tuning: { monitoring: usual } };
  const { groups, tuning } = withResources(configuration as never, crm);
  return { crm, groups, monitoring: tuning.monitoring };
}

export class Pair {
  readonly nodes: Readonly<Record<Name, LoneNode>>;
  readonly #cibs = new Map<string, Cib>();
  readonly #answered = { node1: 0, node2: 0 };
  readonly #more: Partial<NodeOptions>;
  /** The nodes without power. While there is one, no reports are exchanged. */
  readonly off = new Set<Name>();
  /** The nodes whose planner answers. */
  readonly answers = new Set<Name>(['node1', 'node2']);

  /** `first` runs alone for a while before its peer joins. A peer without an agent host cannot coordinate. */
  constructor(cib: Cib, first: Name = 'node1', joinsWithoutHost = false, more: Partial<NodeOptions> = {}) {
    this.#more = more;
    const digest = this.#digestOf(cib);
    const make = (self: Name): LoneNode => new LoneNode({ ...optionsOf(cib, digest, self), ...more }, self);
    this.nodes = { node1: make('node1'), node2: make('node2') };
    for (const node of Object.values(this.nodes)) node.peerGeneration = 100;
    const [begins, joins] = [this.nodes[first], this.nodes[other(first)]];
    begins.boot().pass(700);
    this.#plan(first);
    begins.pass(10);
    joins.nowUs = begins.nowUs;
    joins.boot();
    if (joinsWithoutHost) joins.dispatch({ type: 'hostLost', reason: 'killed' });
    joins.heard();
    begins.heard();
    this.rounds(14);
  }

  rounds(count: number): this {
    for (let round = 0; round < count; round += 1) {
      for (const name of ['node1', 'node2'] as const) this.#tell(name);
      for (const name of ['node1', 'node2'] as const) this.#plan(name);
      for (const node of Object.values(this.nodes)) node.pass(10);
    }
    return this;
  }

  reload(at: Name, cib: Cib): this {
    this.nodes[at].dispatch({
      type: 'reconfigure',
      settings: nodeOptions(at, { ...optionsOf(cib, this.#digestOf(cib), at), ...this.#more }),
    });
    return this.rounds(2);
  }

  cutPower(at: Name): this {
    this.off.add(at);
    this.nodes[other(at)].pass(300).silent();
    return this;
  }

  /** The groups that are running, starting, stopping or failed to stop, by node. */
  get held(): Record<Name, string[]> {
    const of = (name: Name): string[] =>
      this.nodes[name].state.groups.flatMap(({ key, ownership }) =>
        ['running', 'starting', 'stopping', 'stopFailed'].includes(ownership) ? [key] : [],
      );
    return { node1: of('node1'), node2: of('node2') };
  }

  #digestOf(cib: Cib): string {
    const known = [...this.#cibs].find(([, one]) => one === cib)?.[0];
    const digest = known ?? String(this.#cibs.size + 1).repeat(16);
    this.#cibs.set(digest, cib);
    return digest;
  }

  #tell(from: Name): void {
    const last = this.nodes[from].ofType('advertise').at(-1);
    if (last === undefined || this.off.size > 0) return;
    const status = messageOf('status', { st: last.status, dt: '12c', pbver: '1', pbsees: 'up' });
    const to = { name: 'pbto', value: (100).toString(16) };
    this.nodes[other(from)].message({ fields: [to, ...status.fields, ...last.fields] });
  }

  #plan(at: Name): void {
    const question = this.nodes[at].ofType('ask').at(-1)?.question;
    if (question === undefined || question.id <= this.#answered[at] || this.off.has(at) || !this.answers.has(at))
      return;
    this.#answered[at] = question.id;
    const plan = new PlanService(this.#cibs.get(question.configuration)!, planning).answer(question, nowS);
    this.nodes[at].dispatch({ type: 'planned', plan });
  }
}
