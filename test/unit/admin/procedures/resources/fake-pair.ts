/** A pair in memory. The real scheduler places its resources, and `actions` lists what that would have done. */
import { readFileSync, writeFileSync } from 'node:fs';
import { actionText, previewCluster } from '../../../../../src/admin/preview/preview.ts';
import type { UnitFacts } from '../../../../../src/admin/procedures/init/host.ts';
import { valueIn } from '../../../../../src/admin/procedures/postgresql/configured.ts';
import { deleteAndStart } from '../../../../../src/admin/procedures/resources/hand-over.ts';
import type { HostSteps } from '../../../../../src/admin/procedures/resources/host-steps.ts';
import { stepsThrough } from '../../../../../src/admin/procedures/runner/node-steps.ts';
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import { locationsIn, scheduledOptionsOf } from '../../../../../src/admin/resource-locations.ts';
import { parentsOf, primitivesWithin } from '../../../../../src/admin/resources.ts';
import { cibText } from '../../../../../src/admin/setup-files.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';
import type { Cib } from '../../../../../src/core/cib/model.ts';
import { hasCibErrors, validateCib } from '../../../../../src/core/cib/validate.ts';
import { parseCib, printCib } from '../../../../../src/core/cib/xml.ts';
import { unitName } from '../../../../../src/io/agents/systemctl.ts';
import type { ClusterResource } from '../../../../../src/protocol/cluster-model.ts';
import type { StatusReport } from '../../../../../src/protocol/status.ts';
import type { Records } from '../../../../../src/readiness/rehearsal/record.ts';
import { TaskRuns } from '../../../../support/task-runs.ts';
import { ShellFixture } from '../../../cli/crm/shell-fixture.ts';

type Unit = { -readonly [Name in keyof UnitFacts]: UnitFacts[Name] } & {
  failsToStart?: true;
  usedMounts?: string[];
  dataChoices?: string[];
};

const nodes = ['node1', 'node2'] as const;

export const database = `primitive postgresql ocf:pairbeat:PostgreSQL params pgdata=/data op monitor interval=3s
clone postgresql-clone postgresql meta promotable=true
location primary-first postgresql-clone role=Promoted 10: node2
primitive postgresql-address IPaddr2 params ip=192.168.122.50
colocation with-primary inf: postgresql-address postgresql-clone:Promoted
`;

function must<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

export async function inShell(cib: string, words: string[], input = ''): Promise<{ cib: Cib; out: string }> {
  const shell = new ShellFixture();
  try {
    writeFileSync(shell.cib, cib);
    const { code, out, error } = await shell.crm(words, input);
    if (code !== 0) throw new Error(error);
    return { cib: must(parseCib(readFileSync(shell.cib, 'utf8'))).cib, out };
  } finally {
    shell.remove();
  }
}

export class FakePair {
  cib!: Cib;
  actions: string[] = [];
  /** The steps of the other tables, as `NODE STEP`. */
  readonly calls: string[] = [];
  readonly units = { node1: new Map<string, Unit>(), node2: new Map<string, Unit>() };
  readonly offline = new Set<string>();
  readonly runs: TaskRuns;
  readonly peerRuns: TaskRuns;
  /** Each of these resources fails as soon as it is configured. */
  readonly failing = new Set<string>();
  /** These resources are being started. */
  readonly starting = new Set<string>();
  /** For this many polls after a commit, a node still lists its former resources, or still guards its units. */
  readonly delays = { stop: 0, guard: 0 };
  /** The setting of the automatic rehearsal. A node without one runs 1.2.0. */
  readonly rehearsal = new Map<string, Records['setting']>(nodes.map((node) => [node, { serial: 0, isOn: false }]));
  readonly newUnits = new Set<string>();
  hasPostgresql = false;
  onCall: (step: string) => Result<unknown> | undefined = () => undefined;
  afterCommit: () => void = () => {};
  #polls = 0;
  #formerKeys: string[] = [];

  private constructor() {
    this.runs = new TaskRuns(this.#seenFrom('node1', 'node2'));
    this.peerRuns = new TaskRuns(this.#seenFrom('node2', 'node1'));
  }

  #seenFrom(here: string, there: string): RunningPair {
    const isReached = (node: string): boolean => node === here || !(this.offline.has(node) || this.offline.has(here));
    return {
      nodes: [here, there],
      directories: { haDir: '/nowhere', stateDir: '/nowhere', runDir: '/nowhere', logDir: '/nowhere' },
      on: (node, table) =>
        stepsThrough(async (step, input) => {
          if (!isReached(node)) return failure('procedure-node-unavailable', { node, state: 'offline' });
          if (table.name === 'rehearsal') return this.#rehearsalStep(node, step, input as never);
          if (table.name === 'handOver')
            return deleteAndStart(this.#seenFrom(node, here), input as never, this.peerRuns.parts().records);
          return table.name === 'resources'
            ? this.#hostSteps(node as 'node1')[step as keyof HostSteps](input as never)
            : this.#otherStep(node, step);
        }),
      status: async () => success(this.#status()),
      readCib: async () => success(this.cib),
      changeCib: async (edit) => {
        const edited = edit(this.cib);
        if (!edited.ok) return edited;
        this.#formerKeys = this.#resources().map(({ key }) => key);
        this.#polls = 0;
        this.commit(edited.value);
        return success(this.afterCommit());
      },
      pause: async () => {
        this.#polls += 1;
      },
    };
  }

  /** `statements` of `crm configure` change the CIB of `pairbeat init`. */
  static async with(statements = ''): Promise<FakePair> {
    const pair = new FakePair();
    const address = { ip: '192.168.122.120', prefix: 24, device: 'eth0' };
    const text = cibText(nodes, { firstNode: 'node1', address, units: ['nginx'] });
    pair.commit((await inShell(text, ['--force', 'configure'], `${statements}\ncommit\n`)).cib);
    pair.commit(pair.cib);
    pair.actions = [];
    for (const resource of pair.#resources()) {
      const unit = /^systemd:(.*)/.exec(resource.agent)?.[1];
      if (unit === undefined) continue;
      pair.install(unit, { isEnabled: false, isActive: false });
      for (const node of resource.servingOn) pair.unit(node, unit).isActive = true;
    }
    return pair;
  }

  /** Like a package of Debian, it enables and starts the unit. */
  install(name: string, facts: Partial<Unit> = {}, hosts: readonly ('node1' | 'node2')[] = nodes): void {
    const id = unitName(name)!;
    const plain = { id, load: 'loaded', isEnabled: true, isActive: true, endsAtOnce: false, triggeredBy: '' };
    for (const host of hosts) this.units[host].set(id, { ...plain, ...facts });
  }

  unit(node: string, name: string): Unit {
    const id = unitName(name)!;
    const missing = { id, load: 'not-found', isEnabled: false, isActive: false, endsAtOnce: false, triggeredBy: '' };
    return this.units[node as 'node1'].get(id) ?? missing;
  }

  statesOf(name: string): string[] {
    return nodes
      .map((node) => this.unit(node, name))
      .map(({ isActive, isEnabled }) => `${isActive ? 'active' : 'inactive'} ${isEnabled ? 'enabled' : 'disabled'}`);
  }

  async show(): Promise<string> {
    return (await inShell(printCib(this.cib), ['configure', 'show'])).out.replace(/ \\\n\s+/g, ' ');
  }

  commit(cib: Cib): void {
    const findings = validateCib(cib, undefined, false);
    if (hasCibErrors(findings)) throw new Error(JSON.stringify(findings));
    const { simulation } = must(previewCluster(cib));
    this.actions.push(...simulation.report.actions.map(actionText));
    this.cib = simulation.applied.cib;
  }

  #rehearsalStep(node: string, step: string, setting: Records['setting']): Result<unknown> {
    if (!this.rehearsal.has(node)) return failure('procedure-node-too-old', { node });
    return success(step === 'readSetting' ? this.rehearsal.get(node) : void this.rehearsal.set(node, setting));
  }

  #otherStep(node: string, step: string): Result<unknown> {
    if (step === 'inspect') return success({ sets: [] });
    this.calls.push(`${node} ${step}`);
    if (step === 'continueAlone') this.offline.add(node);
    return this.onCall(step) ?? success(step === 'closeFirewall' ? [] : '');
  }

  #resources(): ClusterResource[] {
    const primitives = this.cib.configuration.resources.flatMap(primitivesWithin);
    return primitives
      .filter((primitive) => primitive.class !== 'stonith')
      .map(({ id, params, ...agent }) => {
        const parents = parentsOf(this.cib, id);
        const [group, clone] = ['group', 'clone'].map((kind) => parents.find((parent) => parent.kind === kind));
        const promotable = clone?.kind === 'clone' && valueIn(clone.meta, 'promotable') === 'true';
        const places = locationsIn(this.cib, id);
        const stateOn = (node: string) => ({
          state: this.starting.has(id)
            ? ('starting' as const)
            : places.some((place) => place.node === node)
              ? ('running' as const)
              : ('stopped' as const),
          failCount: Number(this.failing.has(id)),
        });
        const address = valueIn(params, 'ip');
        return {
          id,
          key: id,
          agent: [agent.class, agent.provider, agent.type].filter(Boolean).join(':'),
          ...(group && { group: group.id }),
          ...(clone && { clone: clone.id }),
          ...(promotable && { promotable }),
          ...(address !== undefined && { address }),
          shouldRun: true,
          managed: scheduledOptionsOf(this.cib, id)?.unmanaged === undefined,
          servingOn: places.filter(({ isPromoted }) => isPromoted || !promotable).map(({ node }) => node),
          on: Object.fromEntries(nodes.map((node) => [node, stateOn(node)])),
          survivesLossOf: {},
        };
      });
  }

  #status(): StatusReport {
    const members = nodes.map((name) => ({
      name,
      online: !this.offline.has(name),
      standby: false,
      maintenance: false,
    }));
    const verdict = { state: 'ok', canFailOver: true, reasons: [] };
    return { groups: [], cluster: { nodes: members, resources: this.#resources(), verdict } } as never;
  }

  #hostSteps(node: 'node1' | 'node2'): HostSteps {
    const change = async (name: string, facts: Partial<Unit>): Promise<Result<void>> =>
      success(void Object.assign(this.unit(node, name), facts));
    const networks = [`192.168.122.10${node.at(-1)}/24`, `fd00:1::${node.at(-1)}/64`].map((text) => text.split('/'));
    return {
      survey: async ({ unit, configured }) => {
        const facts = { ...this.unit(node, unit) };
        const triggers = (facts.triggeredBy.match(/\S+/g) ?? []).map((name) => this.unit(node, name));
        const mainNames = configured.map((name) => this.unit(node, name).id);
        return success({
          unit: facts,
          triggers,
          mainNames,
          usedMounts: facts.usedMounts ?? [],
          dataChoices: facts.dataChoices ?? [],
        });
      },
      setEnabled: ({ unit, isEnabled }) =>
        change(unit, { isEnabled }).then(() => success(this.unit(node, unit).isEnabled)),
      start: async ({ unit }) =>
        this.unit(node, unit).failsToStart || this.#polls < this.delays.guard
          ? failure('service-start-failed', { node, unit })
          : change(unit, { isActive: true }),
      stop: ({ unit }) => change(unit, { isActive: false }),
      recordAsNew: async ({ unit }) => success(this.newUnits.add(unit)),
      isGuarded: async () => success(this.#polls < this.delays.guard),
      hasPostgresql: async () => success(this.hasPostgresql),
      giveBack: async ({ units }) => success(void this.actions.push(...units.map((unit) => `${node} keeps ${unit}`))),
      networks: async () =>
        success({
          name: node,
          addresses: networks.map(([ip = '', prefix]) => ({
            device: 'eth0',
            ip,
            prefix: Number(prefix),
            isUsable: true,
          })),
          routes: [
            { device: 'eth0', ip: '192.168.122.0', prefix: 24, viaGateway: false },
            { device: 'eth0', ip: 'fd00:1::', prefix: 64, viaGateway: false },
          ],
        }),
      checkAddress: async ({ ip }) =>
        ip === '192.168.122.1'
          ? failure('init-address-in-use', { address: ip, owner: 'the router' })
          : success(undefined),
      listedKeys: async () =>
        success(this.#polls < this.delays.stop ? this.#formerKeys : this.#resources().map(({ key }) => key)),
    };
  }
}
