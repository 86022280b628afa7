/** Mistakes with what runs: not watched, given up too early, in the wrong order, or kept from moving. */
import type { OrderConstraint } from '../../../core/cib/model.ts';
import { parseBoolean, parseDurationMs, parseScore } from '../../../core/cib/values.ts';
import {
  type CheckedConfiguration,
  type CheckedPrimitive,
  type DoctorRule,
  holdsData,
  isFenceDevice,
} from './checked-configuration.ts';

const managedPrimitivesIn = ({ primitives }: CheckedConfiguration): readonly CheckedPrimitive[] =>
  primitives.filter((primitive) => !isFenceDevice(primitive));

const notMonitored: DoctorRule = (checked) =>
  managedPrimitivesIn(checked)
    .filter(
      ({ operations }) =>
        !operations.some(({ name, interval }) => name === 'monitor' && (parseDurationMs(interval ?? '0') ?? 0) > 0),
    )
    .map(({ id }) => ({
      id: 'not-monitored',
      severity: 'warning',
      about: id,
      reason: 'Nobody asks whether it still runs: when it dies alone, it stays dead.',
      fix: `crm configure monitor ${id} 10s:30s`,
    }));

const shortTimeouts: DoctorRule = (checked) =>
  managedPrimitivesIn(checked).flatMap(({ id, operations, facts }) =>
    operations.flatMap(({ name, attributes }) => {
      const advised = facts?.actions.find((action) => action.name === name)?.timeout;
      const [given, wanted] = [attributes['timeout'], advised].map((text) =>
        text === undefined ? undefined : parseDurationMs(text),
      );
      if (!/^(start|stop|promote|demote)$/.test(name) || given === undefined || wanted === undefined || given >= wanted)
        return [];
      const harm =
        name === 'stop'
          ? 'a stop that is cut off has the node fenced, or blocks the service'
          : 'a slow day counts as a failure';
      return [
        {
          id: `${name}-timeout-short`,
          severity: name === 'stop' ? ('error' as const) : ('warning' as const),
          about: id,
          reason: `It may take ${attributes['timeout']} to ${name}, and its agent advises ${advised}: ${harm}.`,
          fix: `crm configure set ${id}.${name}.timeout ${advised}`,
        },
      ];
    }),
  );

const thresholdWithoutTimeout: DoctorRule = (checked) => {
  const seen = managedPrimitivesIn(checked).filter(
    ({ meta }) => meta['migration-threshold'] === '1' && (parseDurationMs(meta['failure-timeout'] ?? '0') ?? 0) === 0,
  );
  return seen.map(({ id }) => ({
    id: 'threshold-without-timeout',
    severity: 'warning',
    about: id,
    reason:
      'One failure bans it from the node for good (migration-threshold=1, no failure-timeout): after two, it runs nowhere.',
    fix: `crm resource meta ${id} set failure-timeout 10min`,
  }));
};

/** A stateful service that goes home as soon as its node is back is interrupted twice for one failure. */
const failbackOfData: DoctorRule = (checked) =>
  managedPrimitivesIn(checked)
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
      if (preference === undefined || /^cli-/.test(preference.id)) return [];
      return [
        {
          id: 'failback-of-data',
          severity: 'warning' as const,
          about: primitive.id,
          reason: `When ${preference.node} comes back it moves there at once, and is away a second time.`,
          fix: 'crm configure rsc_defaults resource-stickiness=1000',
        },
      ];
    });

const cannotFailOver: DoctorRule = (checked) =>
  managedPrimitivesIn(checked).flatMap((primitive) => {
    const bans = checked
      .locationsOf(primitive)
      .filter(({ id, score = '', node }) => /^-inf/i.test(score) && node !== undefined && !id.startsWith('cli-'));
    const [ban] = bans;
    if (ban === undefined || primitive.clone !== undefined) return [];
    return [
      {
        id: 'cannot-fail-over',
        severity: 'warning' as const,
        about: primitive.id,
        reason: `${ban.id} keeps it off ${ban.node} for ever: when the other node dies, it is gone.`,
        fix: `crm configure delete ${ban.id}`,
      },
    ];
  });

const optInWithoutLocation: DoctorRule = (checked) =>
  parseBoolean(checked.option('symmetric-cluster')) !== false
    ? []
    : managedPrimitivesIn(checked)
        .filter((primitive) => checked.locationsOf(primitive).length === 0)
        .map(({ id }) => ({
          id: 'opt-in-without-location',
          severity: 'error',
          about: id,
          reason: 'The cluster is opt-in (symmetric-cluster=false), and no location constraint lets it run anywhere.',
          fix: `crm configure location ${id}-on-both ${id} rule 0: defined #uname`,
        }));

const drbdWithoutNotify: DoctorRule = (checked) =>
  managedPrimitivesIn(checked)
    .filter(
      ({ type, clone, meta }) =>
        type === 'drbd' && clone !== undefined && parseBoolean(meta['notify'] ?? 'false') !== true,
    )
    .map(({ clone }) => ({
      id: 'drbd-without-notify',
      severity: 'error',
      about: clone!.id,
      reason:
        'Its agent has to be told what the other node does (notify=true): without it DRBD does not promote in time.',
      fix: `crm resource meta ${clone!.id} set notify true`,
    }));

/** Together with what is promoted, and not after it: then it is tried before the data are there. */
const beforePromotion: DoctorRule = ({ cib }) => {
  const { constraints } = cib.configuration;
  const orders = constraints.filter((item): item is OrderConstraint => item.kind === 'order');
  return constraints.flatMap((constraint) => {
    if (constraint.kind !== 'colocation' || !/^(Master|Promoted)$/i.test(constraint.primaryRole ?? '')) return [];
    const { dependent = '', primary = '' } = constraint;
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
        reason: `${dependent} runs where ${primary} is promoted, and nothing says that it has to wait for that: its start fails.`,
        fix: `crm configure order ${dependent}-after-${primary} Mandatory: ${primary}:promote ${dependent}:start`,
      },
    ];
  });
};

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
  return managedPrimitivesIn(checked).flatMap(({ id, type, params, clone }) => {
    const device = params['device'];
    if (type !== 'Filesystem' || device === undefined || clone !== undefined || /[:]|^tmpfs$/.test(device)) return [];
    const first = seen.get(device);
    seen.set(device, first ?? id);
    if (first === undefined) return [];
    return [
      {
        id: 'device-twice',
        severity: 'error' as const,
        about: `${first}, ${id}`,
        reason: `Both mount ${device}: on two nodes at once that destroys the file system.`,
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
