/**
 * `crm configure` upon one configuration: takes a line, changes the draft or says what is wrong with the line. A line that fails
 * changes nothing. What a commit does with the result is for the caller.
 */

import type { RawElement } from '../../../core/cib/model.ts';
import { nearestWord } from '../../../core/config/syntax/nearest.ts';
import { Cursor, type Expected, type Remark, StatementError } from './cursor.ts';
import { Draft, isResource, isSection } from './draft.ts';
import { edits } from './edits.ts';
import { idOf } from './elements.ts';
import { expectedText } from './expected.ts';
import { keepIds } from './keep-ids.ts';
import type { Container } from './resources.ts';
import { type CommandHelp, statementNamed, statements } from './statements.ts';
import { splitWords, type Word } from './tokenize.ts';
import { readXmlStatement } from './xml-statement.ts';

/** What is wrong with a line. */
export interface LineError {
  /** In the words of crmsh where it has some. */
  readonly message: string;
  /** Where in the line, from 0; absent where the line as a whole is meant. */
  readonly at?: number;
  readonly length?: number;
  /** What could stand there, and what was perhaps meant. */
  readonly hint?: string;
}

export interface LineResult {
  /** For standard output. */
  readonly output: string;
  readonly error?: LineError;
  readonly remarks: readonly Remark[];
}

export interface SessionOptions {
  /** Statements replace what has their id already: files are read like that. */
  readonly replacesExisting?: boolean;
  /** What the configuration was: ids and hidden passwords of objects that come again are taken from there. */
  readonly previous?: RawElement;
}

/** Everything that can be said to a session, for help and completion. */
export const sessionCommands: readonly CommandHelp[] = [...statements, ...edits];

export const isSessionCommand = (word: string): boolean =>
  sessionCommands.some(
    ({ keyword, aliases }) => keyword === word.toLowerCase() || aliases?.includes(word.toLowerCase()),
  );

export class ConfigureSession {
  readonly draft: Draft;
  /** As it was committed last. */
  committed: RawElement;
  /** Objects are shown by their names, and not in the order of the document. */
  isSorted = true;
  readonly #options: SessionOptions;
  readonly #failedContainers = new Map<string, string>();

  constructor(configuration: RawElement, options: SessionOptions = {}) {
    this.draft = new Draft(configuration, options.previous);
    this.committed = configuration;
    this.#options = options;
  }

  /** Groups and clones that could not be made. Without them their members would run apart, so nothing is committed until they are. */
  get failedContainers(): readonly string[] {
    return [...this.#failedContainers.values()];
  }

  get isChanged(): boolean {
    return this.draft.root !== this.committed;
  }

  run(line: string): LineResult {
    if (/^\s*xml\s/i.test(line)) return this.#atomically(() => this.#applyXml(line), line);
    const words = splitStatement(line);
    const [first] = words ?? [];
    if (words === undefined) return failed({ message: 'No closing quotation', at: line.search(/["']/) });
    if (first === undefined || first.text.startsWith('#')) return done;
    const typed = first.text.toLowerCase();
    return this.#atomically((remarks) => {
      const edit = edits.find(({ keyword, aliases }) => keyword === typed || aliases?.includes(typed));
      if (edit !== undefined) return edit.run(this, new Cursor(edit.keyword, words), remarks);
      const statement = statementNamed(typed) ?? statementByPrefix(typed);
      if (statement === undefined) throw unknownCommand(typed, first);
      if (statementNamed(typed) === undefined)
        remarks.push({ level: 'INFO', text: `"${typed}" is accepted as "${statement.keyword}"` });
      const isTopology =
        statement.keyword === 'fencing_topology' && this.draft.childrenOf('fencing-topology').length > 0;
      if (isTopology && this.#options.replacesExisting !== true)
        throw new StatementError(
          `Cannot create fencing_topology with ID 'fencing_topology': Found existing fencing_topology with same ID.`,
        );
      const cursor = new Cursor(statement.keyword, words);
      if ('change' in statement) statement.change(this.draft, cursor, remarks);
      else this.#apply(statement.keyword, statement.read(cursor));
      if (statement.keyword !== typed && statementNamed(typed) !== undefined)
        remarks.push({ level: 'WARNING', text: `'${typed}' is an old name of '${statement.keyword}'` });
      if (statement.keyword === 'ms')
        remarks.push({ level: 'WARNING', text: `"ms" is deprecated. Please use "clone ... meta promotable=true"` });
      return undefined;
    }, line);
  }

  /** What could come next behind these words, of which the first is the command. */
  expectedAfter(line: string): readonly Expected[] {
    const words = splitStatement(line) ?? [];
    const typed = words[0]?.text.toLowerCase() ?? '';
    const before = this.draft.root;
    const statement = statementNamed(typed);
    const edit = edits.find(({ keyword, aliases }) => keyword === typed || aliases?.includes(typed));
    const cursor = new Cursor(statement?.keyword ?? typed, words, true);
    try {
      if (edit !== undefined) edit.run(this, cursor, []);
      else if (statement !== undefined && 'change' in statement) statement.change(this.draft, cursor, []);
      else statement?.read(cursor);
    } catch (error) {
      if (!(error instanceof StatementError)) throw error;
    }
    this.draft.restore(before);
    return cursor.isAtEnd ? cursor.expected : [];
  }

  /** Comments belong to the object that the line below them has made. */
  comment(line: string, comments: readonly string[]): void {
    const id = splitWords(line)?.[1]?.text.replace(/:$/, '') ?? '';
    if (comments.length === 0) return;
    const elements = comments.map((text) => ({ name: '#comment', attributes: {}, children: [], text }));
    const commented = (object: RawElement): RawElement => ({ ...object, children: [...elements, ...object.children] });
    const object = this.draft.find(id);
    if (object !== undefined) return this.draft.replace(idOf(object), commented(object));
    for (const section of ['crm_config', 'rsc_defaults', 'op_defaults'] as const) {
      const at = this.draft.childrenOf(section).findIndex((set) => idOf(set) === id);
      const set = this.draft.childrenOf(section)[at];
      if (set !== undefined)
        return this.draft.setChildren(section, this.draft.childrenOf(section).with(at, commented(set)));
    }
  }

  #atomically(act: (remarks: Remark[]) => string | undefined, line: string): LineResult {
    const before = this.draft.root;
    const remarks: Remark[] = [];
    try {
      return { ...done, output: act(remarks) ?? '', remarks };
    } catch (error) {
      this.draft.restore(before);
      if (!(error instanceof StatementError)) throw error;
      return failed(toLineError(error, line));
    }
  }

  #applyXml(line: string): undefined {
    const object = readXmlStatement(line, this.#options.previous);
    if (isSection(object.name)) {
      for (const set of object.children)
        this.draft.setChildren(object.name, [...this.draft.childrenOf(object.name), set]);
      return undefined;
    }
    const known = this.draft.find(idOf(object));
    // What is inside may have been there by itself.
    for (const id of idsInside(object)) if (this.draft.parentOf(id) === undefined) this.draft.detach(id);
    if (known === undefined) this.draft.add(object);
    else if (this.#options.replacesExisting === true && known.name === object.name)
      this.draft.replace(idOf(object), object);
    else throw new StatementError(duplicateIdMessage(object.name, idOf(object), known));
    return undefined;
  }

  #apply(keyword: string, created: RawElement | Container): void {
    if (!('element' in created)) return this.#add(keyword, created);
    const id = idOf(created.element);
    try {
      this.#addContainer(keyword, created);
      this.#failedContainers.delete(id);
    } catch (error) {
      if (this.draft.find(id) === undefined)
        this.#failedContainers.set(id, `${keyword} ${id} is missing: it could not be made`);
      throw error;
    }
  }

  #add(keyword: string, read: RawElement): void {
    const { draft } = this;
    const created = resolveSetReferences(draft, read);
    const id = idOf(created);
    const found = draft.find(created.name === 'node' ? (created.attributes['uname'] ?? '') : id);
    // A resource may be called like a node.
    const known = found?.name === 'node' && created.name !== 'node' ? undefined : found;
    const nodeWithSameId =
      created.name === 'node' ? draft.childrenOf('nodes').find((item) => idOf(item) === id) : undefined;
    if (known === undefined && nodeWithSameId !== undefined)
      throw new StatementError(duplicateIdMessage(keyword, id, nodeWithSameId));
    if (known === undefined) draft.add(draft.withPreviousIds(created));
    else if (created.name === 'node' && known.name === 'node')
      draft.replace(idOf(known), keepIds(known, withExistingNodeId(known, created)));
    else if (this.#options.replacesExisting === true && known.name === created.name)
      draft.replace(id, keepIds(known, created));
    else throw new StatementError(duplicateIdMessage(keyword, id, known));
  }

  #addContainer(keyword: string, { element, members }: Container): void {
    const { draft } = this;
    const id = idOf(element);
    const known = draft.find(id);
    if (known !== undefined && !(this.#options.replacesExisting === true && known.name === element.name))
      throw new StatementError(duplicateIdMessage(keyword, id, known));
    const missing = members.find((member) => draft.find(member) === undefined);
    if (missing !== undefined) throw new StatementError(`${id} refers to missing object ${missing}`);
    for (const member of members) {
      const owner = draft.parentOf(member);
      if (owner !== undefined && idOf(owner) !== id)
        throw new StatementError(
          `Cannot create ${keyword}:${id}: Child ${titleOf(draft.find(member)!)} already in ${titleOf(owner)}`,
        );
    }
    const kinds = element.name === 'group' || element.name === 'bundle' ? ['primitive'] : ['primitive', 'group'];
    for (const member of members) {
      const found = draft.find(member)!;
      if (!kinds.includes(found.name))
        throw new StatementError(`${id}: a ${keyword} cannot have ${member} in it, which is a ${found.name}`);
    }
    // What was in it and is not any more stands by itself again.
    const formerMembers = known?.children.filter(
      (child) => /^(primitive|group)$/.test(child.name) && !members.includes(idOf(child)),
    );
    const inside = members.map((member) => draft.detach(member)!);
    const created = known === undefined ? draft.withPreviousIds(element) : keepIds(known, element);
    if (known !== undefined) draft.detach(id);
    draft.add({ ...created, children: [...created.children, ...inside] });
    for (const item of formerMembers ?? []) if (draft.find(idOf(item)) === undefined) draft.add(item);
  }
}

/** The brackets of sets may touch what is in them. */
function splitStatement(line: string): readonly Word[] | undefined {
  const words = splitWords(line);
  if (!/^(order|coll?ocation|rsc_ticket)$/i.test(words?.[0]?.text ?? '')) return words;
  return words?.flatMap(({ text, at, length }) => {
    // In quotation marks it is as long as it looks.
    if (text.length !== length) return [{ text, at, length }];
    return [...text.matchAll(/[()[\]]|[^()[\]]+/g)].map((part) => ({
      text: part[0],
      at: at + part.index,
      length: part[0].length,
    }));
  });
}

const shortestPrefix = 3;

/** A beginning that no other statement or command shares. */
function statementByPrefix(typed: string): ReturnType<typeof statementNamed> {
  const matches = sessionCommands.filter(({ keyword }) => keyword.startsWith(typed));
  return typed.length >= shortestPrefix && matches.length === 1 ? statementNamed(matches[0]!.keyword) : undefined;
}

/** `$id-ref=web` means the set of that kind which `web` has, if nothing else is called so. */
function resolveSetReferences(draft: Draft, created: RawElement): RawElement {
  const children = created.children.map((child) => {
    const owner = draft.find(child.attributes['id-ref'] ?? '');
    const referencedSet =
      owner !== undefined && isResource(owner) ? owner.children.find(({ name }) => name === child.name) : undefined;
    const id = referencedSet?.attributes['id'];
    return id === undefined ? child : { ...child, attributes: { ...child.attributes, 'id-ref': id } };
  });
  return { ...created, children };
}

const done: LineResult = { output: '', remarks: [] };
const failed = (fault: LineError): LineResult => ({ output: '', error: fault, remarks: [] });

function toLineError({ message, word, expected }: StatementError, line: string): LineError {
  const isSyntax = message.startsWith('syntax in');
  const keyword = /^syntax in ([\w-]+)/.exec(message)?.[1];
  const hint = expectedText(expected, word?.text, keyword);
  const place =
    word === undefined ? (isSyntax ? { at: line.trimEnd().length } : {}) : { at: word.at, length: word.length };
  return {
    message: isSyntax ? `${message} parsing '${line.trim()}'` : message,
    ...place,
    ...(hint === '' ? {} : { hint }),
  };
}

function unknownCommand(typed: string, word: { text: string; at: number; length: number }): StatementError {
  const nearest = nearestWord(
    typed,
    sessionCommands.map(({ keyword }) => keyword),
  );
  const hint = nearest === undefined ? '' : `; did you mean "${nearest}"?`;
  return new StatementError(`configure.${typed}: No such command${hint}`, word);
}

/** A node that is told by its name alone keeps its id: its state and its attributes hang on that. */
const withExistingNodeId = (known: RawElement, created: RawElement): RawElement =>
  created.attributes['id'] === created.attributes['uname']
    ? { ...created, attributes: { ...created.attributes, id: idOf(known) } }
    : created;

const idsInside = ({ children }: RawElement): string[] =>
  children.filter(isResource).flatMap((child) => [idOf(child), ...idsInside(child)]);

/** `group:g` */
const titleOf = ({ name, attributes }: RawElement): string => `${name === 'master' ? 'ms' : name}:${attributes['id']}`;

function duplicateIdMessage(keyword: string, id: string, known: RawElement): string {
  return `Cannot create ${keyword} with ID '${id}': Found existing ${known.name} with same ID.`;
}
