/** What the agents say about the resources that are configured for them: missing and unknown parameters, operations, times. */
import type { RawElement } from '../../../core/cib/model.ts';
import { optionNamed } from '../../../core/cib/options.ts';
import { parseBoolean, parseDurationMs, parseRole } from '../../../core/cib/values.ts';
import { editDistance } from '../../../core/config/syntax/nearest.ts';
import type { Draft } from './draft.ts';
import { element, idOf } from './elements.ts';

export interface AgentFacts {
  readonly parameters: readonly { readonly name: string; readonly required: boolean; readonly unique?: boolean }[];
  readonly actions: readonly { readonly name: string; readonly timeout: string; readonly interval?: string }[];
  readonly faultIn?: (values: Readonly<Record<string, string>>) => string | undefined;
}

/** `undefined`: there is no such agent on this machine. Without facts: it is there, and has no parameters that it could tell. */
export type AskAgent = (agentClass: string, provider: string, type: string) => Partial<AgentFacts> | undefined;

/** The names of a class and provider. */
export type ListAgents = (agentClass: string, provider?: string) => readonly string[];

export interface AgentCheckResult {
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}

/** @param isAsked - about which primitives: asking an agent starts a program. */
export function checkAgainstAgents(
  draft: Draft,
  ask: AskAgent,
  list: ListAgents,
  shouldCheck: (resource: RawElement) => boolean,
): AgentCheckResult {
  const errors: string[] = [];
  const warnings: string[] = [];
  const primitives = draft.objects().filter(({ name }) => name === 'primitive');
  for (const resource of primitives.filter(shouldCheck)) {
    const id = idOf(resource);
    const { class: agentClass = '', provider = '', type = '' } = agentAttributesOf(draft, resource);
    // Without its template nobody knows whom to ask, and that it is missing is said already.
    if (type === '') continue;
    for (const { attributes } of childrenOf(resource, 'meta_attributes'))
      if (attributes['name'] !== undefined && !isMeta(attributes['name']))
        warnings.push(`${id}: unknown attribute '${attributes['name']}'`);
    const role = childrenOf(resource, 'meta_attributes').find(({ attributes }) => attributes['name'] === 'target-role');
    if (role !== undefined && parseRole(role.attributes['value']) === undefined)
      errors.push(`${id}: target-role '${role.attributes['value']}' is not valid`);
    const facts = ask(agentClass, provider, type);
    if (facts === undefined) {
      const other = similarAgent(agentClass, type, list);
      const hint = other === undefined ? '' : `; did you mean ${other}?`;
      errors.push(`${nameOf([agentClass, provider, type])}: no such resource agent${hint}`);
      continue;
    }
    if (!isComplete(facts)) continue;
    const sets = resource.children.filter(({ name }) => name === 'instance_attributes');
    const refers = sets.some(
      (set) =>
        set.attributes['id-ref'] !== undefined ||
        set.children.some(({ attributes }) => attributes['id-ref'] !== undefined),
    );
    const template = draft.find(resource.attributes['template'] ?? '');
    const pairs = [...(template === undefined ? [] : [template]), resource].flatMap((item) =>
      childrenOf(item, 'instance_attributes'),
    );
    const given = pairs.flatMap(({ attributes }) => attributes['name'] ?? []);
    for (const { name, required } of facts.parameters)
      if (required && !refers && !given.includes(name)) errors.push(`${id}: required parameter "${name}" not defined`);
    const known = new Set(facts.parameters.map(({ name }) => name));
    for (const name of given) if (!known.has(name)) errors.push(`${id}: parameter "${name}" is not known`);
    // Where something is missing, or comes from elsewhere, the values are not all there is.
    const lacksValues = refers || facts.parameters.some(({ name, required }) => required && !given.includes(name));
    const values = Object.fromEntries(pairs.map(({ attributes: { name = '', value = '' } }) => [name, value]));
    const fault = lacksValues ? undefined : facts.faultIn?.(values);
    if (fault !== undefined) warnings.push(`${id}: it could not start: ${fault}`);
    warnings.push(...operationWarnings(resource, facts));
    for (const { name, unique } of facts.parameters)
      if (unique === true) errors.push(...uniquenessErrors(draft, primitives, resource, name));
  }
  errors.push(...ticketErrors(draft));
  return { errors, warnings };
}

const nameOf = (parts: readonly string[]): string => parts.filter((part) => part !== '').join(':');

/** Distributions have replaced their init scripts by units, and Pacemaker its `pingd` by `ping`. */
function similarAgent(agentClass: string, type: string, list: ListAgents): string | undefined {
  if (agentClass === 'stonith') return undefined;
  const searchPath = [['ocf', 'pacemaker'], ['ocf', 'heartbeat'], ['lsb'], ['systemd']] as const;
  const found = searchPath.flatMap(([kind, provider]) =>
    list(kind, provider).map((name) => ({ name, agent: nameOf([kind, provider ?? '', name]) })),
  );
  const currentName = type.replace(/^pingd$/, 'ping');
  const same =
    found.find(({ name }) => name === currentName) ?? found.find(({ name }) => isSimilarName(name, currentName));
  return same?.agent;
}

const isSimilarName = (left: string, right: string): boolean =>
  editDistance(left.toLowerCase(), right.toLowerCase()) <= Math.min(1, Math.floor(left.length / 4));

/** What must be there once only, such as an address; the first of those that share it is not to blame. */
function uniquenessErrors(draft: Draft, all: readonly RawElement[], resource: RawElement, name: string): string[] {
  const valuesIn = (item: RawElement): string[] =>
    childrenOf(item, 'instance_attributes').flatMap(({ attributes }) =>
      attributes['name'] === name && attributes['value'] !== undefined ? [attributes['value']] : [],
    );
  const agentName = (item: RawElement): string => {
    const { class: agentClass, provider, type } = agentAttributesOf(draft, item);
    return `${agentClass}:${provider}:${type}`;
  };
  const own = valuesIn(resource);
  const twice = own.find((value, at) => own.indexOf(value) !== at);
  const before = all.slice(0, all.indexOf(resource));
  const other = before.find(
    (item) => agentName(item) === agentName(resource) && valuesIn(item).some((value) => own.includes(value)),
  );
  const [first, value] = twice === undefined ? [other, own[0]] : [resource, twice];
  if (first === undefined) return [];
  const advice = twice === undefined ? '' : '; say it once, in a set of its own';
  return [`Resources ${idOf(first)},${idOf(resource)} violate uniqueness for parameter "${name}": "${value}"${advice}`];
}

function ticketErrors(draft: Draft): string[] {
  const properties = draft.childrenOf('crm_config').flatMap(({ children }) => children);
  const fencing = properties.find(({ attributes }) => /^(stonith|fencing)-enabled$/.test(attributes['name'] ?? ''));
  if (parseBoolean(fencing?.attributes['value']) !== false) return [];
  return draft
    .childrenOf('constraints')
    .filter(({ attributes }) => attributes['loss-policy'] === 'fence')
    .map((ticket) => `${idOf(ticket)}: loss-policy=fence needs fencing, and that is switched off`);
}

function operationWarnings(resource: RawElement, { actions }: AgentFacts): string[] {
  const id = idOf(resource);
  return childrenOf(resource, 'operations').flatMap(({ attributes }) => {
    const { name = '', timeout } = attributes;
    const advised = actions.find((action) => action.name === name);
    if (advised === undefined) return [`${id}: action '${name}' not found in Resource Agent meta-data`];
    const isShort = timeout !== undefined && (parseDurationMs(timeout) ?? 0) < (parseDurationMs(advised.timeout) ?? 0);
    return isShort
      ? [`${id}: specified timeout ${timeout} for ${name} is smaller than the advised ${advised.timeout}`]
      : [];
  });
}

/** `default-timeouts`: what the agent advises, in the place of what was said. */
export function withAdvisedTimeouts(resource: RawElement, { actions = [] }: Partial<AgentFacts>): RawElement {
  const at = resource.children.findIndex(({ name }) => name === 'operations');
  const known = resource.children[at]?.children ?? [];
  const timed = known.map((operation) => {
    const advised = actions.find(({ name }) => name === operation.attributes['name']);
    if (advised === undefined) return operation;
    return { ...operation, attributes: { ...operation.attributes, timeout: advised.timeout } };
  });
  const missing = actions.filter(
    ({ name }) => /^(start|stop)$/.test(name) && !known.some(({ attributes }) => attributes['name'] === name),
  );
  const added = missing.map(({ name, timeout }) => element('op', { name, timeout, interval: '0' }));
  const operations = element('operations', resource.children[at]?.attributes ?? {}, [...timed, ...added]);
  return {
    ...resource,
    children: at < 0 ? [...resource.children, operations] : resource.children.with(at, operations),
  };
}

export function agentAttributesOf(draft: Draft, resource: RawElement): Readonly<Record<string, string>> {
  const { template } = resource.attributes;
  return template === undefined ? resource.attributes : (draft.find(template)?.attributes ?? {});
}

const childrenOf = ({ children }: RawElement, name: string): readonly RawElement[] =>
  children.filter((child) => child.name === name).flatMap((child) => child.children);

const isComplete = (facts: Partial<AgentFacts>): facts is AgentFacts => facts.parameters !== undefined;

const isMeta = (name: string): boolean =>
  (['resource', 'group', 'clone'] as const).some((scope) => optionNamed(scope, name) !== undefined);
