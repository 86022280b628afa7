/**
 * The third pass of CIB validation (validate.ts): finds what the schema allows but is probably a mistake.
 *
 * It reports unknown, obsolete and unsupported options, option values that cannot be parsed, duplicate operations,
 * constraints between a resource and itself, invalid roles in rules, and bundles. Most findings are warnings. The known
 * options are in ../options.ts.
 *
 * The last argument of `findings.warning` and `findings.error`, if given, says whether Pacemaker's schema forbids the
 * setting too, so that Pacemaker's tools would reject the whole configuration.
 */
import { nearestWord } from '../../config/syntax/nearest.ts';
import { mistakenValuesIn } from '../mistaken-values.ts';
import type { RawElement } from '../model.ts';
import type { OptionDefinition } from '../options/option.ts';
import { isValidValue, namesOf, type OptionScope, optionNamed, optionsByScope, scopeOfSet } from '../options.ts';
import { unsupportedSettingsIn, warningAbout } from '../unsupported-settings.ts';
import { parseDurationMs, parseRole } from '../values.ts';
import type { Findings, FindingTarget } from './findings.ts';
import { roleType } from './schema-sections.ts';
import { choicesOf, expectedOf } from './values.ts';

export function checkSemantics(root: RawElement, findings: Findings): void {
  for (const section of root.children) if (section.name === 'configuration') visit(section, [], findings);
  for (const setting of unsupportedSettingsIn(root)) {
    // `checkPair` has reported an option that Pacemaker has removed.
    if (setting.option.status === 'gone') continue;
    const { code, fields } = warningAbout(setting);
    findings.warning(code, setting, fields);
  }
  for (const mistake of mistakenValuesIn(root)) findings.warning(mistake.problem.code, mistake, mistake.problem.fields);
}

function visit(element: RawElement, ancestors: readonly RawElement[], findings: Findings): void {
  const within = [...ancestors, element];
  if (element.name === 'nvpair') checkPair(element, ancestors, findings);
  if (element.name === 'nvpair') checkExternalSecret(element, ancestors, findings);
  if (element.name === 'op') checkOperation(element, ancestors, findings);
  if (element.name === 'operations') checkDuplicateOperations(element, ancestors, findings);
  if (element.name === 'rsc_order') checkSelfReference(element, 'first', 'then', findings);
  if (element.name === 'rsc_colocation') checkSelfReference(element, 'rsc', 'with-rsc', findings);
  if (element.name === 'rule') checkRole(element, findings);
  if (element.name === 'bundle') findings.warning('cib-bundle-not-run', { element }, {});
  for (const child of element.children) visit(child, within, findings);
}

function checkPair(element: RawElement, ancestors: readonly RawElement[], findings: Findings): void {
  const set = ancestors.at(-1);
  const owner = ancestors.at(-2);
  const scope = scopeOfSet(set, owner);
  const { name, value } = element.attributes;
  if (scope === undefined || name === undefined) return;
  const subject: FindingTarget = { element, owner: owner?.attributes['id'] };
  const option = optionNamed(scope, name);
  const isAgainstSchema = isRejectedBySchema(scope, name, value);
  if (option === undefined) {
    // Agents store their own data in other property sets, so any name is valid there.
    if (scope === 'cluster' && set?.attributes['id'] !== 'cib-bootstrap-options' && !isAgainstSchema) return;
    const nearest = findings.keepsWarnings && !findings.full ? nearestWord(name, knownNames[scope]) : undefined;
    const fields = { option: name, ...ownerIn(subject), ...(nearest === undefined ? {} : { nearest }) };
    findings.warning('cib-option-unknown', { ...subject, attribute: 'name' }, fields, isAgainstSchema);
  } else if (option.status === 'gone' || isAgainstSchema) {
    // `gone` marks an option that Pacemaker once had and has removed.
    const fields = { option: name, ...ownerIn(subject), meaning: option.description };
    findings.warning('cib-option-gone', { ...subject, attribute: 'name' }, fields, isAgainstSchema);
  } else if (value !== undefined && value !== '#default') {
    // `#default` is not checked, because in Pacemaker it means that the option is not set.
    checkValue(option, value, { ...subject, attribute: 'value' }, name, findings);
  }
}

/** Warns about a parameter whose value Pacemaker's `cibsecret` has moved into a file, which Pairbeat does not read. */
function checkExternalSecret(element: RawElement, ancestors: readonly RawElement[], findings: Findings): void {
  const { name = '', value } = element.attributes;
  if (value !== 'lrm://' || ancestors.at(-1)?.name !== 'instance_attributes') return;
  const resource = ancestors.at(-2)?.attributes['id'] ?? '';
  findings.warning('cib-secret-in-file', { element, attribute: 'value' }, { resource, parameter: name });
}

/**
 * Returns the field that names the option's owner, because a name such as target-role occurs many times. Cluster
 * properties have no owner.
 */
const ownerIn = ({ owner }: FindingTarget): { readonly owner?: string } => (owner === undefined ? {} : { owner });

/** Returns whether Pacemaker's schema itself rejects this option, as it does for those that Pacemaker 2 removed. */
function isRejectedBySchema(scope: OptionScope, name: string, value: string | undefined): boolean {
  if (scope === 'operation') return name === 'requires';
  if (scope === 'resource') return /^isolation(-host|-instance|-wrapper)?$/.test(name);
  if (scope !== 'cluster') return false;
  // The fallback makes `cluster-infrastructure` without a value count as rejected too.
  return rejectedProperties.has(name) || (name === 'cluster-infrastructure' && oldInfrastructures.has(value ?? 'cman'));
}

const rejectedProperties = new Set([
  'cluster_recheck_interval',
  'dc_deadtime',
  'default-action-timeout',
  'default_action_timeout',
  'default-migration-threshold',
  'default_migration_threshold',
  'default-resource-failure-stickiness',
  'default_resource_failure_stickiness',
  'default-resource-stickiness',
  'default_resource_stickiness',
  'election_timeout',
  'expected-quorum-votes',
  'is-managed-default',
  'is_managed_default',
  'no_quorum_policy',
  'notification-agent',
  'notification-recipient',
  'remove_after_stop',
  'shutdown_escalation',
  'startup_fencing',
  'stonith_action',
  'stonith_enabled',
  'stop_orphan_actions',
  'stop_orphan_resources',
  'symmetric_cluster',
  'transition_idle_timeout',
]);

const oldInfrastructures = new Set([
  'heartbeat',
  'openais',
  'classic openais',
  'classic openais (with plugin)',
  'cman',
]);

function checkOperation(element: RawElement, ancestors: readonly RawElement[], findings: Findings): void {
  const owner = ancestors.findLast((outer) => outer.attributes['id'] !== undefined)?.attributes['id'];
  for (const attribute of ['interval', 'timeout', 'start-delay']) {
    const value = element.attributes[attribute];
    const option = optionNamed('operation', attribute);
    if (value !== undefined && option !== undefined)
      checkValue(option, value, { element, attribute, owner }, attribute, findings);
  }
}

function checkValue(
  option: OptionDefinition,
  value: string,
  subject: FindingTarget,
  name: string,
  findings: Findings,
): void {
  if (isValidValue(option, value)) return;
  const choices =
    option.type === 'boolean'
      ? ['true', 'false']
      : [...(option.values ?? []), ...Object.keys(option.valueAliases ?? {})];
  const nearest = nearestWord(value, choices);
  findings.warning('cib-option-value', subject, {
    option: name,
    ...ownerIn(subject),
    value,
    expected: expectedFor(option),
    ...(nearest === undefined ? {} : { nearest }),
    ...(option.default === undefined ? {} : { default: option.default }),
  });
}

function expectedFor(option: OptionDefinition): string {
  switch (option.type) {
    case 'choice':
      return expectedOf({ choices: (option.values ?? []).filter((text) => text !== '') });
    case 'boolean':
    case 'integer':
    case 'score':
    case 'text':
      return expectedOf(option.type);
    case 'duration':
      return 'a time such as 30s, 2min or PT30S';
    case 'percentage':
      return 'a percentage such as 80%';
  }
}

/** Warns about two operations with the same name, interval and role, of which only one takes effect. */
function checkDuplicateOperations(operations: RawElement, ancestors: readonly RawElement[], findings: Findings): void {
  const seen = new Set<string>();
  for (const element of operations.children) {
    const { name, interval, role } = element.attributes;
    if (element.name !== 'op' || name === undefined) continue;
    const key = `${name} ${parseDurationMs(interval) ?? interval ?? 0} ${parseRole(role) ?? 'Started'}`;
    if (seen.has(key))
      findings.warning(
        'cib-operation-repeated',
        { element },
        { resource: ancestors.at(-1)?.attributes['id'] ?? '', operation: name, interval: interval ?? '0' },
      );
    seen.add(key);
  }
}

/** Checks the role of a rule. The schema accepts any text, but an unknown role disables the constraint. */
function checkRole(element: RawElement, findings: Findings): void {
  const { role } = element.attributes;
  if (role === undefined || parseRole(role) !== undefined) return;
  const nearest = nearestWord(role, choicesOf(roleType));
  const fields = { role, expected: expectedOf(roleType), ...(nearest === undefined ? {} : { nearest }) };
  findings.error('cib-role-unknown', { element, attribute: 'role' }, fields, false);
}

function checkSelfReference(element: RawElement, left: string, right: string, findings: Findings): void {
  const resource = element.attributes[left];
  if (resource === undefined || resource !== element.attributes[right]) return;
  findings.warning('cib-constraint-with-itself', { element, attribute: right }, { resource });
}

/** The names for "did you mean" suggestions. `namesOf` includes the older and newer names of a renamed option. */
const knownNames: Readonly<Record<OptionScope, readonly string[]>> = {
  cluster: optionsByScope.cluster.flatMap(namesOf),
  resource: optionsByScope.resource.flatMap(namesOf),
  group: optionsByScope.group.flatMap(namesOf),
  clone: optionsByScope.clone.flatMap(namesOf),
  operation: optionsByScope.operation.flatMap(namesOf),
  fencing: optionsByScope.fencing.flatMap(namesOf),
};
