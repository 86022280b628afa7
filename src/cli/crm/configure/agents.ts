/** What the agents say about the resources that are configured for them: missing and unknown parameters, operations, times. */
import type { RawElement } from '../../../core/cib/model.ts';
import { parseBoolean, parseDurationMs, parseRole } from '../../../core/cib/values.ts';
import { optionNamed } from '../../../core/cib/vocabulary.ts';
import { editDistance } from '../../../core/config/nearest.ts';
import type { Draft } from './draft.ts';
import { element, idOf } from './elements.ts';

export interface AgentFacts {
  readonly parameters: readonly { readonly name: string; readonly required: boolean; readonly unique?: boolean }[];
  readonly actions: readonly { readonly name: string; readonly timeout: string; readonly interval?: string }[];
  readonly faultIn?: (values: Readonly<Record<string, string>>) => string | undefined;
}

/** `undefined`: there is no such agent on this machine. Without facts: it is there, and has no parameters that it could tell. */
export type AskAgent = (standard: string, provider: string, type: string) => Partial<AgentFacts> | undefined;

/** The names of a class and provider. */
export type ListAgents = (standard: string, provider?: string) => readonly string[];

export interface Objections {
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}

/** @param isAsked - about which primitives: asking an agent starts a program. */
export function askAgents(
  draft: Draft,
  ask: AskAgent,
  list: ListAgents,
  isAsked: (resource: RawElement) => boolean,
): Objections {
  const errors: string[] = [];
  const warnings: string[] = [];
  const primitives = draft.objects().filter(({ name }) => name === 'primitive');
  for (const resource of primitives.filter(isAsked)) {
    const id = idOf(resource);
    const { class: standard = '', provider = '', type = '' } = agentOf(draft, resource);
    // Without its template nobody knows whom to ask, and that it is missing is said already.
    if (type === '') continue;
    for (const { attributes } of childrenOf(resource, 'meta_attributes'))
      if (attributes['name'] !== undefined && !isMeta(attributes['name']))
        warnings.push(`${id}: unknown attribute '${attributes['name']}'`);
    const role = childrenOf(resource, 'meta_attributes').find(({ attributes }) => attributes['name'] === 'target-role');
    if (role !== undefined && parseRole(role.attributes['value']) === undefined)
      errors.push(`${id}: target-role '${role.attributes['value']}' is not valid`);
    const facts = ask(standard, provider, type);
    if (facts === undefined) {
      const other = otherAgent(standard, type, list);
      const hint = other === undefined ? '' : `; did you mean ${other}?`;
      errors.push(`${nameOf([standard, provider, type])}: no such resource agent${hint}`);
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
    const pairs = [...(template === undefined ? [] : [template]), resource].flatMap((each) =>
      childrenOf(each, 'instance_attributes'),
    );
    const given = pairs.flatMap(({ attributes }) => attributes['name'] ?? []);
    for (const { name, required } of facts.parameters)
      if (required && !refers && !given.includes(name)) errors.push(`${id}: required parameter "${name}" not defined`);
    const known = new Set(facts.parameters.map(({ name }) => name));
    for (const name of given) if (!known.has(name)) errors.push(`${id}: parameter "${name}" is not known`);
    // Where something is missing, or comes from elsewhere, the values are not all there is.
    const isTold = refers || facts.parameters.some(({ name, required }) => required && !given.includes(name));
    const values = Object.fromEntries(pairs.map(({ attributes: { name = '', value = '' } }) => [name, value]));
    const fault = isTold ? undefined : facts.faultIn?.(values);
    if (fault !== undefined) warnings.push(`${id}: it could not start: ${fault}`);
    warnings.push(...aboutOperations(resource, facts));
    for (const { name, unique } of facts.parameters)
      if (unique === true) errors.push(...aboutUnique(draft, primitives, resource, name));
  }
  errors.push(...aboutTickets(draft));
  return { errors, warnings };
}

const nameOf = (parts: readonly string[]): string => parts.filter((part) => part !== '').join(':');

/** Distributions have replaced their init scripts by units, and Pacemaker its `pingd` by `ping`. */
function otherAgent(standard: string, type: string, list: ListAgents): string | undefined {
  if (standard === 'stonith') return undefined;
  const places = [['ocf', 'pacemaker'], ['ocf', 'heartbeat'], ['lsb'], ['systemd']] as const;
  const found = places.flatMap(([kind, provider]) =>
    list(kind, provider).map((name) => ({ name, agent: nameOf([kind, provider ?? '', name]) })),
  );
  const today = type.replace(/^pingd$/, 'ping');
  const same = found.find(({ name }) => name === today) ?? found.find(({ name }) => isLike(name, today));
  return same?.agent;
}

const isLike = (left: string, right: string): boolean =>
  editDistance(left.toLowerCase(), right.toLowerCase()) <= Math.min(1, Math.floor(left.length / 4));

/** What must be there once only, such as an address; the first of those that share it is not to blame. */
function aboutUnique(draft: Draft, all: readonly RawElement[], resource: RawElement, name: string): string[] {
  const valuesIn = (each: RawElement): string[] =>
    childrenOf(each, 'instance_attributes').flatMap(({ attributes }) =>
      attributes['name'] === name && attributes['value'] !== undefined ? [attributes['value']] : [],
    );
  const agentName = (each: RawElement): string => {
    const { class: standard, provider, type } = agentOf(draft, each);
    return `${standard}:${provider}:${type}`;
  };
  const own = valuesIn(resource);
  const twice = own.find((value, at) => own.indexOf(value) !== at);
  const before = all.slice(0, all.indexOf(resource));
  const other = before.find(
    (each) => agentName(each) === agentName(resource) && valuesIn(each).some((value) => own.includes(value)),
  );
  const [first, value] = twice === undefined ? [other, own[0]] : [resource, twice];
  if (first === undefined) return [];
  const advice = twice === undefined ? '' : '; say it once, in a set of its own';
  return [`Resources ${idOf(first)},${idOf(resource)} violate uniqueness for parameter "${name}": "${value}"${advice}`];
}

function aboutTickets(draft: Draft): string[] {
  const properties = draft.in('crm_config').flatMap(({ children }) => children);
  const fencing = properties.find(({ attributes }) => /^(stonith|fencing)-enabled$/.test(attributes['name'] ?? ''));
  if (parseBoolean(fencing?.attributes['value']) !== false) return [];
  return draft
    .in('constraints')
    .filter(({ attributes }) => attributes['loss-policy'] === 'fence')
    .map((ticket) => `${idOf(ticket)}: loss-policy=fence needs fencing, and that is switched off`);
}

function aboutOperations(resource: RawElement, { actions }: AgentFacts): string[] {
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

export function agentOf(draft: Draft, resource: RawElement): Readonly<Record<string, string>> {
  const { template } = resource.attributes;
  return template === undefined ? resource.attributes : (draft.find(template)?.attributes ?? {});
}

const childrenOf = ({ children }: RawElement, name: string): readonly RawElement[] =>
  children.filter((child) => child.name === name).flatMap((child) => child.children);

const isComplete = (facts: Partial<AgentFacts>): facts is AgentFacts => facts.parameters !== undefined;

const isMeta = (name: string): boolean =>
  (['resource', 'group', 'clone'] as const).some((scope) => optionNamed(scope, name) !== undefined);
