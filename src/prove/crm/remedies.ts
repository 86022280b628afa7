/**
 * Proposes changes to a CIB for `pairbeat prove`, as statements of `crm configure`. `try-remedies.ts` tests whether each
 * helps before it is recommended.
 *
 * No remedy removes a protection. None turns fencing off, softens `on-fail=fence`, changes how a failed stop or demotion
 * is handled, or deletes a location rule, with which agents keep a stale copy from being promoted. Quorum is ignored only
 * together with fencing.
 */

import { idsOf } from '../../core/cib/edit.ts';
import { newId } from '../../core/cib/ids.ts';
import type { Clone, Group, NvSet, Primitive } from '../../core/cib/model.ts';
import { infinity, parseDurationMs, parseScore } from '../../core/cib/values.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { gapOf } from '../../core/config/fencing/fencing-gap.ts';
import { primitivesById } from '../../planner/status-section.ts';
import type { Setback } from '../../protocol/prove-report.ts';
import { type Remedy, witnessRemedies } from '../remedies.ts';
import type { UserPair } from '../user-pair.ts';
import type { BuiltPair } from './build-pair.ts';
import { isPing, unitOf } from './missing-constraints.ts';
import { longestWaitMs } from './trial.ts';

export type BadResult = 'never-started' | 'ran-twice' | 'stayed-down' | Setback['result'];

export interface CrmRemedy {
  readonly what: string;
  readonly statements: readonly string[];
  /** A witness or its watchdog, which the nodes' files configure instead of the CIB. */
  readonly inFiles?: Remedy;
  /** The results that it may prevent. */
  readonly against: readonly BadResult[];
  /** If this is set, it is tried only for the kinds of failure whose names match. */
  readonly kinds?: RegExp;
}

export interface CrmRemedies {
  readonly candidates: readonly CrmRemedy[];
  /** Returns the pair with these changes, or `undefined` if the cluster would not accept them. */
  apply(remedies: readonly CrmRemedy[]): UserPair | undefined;
}

export function remediesFor(built: BuiltPair): CrmRemedy[] {
  const all = [
    management,
    fencing,
    witness,
    quorum,
    secondDevices,
    fenceDelay,
    monitors,
    onFail,
    threshold,
    expiry,
    bans,
    pingRule,
    constraints,
    stickiness,
  ];
  return all
    .flatMap((propose) => propose(built))
    .filter(({ statements, inFiles }) => statements.length > 0 || inFiles !== undefined);
}

const primitiveOf = (key: string): string => instanceOf(key).replace(/:\d+$/, '');
const unique = (texts: readonly string[]): string[] => [...new Set(texts)];

function management({ cluster }: BuiltPair): CrmRemedy[] {
  const statements = cluster.options.maintenance ? ['property maintenance-mode=false'] : [];
  const online = cluster.nodes.filter(({ standby }) => standby).map(({ id }) => `set ${id}.standby off`);
  return [
    { what: 'the cluster out of maintenance mode', statements, against: ['never-started'] },
    {
      what: 'both nodes out of standby, as after "crm node online"',
      statements: online,
      against: ['never-started', 'stayed-down'],
    },
  ];
}

/** Returns the statements for a device that fences `target`. With a topology, a device is used only if a level names it. */
function device({ pair }: BuiltPair, target: string, kind: 'bmc' | 'pdu'): string[] {
  const id = freeId(pair, kind === 'bmc' ? `fence-${target}` : `fence-${target}-pdu`);
  const agent =
    kind === 'bmc'
      ? `fence_ipmilan params ip=BMC-OF-${target} lanplus=1`
      : `fence_apc_snmp params ip=PDU-OF-${target} plug=OUTLET`;
  return [
    `primitive ${id} stonith:${agent} username=USER password=PASSWORD pcmk_host_list=${target} op monitor interval=1h`,
  ];
}

/** A statement with an ID that is taken would replace that object. */
function freeId({ crm }: BuiltPair['pair'], wanted: string): string {
  return newId(idsOf(crm.cib), wanted);
}

/** A delay that is longer than a typical BMC takes to act. */
const fenceDelayStatement = 'property priority-fencing-delay=10s';

function fencingStatements(built: BuiltPair): string[] {
  const { views, cluster } = built;
  const targets = views.flatMap((view, index) =>
    (view.fencing?.devices.length ?? 0) > 0 ? [] : [views[1 - index]!.localNode],
  );
  return [
    ...targets.toSorted().flatMap((target) => device(built, target, 'bmc')),
    ...(targets.length === 2 ? [fenceDelayStatement] : []),
    ...(cluster.options.fencing ? [] : ['property stonith-enabled=true']),
  ];
}

const fencing = (built: BuiltPair): CrmRemedy[] => [
  {
    what: 'fencing, with a device for each node, so that a node is off before its resources are taken over (docs/configure/fencing.md)',
    statements: fencingStatements(built),
    against: ['never-started', 'ran-twice', 'stayed-down'],
  },
];

const witness = ({ pair }: BuiltPair): CrmRemedy[] =>
  witnessRemedies(pair).map((inFiles) => ({
    what: inFiles.what,
    statements: [],
    inFiles,
    against: ['ran-twice', 'stayed-down'],
    // It decides only about a node that is lost.
    kinds: /^(?!service-|start-|promote-|uplink)/,
  }));

function quorum(built: BuiltPair): CrmRemedy[] {
  if (built.views[0].tuning.twoNode || built.cluster.options.noQuorumPolicy === 'ignore') return [];
  return [
    {
      what: 'a node that carries on without quorum once it has fenced its peer',
      statements: [...fencingStatements(built), 'property no-quorum-policy=ignore'],
      against: ['stayed-down'],
    },
  ];
}

function secondDevices(built: BuiltPair): CrmRemedy[] {
  const { views, pair } = built;
  const targets = views.flatMap(({ fencing }, index) =>
    fencing?.devices.length === 1 || gapOf(fencing?.devices) ? [views[1 - index]!.localNode] : [],
  );
  return [
    {
      what: 'a second fence device for each node that does not share its power, such as a switched power outlet',
      statements:
        pair.crm.cib.configuration.fencingTopology.length > 0
          ? []
          : targets.toSorted().flatMap((target) => device(built, target, 'pdu')),
      against: ['stayed-down'],
      kinds: /^fence-device-dead$/,
    },
  ];
}

function fenceDelay({ views }: BuiltPair): CrmRemedy[] {
  const what = 'a delay for one of the nodes, so that they do not fence each other';
  // Fixed delays that differ between the nodes replace `priority-fencing-delay`, so the longer one has to grow.
  const [waiting] = views.toSorted(
    (left, right) => (right.tuning.fenceFixedDelayMs ?? 0) - (left.tuning.fenceFixedDelayMs ?? 0),
  );
  const { fenceFixedDelayMs: fixedMs } = waiting!.tuning;
  const target = waiting!.nodes.find((node) => node !== waiting!.localNode);
  const statement =
    fixedMs === undefined
      ? fenceDelayStatement
      : `set ${waiting!.fencing?.devices[0]?.name}.pcmk_delay_base ${target}:${Math.ceil(fixedMs / 1000) + 10}s`;
  return [{ what, statements: [statement], against: ['fenced-each-other'] }];
}

const serviceKinds = /^service-/;

function monitors({ prepared }: BuiltPair): CrmRemedy[] {
  const { resources } = prepared.configuration;
  const statements = resources
    .filter(
      ({ monitors: configured, isUnmanaged }) =>
        !isUnmanaged && (configured?.[0]?.intervalMs ?? Infinity) > longestWaitMs,
    )
    // The two roles of a clone need different intervals.
    .map(({ id, roleOf }) =>
      roleOf === undefined ? `monitor ${primitiveOf(id)} 10s` : `monitor ${primitiveOf(id)}:Promoted 9s`,
    );
  return [
    {
      what: 'a monitor operation, without which a dead resource is not noticed',
      statements: unique(statements),
      against: ['stayed-down', 'ran-apart'],
      kinds: /^service-|^uplink/,
    },
  ];
}

function onFail({ pair }: BuiltPair): CrmRemedy[] {
  const { cib } = pair.crm;
  const isPassive = (value: string | undefined): boolean =>
    ['ignore', 'block', 'stop'].includes(value?.toLowerCase() ?? '');
  const statements = [...primitivesById(cib).values()].flatMap(({ id, operations }) =>
    operations
      .filter(
        ({ name, attributes }) => ['monitor', 'start', 'promote'].includes(name) && isPassive(attributes['on-fail']),
      )
      .map(({ name, interval }) => `set ${id}.${name}${name === 'monitor' ? `.${interval}` : ''}.on-fail restart`),
  );
  return [
    {
      what: 'recovery after a failed operation',
      statements,
      against: ['stayed-down'],
      kinds: /^service-|^start-|^promote-/,
    },
  ];
}

/** Returns the statements that set a meta attribute in the defaults, and wherever a resource overrides it badly. */
function meta({ pair }: BuiltPair, name: string, value: string, isBad: (written: string) => boolean): string[] {
  const owners = pair.crm.cib.configuration.resources.flatMap((resource) => {
    if (resource.kind === 'bundle') return [];
    const inner = resource.kind === 'clone' ? [resource, resource.child] : [resource];
    return inner.flatMap((each): readonly (Primitive | Group | Clone)[] =>
      each.kind === 'group' ? [each, ...each.members] : [each],
    );
  });
  const written = (sets: readonly NvSet[]): string | undefined =>
    sets.flatMap(({ pairs }) => pairs).find((each) => each.name === name)?.value;
  const overriding = owners.filter((owner) => written(owner.meta) !== undefined && isBad(written(owner.meta)!));
  const common = written(pair.crm.cib.configuration.resourceDefaults);
  return [
    ...(common === undefined || isBad(common) ? [`rsc_defaults ${name}=${value}`] : []),
    ...overriding.map(({ id }) => `set ${id}.${name} ${value}`),
  ];
}

function threshold(built: BuiltPair): CrmRemedy[] {
  const statements = meta(built, 'migration-threshold', '3', (text) => (parseScore(text) || infinity) > 3);
  return [
    {
      what: 'a limit on restarts, after which a resource moves to the other node',
      statements,
      against: ['stayed-down'],
      kinds: serviceKinds,
    },
  ];
}

function expiry(built: BuiltPair): CrmRemedy[] {
  const statements = meta(
    built,
    'failure-timeout',
    '120s',
    (text) => (parseDurationMs(text) || Infinity) > longestWaitMs,
  );
  // A failed stop is left out: it needs fencing, and not forgetting.
  return [
    {
      what: 'failures that expire, so that a node is tried again',
      statements,
      against: ['stayed-down'],
      kinds: /^start-|^promote-/,
    },
  ];
}

/** Only plain bans are proposed for deletion, and the one that `crm resource move` leaves. */
function bans({ pair, cluster }: BuiltPair): CrmRemedy[] {
  const isFenceDevice = (id = ''): boolean =>
    cluster.primitives.some(({ name, fenceDevice }) => name === id && fenceDevice);
  const statements = pair.crm.cib.configuration.constraints
    .filter(
      (each) =>
        each.kind === 'location' &&
        !isFenceDevice(each.resource) &&
        each.node !== undefined &&
        (parseScore(each.score) ?? 0) <= -infinity,
    )
    .map(({ id }) => `delete ${id}`);
  return statements.map((statement) => ({
    what: 'no ban from the other node, provided that the resource can really run there',
    statements: [statement],
    against: ['never-started', 'stayed-down'],
  }));
}

function pingRule({ pair, prepared, views }: BuiltPair): CrmRemedy[] {
  const attribute =
    pair.crm.pings[0]?.attribute ??
    (views[0].builtInPrograms.some(({ kind }) => kind === 'pingd') ? 'pingd' : undefined);
  if (attribute === undefined) return [];
  const movable = prepared.configuration.resources.filter((each) => each.isShared !== true && !isPing(each));
  const statements = movable.map((resource) => {
    const [unit, role] = [unitOf(resource), resource.roleOf === undefined ? '' : '$role=Promoted '];
    return `location ${freeId(pair, `${unit}-connected`)} ${unit} rule ${role}-inf: not_defined ${attribute} or ${attribute} number:lte 0`;
  });
  return [
    {
      what: 'a rule that keeps resources off a node that reaches no ping host',
      statements: unique(statements),
      against: ['stayed-down'],
      kinds: /^uplink/,
    },
  ];
}

function constraints({ pair }: BuiltPair): CrmRemedy[] {
  const of = (...kinds: readonly string[]): string[] =>
    pair.crm.missingConstraints.filter(({ kind }) => kinds.includes(kind)).map(({ statement }) => statement);
  return [
    {
      what: 'a colocation, if these resources belong together',
      statements: of('colocation'),
      against: ['ran-apart', 'started-early'],
    },
    {
      what: 'an order, if one of these resources needs the other',
      statements: of('order'),
      against: ['started-early'],
    },
  ];
}

function stickiness(built: BuiltPair): CrmRemedy[] {
  const { locations } = built.cluster;
  const preferences = locations
    .flatMap(({ scores }) => [...scores.values()])
    .map(Math.abs)
    .filter((score) => score < infinity);
  // The stickiness must outweigh all preferences together.
  const value = 100 + preferences.reduce((sum, score) => sum + score, 0);
  const sticky = meta(built, 'resource-stickiness', String(value), (text) => (parseScore(text) ?? 0) < value);
  // No stickiness outweighs the infinite preference that `crm resource move` leaves.
  const moves = unique(locations.map(({ id }) => id).filter((id) => id.startsWith('cli-prefer-'))).map(
    (id) => `delete ${id}`,
  );
  return [
    { what: 'stickiness, so that a running resource stays where it is', statements: sticky, against: ['moved-back'] },
    { what: 'no constraint left over from "crm resource move"', statements: moves, against: ['moved-back'] },
  ];
}
