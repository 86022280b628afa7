/**
 * The rules of `crm doctor` about resources other than fence devices.
 *
 * They find missing monitors, short timeouts, constraints that prevent a failover or cause a needless one, a wrong
 * start order, and a device that is mounted twice. Each rule returns findings with a reason and a fix; doctor.ts runs
 * them.
 */
import type { OrderConstraint } from '../../../core/cib/model.ts';
import { parseBoolean, parseDurationMs, parseScore } from '../../../core/cib/values.ts';
import {
  type CheckedConfiguration,
  type CheckedPrimitive,
  type DoctorRule,
  holdsData,
  isFenceDevice,
} from './checked-configuration.ts';

/** Returns the primitives that are not fence devices. */
const ordinaryPrimitivesIn = ({ primitives }: CheckedConfiguration): readonly CheckedPrimitive[] =>
  primitives.filter((primitive) => !isFenceDevice(primitive));

const notMonitored: DoctorRule = (checked) =>
  ordinaryPrimitivesIn(checked)
    .filter(
      ({ operations }) =>
        !operations.some(({ name, interval }) => name === 'monitor' && (parseDurationMs(interval ?? '0') ?? 0) > 0),
    )
    .map(({ id }) => ({
      id: 'not-monitored',
      severity: 'warning',
      about: id,
      reason: 'The resource has no recurring monitor, so a failure is not detected and it is not restarted.',
      fix: `crm configure monitor ${id} 10s:30s`,
    }));

const shortTimeouts: DoctorRule = (checked) =>
  ordinaryPrimitivesIn(checked).flatMap(({ id, operations, facts }) =>
    operations.flatMap(({ name, attributes }) => {
      // `facts` is the agent's meta-data.
      const advised = facts?.actions.find((action) => action.name === name)?.timeout;
      const [given, wanted] = [attributes['timeout'], advised].map((text) =>
        text === undefined ? undefined : parseDurationMs(text),
      );
      if (!/^(start|stop|promote|demote)$/.test(name) || given === undefined || wanted === undefined || given >= wanted)
        return [];
      const harm =
        name === 'stop'
          ? 'a stop that times out fences the node or blocks the resource'
          : 'a slow operation counts as a failure';
      return [
        {
          id: `${name}-timeout-short`,
          severity: name === 'stop' ? ('error' as const) : ('warning' as const),
          about: id,
          reason: `The ${name} timeout is ${attributes['timeout']}, but the agent advises ${advised}: ${harm}.`,
          fix: `crm configure set ${id}.${name}.timeout ${advised}`,
        },
      ];
    }),
  );

const thresholdWithoutTimeout: DoctorRule = (checked) => {
  const seen = ordinaryPrimitivesIn(checked).filter(
    ({ meta }) => meta['migration-threshold'] === '1' && (parseDurationMs(meta['failure-timeout'] ?? '0') ?? 0) === 0,
  );
  return seen.map(({ id }) => ({
    id: 'threshold-without-timeout',
    severity: 'warning',
    about: id,
    reason:
      'With migration-threshold=1 and no failure-timeout, one failure bans the resource from a node until a cleanup. After two failures it cannot run anywhere.',
    fix: `crm resource meta ${id} set failure-timeout 10min`,
  }));
};

/**
 * Finds resources with data that fail back as soon as their preferred node returns. One node failure then causes two
 * outages.
 */
const failbackOfData: DoctorRule = (checked) =>
  ordinaryPrimitivesIn(checked)
    .filter(
      (primitive) =>
        holdsData(primitive) &&
        primitive.clone === undefined &&
        (parseScore(primitive.meta['resource-stickiness'] ?? '0') ?? 0) === 0,
    )
    .flatMap((primitive) => {
      const preference = checked
        .locationsOf(primitive)
        .find(({ score = '', node }) => node !== undefined && /^\+?(\d|inf)/i.test(score) && score !== '0');
      // `cli-` constraints come from `move` and `ban`, and leftovers.ts reports those.
      if (preference === undefined || /^cli-/.test(preference.id)) return [];
      return [
        {
          id: 'failback-of-data',
          severity: 'warning' as const,
          about: primitive.id,
          reason: `When ${preference.node} returns, the resource fails back at once, which causes a second outage.`,
          fix: 'crm configure rsc_defaults resource-stickiness=1000',
        },
      ];
    });

const cannotFailOver: DoctorRule = (checked) =>
  ordinaryPrimitivesIn(checked).flatMap((primitive) => {
    const bans = checked
      .locationsOf(primitive)
      .filter(({ id, score = '', node }) => /^-inf/i.test(score) && node !== undefined && !id.startsWith('cli-'));
    const [ban] = bans;
    // A clone has an instance on each node and does not fail over, so its bans are not reported.
    if (ban === undefined || primitive.clone !== undefined) return [];
    return [
      {
        id: 'cannot-fail-over',
        severity: 'warning' as const,
        about: primitive.id,
        reason: `${ban.id} bans the resource from ${ban.node}, so it cannot fail over to that node.`,
        fix: `Find out why ${ban.id} was added, and make ${ban.node} able to run ${primitive.id}. Only then lift the ban.`,
      },
    ];
  });

const optInWithoutLocation: DoctorRule = (checked) =>
  parseBoolean(checked.option('symmetric-cluster')) !== false
    ? []
    : ordinaryPrimitivesIn(checked)
        .filter((primitive) => checked.locationsOf(primitive).length === 0)
        .map(({ id }) => ({
          id: 'opt-in-without-location',
          severity: 'error',
          about: id,
          reason:
            'The cluster is opt-in (symmetric-cluster=false), and no location constraint allows this resource on any node.',
          fix: `crm configure location ${id}-on-both ${id} rule 0: defined #uname`,
        }));

const drbdWithoutNotify: DoctorRule = (checked) =>
  ordinaryPrimitivesIn(checked)
    .filter(
      ({ type, clone, meta }) =>
        type === 'drbd' && clone !== undefined && parseBoolean(meta['notify'] ?? 'false') !== true,
    )
    .map(({ clone }) => ({
      id: 'drbd-without-notify',
      severity: 'error',
      about: clone!.id,
      reason: 'The DRBD agent requires clone notifications (notify=true). Without them, DRBD is not promoted in time.',
      fix: `crm resource meta ${clone!.id} set notify true`,
    }));

/** Finds resources that are colocated with a promoted instance but not ordered after its promotion. */
const beforePromotion: DoctorRule = ({ cib }) => {
  const { constraints } = cib.configuration;
  const orders = constraints.filter((item): item is OrderConstraint => item.kind === 'order');
  return constraints.flatMap((constraint) => {
    if (constraint.kind !== 'colocation' || !/^(Master|Promoted)$/i.test(constraint.primaryRole ?? '')) return [];
    // A resource that avoids the promoted instance does not depend on the promotion.
    if ((parseScore(constraint.score) ?? 1) <= 0) return [];
    const { dependent = '', primary = '' } = constraint;
    // An order with resource sets is accepted if it names both resources. Its sequence and actions are not examined.
    const isOrdered = orders.some(
      ({ first, firstAction, then, sets }) =>
        (first === primary && then === dependent && firstAction === 'promote') ||
        (sets.some(({ members }) => members.includes(primary)) &&
          sets.some(({ members }) => members.includes(dependent))),
    );
    if (isOrdered) return [];
    return [
      {
        id: 'started-before-promotion',
        severity: 'error' as const,
        about: constraint.id,
        reason: `${dependent} is colocated with the promoted ${primary} but not ordered after the promotion, so its start can fail.`,
        fix: `crm configure order ${dependent}-after-${primary} Mandatory: ${primary}:promote ${dependent}:start`,
      },
    ];
  });
};

/** Finds a group that starts a service before its first file system, which probably holds the service's data. */
const fileSystemLast: DoctorRule = ({ cib }) =>
  cib.configuration.resources.flatMap((resource) => {
    const group = resource.kind === 'clone' ? resource.child : resource;
    if (group.kind !== 'group') return [];
    const at = group.members.findIndex(({ type }) => type === 'Filesystem');
    const early = group.members
      .slice(0, Math.max(0, at))
      .find(
        ({ type = '', class: agentClass }) =>
          agentClass === 'systemd' || /^(mysql|mariadb|pgsql|apache|nginx|nfsserver|tomcat)$/i.test(type),
      );
    if (early === undefined) return [];
    return [
      {
        id: 'service-before-its-data',
        severity: 'error' as const,
        about: group.id,
        reason: `${early.id} is started before ${group.members[at]!.id} is mounted.`,
        fix: `crm configure modgroup ${group.id} remove ${early.id}; then crm configure modgroup ${group.id} add ${early.id} after ${group.members[at]!.id}`,
      },
    ];
  });

const sameDevice: DoctorRule = (checked) => {
  const seen = new Map<string, string>();
  return ordinaryPrimitivesIn(checked).flatMap(({ id, type, params, clone }) => {
    const device = params['device'];
    // A device with a colon is a network file system, which may be mounted twice, as may tmpfs. A cloned file system is
    // meant to be mounted on both nodes.
    if (type !== 'Filesystem' || device === undefined || clone !== undefined || /[:]|^tmpfs$/.test(device)) return [];
    const first = seen.get(device);
    seen.set(device, first ?? id);
    if (first === undefined) return [];
    return [
      {
        id: 'device-twice',
        severity: 'error' as const,
        about: `${first}, ${id}`,
        reason: `Both resources mount ${device}. Mounting it on both nodes at once corrupts the file system.`,
        fix: `crm configure colocation ${id}-with-${first} inf: ${id} ${first}`,
      },
    ];
  });
};

export const resourceRules: readonly DoctorRule[] = [
  notMonitored,
  shortTimeouts,
  thresholdWithoutTimeout,
  failbackOfData,
  cannotFailOver,
  optInWithoutLocation,
  drbdWithoutNotify,
  beforePromotion,
  fileSystemLast,
  sameDevice,
];
