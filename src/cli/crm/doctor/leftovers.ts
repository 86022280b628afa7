/**
 * The rules of `crm doctor` about temporary settings that were never reverted, and about settings that have no effect.
 *
 * They find leftover move and ban constraints, maintenance and standby, misspelt, invalid or unsupported options,
 * secrets that Pacemaker kept in files, and a wrong list of nodes. Each rule returns findings with a reason and a fix;
 * doctor.ts runs them.
 */

import { formerNodesOf } from '../../../admin/nodes.ts';
import { mistakenValuesIn } from '../../../core/cib/mistaken-values.ts';
import { isValidValue, namesOf, optionNamed, optionsByScope } from '../../../core/cib/options.ts';
import { unsupportedSettingsIn, warningAbout } from '../../../core/cib/unsupported-settings.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { cibToTree } from '../../../core/cib/xml.ts';
import { nearestWord } from '../../../core/config/syntax/nearest.ts';
import { describe } from '../../../messages/catalogue.ts';
import { type DoctorRule, isFenceDevice, valuesOf } from './checked-configuration.ts';
import { redHealth } from './failover.ts';

const leftoverMoveConstraints: DoctorRule = ({ cib }) =>
  cib.configuration.constraints
    .filter(({ id }) => /^cli-(prefer|ban|standby)-/.test(id))
    .map((constraint) => ({
      id: 'move-left-behind',
      severity: 'warning',
      about: constraint.id,
      reason: 'A constraint from "move" or "ban" is still active. It can keep the resource from failing over.',
      fix: `crm resource clear ${constraint.kind === 'location' ? (constraint.resource ?? '') : ''}`.trimEnd(),
    }));

const unmanagedOrStandby: DoctorRule = ({ cib, option, primitives }) => [
  ...(parseBoolean(option('maintenance-mode')) === true
    ? [
        {
          id: 'maintenance-left-on',
          severity: 'error' as const,
          about: 'maintenance-mode',
          reason: 'The cluster is in maintenance mode. No resource is started, stopped, monitored or recovered.',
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
          reason: 'All resources are configured to stay stopped.',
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
      reason: 'The resource is unmanaged or in maintenance. It is neither restarted nor taken over.',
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
          name === 'standby'
            ? 'The node is in standby and cannot take over resources.'
            : 'The node is in maintenance. Its resources are not monitored.',
        fix: `crm node ${name === 'standby' ? 'online' : 'ready'} ${uname}`,
      })),
  ),
];

const unknownOptions: DoctorRule = ({ cib, primitives }) => {
  const known = optionsByScope.cluster.flatMap(namesOf);
  // Only the standard set is checked, because agents keep their own values in other property sets.
  const pairs = cib.configuration.properties
    .filter(({ id }) => id === undefined || id === 'cib-bootstrap-options')
    .flatMap((set) => set.pairs);
  return [
    ...pairs.flatMap(({ name = '', value = '' }) => {
      const option = optionNamed('cluster', name);
      // `nearestWord` returns a known name with a similar spelling. An unknown name without one may be the user's own,
      // and is not reported.
      const nearest = option === undefined ? nearestWord(name, known) : undefined;
      if (option !== undefined && !isValidValue(option, value))
        return [
          {
            id: 'option-value-invalid',
            severity: 'error' as const,
            about: name,
            reason: `"${value}" is not a valid value, so the default (${option.default ?? 'none'}) applies.`,
            fix: `crm configure property ${name}=${option.values?.[0] ?? option.default ?? 'VALUE'}`,
          },
        ];
      if (nearest === undefined) return [];
      return [
        {
          id: 'option-misspelt',
          severity: 'error' as const,
          about: name,
          reason: `This property is unknown and has no effect. Did you mean ${nearest}?`,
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
          // The table of clone options includes the meta attributes that all resources have.
          const nearest = isKnown ? undefined : nearestWord(name, optionsByScope.clone.flatMap(namesOf));
          if (nearest === undefined) return [];
          return [
            {
              id: 'meta-misspelt',
              severity: 'error' as const,
              about: id,
              reason: `The meta attribute ${name} is unknown and has no effect. Did you mean ${nearest}?`,
              fix: `crm resource meta ${id} set ${nearest} ${meta[name]}`,
            },
          ];
        }),
      ),
  ];
};

const unsupportedOptions: DoctorRule = ({ cib }) =>
  unsupportedSettingsIn(cibToTree(cib)).map((setting) => {
    const { name, value, owner, mark, code } = setting;
    const finding = {
      id: 'option-unsupported',
      severity: mark.isUnsafe ? 'error' : 'warning',
      about: owner ?? name,
    } as const;
    const { what, meaning, advice = '' } = describe(warningAbout(setting));
    if (code !== undefined) return { ...finding, reason: `${what} ${meaning}`, fix: advice };
    return {
      ...finding,
      reason: `${name}=${value} is not supported. ${mark.consequence}`,
      fix: `crm configure edit${owner === undefined ? '' : ` ${owner}`}, and remove ${name}`,
    };
  });

const mistakenValues: DoctorRule = ({ cib }) =>
  mistakenValuesIn(cibToTree(cib)).map(({ owner, attribute, problem }) => {
    const { what, meaning, advice } = describe(problem);
    return {
      id: 'value-without-effect',
      severity: 'warning',
      about: owner,
      reason: `${what} ${meaning} ${advice}`,
      fix: `crm configure edit ${owner}, and correct ${attribute}`,
    };
  });

/**
 * Finds parameters that were set with Pacemaker's cibsecret, which stores the value in a file and `lrm://` in the CIB.
 */
const externalSecrets: DoctorRule = ({ primitives }) =>
  primitives.flatMap(({ id, params }) =>
    Object.entries(params)
      .filter(([, value]) => value === 'lrm://')
      .map(([name]) => ({
        id: 'secret-elsewhere',
        severity: 'error' as const,
        about: id,
        reason: `The value of ${name} is in a secret file of Pacemaker, so the agent receives "lrm://" instead.`,
        fix: `crm resource secret ${id} unstash ${name}`,
      })),
  );

/** Finds nodes that are still in the CIB although ha.cf no longer names them, for example after a replacement. */
const formerNodes: DoctorRule = ({ cib }) =>
  formerNodesOf(cib).map((node) => ({
    id: 'former-node',
    severity: 'warning',
    about: node,
    reason: 'ha.cf no longer names this node. Its attributes and the constraints that name it have no effect.',
    fix: `crm node delete ${node}`,
  }));

/**
 * Finds a number of nodes other than two. Zero is accepted, because a CIB that no cluster has used yet may list no
 * nodes.
 */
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
              ? 'There is only one node, so no node can take over.'
              : 'Pairbeat supports exactly two nodes. The others are ignored.',
          fix:
            nodes.length < 2
              ? 'crm cluster join, on the second node'
              : 'crm node delete NODE, for each node that ha.cf does not name',
        },
      ];

const permanentRedHealth: DoctorRule = ({ cib }) =>
  cib.configuration.nodes.flatMap(({ uname, attributes }) =>
    Object.entries(valuesOf(attributes)).flatMap(([name, value]) => redHealth(uname, name, value, 'permanent')),
  );

export const leftoverRules: readonly DoctorRule[] = [
  permanentRedHealth,
  leftoverMoveConstraints,
  unmanagedOrStandby,
  unknownOptions,
  unsupportedOptions,
  mistakenValues,
  externalSecrets,
  formerNodes,
  wrongNodeCount,
];
