/**
 * `load update|replace|push FILE`: a file is taken as a whole. The order of its statements does not matter, all that is wrong with it
 * is said at once, and then nothing of it is taken.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { Remark } from './cursor.ts';
import { Draft } from './draft.ts';
import { idOf } from './elements.ts';
import { type Fault, Session } from './session.ts';
import { joinedLines, type Line, wordsOf } from './words.ts';
import { configurationIn, emptyConfiguration } from './workbench.ts';

export type LoadMethod = 'update' | 'replace' | 'push';
export const isLoadMethod = (word: string): word is LoadMethod => /^(update|replace|push)$/.test(word);

export interface LineFault {
  readonly line: Line;
  readonly fault: Fault;
}

/** Changes the draft of the session, unless there are faults. */
export function load(
  session: Session,
  method: LoadMethod,
  text: string,
): { readonly faults: readonly LineFault[]; readonly remarks: readonly Remark[] } {
  if (text.trimStart().startsWith('<')) return { faults: loadXml(session, method, text), remarks: [] };
  const before = session.draft.root;
  const reader = new Session(method === 'update' ? before : emptyConfiguration(), { updates: true, former: before });
  const remarks: Remark[] = [];
  let waiting = withComments(joinedLines(text));
  let faults: LineFault[] = [];
  for (let last = -1; waiting.length > 0 && waiting.length !== last; ) {
    last = waiting.length;
    faults = [];
    waiting = waiting.filter(({ line, comments }) => {
      const answer = reader.run(line.text);
      if (answer.fault !== undefined) {
        faults.push({ line, fault: answer.fault });
        return true;
      }
      remarks.push(...answer.remarks);
      reader.comment(line.text, comments);
      return false;
    });
  }
  if (faults.length > 0) return { faults: independent(faults), remarks: [] };
  session.draft.restore(method === 'update' ? reader.draft.root : asBefore(reader.draft.root, before));
  return { faults, remarks };
}

/**
 * `show` sorts by name, and of two equal choices the first in the document wins: what comes again stands where it stood. So does a
 * section with nothing in it.
 */
function asBefore(configuration: RawElement, before: RawElement): RawElement {
  const empty = before.children.filter(
    ({ name, children }) => children.length === 0 && !configuration.children.some((section) => section.name === name),
  );
  const sections = configuration.children.map((section) => {
    const former = before.children.find(({ name }) => name === section.name)?.children.map(idOf) ?? [];
    const placeOf = (object: RawElement): number => {
      const place = former.indexOf(idOf(object));
      return place < 0 ? former.length : place;
    };
    const children = [...section.children].sort((one, other) => placeOf(one) - placeOf(other));
    return section.name === 'fencing-topology' ? section : { ...section, children };
  });
  return { ...configuration, children: [...sections, ...empty] };
}

/** Who only misses something that another wrong line would have made is not to blame. */
function independent(faults: readonly LineFault[]): readonly LineFault[] {
  const failed = new Set(faults.map(({ line }) => wordsOf(line.text)?.[1]?.text));
  const own = faults.filter(({ fault }) => {
    const missing = / refers to missing object (\S+)$/.exec(fault.message)?.[1];
    return missing === undefined || !failed.has(missing);
  });
  return own.length === 0 ? faults : own;
}

function loadXml(session: Session, method: LoadMethod, text: string): readonly LineFault[] {
  const line: Line = { text: '', parts: [] };
  const parsed = parseCib(text);
  if (!parsed.ok) return [{ line, fault: { message: describe(parsed.problem).what } }];
  const configuration = configurationIn(parsed.value.positions.root);
  if (configuration === undefined) return [{ line, fault: { message: 'It has no configuration element' } }];
  if (method === 'update') for (const object of new Draft(configuration).tops()) session.draft.put(object);
  else session.draft.restore(withSections(configuration));
  return [];
}

/** Some must be there even when they are empty. */
function withSections(configuration: RawElement): RawElement {
  const missing = emptyConfiguration().children.filter(
    ({ name }) => !configuration.children.some((section) => section.name === name),
  );
  return { ...configuration, children: [...missing, ...configuration.children] };
}

interface Commented {
  readonly line: Line;
  /** Those above it. */
  readonly comments: readonly string[];
}

function withComments(lines: readonly Line[]): readonly Commented[] {
  const statements: Commented[] = [];
  let comments: string[] = [];
  for (const line of lines) {
    const text = line.text.trim();
    if (text.startsWith('#')) comments.push(text);
    else if (text !== '') {
      statements.push({ line, comments });
      comments = [];
    }
  }
  return statements;
}
