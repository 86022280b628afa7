/** What somebody did once and forgot, and words that mean nothing. */

import { formerNodesOf } from '../../../admin/nodes.ts';
import { isValidValue, namesOf, optionNamed, optionsByScope } from '../../../core/cib/options.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { nearestWord } from '../../../core/config/syntax/nearest.ts';
import { type DoctorRule, isFenceDevice } from './checked-configuration.ts';

const leftoverMoveConstraints: DoctorRule = ({ cib }) =>
  cib.configuration.constraints
    .filter(({ id }) => /^cli-(prefer|ban|standby)-/.test(id))
    .map((constraint) => ({
      id: 'move-left-behind',
      severity: 'warning',
      about: constraint.id,
      reason: 'A move or a ban by hand still holds, so the resource cannot go where it should after a failure.',
      fix: `crm resource clear ${constraint.kind === 'location' ? (constraint.resource ?? '') : ''}`.trimEnd(),
    }));

const unmanagedOrStandby: DoctorRule = ({ cib, option, primitives }) => [
  ...(parseBoolean(option('maintenance-mode')) === true
    ? [
        {
          id: 'maintenance-left-on',
          severity: 'error' as const,
          about: 'maintenance-mode',
          reason: 'Nothing is started, stopped or watched: a failure stays as it is.',
          fix: 'crm configure property maintenance-mode=false',
        },
      ]
    : []),
  ...(parseBoolean(option('stop-all-resources')) === true
    ? [
        {
          id: 'everything-stopped',
          severity: 'error' as const,
          about: 'stop-all-resources',
          reason: 'Everything is to be stopped.',
          fix: 'crm configure property stop-all-resources=false',
        },
      ]
    : []),
  ...primitives
    .filter(
      ({ meta }) =>
        parseBoolean(meta['is-managed'] ?? 'true') === false || parseBoolean(meta['maintenance'] ?? 'false') === true,
    )
    .map(({ id, meta }) => ({
      id: 'resource-left-alone',
      severity: 'warning' as const,
      about: id,
      reason: 'It is not managed: it is neither restarted nor taken over.',
      fix:
        parseBoolean(meta['maintenance'] ?? 'false') === true
          ? `crm resource maintenance ${id} off`
          : `crm resource manage ${id}`,
    })),
  ...cib.configuration.nodes.flatMap(({ uname, attributes }) =>
    attributes
      .flatMap(({ pairs }) => pairs)
      .filter(({ name, value = '' }) => /^(standby|maintenance)$/.test(name ?? '') && /^(on|true|yes|1)$/i.test(value))
      .map(({ name }) => ({
        id: `node-left-in-${name}`,
        severity: 'warning' as const,
        about: uname,
        reason:
          name === 'standby' ? 'It takes nothing over: the pair has one node.' : 'What runs there is not watched.',
        fix: `crm node ${name === 'standby' ? 'online' : 'ready'} ${uname}`,
      })),
  ),
];

const unknownOptions: DoctorRule = ({ cib, primitives }) => {
  const known = optionsByScope.cluster.flatMap(namesOf);
  const pairs = cib.configuration.properties
    .filter(({ id }) => id === undefined || id === 'cib-bootstrap-options')
    .flatMap((set) => set.pairs);
  return [
    ...pairs.flatMap(({ name = '', value = '' }) => {
      const option = optionNamed('cluster', name);
      const nearest = option === undefined ? nearestWord(name, known) : undefined;
      if (option !== undefined && !isValidValue(option, value))
        return [
          {
            id: 'option-value-invalid',
            severity: 'error' as const,
            about: name,
            reason: `"${value}" is no value of it: its default ${option.default ?? 'of nothing'} holds.`,
            fix: `crm configure property ${name}=${option.values?.[0] ?? option.default ?? 'VALUE'}`,
          },
        ];
      if (nearest === undefined) return [];
      return [
        {
          id: 'option-misspelt',
          severity: 'error' as const,
          about: name,
          reason: `Nobody reads it; ${nearest} was perhaps meant.`,
          fix: `crm configure property ${nearest}=${value}`,
        },
      ];
    }),
    ...primitives
      .filter((primitive) => !isFenceDevice(primitive))
      .flatMap(({ id, meta }) =>
        Object.keys(meta).flatMap((name) => {
          const isKnown = (['resource', 'group', 'clone'] as const).some(
            (scope) => optionNamed(scope, name) !== undefined,
          );
          const nearest = isKnown ? undefined : nearestWord(name, optionsByScope.clone.flatMap(namesOf));
          if (nearest === undefined) return [];
          return [
            {
              id: 'meta-misspelt',
              severity: 'error' as const,
              about: id,
              reason: `Nobody reads its meta attribute ${name}; ${nearest} was perhaps meant.`,
              fix: `crm resource meta ${id} set ${nearest} ${meta[name]}`,
            },
          ];
        }),
      ),
  ];
};

/** Of Pacemaker's cibsecret: the value is in a file beside the configuration. */
const externalSecrets: DoctorRule = ({ primitives }) =>
  primitives.flatMap(({ id, params }) =>
    Object.entries(params)
      .filter(([, value]) => value === 'lrm://')
      .map(([name]) => ({
        id: 'secret-elsewhere',
        severity: 'error' as const,
        about: id,
        reason: `Its ${name} is kept in a file of Pacemaker, and its agent gets "lrm://" instead.`,
        fix: `crm resource secret ${id} unstash ${name}`,
      })),
  );

const formerNodes: DoctorRule = ({ cib }) =>
  formerNodesOf(cib).map((node) => ({
    id: 'former-node',
    severity: 'warning',
    about: node,
    reason: 'ha.cf no longer names this node. Its attributes and the constraints that name it have no effect.',
    fix: `crm node delete ${node}`,
  }));

/** Without a status section or a running cluster no node may be known yet. */
const wrongNodeCount: DoctorRule = ({ nodes }) =>
  nodes.length === 2 || nodes.length === 0
    ? []
    : [
        {
          id: nodes.length < 2 ? 'one-node' : 'too-many-nodes',
          severity: 'error',
          about: nodes.join(', ') || 'nodes',
          reason:
            nodes.length < 2
              ? 'Nobody can take over: a pair has two nodes.'
              : 'A pair has two nodes; the others take no part.',
          fix:
            nodes.length < 2
              ? 'crm cluster join, on the other node'
              : 'crm node delete NODE, for each node that ha.cf does not name',
        },
      ];

export const leftoverRules: readonly DoctorRule[] = [
  leftoverMoveConstraints,
  unmanagedOrStandby,
  unknownOptions,
  externalSecrets,
  formerNodes,
  wrongNodeCount,
];
