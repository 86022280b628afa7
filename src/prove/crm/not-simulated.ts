/** Lists what `pairbeat prove` leaves out or guesses for a CIB, so that a clean report does not promise more than it has tested. */

import type { RuleExpression } from '../../core/cib/model.ts';
import { usesSbd } from '../../core/config/fencing/sbd.ts';
import { isStorageDevice } from '../../core/config/fencing/storage-fencing.ts';
import { describe } from '../../messages/catalogue.ts';
import { failuresFor } from '../failures.ts';
import type { UserPair } from '../user-pair.ts';
import { scoresOf } from './agent-attributes.ts';
import type { BuiltPair } from './build-pair.ts';
import { longestWaitMs } from './trial.ts';

export function notSimulated({ pair, prepared, cluster, views }: BuiltPair): string[] {
  const { resources } = prepared.configuration;
  const { cib, pings } = pair.crm;
  const expressions = cib.configuration.constraints.flatMap((each) =>
    each.kind === 'location' ? each.rules.flatMap(flattened) : [],
  );
  const setByPingd = views[0].builtInPrograms.some(({ kind }) => kind === 'pingd');
  const isSet = (name: string): boolean =>
    /^(?:#|master-)/.test(name) ||
    (setByPingd && name === 'pingd') ||
    pings.some(({ attribute }) => attribute === name) ||
    cluster.nodes.some(({ attributes }) => attributes.has(name));
  const tested = expressions.flatMap((each) =>
    each.kind === 'attribute' ? each.attribute : each.kind === 'rule' ? (each.scoreAttribute ?? []) : [],
  );
  const waitsLong = resources.filter(
    ({ failureTimeoutMs = 0, monitors }) => Math.max(failureTimeoutMs, monitors?.[0]?.intervalMs ?? 0) > longestWaitMs,
  );
  return [
    'No agent is run, so parameters and timeouts are not tested. A start or stop takes 0.5 to 4 s, and a fence device works unless the failure says otherwise.',
    ...(views[0].fencing?.devices ?? [])
      .filter((device) => usesSbd(device.type) || isStorageDevice(device))
      .map(
        ({ name }) =>
          `${name} is simulated as a device that cuts the power, without shared disks, an sbd daemon or unfencing.`,
      ),
    ...resources.flatMap(({ roleOf, agent }) =>
      roleOf === undefined
        ? []
        : `Replication of ${roleOf}: every running instance counts as up to date, with the promotion score ${scoresOf(agent).join(', or when promoted ')}. The real agent may refuse to start or promote an instance that is behind.`,
    ),
    ...about(
      tested.filter((name) => !isSet(name)),
      'Node attributes that rules test but no simulated agent sets, so they stay undefined',
    ),
    ...about(
      resources.filter(({ isUnmanaged }) => isUnmanaged).map(({ id, roleOf }) => roleOf ?? id),
      'Unmanaged resources, which the cluster would not recover',
    ),
    ...about(
      resources.filter(({ isDisabled }) => isDisabled).map(({ id, roleOf }) => roleOf ?? id),
      'Resources that target-role keeps stopped or unpromoted',
    ),
    ...about(
      waitsLong.map(({ id, roleOf }) => roleOf ?? id),
      `A monitor interval or failure-timeout above ${longestWaitMs / 60_000} minutes counts as never`,
    ),
    ...about(
      cib.configuration.constraints.flatMap((each) => (each.kind === 'ticket' ? each.ticket : [])),
      'The loss of a ticket',
    ),
    ...(expressions.some(({ kind }) => kind === 'date') || prepared.recheckInMs !== undefined
      ? ['Other times of day: date rules are evaluated for the present moment only.']
      : []),
    ...prepared.leftOut.map(
      ({ resource, why }) => describe({ code: `crm-left-out-${why}`, fields: { resource } }).what,
    ),
  ];
}

/** Says so if there are too few trials for each resource to have its turn in each kind of failure. */
export function untried(pair: UserPair, seeds: number): string[] {
  const needed = failuresFor(pair).length * pair.setup.groups.length;
  return seeds >= needed ? [] : [`Every kind of failure for every resource: that takes --seeds ${needed}.`];
}

const flattened = (expression: RuleExpression): RuleExpression[] =>
  expression.kind === 'rule' ? [expression, ...expression.expressions.flatMap(flattened)] : [expression];

const about = (names: readonly string[], text: string): string[] =>
  names.length === 0 ? [] : [`${text}: ${[...new Set(names)].join(', ')}.`];
