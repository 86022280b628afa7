/**
 * Parses and runs scenario files. A scenario is a script of events for a simulated pair, then a line of dashes, then
 * the expected trace. Nothing in it is random. The trace has the same format as `npm test -- sim --seed N --trace`.
 */

import { nonEmpty } from '../../../src/core/base/non-empty.ts';
import { groupKey, linkId, type NodeName, nodeName } from '../../../src/core/base/types.ts';
import { checkAttribute, checkListAttribute, checkListText } from '../../../src/core/checks/report.ts';
import type { OperationOutcome } from '../../../src/core/node/agents.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import { failStart } from '../../../src/simulator/faults/failed-starts.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { makeGroup, nodeNames, plainSetup, type ResourceKind, type Setup } from '../../../src/simulator/world/setup.ts';
import { type Violation, World, type WorldOptions } from '../../../src/simulator/world/world.ts';

export interface Scenario {
  /** The text above the dashes. */
  readonly script: string;
  readonly expected: string;
  readonly setup: Setup;
  readonly steps: readonly Step[];
  readonly untilUs: number;
}

interface Step {
  readonly atUs: number;
  readonly words: readonly string[];
}

export interface ScenarioOutcome {
  readonly trace: string;
  readonly violation: Violation | undefined;
  /** The world at the end of the scenario. */
  readonly world: World;
}

const separator = /^-{3,}$/m;

export function parseScenario(text: string): Scenario {
  const [script = '', expected = ''] = text.split(separator);
  const lines = script.split('\n').map((line) => line.replace(/(^|\s)#.*$/, '').trim());
  const steps: Step[] = [];
  let setup: Setup = { ...plainSetup, groups: [] };
  let untilUs = 0;
  for (const line of lines.filter((candidate) => candidate !== '')) {
    const [word = '', ...rest] = line.split(/\s+/);
    if (word === 'setup') setup = applySettings(setup, rest);
    else if (word === 'group') setup = { ...setup, groups: [...setup.groups, parseGroup(rest, setup.groups.length)] };
    else if (word === 'at') steps.push({ atUs: parseTime(rest[0]), words: rest.slice(1) });
    else if (word === 'until') untilUs = parseTime(rest[0]);
    else throw new Error(`scenario: nobody knows "${line}"`);
  }
  if (setup.groups.length === 0) setup = { ...setup, groups: plainSetup.groups };
  return { script, expected: expected.replace(/^\n/, ''), setup, steps, untilUs };
}

/** Runs a scenario. `more` supplies the planner for crm mode. */
export function runScenario(scenario: Scenario, more: Pick<WorldOptions, 'planner'> = {}): ScenarioOutcome {
  const lines: string[] = [];
  const world = new World({
    seed: 1,
    setup: scenario.setup,
    checkers: allCheckers(),
    ordered: true,
    onTrace: (line) => lines.push(line),
    ...more,
  });
  for (const { atUs, words } of scenario.steps) world.schedule(atUs, () => act(world, words));
  world.runUntil(scenario.untilUs);
  return { trace: `${lines.join('\n')}\n`, violation: world.violation, world };
}

/** Performs one action: `cut`, `cut node1>node2`, `mend`, or a node's name followed by an action on it. */
export function act(world: World, words: readonly string[]): void {
  const [subject = '', verb = '', ...rest] = words;
  if (subject === 'cut' || subject === 'mend') {
    cut(world, subject === 'cut', verb);
    return;
  }
  const machine = world.machines.find(({ name }) => name === subject);
  const action = actions[verb];
  if (machine === undefined || action === undefined) throw new Error(`scenario: nobody knows "${words.join(' ')}"`);
  action(machine, rest);
}

type Action = (machine: Machine, words: readonly string[]) => void;

const actions: Readonly<Record<string, Action>> = {
  on: (machine) => machine.powerOn(),
  off: (machine) => machine.crash(),
  'kill-daemon': (machine) => machine.killDaemon(),
  /** `runs vip#1`: the resource was started at boot or by hand. */
  runs: (machine, [resource = '']) => {
    const [key, index] = partsOf(resource);
    const { written, type } = machine.files.groups.find((group) => group.key === key)!.resources[index]!;
    const { nowUs } = machine.world;
    const isAddress = type === 'IPaddr';
    machine.world.truth.start(machine.index, {
      group: key,
      index,
      written,
      isAddress,
      sinceUs: nowUs,
      evidence: undefined,
      excuse: 'started by hand',
    });
  },
  'start-daemon': (machine) => machine.startDaemon(),
  /** `fail-start connected`, `fail-start booted`: how far the daemon gets. */
  'fail-start': (machine, [stage]) => failStart(machine, stage === 'booted' ? stage : 'connected', 30_000),
  'kill-host': (machine) => machine.killHost(20_000),
  freeze: (machine) => machine.freeze(),
  thaw: (machine) => machine.thaw(),
  sigstop: (machine) => machine.daemon?.stop(),
  sigcont: (machine) => machine.daemon?.continue(),
  stop: (machine) => machine.daemon?.requestStop(),
  /** `standby all` hands over all groups, and `standby all vip` only that group. */
  standby: (machine, [scope, ...groups]) =>
    machine.daemon?.command({ verb: 'standby', scope: scopeOf(scope), ...(groups.length > 0 ? { groups } : {}) }),
  takeover: (machine, [scope, ...groups]) =>
    machine.daemon?.command({ verb: 'takeover', scope: scopeOf(scope), ...(groups.length > 0 ? { groups } : {}) }),
  cleanup: (machine, [group]) =>
    machine.daemon?.command(group === undefined ? { verb: 'cleanup' } : { verb: 'cleanup', group }),
  'acknowledge-split': (machine) => machine.daemon?.command({ verb: 'acknowledgeSplit' }),
  /** `breaks vip#0 start`: that action of the resource fails on this node until it is repaired. */
  breaks: (machine, [resource = '', action]) =>
    machine.agents.broken.set(resource, action === 'stop' ? 'stop' : 'start'),
  mended: (machine) => machine.agents.repair(),
  /** `dies vip#1`: the resource dies. */
  dies: (machine, [resource = '']) => machine.agents.die(machine, ...partsOf(resource)),
  /** `says vip#1 not-running` forces the result of its status check. Without a result, the status is true again. */
  says: (machine, [resource = '', outcome]) => {
    if (outcome === undefined) machine.agents.forcedStatus.delete(resource);
    else machine.agents.forcedStatus.set(resource, outcome as OperationOutcome);
  },
  /** `checks vip failing`: the node publishes that state for its only check, which guards that group. */
  checks: ({ daemon }, [group, state]) => {
    const value = JSON.stringify({ state, weight: 0, groups: [group] });
    daemon?.command({ verb: 'attribute', name: checkAttribute('c'), value });
    daemon?.command({ verb: 'attribute', name: checkListAttribute, value: checkListText(['c']) });
  },
  /** `adds vip 1 store`: adds that service at that position in the node's haresources, and reloads. */
  adds: (machine, [group = '', at = '1', name = 'added']) => {
    const added = { written: name, kind: 'script' as const, type: name, args: [] };
    const groups = machine.files.groups.map((each) =>
      each.key === group ? { ...each, resources: nonEmpty(each.resources.toSpliced(Number(at), 0, added)) } : each,
    );
    machine.write({ ...machine.files, groups });
  },
  unmanage: (machine, [group = '']) => machine.daemon?.command({ verb: 'unmanage', group, at: 'now' }),
  manage: (machine, [group = '']) => machine.daemon?.command({ verb: 'manage', group }),
  'stopped-by-hand': (machine, [group = '']) => machine.world.stopByHand(group),
  'loses-outside': (machine) => {
    machine.world.network.outsideCut[machine.index] = true;
  },
  'has-outside': (machine) => {
    machine.world.network.outsideCut[machine.index] = false;
  },
  unplugged: (machine) => machine.world.network.plug([machine.name], true),
  plugged: (machine) => machine.world.network.plug([machine.name], false),
  'disk-fails': (machine) => {
    machine.disk.faults.fails = 1;
  },
  /** A write then takes weeks. */
  'disk-hangs': (machine) => {
    machine.disk.faults.slowness = 1e9;
  },
  'disk-fills': (machine) => {
    machine.disk.isFull = true;
  },
  'disk-works': (machine) => {
    machine.disk.faults.fails = 0;
  },
};

function partsOf(resource: string): [string, number] {
  const [group = '', index = '0'] = resource.split('#');
  return [group, Number(index)];
}

function scopeOf(word: string | undefined): 'all' | 'local' | 'foreign' {
  return word === 'local' || word === 'foreign' ? word : 'all';
}

function cut(world: World, isCut: boolean, direction: string): void {
  const from = direction === '' ? [0, 1] : [nodeNames.indexOf(direction.split('>')[0] as NodeName)];
  world.trace(undefined, 'fault', () => `${isCut ? 'cut' : 'mended'} ${direction}`);
  for (const index of from) for (const path of world.network.paths[index]!) path.cut = isCut;
}

/**
 * Applies settings: milliseconds for names that end in Ms, a number of links, `on` or `off`, and `node2-lower` for the
 * order of the UUIDs.
 */
function applySettings(setup: Setup, words: readonly string[]): Setup {
  const changed: Record<string, unknown> = { ...setup };
  for (const word of words) {
    const [name = '', value = ''] = word.split('=');
    if (name === 'links')
      changed['links'] = Array.from({ length: Number(value) }, (_, at) => linkId(`ucast/eth${at}/peer`));
    else if (name === 'uuids') changed['uuids'] = value === 'node2-lower' ? setup.uuids.toReversed() : setup.uuids;
    else if (name === 'serviceActionUs' || name === 'addressActionUs') changed[name] = [Number(value), Number(value)];
    else if (name === 'pings')
      changed['pingNodes'] = Array.from({ length: Number(value) }, (_, at) => `192.0.2.${at + 1}`);
    else if (Object.hasOwn(setup.monitoring, name))
      changed['monitoring'] = { ...(changed['monitoring'] as object), [name]: Number(value) };
    else if (!Object.hasOwn(setup, name)) throw new Error(`scenario: no setting "${name}"`);
    else changed[name] = value === 'on' || value === 'off' ? value === 'on' : Number(value);
  }
  return changed as unknown as Setup;
}

/** Parses a group such as `vip node1 address service`. */
function parseGroup([key = '', owner = '', ...kinds]: readonly string[], index: number): Setup['groups'][number] {
  return makeGroup(groupKey(key), nodeName(owner), kinds as ResourceKind[], index);
}

/** Parses a time such as `3s`, `250ms` or `1.5s`. */
function parseTime(word: string | undefined): number {
  const match = /^([\d.]+)(ms|s)$/.exec(word ?? '');
  if (match === null) throw new Error(`scenario: not a time: ${word}`);
  return Math.round(Number(match[1]) * (match[2] === 's' ? 1_000_000 : 1000));
}
