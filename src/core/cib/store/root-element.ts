/**
 * Reads and rewrites the version attributes (admin_epoch, epoch, num_updates) in the `<cib>` tag of a document, without
 * parsing the rest.
 *
 * The configuration store uses this to number a commit. Every other byte stays unchanged, so the store keeps exactly
 * what it was given, and a large configuration is not parsed and printed a second time.
 */
import { type Version, versionOf } from './version.ts';

interface RootAttribute {
  readonly name: string;
  /** The offset of the white space before the attribute's name. */
  readonly from: number;
  /** The offsets of the value, without its quotes. */
  readonly start: number;
  readonly end: number;
}

interface RootElement {
  /** The offset after `<cib`. */
  readonly nameEnd: number;
  readonly attributes: readonly RootAttribute[];
}

const versionNames: readonly string[] = ['admin_epoch', 'epoch', 'num_updates'];

/**
 * Returns undefined if the document has no `<cib>` root, or a version attribute is not a number. A missing attribute
 * counts as 0, as in Pacemaker.
 */
export function readRootVersion(document: string): Version | undefined {
  const root = findRoot(document);
  if (root === undefined) return undefined;
  const [adminEpoch, epoch, numUpdates] = versionNames.map((wanted) => {
    const found = root.attributes.find(({ name }) => name === wanted);
    return found === undefined ? '0' : document.slice(found.start, found.end);
  });
  return versionOf(adminEpoch!, epoch!, numUpdates!);
}

/** Returns the document with this version. The caller has checked it with `readRootVersion`. */
export function withRootVersion(document: string, version: Version): string {
  const root = findRoot(document);
  if (root === undefined) return document;
  const values = [version.adminEpoch, version.epoch, version.numUpdates];
  const missing = versionNames.map((name, index) =>
    root.attributes.some((attribute) => attribute.name === name) ? '' : ` ${name}="${values[index]}"`,
  );
  let result = document.slice(0, root.nameEnd) + missing.join('');
  let at = root.nameEnd;
  for (const { name, start, end } of root.attributes) {
    const index = versionNames.indexOf(name);
    if (index < 0) continue;
    result += document.slice(at, start) + String(values[index]);
    at = end;
  }
  return result + document.slice(at);
}

/** Removes the version attributes, so that two documents can be compared by their content alone. */
export function withoutRootVersion(document: string): string {
  let result = '';
  let at = 0;
  for (const { name, from, end } of findRoot(document)?.attributes ?? []) {
    if (!versionNames.includes(name)) continue;
    result += document.slice(at, from);
    at = end + 1;
  }
  return result + document.slice(at);
}

function findRoot(document: string): RootElement | undefined {
  const start = startOfRoot(document);
  const name = /<cib(?=[\s/>])/y;
  name.lastIndex = start;
  if (!name.test(document)) return undefined;
  const nameEnd = name.lastIndex;
  const attributes: RootAttribute[] = [];
  const attribute = /\s+([^\s=/>"']+)\s*=\s*(?:"([^"<]*)"|'([^'<]*)')/y;
  attribute.lastIndex = nameEnd;
  for (let match = attribute.exec(document); match !== null; match = attribute.exec(document)) {
    const end = attribute.lastIndex - 1;
    attributes.push({ name: match[1]!, from: match.index, start: end - (match[2] ?? match[3]!).length, end });
  }
  const close = /\s*\/?>/y;
  close.lastIndex = attributes.at(-1) === undefined ? nameEnd : attributes.at(-1)!.end + 1;
  return close.test(document) ? { nameEnd, attributes } : undefined;
}

/**
 * Returns the offset after the XML declaration, comments and white space. A DOCTYPE is not skipped, so a document that
 * has one is rejected.
 */
function startOfRoot(document: string): number {
  // U+FEFF is a byte order mark.
  let at = document.charCodeAt(0) === 0xfeff ? 1 : 0;
  for (;;) {
    const whitespace = /\s*/y;
    whitespace.lastIndex = at;
    whitespace.test(document);
    at = whitespace.lastIndex;
    let end: number | undefined;
    if (document.startsWith('<!--', at)) end = endOf(document, '-->', at + 4);
    else if (document.startsWith('<?', at)) end = endOf(document, '?>', at + 2);
    if (end === undefined) return at;
    at = end;
  }
}

function endOf(document: string, delimiter: string, from: number): number | undefined {
  const found = document.indexOf(delimiter, from);
  return found < 0 ? undefined : found + delimiter.length;
}
