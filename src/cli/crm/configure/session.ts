/**
 * `crm configure` upon one configuration: takes a line, changes the draft or says what is wrong with the line. A line that fails
 * changes nothing. What a commit does with the result is for the caller.
 */

import type { RawElement } from '../../../core/cib/model.ts';
import { nearestWord } from '../../../core/config/nearest.ts';
import { Cursor, type Expected, Misread, type Remark } from './cursor.ts';
import { Draft, isResource, isSection } from './draft.ts';
import { edits } from './edits.ts';
import { idOf } from './elements.ts';
import { expectedText } from './expected.ts';
import { keepIds } from './keep-ids.ts';
import type { Container } from './resources.ts';
import { type Described, statementNamed, statements } from './statements.ts';
import { type Word, wordsOf } from './words.ts';
import { readXmlStatement } from './xml-statement.ts';

/** What is wrong with a line. */
export interface Fault {
  /** In the words of crmsh where it has some. */
  readonly message: string;
  /** Where in the line, from 0; absent where the line as a whole is meant. */
  readonly at?: number;
  readonly length?: number;
  /** What could stand there, and what was perhaps meant. */
  readonly hint?: string;
}

export interface Answer {
  /** For standard output. */
  readonly output: string;
  readonly fault?: Fault;
  readonly remarks: readonly Remark[];
}

export interface SessionOptions {
  /** Statements replace what has their id already: files are read like that. */
  readonly updates?: boolean;
  /** What the configuration was: ids and hidden passwords of objects that come again are taken from there. */
  readonly former?: RawElement;
}

/** Everything that can be said to a session, for help and completion. */
export const sessionWords: readonly Described[] = [...statements, ...edits];

export const isSessionWord = (word: string): boolean =>
  sessionWords.some(({ keyword, aliases }) => keyword === word.toLowerCase() || aliases?.includes(word.toLowerCase()));

export class Session {
  readonly draft: Draft;
  /** As it was committed last. */
  committed: RawElement;
  /** Objects are shown by their names, and not in the order of the document. */
  isSorted = true;
  readonly #options: SessionOptions;
  readonly #broken = new Map<string, string>();

  constructor(configuration: RawElement, options: SessionOptions = {}) {
    this.draft = new Draft(configuration, options.former);
    this.committed = configuration;
    this.#options = options;
  }

  /** Groups and clones that could not be made. Without them their members would run apart, so nothing is committed until they are. */
  get broken(): readonly string[] {
    return [...this.#broken.values()];
  }

  get isChanged(): boolean {
    return this.draft.root !== this.committed;
  }

  run(line: string): Answer {
    if (/^\s*xml\s/i.test(line)) return this.#guarded(() => this.#takeXml(line), line);
    const words = wordsIn(line);
    const [first] = words ?? [];
    if (words === undefined) return failed({ message: 'No closing quotation', at: line.search(/["']/) });
    if (first === undefined || first.text.startsWith('#')) return done;
    const written = first.text.toLowerCase();
    return this.#guarded((remarks) => {
      const edit = edits.find(({ keyword, aliases }) => keyword === written || aliases?.includes(written));
      if (edit !== undefined) return edit.run(this, new Cursor(edit.keyword, words), remarks);
      const statement = statementNamed(written) ?? statementBegunBy(written);
      if (statement === undefined) throw unknownCommand(written, first);
      if (statementNamed(written) === undefined)
        remarks.push({ level: 'INFO', text: `"${written}" is accepted as "${statement.keyword}"` });
      const isTopology = statement.keyword === 'fencing_topology' && this.draft.in('fencing-topology').length > 0;
      if (isTopology && this.#options.updates !== true)
        throw new Misread(
          `Cannot create fencing_topology with ID 'fencing_topology': Found existing fencing_topology with same ID.`,
        );
      const cursor = new Cursor(statement.keyword, words);
      if ('change' in statement) statement.change(this.draft, cursor, remarks);
      else this.#take(statement.keyword, statement.read(cursor));
      if (statement.keyword !== written && statementNamed(written) !== undefined)
        remarks.push({ level: 'WARNING', text: `'${written}' is an old name of '${statement.keyword}'` });
      if (statement.keyword === 'ms')
        remarks.push({ level: 'WARNING', text: `"ms" is deprecated. Please use "clone ... meta promotable=true"` });
      return undefined;
    }, line);
  }

  /** What could come next behind these words, of which the first is the command. */
  expectedBehind(line: string): readonly Expected[] {
    const words = wordsIn(line) ?? [];
    const written = words[0]?.text.toLowerCase() ?? '';
    const before = this.draft.root;
    const statement = statementNamed(written);
    const edit = edits.find(({ keyword, aliases }) => keyword === written || aliases?.includes(written));
    const cursor = new Cursor(statement?.keyword ?? written, words, true);
    try {
      if (edit !== undefined) edit.run(this, cursor, []);
      else if (statement !== undefined && 'change' in statement) statement.change(this.draft, cursor, []);
      else statement?.read(cursor);
    } catch (error) {
      if (!(error instanceof Misread)) throw error;
    }
    this.draft.restore(before);
    return cursor.isAtEnd ? cursor.expected : [];
  }

  /** Comments belong to the object that the line below them has made. */
  comment(line: string, comments: readonly string[]): void {
    const id = wordsOf(line)?.[1]?.text.replace(/:$/, '') ?? '';
    if (comments.length === 0) return;
    const elements = comments.map((text) => ({ name: '#comment', attributes: {}, children: [], text }));
    const commented = (object: RawElement): RawElement => ({ ...object, children: [...elements, ...object.children] });
    const object = this.draft.find(id);
    if (object !== undefined) return this.draft.replace(idOf(object), commented(object));
    for (const section of ['crm_config', 'rsc_defaults', 'op_defaults'] as const) {
      const at = this.draft.in(section).findIndex((set) => idOf(set) === id);
      const set = this.draft.in(section)[at];
      if (set !== undefined) return this.draft.change(section, this.draft.in(section).with(at, commented(set)));
    }
  }

  #guarded(act: (remarks: Remark[]) => string | undefined, line: string): Answer {
    const before = this.draft.root;
    const remarks: Remark[] = [];
    try {
      return { ...done, output: act(remarks) ?? '', remarks };
    } catch (error) {
      this.draft.restore(before);
      if (!(error instanceof Misread)) throw error;
      return failed(faultOf(error, line));
    }
  }

  #takeXml(line: string): undefined {
    const object = readXmlStatement(line, this.#options.former);
    if (isSection(object.name)) {
      for (const set of object.children) this.draft.change(object.name, [...this.draft.in(object.name), set]);
      return undefined;
    }
    const known = this.draft.find(idOf(object));
    // What is inside may have been there by itself.
    for (const id of idsInside(object)) if (this.draft.around(id) === undefined) this.draft.detach(id);
    if (known === undefined) this.draft.add(object);
    else if (this.#options.updates === true && known.name === object.name) this.draft.replace(idOf(object), object);
    else throw new Misread(clash(object.name, idOf(object), known));
    return undefined;
  }

  #take(keyword: string, made: RawElement | Container): void {
    if (!('element' in made)) return this.#add(keyword, made);
    const id = idOf(made.element);
    try {
      this.#addContainer(keyword, made);
      this.#broken.delete(id);
    } catch (error) {
      if (this.draft.find(id) === undefined) this.#broken.set(id, `${keyword} ${id} is missing: it could not be made`);
      throw error;
    }
  }

  #add(keyword: string, read: RawElement): void {
    const { draft } = this;
    const made = withSetsMeant(draft, read);
    const id = idOf(made);
    const found = draft.find(made.name === 'node' ? (made.attributes['uname'] ?? '') : id);
    // A resource may be called like a node.
    const known = found?.name === 'node' && made.name !== 'node' ? undefined : found;
    const namesake = made.name === 'node' ? draft.in('nodes').find((each) => idOf(each) === id) : undefined;
    if (known === undefined && namesake !== undefined) throw new Misread(clash(keyword, id, namesake));
    if (known === undefined) draft.add(draft.asBefore(made));
    else if (made.name === 'node' && known.name === 'node')
      draft.replace(idOf(known), keepIds(known, asKnown(known, made)));
    else if (this.#options.updates === true && known.name === made.name) draft.replace(id, keepIds(known, made));
    else throw new Misread(clash(keyword, id, known));
  }

  #addContainer(keyword: string, { element, members }: Container): void {
    const { draft } = this;
    const id = idOf(element);
    const known = draft.find(id);
    if (known !== undefined && !(this.#options.updates === true && known.name === element.name))
      throw new Misread(clash(keyword, id, known));
    const missing = members.find((member) => draft.find(member) === undefined);
    if (missing !== undefined) throw new Misread(`${id} refers to missing object ${missing}`);
    for (const member of members) {
      const owner = draft.around(member);
      if (owner !== undefined && idOf(owner) !== id)
        throw new Misread(
          `Cannot create ${keyword}:${id}: Child ${titleOf(draft.find(member)!)} already in ${titleOf(owner)}`,
        );
    }
    const kinds = element.name === 'group' || element.name === 'bundle' ? ['primitive'] : ['primitive', 'group'];
    for (const member of members) {
      const found = draft.find(member)!;
      if (!kinds.includes(found.name))
        throw new Misread(`${id}: a ${keyword} cannot have ${member} in it, which is a ${found.name}`);
    }
    // What was in it and is not any more stands by itself again.
    const freed = known?.children.filter(
      (child) => /^(primitive|group)$/.test(child.name) && !members.includes(idOf(child)),
    );
    const inside = members.map((member) => draft.detach(member)!);
    const made = known === undefined ? draft.asBefore(element) : keepIds(known, element);
    if (known !== undefined) draft.detach(id);
    draft.add({ ...made, children: [...made.children, ...inside] });
    for (const each of freed ?? []) if (draft.find(idOf(each)) === undefined) draft.add(each);
  }
}

/** The brackets of sets may touch what is in them. */
function wordsIn(line: string): readonly Word[] | undefined {
  const words = wordsOf(line);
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

const shortestBeginning = 3;

/** A beginning that no other statement or command shares. */
function statementBegunBy(written: string): ReturnType<typeof statementNamed> {
  const begun = sessionWords.filter(({ keyword }) => keyword.startsWith(written));
  return written.length >= shortestBeginning && begun.length === 1 ? statementNamed(begun[0]!.keyword) : undefined;
}

/** `$id-ref=web` means the set of that kind which `web` has, if nothing else is called so. */
function withSetsMeant(draft: Draft, made: RawElement): RawElement {
  const children = made.children.map((child) => {
    const owner = draft.find(child.attributes['id-ref'] ?? '');
    const meant =
      owner !== undefined && isResource(owner) ? owner.children.find(({ name }) => name === child.name) : undefined;
    const id = meant?.attributes['id'];
    return id === undefined ? child : { ...child, attributes: { ...child.attributes, 'id-ref': id } };
  });
  return { ...made, children };
}

const done: Answer = { output: '', remarks: [] };
const failed = (fault: Fault): Answer => ({ output: '', fault, remarks: [] });

function faultOf({ message, word, expected }: Misread, line: string): Fault {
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

function unknownCommand(written: string, word: { text: string; at: number; length: number }): Misread {
  const nearest = nearestWord(
    written,
    sessionWords.map(({ keyword }) => keyword),
  );
  const hint = nearest === undefined ? '' : `; did you mean "${nearest}"?`;
  return new Misread(`configure.${written}: No such command${hint}`, word);
}

/** A node that is told by its name alone keeps its id: its state and its attributes hang on that. */
const asKnown = (known: RawElement, made: RawElement): RawElement =>
  made.attributes['id'] === made.attributes['uname']
    ? { ...made, attributes: { ...made.attributes, id: idOf(known) } }
    : made;

const idsInside = ({ children }: RawElement): string[] =>
  children.filter(isResource).flatMap((child) => [idOf(child), ...idsInside(child)]);

/** `group:g` */
const titleOf = ({ name, attributes }: RawElement): string => `${name === 'master' ? 'ms' : name}:${attributes['id']}`;

function clash(keyword: string, id: string, known: RawElement): string {
  return `Cannot create ${keyword} with ID '${id}': Found existing ${known.name} with same ID.`;
}
