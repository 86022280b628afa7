/**
 * Applies a text of statements, or of CIB XML, to the draft of `crm configure`. The commands `load`, `edit` and
 * `filter` use it.
 *
 * `update` adds and replaces objects; `replace` and `push` replace the whole configuration. The text is applied
 * completely or not at all, and all its errors are reported together. The order of statements does not matter: those
 * that fail are retried until a pass makes no progress.
 *
 * The draft is the configuration with the changes that are not yet committed.
 */

import type { RawElement } from '../../../core/cib/model.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { Remark } from './cursor.ts';
import { Draft } from './draft.ts';
import { idOf } from './elements.ts';
import { ConfigureSession, type LineError } from './session.ts';
import { statementNamed } from './statements.ts';
import { exceededLimit } from './text-limits.ts';
import { type Line, logicalLines, quoted, splitCommand, splitWords } from './tokenize.ts';
import { configurationIn, emptyConfiguration } from './working-copy.ts';

export type LoadMethod = 'update' | 'replace' | 'push';
export const isLoadMethod = (word: string): word is LoadMethod => /^(update|replace|push)$/.test(word);

/** The place of an error that concerns the whole text. */
const noLine: Line = { text: '', parts: [] };

export interface FileError {
  readonly line: Line;
  readonly fault: LineError;
}

/**
 * Applies the text to the session's draft. If any errors are returned, the draft is unchanged.
 * @param editedIds - the objects that were printed into the text for editing. One that the text no longer defines is
 * deleted.
 */
export function load(
  session: ConfigureSession,
  method: LoadMethod,
  text: string,
  editedIds: readonly string[] = [],
): { readonly faults: readonly FileError[]; readonly remarks: readonly Remark[] } {
  if (text.trimStart().startsWith('<')) return { faults: loadXml(session, method, text), remarks: [] };
  const message = exceededLimit(text);
  if (message !== undefined) return { faults: [{ line: noLine, fault: { message } }], remarks: [] };
  const before = session.draft.root;
  // The statements run in a separate session, so that a failure leaves the caller's draft untouched.
  // A statement may redefine an existing object, and takes its inner IDs and masked passwords from `previous`.
  const reader = new ConfigureSession(method === 'update' ? before : emptyConfiguration(), {
    replacesExisting: true,
    previous: before,
  });
  const remarks: Remark[] = [];
  const statements = withComments(logicalLines(text));
  const definedIds = statements.flatMap(({ line }) => idsDefinedBy(line.text));
  const defined = new Set<string>();
  const repeatedIds = new Set<string>();
  for (const id of definedIds) (defined.has(id) ? repeatedIds : defined).add(id);
  for (const id of repeatedIds)
    remarks.push({ level: 'WARNING', text: `${id} is defined more than once; the last definition is used` });
  const deletions = new Set(editedIds.filter((id) => !defined.has(id)).map((id) => `delete ${quoted(id)}`));
  let pending = [...statements, ...withComments(logicalLines([...deletions].join('\n')))];
  let faults: FileError[] = [];
  for (let last = -1; pending.length > 0 && pending.length !== last;) {
    last = pending.length;
    faults = [];
    pending = pending.filter(({ line, comments }) => {
      // Deleting one object may already have deleted another, such as its constraints.
      const isDeleted = deletions.has(line.text) && reader.draft.find(splitCommand(line.text)[1]!) === undefined;
      if (isDeleted) return false;
      const answer = reader.run(line.text);
      if (answer.error !== undefined) {
        faults.push({ line, fault: answer.error });
        return true;
      }
      for (const remark of answer.remarks) remarks.push(remark);
      // Attaches the comment lines to the object that the statement has just defined.
      reader.comment(line.text, comments);
      return false;
    });
  }
  if (faults.length > 0) return { faults: withoutFollowUpErrors(faults), remarks: [] };
  session.draft.restore(method === 'update' ? reader.draft.root : inPreviousOrder(reader.draft.root, before));
  return { faults, remarks };
}

/** Returns the IDs of the resources, constraints and other objects that a statement defines. Nodes are left out. */
function idsDefinedBy(line: string): readonly string[] {
  if (/^\s*xml\s/i.test(line))
    return [...line.matchAll(/<(?!resource_ref|obj_ref|role)[\w-]+\s(?:[^<>]*?\s)?id="([^"]*)"/g)].map(
      (match) => match[1]!,
    );
  const [keyword = '', id] = splitCommand(line);
  const statement = statementNamed(keyword.toLowerCase());
  // A statement with `change`, such as `property`, changes a section of the configuration and defines no object.
  if (id === undefined || statement === undefined || 'change' in statement || statement.keyword === 'node') return [];
  return [id.replace(/:$/, '')];
}

/**
 * Returns the configuration with its objects in their previous order, and with its previous empty sections. `show`
 * sorts by name, but the scheduler breaks ties by document order, so loading the output of `show` must not reorder
 * objects.
 */
function inPreviousOrder(configuration: RawElement, before: RawElement): RawElement {
  const empty = before.children.filter(
    ({ name, children }) => children.length === 0 && !configuration.children.some((section) => section.name === name),
  );
  const sections = configuration.children.map((section) => {
    const previousIds = before.children.find(({ name }) => name === section.name)?.children.map(idOf) ?? [];
    const places = new Map(previousIds.map((id, at) => [id, at] as const).reverse());
    const indexOf = (object: RawElement): number => places.get(idOf(object)) ?? previousIds.length;
    const children = [...section.children].sort((left, right) => indexOf(left) - indexOf(right));
    // The fencing levels come from a single statement, and keep the order that it gives them.
    return section.name === 'fencing-topology' ? section : { ...section, children };
  });
  return { ...configuration, children: [...sections, ...empty] };
}

/** Leaves out the errors that only report a missing object whose own statement failed. */
function withoutFollowUpErrors(faults: readonly FileError[]): readonly FileError[] {
  const failed = new Set(faults.map(({ line }) => splitWords(line.text)?.[1]?.text));
  const own = faults.filter(({ fault }) => {
    const missing = / refers to missing object (\S+)$/.exec(fault.message)?.[1];
    return missing === undefined || !failed.has(missing);
  });
  return own.length === 0 ? faults : own;
}

function loadXml(session: ConfigureSession, method: LoadMethod, text: string): readonly FileError[] {
  const line = noLine;
  const parsed = parseCib(text);
  if (!parsed.ok) return [{ line, fault: { message: describe(parsed.problem).what } }];
  const configuration = configurationIn(parsed.value.positions.root);
  if (configuration === undefined) return [{ line, fault: { message: 'The XML has no <configuration> element' } }];
  if (method === 'update') mergeXml(session.draft, new Draft(configuration));
  else session.draft.restore(withSections(configuration));
  return [];
}

/** Adds the loaded objects, property sets, defaults and fencing levels, replacing those with the same ID. */
function mergeXml(draft: Draft, loaded: Draft): void {
  for (const object of loaded.topLevelObjects()) draft.put(object);
  for (const section of ['crm_config', 'rsc_defaults', 'op_defaults', 'fencing-topology'] as const) {
    for (const child of loaded.childrenOf(section)) if (child.name !== '#comment') draft.put(child, section);
  }
}

/** Adds the mandatory sections that the configuration lacks. */
function withSections(configuration: RawElement): RawElement {
  const missing = emptyConfiguration().children.filter(
    ({ name }) => !configuration.children.some((section) => section.name === name),
  );
  return { ...configuration, children: [...missing, ...configuration.children] };
}

interface Commented {
  readonly line: Line;
  /** The comment lines directly above the statement. */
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
