/**
 * The commands of `crm configure` that inspect or change existing objects of the draft: `show`, `delete`, `rename`,
 * `modgroup`, `monitor`, `set`, `get_property` and `erase`.
 *
 * `ConfigureSession` runs them, and restores the draft if one throws a `StatementError`. The statements that create
 * objects are in statements.ts. The commands that need files, programs or the cluster are in ../levels/configure.ts.
 *
 * The draft is the configuration with the changes that are not yet committed. Remarks are the INFO and WARNING lines
 * that a command prints.
 *
 * A `Cursor` hands out the words of the line. `take` consumes the next word, and its first argument names that word in
 * the error if it is missing. `takeKeyword` and `match` consume it only if it fits, and `end` fails if words are left.
 * Strings such as `<node>`, also those given to `expect`, say what may stand there, for error hints and tab completion.
 */

import type { RawElement } from '../../../core/cib/model.ts';
import { isSameInterval, parseBoolean, parseRole } from '../../../core/cib/values.ts';
import { type Cursor, type Remark, StatementError } from './cursor.ts';
import { type Draft, idsInside, isResource, sectionOf } from './draft.ts';
import { element, idOf, isId } from './elements.ts';
import { propertyValue } from './properties.ts';
import { dropReferences, rename } from './references.ts';
import { isOperationAttribute } from './resources.ts';
import { showText } from './show.ts';
import type { CommandHelp } from './statements.ts';
import { splitWords } from './tokenize.ts';

interface SessionState {
  readonly draft: Draft;
  /** The configuration before the draft's changes. */
  readonly committed: RawElement;
  /** If true, `show` sorts objects by name instead of printing them in document order. */
  readonly isSorted: boolean;
}

export interface Edit extends CommandHelp {
  /** @returns the text to print, if any. */
  readonly run: (subject: SessionState, cursor: Cursor, remarks: Remark[]) => string | undefined;
}

export const edits: readonly Edit[] = [
  {
    keyword: 'show',
    usage: '[xml] [--reveal] [changed | ID | type:TYPE | tag:TAG | related:ID | obscure:NAME ...]',
    summary: 'print the configuration, or part of it, as statements',
    examples: ['show', 'show changed', 'show type:primitive', 'show related:web'],
    run: (subject, cursor) => showText(subject, cursor),
  },
  {
    keyword: 'delete',
    aliases: ['rm', 'remove', 'del'],
    usage: '[--force] ID ...',
    summary: 'delete objects and their constraints; running resources need --force',
    examples: ['delete web'],
    run: ({ draft }, cursor, remarks) => {
      // The option concerns running resources, which the caller checks (see `isUnforcedDeletion`).
      if (cursor.takeKeyword('--force', 'force') === undefined) cursor.requireArguments(1);
      do {
        deleteObject(draft, cursor.take('id', '<object>'), remarks);
        cursor.takeKeyword('--force');
        cursor.expect('<object>');
      } while (!cursor.isAtEnd);
      return undefined;
    },
  },
  {
    keyword: 'rename',
    usage: 'ID NEW_ID',
    summary: 'rename an object and update all references to it',
    examples: ['rename web website'],
    run: ({ draft }, cursor, remarks) => {
      cursor.requireArguments(2);
      const from = cursor.take('id', '<object>');
      const to = cursor.take('new id', '<new id>');
      const isSettings = draft.sectionOfSettings(from) !== undefined;
      if (!isSettings && existing(draft, from).name === 'node') throw new StatementError('cannot rename nodes');
      if (!isId(to)) cursor.failAtPrevious(`Invalid id "${to}"`, '<new id>');
      if (draft.find(to) !== undefined) throw new StatementError(`${to}: id is already in use`);
      for (const item of rename(draft, from, to))
        remarks.push({ level: 'INFO', text: `modified ${item} from ${from} to ${to}` });
      return undefined;
    },
  },
  {
    keyword: 'modgroup',
    usage: 'GROUP add RESOURCE [before|after MEMBER] | GROUP remove RESOURCE',
    summary: 'add a primitive to a group, or remove one',
    examples: ['modgroup g-web add log after web', 'modgroup g-web remove log'],
    run: ({ draft }, cursor) => changeGroup(draft, cursor),
  },
  {
    keyword: 'monitor',
    usage: 'RESOURCE[:ROLE] INTERVAL[:TIMEOUT]',
    summary: 'add a monitor operation to a primitive',
    examples: ['monitor web 30s:20s'],
    run: ({ draft }, cursor) => addMonitor(draft, cursor),
  },
  {
    keyword: 'set',
    usage: 'ID.NAME VALUE | ID.OPERATION[.INTERVAL].NAME VALUE',
    summary: 'change one existing value of an object',
    examples: ['set vip.ip 192.0.2.11', 'set vip.monitor.timeout 30s'],
    run: ({ draft }, cursor) => setValue(draft, cursor),
  },
  {
    keyword: 'get_property',
    aliases: ['get-property'],
    usage: '[--true] NAME',
    summary: 'print a cluster property; with --true, fail unless it is true',
    examples: ['get_property stonith-enabled'],
    run: ({ draft }, cursor) => {
      const mustBeTrue = cursor.takeKeyword('-t', '--true') !== undefined;
      const name = cursor.take('property', '<property>');
      const value = propertyValue(draft, name);
      if (mustBeTrue && parseBoolean(value) !== true) throw new StatementError(`${name} is ${value}, not true`);
      return `${value}\n`;
    },
  },
  {
    keyword: 'erase',
    usage: '[nodes]',
    summary: 'delete everything except nodes; with "nodes", delete those too',
    examples: ['erase'],
    run: ({ draft }, cursor) => {
      const nodes = cursor.takeKeyword('nodes') === undefined ? draft.childrenOf('nodes') : [];
      for (const section of ['crm_config', 'resources', 'constraints', 'rsc_defaults', 'op_defaults'] as const)
        draft.setChildren(section, []);
      for (const section of ['fencing-topology', 'tags', 'acls', 'alerts'] as const) draft.setChildren(section, []);
      draft.setChildren('nodes', nodes);
      return undefined;
    },
  },
];

export const editNamed = (word: string): Edit | undefined =>
  edits.find(({ keyword, aliases }) => keyword === word || aliases?.includes(word));

/** Returns whether the line is `erase`, or `delete` without its option `--force`. */
export function isUnforcedDeletion(line: string): boolean {
  const [command = '', ...words] = splitWords(line)?.map(({ text }) => text.toLowerCase()) ?? [];
  const keyword = editNamed(command)?.keyword;
  return keyword === 'erase' || (keyword === 'delete' && words[0] !== 'force' && !words.includes('--force'));
}

function existing(draft: Draft, id: string): RawElement {
  const found = draft.find(id);
  if (found === undefined) throw new StatementError(`object ${id} does not exist`);
  return found;
}

/**
 * Deletes an object. `dropReferences` then removes it from the constraints, or puts its successor in its place, and
 * returns a message for each change. "Hanging" is crmsh's word for an object that is deleted because what it refers to
 * is gone.
 */
function deleteObject(draft: Draft, id: string, remarks: Remark[]): void {
  const settings = draft.sectionOfSettings(id);
  if (settings !== undefined) return draft.remove(settings, id);
  if (id === 'fencing_topology' && draft.childrenOf('fencing-topology').length > 0)
    return draft.setChildren('fencing-topology', []);
  const found = existing(draft, id);
  if (!isResource(found)) {
    draft.remove(sectionOf(found.name), idOf(found));
    // A resource may have the same name as a node, and references to that resource must stay.
    if (found.name !== 'node')
      for (const text of dropReferences(draft, id, undefined)) remarks.push({ level: 'INFO', text });
    return;
  }
  if (found.name === 'template')
    for (const created of draft.mentioning('resources', id).filter(({ attributes }) => attributes['template'] === id)) {
      remarks.push({ level: 'INFO', text: `hanging primitive:${idOf(created)} deleted` });
      deleteObject(draft, idOf(created), remarks);
    }
  // The members of a deleted group or clone stay, and the first one inherits its constraints.
  const formerMembers = found.name === 'bundle' ? [] : found.children.filter(isResource);
  // Detaching also removes containers that become empty, such as the clone of a deleted group. Their references go too.
  const before = [...draft.containerIdsOf(id).toReversed(), id, ...idsInside(found)];
  draft.detach(id);
  for (const item of formerMembers) draft.add(item);
  const successor = formerMembers[0] === undefined ? undefined : idOf(formerMembers[0]);
  for (const gone of before.filter((item) => !draft.has(item)))
    for (const text of dropReferences(draft, gone, successor)) remarks.push({ level: 'INFO', text });
}

/** Runs `modgroup GROUP add RESOURCE [before|after MEMBER]` or `modgroup GROUP remove RESOURCE`. */
function changeGroup(draft: Draft, cursor: Cursor): undefined {
  cursor.requireArguments(3);
  const id = cursor.take('group', '<group>');
  const group = draft.find(id);
  if (group?.name !== 'group') throw new StatementError(`configure.modgroup: group ${id} does not exist`);
  const verb = cursor.takeKeyword('add', 'remove');
  if (verb === undefined) cursor.fail('Expected add or remove');
  const resource = cursor.take('resource', '<primitive>');
  const isMember = group.children.some((child) => idOf(child) === resource);
  if (verb === 'remove') {
    if (!isMember) throw new StatementError(`configure.modgroup: ${resource} is not member of ${id}`);
    if (group.children.filter(isResource).length === 1)
      throw new StatementError(
        `configure.modgroup: ${resource} is the last member of ${id}; use "delete ${id}" to remove the group`,
      );
    // The resource is taken out of the group and stays in the configuration at the top level.
    const member = draft.detach(resource)!;
    draft.add(member);
    return undefined;
  }
  const found = draft.find(resource);
  if (found === undefined) throw new StatementError(`${id} refers to missing object ${resource}`);
  if (found.name !== 'primitive') throw new StatementError(`${resource} is not a primitive`);
  if (isMember) throw new StatementError(`configure.modgroup: ${resource} is already member of ${id}`);
  const owner = draft.parentOf(resource);
  if (owner !== undefined)
    throw new StatementError(
      `Cannot create group:${id}: Child ${found.name}:${resource} already in ${owner.name}:${idOf(owner)}`,
    );
  const side = cursor.takeKeyword('before', 'after');
  const neighbour = side === undefined ? undefined : cursor.take('member', '<primitive>');
  const at = group.children.findIndex((child) => idOf(child) === neighbour);
  if (side !== undefined && at < 0) throw new StatementError(`configure.modgroup: ${neighbour} is not member of ${id}`);
  const place = side === undefined ? group.children.length : at + Number(side === 'after');
  const member = draft.detach(resource)!;
  draft.replace(id, { ...group, children: group.children.toSpliced(place, 0, member) });
  return undefined;
}

/** Runs `monitor RESOURCE[:ROLE] INTERVAL[:TIMEOUT]`. */
function addMonitor(draft: Draft, cursor: Cursor): undefined {
  cursor.requireArguments(2);
  const [id = '', role] = takeColonPair(cursor, 'resource', 'RESOURCE[:ROLE]');
  if (role !== undefined && parseRole(role) === undefined)
    cursor.failAtPrevious(`Invalid role '${role}' for resource '${id}'`, 'Started', 'Promoted', 'Unpromoted');
  const [interval, timeout] = takeColonPair(cursor, 'interval', 'INTERVAL[:TIMEOUT]');
  cursor.end();
  const resource = existing(draft, id);
  if (resource.name !== 'primitive' && resource.name !== 'template')
    throw new StatementError(`${id} is not a primitive`);
  const operation = element('op', { name: 'monitor', role, interval, timeout });
  const at = resource.children.findIndex(({ name }) => name === 'operations');
  const operations = resource.children[at];
  const isSame = ({ attributes }: RawElement): boolean =>
    attributes['name'] === 'monitor' && isSameInterval(attributes['interval'], interval) && attributes['role'] === role;
  if (operations?.children.some(isSame))
    throw new StatementError(`${id} already has a monitor op with interval ${interval}`);
  const children =
    operations === undefined
      ? [...resource.children, element('operations', {}, [operation])]
      : resource.children.with(at, { ...operations, children: [...operations.children, operation] });
  draft.replace(id, { ...resource, children });
  return undefined;
}

/** Consumes a word of one or two parts, such as `30s:20s`. */
function takeColonPair(cursor: Cursor, kind: string, syntax: string): readonly string[] {
  const parts = cursor.take(kind, `<${kind}>`).split(':');
  if (parts.length > 2 || parts.includes('')) cursor.failAtPrevious(`Expected ${syntax}`);
  return parts;
}

/** Runs `set ID.NAME VALUE` or `set ID.OPERATION[.INTERVAL].NAME VALUE`. */
function setValue(draft: Draft, cursor: Cursor): undefined {
  cursor.requireArguments(2);
  const path = cursor.take('path', '<object>.');
  const value = cursor.take('value', '<value>');
  const [id = '', ...rest] = path.split('.');
  const name = rest.pop() ?? '';
  const section = draft.sectionOfSettings(id);
  if (section !== undefined) {
    const set = rest.length === 0 ? withValue(draft.findIn(section, id)!, name, value) : undefined;
    if (set === undefined) throw new StatementError(`configure.set: Attribute not found: ${path}`);
    draft.put(set, section);
    return undefined;
  }
  const found = draft.find(id);
  if (found === undefined) throw new StatementError(`configure.set: Object ${id} not found`);
  if (rest.length > 2) throw new StatementError(`configure.set: Attribute not found: ${path}`);
  const changed = rest.length === 0 ? withPair(found, name, value) : withOperation(found, rest, name, value);
  if (changed === undefined) throw new StatementError(`configure.set: Attribute not found: ${path}`);
  draft.replace(idOf(found), changed);
  return undefined;
}

/** Returns the set with a new value for `name`, or undefined if the set has no such name. */
function withValue(set: RawElement, name: string, value: string): RawElement | undefined {
  const at = set.children.findIndex(({ attributes }) => attributes['name'] === name);
  const pair = set.children[at];
  if (pair === undefined) return undefined;
  return { ...set, children: set.children.with(at, { ...pair, attributes: { ...pair.attributes, value } }) };
}

/**
 * Returns the object with a new value for an existing attribute. It never adds one, because a new name may be a typing
 * error.
 */
function withPair(object: RawElement, name: string, value: string): RawElement | undefined {
  for (const [at, set] of object.children.entries()) {
    const changed = /attributes$|^utilization$/.test(set.name) ? withValue(set, name, value) : undefined;
    if (changed !== undefined) return { ...object, children: object.children.with(at, changed) };
  }
  return undefined;
}

/**
 * Returns the object with a new value in one of its operations. The interval is needed only if several have that name.
 */
function withOperation(
  object: RawElement,
  [operation = '', interval]: readonly string[],
  name: string,
  value: string,
): RawElement | undefined {
  const at = object.children.findIndex((child) => child.name === 'operations');
  const operations = object.children[at];
  const place = operations?.children.findIndex(
    ({ attributes }) =>
      attributes['name'] === operation && (interval === undefined || isSameInterval(attributes['interval'], interval)),
  );
  const found = operations?.children[place ?? -1];
  const isOneOfSeveral =
    interval === undefined &&
    (operations?.children ?? []).filter(({ attributes }) => attributes['name'] === operation).length > 1;
  if (isOneOfSeveral)
    throw new StatementError(
      `configure.set: There are several ${operation} operations. Add the interval to select one`,
    );
  if (operations === undefined || found === undefined || place === undefined) {
    const which = interval === undefined ? '' : ` interval "${interval}"`;
    throw new StatementError(`configure.set: Operation "${operation}"${which} not found for resource ${idOf(object)}`);
  }
  const changed = isOperationAttribute(name)
    ? { ...found, attributes: { ...found.attributes, [name]: value } }
    : withPair(found, name, value);
  if (changed === undefined) return undefined;
  const children = operations.children.with(place, changed);
  return { ...object, children: object.children.with(at, { ...operations, children }) };
}
