/** Commands that change what is there, and those that look at it. */
import type { RawElement } from '../../../core/cib/model.ts';
import { parseRole } from '../../../core/cib/values.ts';
import { type Cursor, Misread, type Remark } from './cursor.ts';
import { type Draft, isResource, sectionOf } from './draft.ts';
import { element, idOf, isId } from './elements.ts';
import { propertyValue } from './properties.ts';
import { dropReferences, rename } from './references.ts';
import { isOperationAttribute } from './resources.ts';
import { showText } from './show.ts';
import type { Described } from './statements.ts';

interface Subject {
  readonly draft: Draft;
  /** As it was committed last. */
  readonly committed: RawElement;
  readonly isSorted: boolean;
}

export interface Edit extends Described {
  /** @returns what is to be printed. */
  readonly run: (subject: Subject, cursor: Cursor, remarks: Remark[]) => string | undefined;
}

export const edits: readonly Edit[] = [
  {
    keyword: 'show',
    usage: '[xml] [--reveal] [changed | ID | type:TYPE | tag:TAG | related:ID | obscure:NAME ...]',
    summary: 'the configuration, or some of it, as statements that can be read back',
    examples: ['show', 'show changed', 'show type:primitive', 'show related:web'],
    run: (subject, cursor) => showText(subject, cursor),
  },
  {
    keyword: 'delete',
    aliases: ['rm', 'remove', 'del'],
    usage: '[--force] ID ...',
    summary: 'takes objects out, with the constraints that mean nothing without them',
    examples: ['delete web'],
    run: ({ draft }, cursor, remarks) => {
      cursor.takes('--force', 'force');
      cursor.needs(1);
      for (cursor.expect('<object>'); !cursor.isAtEnd; cursor.expect('<object>'))
        deleteObject(draft, cursor.take('id'), remarks);
      return undefined;
    },
  },
  {
    keyword: 'rename',
    usage: 'ID NEW_ID',
    summary: 'another name for an object, also in everything that refers to it',
    examples: ['rename web website'],
    run: ({ draft }, cursor, remarks) => {
      cursor.needs(2);
      const from = cursor.take('id', '<object>');
      const to = cursor.take('new id', '<new id>');
      const isSettings = draft.settings().some((set) => idOf(set) === from);
      if (!isSettings && existing(draft, from).name === 'node') throw new Misread('cannot rename nodes');
      if (!isId(to)) cursor.refuse(`Invalid id "${to}"`, '<new id>');
      if (draft.find(to) !== undefined) throw new Misread(`${to}: id is already in use`);
      for (const each of rename(draft, from, to))
        remarks.push({ level: 'INFO', text: `modified ${each} from ${from} to ${to}` });
      return undefined;
    },
  },
  {
    keyword: 'modgroup',
    usage: 'GROUP add RESOURCE [before|after MEMBER] | GROUP remove RESOURCE',
    summary: 'takes a resource into a group or out of it',
    examples: ['modgroup g-web add log after web', 'modgroup g-web remove log'],
    run: ({ draft }, cursor) => changeGroup(draft, cursor),
  },
  {
    keyword: 'monitor',
    usage: 'RESOURCE[:ROLE] INTERVAL[:TIMEOUT]',
    summary: 'has a resource looked after',
    examples: ['monitor web 30s:20s'],
    run: ({ draft }, cursor) => addMonitor(draft, cursor),
  },
  {
    keyword: 'set',
    usage: 'ID.NAME VALUE | ID.OPERATION[.INTERVAL].NAME VALUE',
    summary: 'one value of an object',
    examples: ['set vip.ip 192.0.2.11', 'set vip.monitor.timeout 30s'],
    run: ({ draft }, cursor) => setValue(draft, cursor),
  },
  {
    keyword: 'get_property',
    aliases: ['get-property'],
    usage: 'NAME',
    summary: 'one option of the cluster',
    examples: ['get_property stonith-enabled'],
    run: ({ draft }, cursor) => {
      cursor.takes('-t', '--true');
      return `${propertyValue(draft, cursor.take('property', '<property>'))}\n`;
    },
  },
  {
    keyword: 'erase',
    usage: '[nodes]',
    summary: 'takes everything out; the nodes too if that is said',
    examples: ['erase'],
    run: ({ draft }, cursor) => {
      const nodes = cursor.takes('nodes') === undefined ? draft.in('nodes') : [];
      for (const section of ['crm_config', 'resources', 'constraints', 'rsc_defaults', 'op_defaults'] as const)
        draft.change(section, []);
      for (const section of ['fencing-topology', 'tags', 'acls', 'alerts'] as const) draft.change(section, []);
      draft.change('nodes', nodes);
      return undefined;
    },
  },
];

function existing(draft: Draft, id: string): RawElement {
  const found = draft.find(id);
  if (found === undefined) throw new Misread(`object ${id} does not exist`);
  return found;
}

function deleteObject(draft: Draft, id: string, remarks: Remark[]): void {
  const settings = (['crm_config', 'rsc_defaults', 'op_defaults'] as const).find((section) =>
    draft.in(section).some((set) => idOf(set) === id),
  );
  if (settings !== undefined) {
    const left = draft.in(settings).filter((set) => idOf(set) !== id);
    return draft.change(settings, left);
  }
  if (id === 'fencing_topology') return draft.change('fencing-topology', []);
  const found = existing(draft, id);
  if (!isResource(found)) {
    const section = sectionOf(found.name);
    return draft.change(
      section,
      draft.in(section).filter((object) => object !== found),
    );
  }
  if (found.name === 'template')
    for (const made of draft.objects().filter(({ attributes }) => attributes['template'] === id)) {
      remarks.push({ level: 'INFO', text: `hanging primitive:${idOf(made)} deleted` });
      deleteObject(draft, idOf(made), remarks);
    }
  const freed = found.name === 'bundle' ? [] : found.children.filter(isResource);
  // A clone of a deleted group, and what else holds nothing any more, goes too.
  const before = draft.objects().map(idOf);
  draft.detach(id);
  for (const each of freed) draft.add(each);
  const left = new Set(draft.objects().map(idOf));
  const heir = freed[0] === undefined ? undefined : idOf(freed[0]);
  for (const gone of before.filter((each) => !left.has(each)))
    for (const text of dropReferences(draft, gone, heir)) remarks.push({ level: 'INFO', text });
}

/** `modgroup GROUP add RESOURCE [before|after MEMBER]`, `modgroup GROUP remove RESOURCE` */
function changeGroup(draft: Draft, cursor: Cursor): undefined {
  cursor.needs(3);
  const id = cursor.take('group', '<group>');
  const group = draft.find(id);
  if (group?.name !== 'group') throw new Misread(`configure.modgroup: group ${id} does not exist`);
  const verb = cursor.takes('add', 'remove');
  if (verb === undefined) cursor.fail('Expected add or remove');
  const resource = cursor.take('resource', '<primitive>');
  const isMember = group.children.some((child) => idOf(child) === resource);
  if (verb === 'remove') {
    if (!isMember) throw new Misread(`configure.modgroup: ${resource} is not member of ${id}`);
    if (group.children.filter(isResource).length === 1)
      throw new Misread(
        `configure.modgroup: ${resource} is the last member of ${id}; "delete ${id}" takes the group away`,
      );
    const member = draft.detach(resource)!;
    draft.add(member);
    return undefined;
  }
  const found = draft.find(resource);
  if (found === undefined) throw new Misread(`${id} refers to missing object ${resource}`);
  if (isMember) throw new Misread(`configure.modgroup: ${resource} is already member of ${id}`);
  const owner = draft.around(resource);
  if (owner !== undefined)
    throw new Misread(
      `Cannot create group:${id}: Child ${found.name}:${resource} already in ${owner.name}:${idOf(owner)}`,
    );
  const side = cursor.takes('before', 'after');
  const neighbour = side === undefined ? undefined : cursor.take('member', '<primitive>');
  const at = group.children.findIndex((child) => idOf(child) === neighbour);
  if (side !== undefined && at < 0) throw new Misread(`configure.modgroup: ${neighbour} is not member of ${id}`);
  const place = side === undefined ? group.children.length : at + Number(side === 'after');
  const member = draft.detach(resource)!;
  draft.replace(id, { ...group, children: group.children.toSpliced(place, 0, member) });
  return undefined;
}

/** `monitor RESOURCE[:ROLE] INTERVAL[:TIMEOUT]` */
function addMonitor(draft: Draft, cursor: Cursor): undefined {
  cursor.needs(2);
  const [id = '', role] = cursor.take('resource', '<resource>').split(':');
  if (role !== undefined && parseRole(role) === undefined)
    cursor.refuse(`Invalid role '${role}' for resource '${id}'`, 'Started', 'Promoted', 'Unpromoted');
  const [interval, timeout] = cursor.take('interval', '<interval>').split(':');
  cursor.end();
  const resource = existing(draft, id);
  if (resource.name !== 'primitive' && resource.name !== 'template') throw new Misread(`${id} is not a primitive`);
  const operation = element('op', { name: 'monitor', role, interval, timeout });
  const at = resource.children.findIndex(({ name }) => name === 'operations');
  const operations = resource.children[at];
  const isSame = ({ attributes }: RawElement): boolean =>
    attributes['name'] === 'monitor' && attributes['interval'] === interval && attributes['role'] === role;
  if (operations?.children.some(isSame)) throw new Misread(`${id} already has a monitor op with interval ${interval}`);
  const children =
    operations === undefined
      ? [...resource.children, element('operations', {}, [operation])]
      : resource.children.with(at, { ...operations, children: [...operations.children, operation] });
  draft.replace(id, { ...resource, children });
  return undefined;
}

/** `set ID.NAME VALUE`, `set ID.OPERATION[.INTERVAL].NAME VALUE` */
function setValue(draft: Draft, cursor: Cursor): undefined {
  cursor.needs(2);
  const path = cursor.take('path', '<object>.');
  const value = cursor.take('value', '<value>');
  const [id = '', ...rest] = path.split('.');
  const name = rest.pop() ?? '';
  for (const section of ['crm_config', 'rsc_defaults', 'op_defaults'] as const) {
    const at = draft.in(section).findIndex((set) => idOf(set) === id);
    if (at < 0) continue;
    const set = withValue(draft.in(section)[at]!, name, value);
    if (set === undefined) throw new Misread(`configure.set: Attribute not found: ${path}`);
    draft.change(section, draft.in(section).with(at, set));
    return undefined;
  }
  const found = draft.find(id);
  if (found === undefined) throw new Misread(`configure.set: Object ${id} not found`);
  const changed = rest.length === 0 ? withPair(found, name, value) : withOperation(found, rest, name, value);
  if (changed === undefined) throw new Misread(`configure.set: Attribute not found: ${path}`);
  draft.replace(idOf(found), changed);
  return undefined;
}

/** Undefined where the set has no such name. */
function withValue(set: RawElement, name: string, value: string): RawElement | undefined {
  const at = set.children.findIndex(({ attributes }) => attributes['name'] === name);
  const pair = set.children[at];
  if (pair === undefined) return undefined;
  return { ...set, children: set.children.with(at, { ...pair, attributes: { ...pair.attributes, value } }) };
}

/** A value that is there: a new name may be a slip. */
function withPair(object: RawElement, name: string, value: string): RawElement | undefined {
  for (const [at, set] of object.children.entries()) {
    const changed = /attributes$|^utilization$/.test(set.name) ? withValue(set, name, value) : undefined;
    if (changed !== undefined) return { ...object, children: object.children.with(at, changed) };
  }
  return undefined;
}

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
      attributes['name'] === operation && (interval === undefined || attributes['interval'] === interval),
  );
  const found = operations?.children[place ?? -1];
  const isOneOfSeveral =
    interval === undefined &&
    (operations?.children ?? []).filter(({ attributes }) => attributes['name'] === operation).length > 1;
  if (isOneOfSeveral) throw new Misread(`configure.set: Should specify interval of ${operation}`);
  if (operations === undefined || found === undefined || place === undefined) {
    const which = interval === undefined ? '' : ` interval "${interval}"`;
    throw new Misread(`configure.set: Operation "${operation}"${which} not found for resource ${idOf(object)}`);
  }
  const changed = isOperationAttribute(name)
    ? { ...found, attributes: { ...found.attributes, [name]: value } }
    : withPair(found, name, value);
  if (changed === undefined) return undefined;
  const children = operations.children.with(place, changed);
  return { ...object, children: object.children.with(at, { ...operations, children }) };
}
