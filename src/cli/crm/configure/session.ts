/**
 * Executes the lines of `crm configure` on a draft configuration.
 *
 * `ConfigureSession.run` takes one line: a statement that defines an object (statements.ts), an editing command
 * (edits.ts) or `xml <...>`. It changes the draft, or returns an error with its position in the line. A line that fails
 * changes nothing. The session does no I/O; the caller prints the results and commits the draft.
 *
 * The draft is the `<configuration>` element with the changes that are not yet committed.
 *
 * Statements do not show the IDs of inner elements, and `show` masks passwords. So an object that is defined again
 * inherits both from its former definition: `keepIds` takes them from the existing object, and `draft.withPreviousIds`
 * from the configuration that is being replaced.
 */

import { maskedValue } from '../../../core/base/secret.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { nearestWord } from '../../../core/config/syntax/nearest.ts';
import { Cursor, type Expected, type Remark, StatementError } from './cursor.ts';
import { Draft, idsInside, isResource, isSection } from './draft.ts';
import { editNamed, edits } from './edits.ts';
import { idOf } from './elements.ts';
import { expectedText } from './expected.ts';
import { keepIds } from './keep-ids.ts';
import { restoreMaskedValues } from './masked-values.ts';
import { findUnexpectedCharacter } from './pasted-characters.ts';
import type { Container } from './resources.ts';
import { type CommandHelp, statementNamed, statements } from './statements.ts';
import { splitWords, type Word } from './tokenize.ts';
import { readXmlStatement } from './xml-statement.ts';

/** An error in one line. */
export interface LineError {
  /** The description, in the words of crmsh where crmsh has the same error. */
  readonly message: string;
  /** The offset in the line, from 0. It is absent if the error concerns the whole line. */
  readonly at?: number;
  readonly length?: number;
  /** The words that are acceptable at that offset, and the most similar one. */
  readonly hint?: string;
}

export interface LineResult {
  /** The text for standard output. */
  readonly output: string;
  readonly error?: LineError;
  readonly remarks: readonly Remark[];
}

export interface SessionOptions {
  /** If true, a statement replaces an existing object with the same ID instead of failing. `load` uses this. */
  readonly replacesExisting?: boolean;
  /**
   * The configuration that is being replaced. An object that is defined again takes its inner IDs and masked passwords
   * from there.
   */
  readonly previous?: RawElement;
}

/** All statements and editing commands, for help and completion. */
export const sessionCommands: readonly CommandHelp[] = [...statements, ...edits];

export const isSessionCommand = (word: string): boolean =>
  sessionCommands.some(
    ({ keyword, aliases }) => keyword === word.toLowerCase() || aliases?.includes(word.toLowerCase()),
  );

export class ConfigureSession {
  readonly draft: Draft;
  /** The configuration before the draft's changes. */
  committed: RawElement;
  /** If true, `show` sorts objects by name instead of printing them in document order. */
  isSorted = true;
  readonly #options: SessionOptions;
  readonly #failedContainers = new Map<string, string>();

  constructor(configuration: RawElement, options: SessionOptions = {}) {
    this.draft = new Draft(configuration, options.previous);
    this.committed = configuration;
    this.#options = options;
  }

  /**
   * A message for each group, clone or bundle whose statement failed. They block a commit, because the members would
   * otherwise run separately.
   */
  get failedContainers(): readonly string[] {
    return [...this.#failedContainers.values()];
  }

  get isChanged(): boolean {
    return !this.draft.isStill(this.committed);
  }

  /** Runs one line. Until the next one, `draft.undo()` reverts it. */
  run(line: string): LineResult {
    // Refuses typographic quotation marks and invisible characters, which come from pasted text.
    const unexpected = findUnexpectedCharacter(line);
    if (unexpected !== undefined) return failed(unexpected);
    if (/^\s*xml\s/i.test(line)) return this.#atomically(() => this.#applyXml(line), line);
    const words = splitStatement(line);
    const [first] = words ?? [];
    if (words === undefined) return failed({ message: 'No closing quotation', at: line.search(/["']/) });
    if (first === undefined || first.text.startsWith('#')) return done;
    const typed = first.text.toLowerCase();
    return this.#atomically((remarks) => {
      const edit = editNamed(typed);
      if (edit !== undefined) {
        const cursor = new Cursor(edit.keyword, words);
        const output = edit.run(this, cursor, remarks);
        cursor.end();
        return output;
      }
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
      // A statement with `change`, such as `property`, edits a section. The others create an object.
      if ('change' in statement) statement.change(this.draft, cursor, remarks);
      else this.#apply(statement.keyword, statement.read(cursor));
      if (statement.keyword !== typed && statementNamed(typed) !== undefined)
        remarks.push({ level: 'WARNING', text: `'${typed}' is an old name of '${statement.keyword}'` });
      if (statement.keyword === 'ms')
        remarks.push({
          level: 'WARNING',
          text: `"ms" is deprecated: its current form is "clone ... meta promotable=true"`,
        });
      return undefined;
    }, line);
  }

  /** Returns the words that are acceptable after an unfinished line, for completion. The draft is left unchanged. */
  expectedAfter(line: string): readonly Expected[] {
    const words = splitStatement(line) ?? [];
    const typed = words[0]?.text.toLowerCase() ?? '';
    this.draft.begin();
    const statement = statementNamed(typed);
    const edit = editNamed(typed);
    // A cursor hands the words to a parser, and records which words it would have accepted next. `true` marks the line
    // as unfinished, so that the number of arguments is not checked.
    const cursor = new Cursor(statement?.keyword ?? typed, words, true);
    try {
      if (edit !== undefined) edit.run(this, cursor, []);
      else if (statement !== undefined && 'change' in statement) statement.change(this.draft, cursor, []);
      else statement?.read(cursor);
    } catch (error) {
      if (!(error instanceof StatementError)) throw error;
    }
    this.draft.undo();
    return cursor.isAtEnd ? cursor.expected : [];
  }

  /** Attaches comment lines to the object that the statement `line` has just defined. */
  comment(line: string, comments: readonly string[]): void {
    if (comments.length === 0) return;
    const id = splitWords(line)?.[1]?.text.replace(/:$/, '') ?? '';
    const elements = comments.map((text) => ({ name: '#comment', attributes: {}, children: [], text }));
    const commented = (object: RawElement): RawElement => ({ ...object, children: [...elements, ...object.children] });
    const object = this.draft.find(id);
    if (object !== undefined) return this.draft.replace(idOf(object), commented(object));
    const section = this.draft.sectionOfSettings(id);
    if (section !== undefined) this.draft.put(commented(this.draft.findIn(section, id)!), section);
  }

  #atomically(act: (remarks: Remark[]) => string | undefined, line: string): LineResult {
    const { draft } = this;
    draft.begin();
    const remarks: Remark[] = [];
    try {
      const output = act(remarks) ?? '';
      if (line.includes(maskedValue)) {
        const { before } = draft.changes();
        draft.changeAdded((added) => restoreMaskedValues(added, [before, this.#options.previous ?? before]));
      }
      return { ...done, output, remarks };
    } catch (error) {
      draft.undo();
      if (!(error instanceof StatementError)) throw error;
      return failed(toLineError(error, line));
    }
  }

  #applyXml(line: string): undefined {
    const object = readXmlStatement(line, this.#options.previous);
    // The XML is a whole section, such as `<rsc_defaults>`. Its children are added to that section of the draft.
    if (isSection(object.name)) {
      for (const set of object.children) {
        const replaces =
          this.#options.replacesExisting === true && this.draft.findIn(object.name, idOf(set)) !== undefined;
        if (replaces) this.draft.put(set, object.name);
        else this.draft.add(set, object.name);
      }
      return undefined;
    }
    const known = this.draft.find(idOf(object));
    // A resource inside the new element may already exist at the top level.
    for (const id of idsInside(object)) if (this.draft.containerIdsOf(id).length === 0) this.draft.detach(id);
    if (known === undefined) this.draft.add(object);
    else if (this.#options.replacesExisting === true && known.name === object.name)
      this.draft.replace(idOf(object), object);
    else throw new StatementError(duplicateIdMessage(object.name, idOf(object), known));
    return undefined;
  }

  #apply(keyword: string, created: RawElement | Container): void {
    // A group, clone or bundle comes as an `element` with the IDs of its members. Anything else is the element itself.
    if (!('element' in created)) return this.#add(keyword, created);
    const id = idOf(created.element);
    try {
      this.#addContainer(keyword, created);
      this.#failedContainers.delete(id);
    } catch (error) {
      if (this.draft.find(id) === undefined)
        this.#failedContainers.set(id, `${keyword} ${id} is missing, because its statement failed`);
      throw error;
    }
  }

  #add(keyword: string, read: RawElement): void {
    const { draft } = this;
    const created = resolveSetReferences(draft, read);
    const id = idOf(created);
    const found = draft.find(created.name === 'node' ? (created.attributes['uname'] ?? '') : id);
    // A resource may have the same name as a node.
    const known = found?.name === 'node' && created.name !== 'node' ? undefined : found;
    const nodeWithSameId = created.name === 'node' ? draft.findIn('nodes', id) : undefined;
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
        throw new StatementError(`${id}: a ${keyword} cannot contain ${member}, which is a ${found.name}`);
    }
    // Members that the new definition leaves out become top-level resources.
    const kept = new Set(members);
    const formerMembers = known?.children.filter(
      (child) => /^(primitive|group)$/.test(child.name) && !kept.has(idOf(child)),
    );
    const inside = members.map((member) => draft.detach(member)!);
    const created = known === undefined ? draft.withPreviousIds(element) : keepIds(known, element);
    if (known !== undefined) draft.detach(id);
    draft.add({ ...created, children: [...created.children, ...inside] });
    for (const item of formerMembers ?? []) if (draft.find(idOf(item)) === undefined) draft.add(item);
  }
}

/**
 * Splits a line into words. In constraints, the bracket of a resource set is a word of its own even without a space, as
 * in `(a b)`.
 */
function splitStatement(line: string): readonly Word[] | undefined {
  const words = splitWords(line);
  if (!/^(order|coll?ocation|rsc_ticket)$/i.test(words?.[0]?.text ?? '')) return words;
  return words?.flatMap(({ text, at, length }) => {
    // A word whose length differs from its length in the line was quoted, and is not split.
    if (text.length !== length) return [{ text, at, length }];
    return [...text.matchAll(/[()[\]]|[^()[\]]+/g)].map((part) => ({
      text: part[0],
      at: at + part.index,
      length: part[0].length,
    }));
  });
}

const shortestPrefix = 3;

/** Returns the statement that begins with `typed`, if no other statement or command does. */
function statementByPrefix(typed: string): ReturnType<typeof statementNamed> {
  const matches = sessionCommands.filter(({ keyword }) => keyword.startsWith(typed));
  return typed.length >= shortestPrefix && matches.length === 1 ? statementNamed(matches[0]!.keyword) : undefined;
}

/** Resolves `$id-ref=web`, where `web` is a resource, to the ID of that resource's set of the same kind. */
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
  // The cursor begins all syntax errors with "syntax in KEYWORD", as crmsh does. One without a `word` is at the end of
  // the line.
  const isSyntax = message.startsWith('syntax in');
  const keyword = /^syntax in ([\w-]+)/.exec(message)?.[1];
  const hint = expectedText(expected, word?.text, keyword);
  let position = {};
  if (word !== undefined) position = { at: word.at, length: word.length };
  else if (isSyntax) position = { at: line.trimEnd().length };
  return {
    message: isSyntax ? `${message} parsing '${line.trim()}'` : message,
    ...position,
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

/**
 * Keeps the ID of an existing node if the statement gives only its name, because the node's status and attributes are
 * stored under that ID.
 */
const withExistingNodeId = (known: RawElement, created: RawElement): RawElement =>
  created.attributes['id'] === created.attributes['uname']
    ? { ...created, attributes: { ...created.attributes, id: idOf(known) } }
    : created;

/** Returns a resource's kind and ID, such as `group:g`. */
const titleOf = ({ name, attributes }: RawElement): string => `${name === 'master' ? 'ms' : name}:${attributes['id']}`;

function duplicateIdMessage(keyword: string, id: string, known: RawElement): string {
  return `Cannot create ${keyword} with ID '${id}': Found existing ${known.name} with same ID.`;
}
