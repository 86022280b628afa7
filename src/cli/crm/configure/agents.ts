/**
 * Checks the primitives of a draft configuration against the meta-data of their resource agents.
 *
 * It reports agents that are not installed, missing and unknown parameters, values that must be unique, unknown
 * operations and short timeouts. `crm configure verify` and `commit` use it through working-copy.ts. Errors block a
 * commit unless it is forced; warnings do not. Most texts are those of crmsh, because scripts match them.
 *
 * The draft is the configuration, as an XML tree, with the changes that are not yet committed.
 */
import { derived } from '../../../core/base/derived.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { optionNamed } from '../../../core/cib/options.ts';
import { parseBoolean, parseDurationMs, parseRole } from '../../../core/cib/values.ts';
import { editDistance, nearestWord } from '../../../core/config/syntax/nearest.ts';
import type { Draft } from './draft.ts';
import { element, idOf } from './elements.ts';

export interface AgentFacts {
  readonly parameters: readonly { readonly name: string; readonly required: boolean; readonly unique?: boolean }[];
  readonly actions: readonly { readonly name: string; readonly timeout: string; readonly interval?: string }[];
  /** Returns why the agent would reject these parameter values. Only built-in agents provide it. */
  readonly faultIn?: (values: Readonly<Record<string, string>>) => string | undefined;
}

/**
 * Looks up an agent on this machine. Returns undefined if it is not installed, and an empty object if it is installed
 * but has no meta-data (a systemd unit, an init script).
 */
export type AskAgent = (agentClass: string, provider: string, type: string) => Partial<AgentFacts> | undefined;

/** Lists the names of the installed agents of a class and provider. */
export type ListAgents = (agentClass: string, provider?: string) => readonly string[];

export interface AgentCheckResult {
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}

/**
 * Returns the errors and warnings about the draft's primitives.
 * @param shouldCheck - selects the primitives to check, because reading an agent's meta-data starts a process.
 */
export function checkAgainstAgents(
  draft: Draft,
  ask: AskAgent,
  list: ListAgents,
  shouldCheck: (resource: RawElement) => boolean,
): AgentCheckResult {
  // These are lists of lists, because one primitive may have more messages than a call can have arguments.
  const errors: (readonly string[])[] = [];
  const warnings: (readonly string[])[] = [];
  const primitives = draft.objects().filter(({ name }) => name === 'primitive');
  const firstUsers = new FirstUsers(draft, primitives);
  const missingAgents = new Set<string>();
  for (const resource of primitives.filter(shouldCheck)) {
    const { class: agentClass = '', provider = '', type = '' } = agentAttributesOf(draft, resource);
    // The template is missing, so the agent is unknown. CIB validation reports the missing template.
    if (type === '') continue;
    warnings.push(metaAttributeWarnings(resource));
    errors.push(targetRoleErrors(resource), operationErrors(resource));
    const facts = ask(agentClass, provider, type);
    if (facts === undefined) {
      const agent = nameOf([agentClass, provider, type]);
      if (missingAgents.has(agent)) continue;
      missingAgents.add(agent);
      const similar = similarAgent(agentClass, type, list);
      const hint = similar === undefined ? '' : `; did you mean ${similar}?`;
      errors.push([`${agent}: no such resource agent${hint}`]);
    } else if (isComplete(facts)) {
      const parameters = checkParameters(draft, resource, facts);
      errors.push(parameters.errors);
      warnings.push(parameters.warnings, operationWarnings(resource, facts));
      for (const { name, unique } of facts.parameters)
        if (unique === true) errors.push(uniquenessErrors(firstUsers, resource, name));
    }
  }
  return { errors: errors.flat(), warnings: warnings.flat() };
}

const metaAttributeWarnings = (resource: RawElement): string[] =>
  childrenOf(resource, 'meta_attributes')
    .flatMap(({ attributes }) => attributes['name'] ?? [])
    .filter((name) => !isMeta(name))
    .map((name) => `${idOf(resource)}: unknown attribute '${name}'`);

function targetRoleErrors(resource: RawElement): string[] {
  const role = childrenOf(resource, 'meta_attributes').find(({ attributes }) => attributes['name'] === 'target-role');
  if (role === undefined || parseRole(role.attributes['value']) !== undefined) return [];
  return [`${idOf(resource)}: target-role '${role.attributes['value']}' is not valid`];
}

const timeAttributes = ['interval', 'timeout', 'start-delay'];

/** Returns errors for times that cannot be parsed or whose name is misspelt. Such a monitor might never run. */
function operationErrors(resource: RawElement): string[] {
  const errors: string[] = [];
  for (const operation of childrenOf(resource, 'operations')) {
    const subject = `${idOf(resource)}: op ${operation.attributes['name']}`;
    for (const name of timeAttributes) {
      const value = operation.attributes[name];
      if (value !== undefined && parseDurationMs(value) === undefined)
        errors.push(`${subject}: ${name} "${value}" is not a time such as 30s or 2min`);
    }
    // The parser stores an unknown name after `op` as a parameter for the agent.
    for (const { attributes } of childrenOf(operation, 'instance_attributes')) {
      const name = attributes['name'] ?? '';
      const intended = timeAttributes.find((known) => known !== name && editDistance(name.toLowerCase(), known) <= 1);
      // It is a misspelling only if the real attribute is not set. The parser stores a missing interval as 0.
      if (intended !== undefined && operation.attributes[intended] === (intended === 'interval' ? '0' : undefined))
        errors.push(`${subject}: unknown attribute "${name}"; did you mean ${intended}?`);
    }
  }
  return errors;
}

/** Compares the parameters of a primitive, including those that it inherits, with the ones that its agent declares. */
function checkParameters(draft: Draft, resource: RawElement, facts: AgentFacts): AgentCheckResult {
  const id = idOf(resource);
  const template = draft.find(resource.attributes['template'] ?? '');
  const owners = template === undefined ? [resource] : [template, resource];
  const pairs = owners.flatMap((owner) => childrenOf(owner, 'instance_attributes'));
  const sets = resource.children.filter(({ name }) => name === 'instance_attributes');
  // A reference to another set or pair may supply parameters that are not visible here.
  const hasReferences = sets.some((set) => [set, ...set.children].some(({ attributes }) => 'id-ref' in attributes));
  const given = pairs.flatMap(({ attributes }) => attributes['name'] ?? []);
  // The parameters of a group or clone reach all its members, so one that this agent does not know is no error.
  const parent = draft.parentOf(id);
  const parents = parent === undefined ? [] : [draft.parentOf(idOf(parent)), parent];
  const inherited = parents.flatMap((owner) => (owner === undefined ? [] : inheritedPairsOf(owner)));
  const values = Object.fromEntries(
    [...inherited, ...pairs].map(({ attributes: { name = '', value = '' } }) => [name, value]),
  );
  const missing = hasReferences
    ? []
    : facts.parameters.filter(({ name, required }) => required && !Object.hasOwn(values, name));
  const unknown = given.filter((name) => !facts.parameters.some((parameter) => parameter.name === name));
  const fault = hasReferences || missing.length > 0 ? undefined : facts.faultIn?.(values);
  return {
    errors: [
      ...missing.map(({ name }) => `${id}: required parameter "${name}" not defined`),
      ...unknown.map((name) => `${id}: parameter "${name}" is not known`),
    ],
    warnings: fault === undefined ? [] : [`${id}: it could not start: ${fault}`],
  };
}

/** It is cached, because each member of a long group asks for it. */
const inheritedPairsOf = derived((container: RawElement) => childrenOf(container, 'instance_attributes'));

const nameOf = (parts: readonly string[]): string => parts.filter((part) => part !== '').join(':');

/**
 * Returns an installed agent that the user may have meant: the same name in another class or provider, or a similar
 * name. This helps with old guides, because distributions have replaced init scripts with units, and Pacemaker has
 * replaced `pingd` with `ping`.
 */
export function similarAgent(agentClass: string, type: string, list: ListAgents): string | undefined {
  if (agentClass === 'stonith') {
    const fenceAgent = nearestWord(type, list('stonith'));
    return fenceAgent === undefined || fenceAgent === type ? undefined : `stonith:${fenceAgent}`;
  }
  const searchPath = [['ocf', 'pacemaker'], ['ocf', 'heartbeat'], ['lsb'], ['systemd'], ['stonith']] as const;
  // A typo is corrected within the class that the user chose, if possible.
  const ownFirst = searchPath.toSorted(([left], [right]) => Number(right === agentClass) - Number(left === agentClass));
  const found = ownFirst.flatMap(([kind, provider]) =>
    list(kind, provider).map((name) => ({ name, agent: nameOf([kind, provider ?? '', name]) })),
  );
  const currentName = type.replace(/^pingd$/, 'ping');
  const same =
    found.find(({ name }) => name === currentName) ?? found.find(({ name }) => isSimilarName(name, currentName));
  return same?.agent;
}

/** Ignores case, and allows one differing character in a name of at least four. */
const isSimilarName = (left: string, right: string): boolean =>
  Math.abs(left.length - right.length) <= 1 &&
  editDistance(left.toLowerCase(), right.toLowerCase()) <= Math.min(1, Math.floor(left.length / 4));

/**
 * Returns an error if a parameter that the agent declares unique, such as an address, is repeated in this primitive or
 * has the same value in an earlier primitive of that agent. Only the later of two primitives is reported.
 */
function uniquenessErrors(firstUsers: FirstUsers, resource: RawElement, name: string): string[] {
  const own = valuesOf(resource, name);
  const twice = own.find((value, at) => own.indexOf(value) !== at);
  const other = firstUsers.before(resource, name);
  const [first, value] = twice === undefined ? [other, own[0]] : [resource, twice];
  if (first === undefined) return [];
  const advice = twice === undefined ? '' : '; define the value only once';
  return [`Resources ${idOf(first)},${idOf(resource)} violate uniqueness for parameter "${name}": "${value}"${advice}`];
}

const valuesOf = (resource: RawElement, name: string): string[] =>
  childrenOf(resource, 'instance_attributes').flatMap(({ attributes }) =>
    attributes['name'] === name && attributes['value'] !== undefined ? [attributes['value']] : [],
  );

/** An index of the first primitive that gives each value to each parameter of each agent. */
class FirstUsers {
  readonly #draft: Draft;
  readonly #primitives: readonly RawElement[];
  readonly #places = new Map<string, number>();

  constructor(draft: Draft, primitives: readonly RawElement[]) {
    this.#draft = draft;
    this.#primitives = primitives;
    for (const [at, primitive] of [...primitives.entries()].reverse())
      for (const { attributes } of childrenOf(primitive, 'instance_attributes'))
        this.#places.set(this.#keyOf(primitive, attributes['name'], attributes['value']), at);
  }

  /** Returns the first earlier primitive of the same agent that shares a value of this parameter. */
  before(resource: RawElement, name: string): RawElement | undefined {
    const places = valuesOf(resource, name).map((value) => this.#places.get(this.#keyOf(resource, name, value))!);
    const first = this.#primitives[places.reduce((least, at) => Math.min(least, at), Infinity)];
    return first === resource ? undefined : first;
  }

  #keyOf(primitive: RawElement, name: string | undefined, value: string | undefined): string {
    const { class: agentClass, provider, type } = agentAttributesOf(this.#draft, primitive);
    return JSON.stringify([agentClass, provider, type, name, value]);
  }
}

/** Returns an error for each ticket constraint that needs fencing while fencing is disabled. */
export function ticketErrors(draft: Draft): string[] {
  const properties = draft.childrenOf('crm_config').flatMap(({ children }) => children);
  const fencing = properties.find(({ attributes }) => /^(stonith|fencing)-enabled$/.test(attributes['name'] ?? ''));
  if (parseBoolean(fencing?.attributes['value']) !== false) return [];
  return draft
    .childrenOf('constraints')
    .filter(({ attributes }) => attributes['loss-policy'] === 'fence')
    .map((ticket) => `${idOf(ticket)}: loss-policy=fence requires fencing, which is disabled`);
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

/**
 * Implements `default-timeouts`: returns the resource with the agent's advised timeout on each operation, and with
 * start and stop operations added if they are missing.
 */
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

/** Returns the attributes that name the agent (class, provider and type): the primitive's own, or its template's. */
export function agentAttributesOf(draft: Draft, resource: RawElement): Readonly<Record<string, string>> {
  const { template } = resource.attributes;
  return template === undefined ? resource.attributes : (draft.find(template)?.attributes ?? {});
}

/** Returns the contents of all children with this name, such as the pairs of all `meta_attributes` sets. */
const childrenOf = ({ children }: RawElement, name: string): readonly RawElement[] =>
  children.filter((child) => child.name === name).flatMap((child) => child.children);

/** Returns whether the agent has meta-data to check against. */
const isComplete = (facts: Partial<AgentFacts>): facts is AgentFacts => facts.parameters !== undefined;

/** Returns whether the name is a known meta attribute of any kind of resource. */
const isMeta = (name: string): boolean =>
  (['resource', 'group', 'clone'] as const).some((scope) => optionNamed(scope, name) !== undefined);
