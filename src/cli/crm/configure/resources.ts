/**
 * Parses and prints the statements of `crm configure` that define nodes and resources: `node`, `primitive`,
 * `rsc_template`, `group`, `clone` and `ms`.
 *
 * Each `read...` function turns the words of a statement into a CIB element, and each `...Text` function does the
 * reverse for `show`. An example is `primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s`. statements.ts
 * registers these functions.
 *
 * A `Cursor` hands out the words of the line. `take` consumes the next word, and its first argument names that word in
 * the error if it is missing. `takeKeyword` and `match` consume it only if it fits, and `end` fails if words are left.
 * Strings such as `<node>`, also those given to `expect`, say what may stand there, for error hints and tab completion.
 *
 * `readSet` reads the pairs after a keyword such as `params` into a set with the given element name. `lineBreak`
 * continues a printed statement on the next line. `PrintOptions` say, among other things, which values are masked.
 */
import type { Attributes, RawElement } from '../../../core/cib/model.ts';
import {
  descriptionText,
  lineBreak,
  type PrintOptions,
  readPairs,
  readSet,
  setsText,
  setText,
} from './attribute-sets.ts';
import type { Cursor } from './cursor.ts';
import { element, idOf, isId } from './elements.ts';
import { quoted } from './tokenize.ts';

const operationAttributes = [
  'interval',
  'timeout',
  'role',
  'start-delay',
  'on-fail',
  'enabled',
  'record-pending',
  'requires',
  'interval-origin',
  'description',
] as const;
export const isOperationAttribute = (name: string): boolean => operationAttributes.some((known) => known === name);

export function readId(cursor: Cursor, what = 'identifier', expected = '<new id>'): string {
  const id = cursor.take(what, expected);
  if (!isId(id)) cursor.failAtPrevious(`Invalid id "${id}"`, expected);
  return id;
}

export function readNode(cursor: Cursor): RawElement {
  cursor.requireArguments(1);
  // The ID is optional, and is written before the name as `$id=1` or as `1:`.
  const id = cursor.match(/^\$id=(.+)$/)?.[1] ?? cursor.match(/^([^:]+):$/)?.[1];
  const named = cursor.match(/^([^:]+)(?::(normal|member|ping|remote))?$/, '<node>');
  if (named === undefined) cursor.fail('Expected uname[:type]');
  const [, uname, type] = named as RegExpExecArray;
  const description = cursor.match(/^description=([\s\S]*)$/, 'description=')?.[1];
  const sets: RawElement[] = [];
  // The keyword `attributes` is optional.
  const bare = readPairs(cursor, '<node attribute>=', { needsValues: true });
  if (bare.length > 0) sets.push(element('instance_attributes', {}, bare));
  for (let part = cursor.takeKeyword('attributes', 'utilization'); part !== undefined;) {
    sets.push(
      part === 'attributes'
        ? readSet(cursor, 'instance_attributes', '<node attribute>=')
        : readSet(cursor, 'utilization', '<capacity>='),
    );
    part = cursor.takeKeyword('attributes', 'utilization');
  }
  cursor.end();
  return element('node', { id: id ?? uname, uname, type, description }, sets);
}

export function nodeText({ attributes, children }: RawElement, printOptions: PrintOptions): string {
  const { id, uname = '', type } = attributes;
  const name = `${uname}${type === undefined ? '' : `:${type}`}`;
  const names = { instance_attributes: 'attributes', utilization: 'utilization' };
  return `${id === undefined || id === uname ? name : `${id}: ${name}`}${descriptionText(attributes)}${setsText(children, printOptions, names)}`;
}

export function readPrimitive(cursor: Cursor): RawElement {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const isTemplate = cursor.keyword === 'rsc_template';
  const template = isTemplate ? undefined : cursor.match(/^@(.+)$/, '@<template>')?.[1];
  const agent = template === undefined ? readAgent(cursor) : { template };
  const { attributes, children } = readParts(cursor, true);
  return element(isTemplate ? 'template' : 'primitive', { id, ...agent, ...attributes }, children);
}

export function primitiveText({ attributes, children }: RawElement, printOptions: PrintOptions): string {
  const agent = attributes['template'] === undefined ? agentText(attributes) : `@${attributes['template']}`;
  return `${attributes['id']} ${agent}${descriptionText(attributes)}${partsText(children, printOptions)}`;
}

function readAgent(cursor: Cursor): ReturnType<typeof parseAgentName> {
  const text = cursor.take('resource agent', '<agent>');
  if (!/^[^:]+(::?[^:]+(:[^:]+)?)?$|^systemd:./i.test(text)) cursor.failAtPrevious('Unknown resource type', '<agent>');
  return parseAgentName(text);
}

/**
 * Splits `[CLASS:[PROVIDER:]]TYPE` into the attributes of a primitive. The default is `ocf:heartbeat`. The class may be
 * in capitals and may be followed by two colons, as in older guides (`lsb::nginx`) and in the output of an old crm_mon
 * (`ocf::heartbeat:IPaddr2`).
 */
export function parseAgentName(text: string): Readonly<Record<string, string | undefined>> {
  const match = /^([^:]*)::?(.*)$/s.exec(text);
  if (match === null) return { class: 'ocf', provider: 'heartbeat', type: text };
  const agentClass = match[1]!.toLowerCase();
  const rest = match[2]!;
  const colon = rest.indexOf(':');
  // The name of a systemd unit can contain colons.
  if (colon >= 0 && agentClass !== 'systemd')
    return { class: agentClass, provider: rest.slice(0, colon), type: rest.slice(colon + 1) };
  return agentClass === 'ocf'
    ? { class: agentClass, provider: 'heartbeat', type: rest }
    : { class: agentClass, type: rest };
}

export function agentText({ class: agentClass = '', provider, type = '' }: Attributes): string {
  if (agentClass === 'ocf' && provider === 'heartbeat') return type;
  return [agentClass, provider, type].filter((part) => part !== undefined).join(':');
}

/**
 * A parsed group, clone or bundle. The members are IDs; the session moves those resources into the element when it
 * applies the statement.
 */
export interface Container {
  readonly element: RawElement;
  readonly members: readonly string[];
}

export function readGroup(cursor: Cursor): Container {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const members = new Set<string>();
  for (;;) {
    cursor.expect('<primitive>');
    if (cursor.isAtEnd || !isId(cursor.nextWord) || /^(params|meta|utilization)$/i.test(cursor.nextWord)) break;
    const member = cursor.take('resource');
    if (members.has(member)) cursor.failAtPrevious(`child ${member} listed more than once in group ${id}`);
    members.add(member);
  }
  if (members.size === 0) cursor.fail('Expected resource');
  const { attributes, children } = readParts(cursor, false);
  return { element: element('group', { id, ...attributes }, children), members: [...members] };
}

export function readClone(cursor: Cursor): Container {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const member = readId(cursor, 'resource', '<resource>');
  const { attributes, children } = readParts(cursor, false);
  // The statement `ms` creates `<master>`, the obsolete element for a promotable clone.
  const name = cursor.keyword === 'clone' ? 'clone' : 'master';
  return { element: element(name, { id, ...attributes }, children), members: [member] };
}

export function containerText({ attributes, children }: RawElement, printOptions: PrintOptions): string {
  const members = children.filter(({ name }) => name === 'primitive' || name === 'group').map(idOf);
  return `${attributes['id']} ${members.join(' ')}${descriptionText(attributes)}${partsText(children, printOptions)}`;
}

interface Parts {
  readonly attributes: { readonly description?: string };
  readonly children: readonly RawElement[];
}

/**
 * Parses the description, attribute sets and operations of a resource, in the order in which they are written. All
 * operations are collected at the position of the first. `hasOperations` is true for primitives and templates, which
 * alone accept `op`, `operations` and `utilization`.
 */
function readParts(cursor: Cursor, hasOperations: boolean): Parts {
  const children: RawElement[] = [];
  const operations: RawElement[] = [];
  let idRef: Record<string, string> = {};
  let operationsIndex = -1;
  let description: string | undefined;
  const readPart = (): boolean => {
    const descriptionMatch = cursor.match(/^description=([\s\S]*)$/i, 'description=');
    if (descriptionMatch !== undefined && description !== undefined)
      cursor.failAtPrevious('description is given twice');
    if (descriptionMatch !== undefined) description = descriptionMatch[1];
    else if (cursor.takeKeyword('params') !== undefined)
      children.push(readSet(cursor, 'instance_attributes', '<parameter>='));
    else if (cursor.takeKeyword('meta') !== undefined)
      children.push(readSet(cursor, 'meta_attributes', '<meta attribute>='));
    else if (hasOperations && cursor.takeKeyword('utilization') !== undefined)
      children.push(readSet(cursor, 'utilization', '<capacity>='));
    else if (hasOperations && cursor.takeKeyword('op') !== undefined) {
      if (operationsIndex < 0) operationsIndex = children.length;
      operations.push(readOperation(cursor));
    } else if (hasOperations && cursor.takeKeyword('operations') !== undefined) {
      if (operationsIndex < 0) operationsIndex = children.length;
      // `operations $id=X` names the list of operations, so that another resource can share it with `$id-ref=X`.
      const match = cursor.match(/^\$(id|id-ref)=(.+)$/, '$id=', '$id-ref=');
      if (match === undefined) cursor.fail('Expected $id-ref=<id> or $id=<id>');
      idRef = { [match![1]!]: match![2]! };
    } else if (cursor.isAtEnd) return false;
    else {
      // The keyword `params` is optional.
      // Without the keyword, a name that has no value is a surplus word and not a parameter.
      const pairs = readPairs(cursor, '<parameter>=', { needsValues: true });
      if (pairs.length === 0) cursor.end();
      children.push(element('instance_attributes', {}, pairs));
    }
    return true;
  };
  while (readPart());
  if (operationsIndex >= 0) children.splice(operationsIndex, 0, element('operations', idRef, operations));
  return { attributes: description === undefined ? {} : { description }, children };
}

function partsText(children: readonly RawElement[], printOptions: PrintOptions): string {
  return children
    .map((child) =>
      child.name === 'operations' ? operationsText(child, printOptions) : setsText([child], printOptions),
    )
    .join('');
}

function readOperation(cursor: Cursor): RawElement {
  cursor.expect('<operation>');
  // In "op interval=10s" the name is missing. Without this check, the pair would become the operation's name.
  if (cursor.nextWord.includes('=')) cursor.fail('Expected identifier');
  const name = cursor.take('identifier');
  const id = cursor.match(/^\$id=(.+)$/)?.[1];
  const attributes: Record<string, string> = { name, ...(id === undefined ? {} : { id }) };
  const params: RawElement[] = [];
  for (const pair of readPairs(cursor, '<operation attribute>=', { needsValues: true })) {
    const { name: key = '', value = '' } = pair.attributes;
    if (!isOperationAttribute(key) && key !== 'id') params.push(pair);
    else if (params.length > 0)
      cursor.failAtPrevious(`Attribute order error: ${key} must appear before any instance attribute`);
    else attributes[key] = value;
  }
  if (/\s/.test(attributes['interval'] ?? ''))
    cursor.failAtPrevious(`Invalid interval "${attributes['interval']}"`, '<interval>');
  attributes['interval'] ??= '0';
  const children = params.length === 0 ? [] : [element('instance_attributes', {}, params)];
  for (
    let part = cursor.takeKeyword('op_params', 'op_meta');
    part !== undefined;
    part = cursor.takeKeyword('op_params', 'op_meta')
  )
    children.push(
      part === 'op_params'
        ? readSet(cursor, 'instance_attributes', '<parameter>=')
        : readSet(cursor, 'meta_attributes', '<meta attribute>='),
    );
  return element('op', attributes, children);
}

function operationsText({ attributes, children }: RawElement, printOptions: PrintOptions): string {
  const { id, 'id-ref': idRef } = attributes;
  // crmsh prints two spaces before `$id-ref`.
  const reference = `${id === undefined ? '' : `${lineBreak}operations $id=${id}`}${idRef === undefined ? '' : `${lineBreak}operations  $id-ref=${idRef}`}`;
  const operations = children.map((operation) => {
    const { name = '', id: _, ...settings } = operation.attributes;
    const words = Object.entries(settings).map(([key, value]) => `${key}=${quoted(value)}`);
    const inner = operation.children.map((set) => {
      const keyword = set.name === 'meta_attributes' ? 'op_meta' : 'op_params';
      return `${lineBreak}${keyword} ${setText(set, printOptions)}`;
    });
    return `${lineBreak}${['op', name, ...words].join(' ')}${inner.join('')}`;
  });
  return reference + operations.join('');
}
