/** Mistakes with what runs: not watched, given up too early, in the wrong order, or kept from moving. */
import type { OrderConstraint } from '../../../core/cib/model.ts';
import { parseBoolean, parseDurationMs, parseScore } from '../../../core/cib/values.ts';
import { holdsData, isFenceDevice, type Organ, type Patient, type Rule } from './patient.ts';

const servicesIn = ({ primitives }: Patient): readonly Organ[] => primitives.filter((organ) => !isFenceDevice(organ));

const unwatched: Rule = (patient) =>
  servicesIn(patient)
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

const shortTimeouts: Rule = (patient) =>
  servicesIn(patient).flatMap(({ id, operations, facts }) =>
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

const onceAndNever: Rule = (patient) => {
  const seen = servicesIn(patient).filter(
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
const goesHome: Rule = (patient) =>
  servicesIn(patient)
    .filter(
      (organ) =>
        holdsData(organ) &&
        organ.clone === undefined &&
        (parseScore(organ.meta['resource-stickiness'] ?? '0') ?? 0) === 0,
    )
    .flatMap((organ) => {
      const home = patient
        .locationsOf(organ)
        .find(({ score = '', node }) => node !== undefined && /^\+?(\d|inf)/i.test(score) && score !== '0');
      if (home === undefined || /^cli-/.test(home.id)) return [];
      return [
        {
          id: 'failback-of-data',
          severity: 'warning' as const,
          about: organ.id,
          reason: `When ${home.node} comes back it moves there at once, and is away a second time.`,
          fix: 'crm configure rsc_defaults resource-stickiness=1000',
        },
      ];
    });

const oneNodeOnly: Rule = (patient) =>
  servicesIn(patient).flatMap((organ) => {
    const bans = patient
      .locationsOf(organ)
      .filter(({ id, score = '', node }) => /^-inf/i.test(score) && node !== undefined && !id.startsWith('cli-'));
    const [ban] = bans;
    if (ban === undefined || organ.clone !== undefined) return [];
    return [
      {
        id: 'cannot-fail-over',
        severity: 'warning' as const,
        about: organ.id,
        reason: `${ban.id} keeps it off ${ban.node} for ever: when the other node dies, it is gone.`,
        fix: `crm configure delete ${ban.id}`,
      },
    ];
  });

const optInForgotten: Rule = (patient) =>
  parseBoolean(patient.option('symmetric-cluster')) !== false
    ? []
    : servicesIn(patient)
        .filter((organ) => patient.locationsOf(organ).length === 0)
        .map(({ id }) => ({
          id: 'opt-in-without-location',
          severity: 'error',
          about: id,
          reason: 'The cluster is opt-in (symmetric-cluster=false), and no location constraint lets it run anywhere.',
          fix: `crm configure location ${id}-on-both ${id} rule 0: defined #uname`,
        }));

const drbdWithoutNotify: Rule = (patient) =>
  servicesIn(patient)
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
const beforePromotion: Rule = ({ cib }) => {
  const { constraints } = cib.configuration;
  const orders = constraints.filter((each): each is OrderConstraint => each.kind === 'order');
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

const fileSystemLast: Rule = ({ cib }) =>
  cib.configuration.resources.flatMap((resource) => {
    const group = resource.kind === 'clone' ? resource.child : resource;
    if (group.kind !== 'group') return [];
    const at = group.members.findIndex(({ type }) => type === 'Filesystem');
    const early = group.members
      .slice(0, Math.max(0, at))
      .find(
        ({ type = '', class: standard }) =>
          standard === 'systemd' || /^(mysql|mariadb|pgsql|apache|nginx|nfsserver|tomcat)$/i.test(type),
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

const sameDevice: Rule = (patient) => {
  const seen = new Map<string, string>();
  return servicesIn(patient).flatMap(({ id, type, params, clone }) => {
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

export const serviceRules: readonly Rule[] = [
  unwatched,
  shortTimeouts,
  onceAndNever,
  goesHome,
  oneNodeOnly,
  optInForgotten,
  drbdWithoutNotify,
  beforePromotion,
  fileSystemLast,
  sameDevice,
];
