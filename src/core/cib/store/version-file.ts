/**
 * The file format of the configuration store: encodes and decodes one committed version of the CIB.
 *
 * A version file is the document, byte for byte, followed by an XML comment with the version's entry as JSON and a
 * checksum. The entry holds the version number, the document's digest, the parent version, the author and the changes.
 * So the file is a valid CIB for any XML tool, is identical on both nodes, and can be verified without a second file.
 * The field names of the entry are stored on disk and must not change.
 *     <cib ...> ... </cib>
 *     <!-- pairbeat {"version":"0.18.0","digest":"...","parent":"...","who":"root","when":"...", ...} 0f3a... -->
 */
import { createTranslation } from '../../base/format-names.ts';
import { jsonParser } from '../../base/json.ts';
import { decodeText, hasTextAt } from '../../transport/codec/bytes.ts';
import { parseVersion, type Version, versionText } from './version.ts';

const parseJsonObject = jsonParser({ type: 'object' });

/** Computes SHA-256 in lower-case hexadecimal. It is passed in because the core imports no crypto library. */
export type Sha256 = (bytes: Uint8Array) => string;

/** The SHA-256 of a document, including its version numbers. It identifies a version. The empty string means none. */
export type Digest = string;

/** The facts about a node's time without its peer that decide which of two diverged histories wins. */
export interface PrecedenceFacts {
  /** Whether the node successfully fenced its peer. */
  readonly fenced: boolean;
  readonly quorum: boolean;
  /** The number of resources that ran on the node. */
  readonly held: number;
}

/** The outcome of a divergence: which version won, which lost, and why. */
export interface Settlement {
  readonly winner: Digest;
  readonly winnerVersion: Version;
  readonly lost: Digest;
  readonly lostVersion: Version;
  /**
   * The first precedence fact in which the sides differed. `leads` means that none did, so the version of the
   * coordinator (Pacemaker's DC) won.
   */
  readonly reason: 'fenced' | 'quorum' | 'held' | 'leads';
  /** Set if the loser had only rolled back an unconfirmed commit, so that no user's commit was lost. */
  readonly isOnlyRollback?: true;
}

/** The versions before and after an unconfirmed commit, or several in a row. */
export interface UnconfirmedChange {
  readonly from: Digest;
  readonly to: Digest;
}

/** A node that has missed these changes must have room for two versions of each in its 16 `lost-NN.xml` files. */
export const unconfirmedChangesMax = 6;

/** The commits made with `--confirm`. Unless they are confirmed in time, they are reverted. Other commits stay. */
export interface PendingConfirmation {
  /** The changes to revert, oldest first. Releases up to 1.0.0 do not write them, and restore `before` as a whole. */
  readonly changes?: readonly UnconfirmedChange[];
  /** The version before the first unconfirmed commit. */
  readonly before: Digest;
  readonly beforeVersion: Version;
  /** The version that set the deadline. Later versions keep it. */
  readonly version: Version;
  /**
   * The time allowed for the confirmation. Each node counts it from when it received that version, because the nodes
   * share no clock.
   */
  readonly withinMs: number;
  readonly who: string;
}

/** A change that a running command intends to revert, such as the `target-role=Stopped` of a restart. */
export interface TemporaryChange extends UnconfirmedChange {
  /** The command chooses it at random. */
  readonly id: string;
  /** The node on which the command runs. */
  readonly node: string;
  /** The IDs of the resources, nodes and constraints whose state another command has set since. They are not reverted. */
  readonly kept?: readonly string[];
}

/** The ring of 64 files must have room for two versions of each, besides those of the unconfirmed changes. */
export const temporaryChangesMax = 16;

/** Whether a commit begins a temporary change, ends some, or exempts objects from the revert of all open ones. */
export type TemporaryStep =
  { readonly begins: string } | { readonly ends: readonly string[] } | { readonly keeps: readonly string[] };

export interface VersionEntry {
  readonly version: Version;
  readonly digest: Digest;
  /** The version that this one is based on. */
  readonly parent: Digest;
  readonly who: string;
  /** The committer's wall-clock time, for display only. */
  readonly when: string;
  readonly tool: string;
  /** The node on which the commit was requested. */
  readonly node: string;
  /** The changed lines: `-` for a removed one and `+` for an added one. */
  readonly difference: readonly string[];
  /** The digest of the peer's request, if the peer proposed this commit. */
  readonly request?: Digest;
  /** The node's precedence facts, if the commit was made while the peer was not a member. */
  readonly alone?: PrecedenceFacts;
  /** Set if this version ends a divergence, in which both nodes had committed during a partition. */
  readonly settled?: Settlement;
  /** The settlement of an ancestor that the peer may not have received. */
  readonly settledEarlier?: Settlement;
  readonly unconfirmed?: PendingConfirmation;
  /** Set if this version confirms or reverts the commit that `unconfirmed` described in its parent. */
  readonly resolvesUnconfirmed?: true;
  /** The version that could not be rolled back. Later versions keep this until `crm confirm`. */
  readonly failedRollback?: string;
  /** The temporary changes that have not ended, oldest first. A coordinator of release 1.0.0 or older drops them. */
  readonly temporary?: readonly TemporaryChange[];
  /** Only a proposal has this. The coordinator derives `temporary` from it. */
  readonly temporaryStep?: TemporaryStep;
}

export interface VersionFile {
  readonly document: Uint8Array;
  readonly entry: VersionEntry;
}

/** The maximum size of an entry in a file, including the comment delimiters. */
export const entryBytesMax = 64 * 1024;
const nameLength = 128;
const digestPattern = /^[0-9a-f]{64}$/;
const opening = '\n<!-- pairbeat ';
const closing = ' -->\n';
const checksumDigits = 32;
const encoder = new TextEncoder();

export const noPrecedence: PrecedenceFacts = { fenced: false, quorum: false, held: 0 };

export function encodeVersionFile({ document, entry }: VersionFile, sha256: Sha256): Uint8Array {
  const json = entryJson(entry);
  const trailer = encoder.encode(`${opening}${json} ${checksum(json, sha256)}${closing}`);
  const bytes = new Uint8Array(document.length + trailer.length);
  bytes.set(document);
  bytes.set(trailer, document.length);
  return bytes;
}

/** Returns undefined if the file is incomplete, was modified, or was not written by this store. */
export function decodeVersionFile(bytes: Uint8Array, sha256: Sha256): VersionFile | undefined {
  const start = startOfTrailer(bytes);
  if (start === undefined) return undefined;
  const text = decodeText(bytes, start + opening.length, bytes.length);
  const match = /^(\{.*\}) ([0-9a-f]{32}) -->\n$/.exec(text ?? '');
  if (match === null || checksum(match[1]!, sha256) !== match[2]) return undefined;
  const entry = entryFromJson(match[1]!);
  const document = bytes.subarray(0, start);
  return entry === undefined || sha256(document) !== entry.digest ? undefined : { document, entry };
}

/**
 * Returns whether the file has an entry comment, valid or not. If so, this store wrote it, even if it was modified
 * afterwards.
 */
export function hasEntry(bytes: Uint8Array): boolean {
  return startOfTrailer(bytes) !== undefined;
}

/** Sanitizes a name from outside, such as a user or tool, for an entry. */
export function sanitizeName(text: string): string {
  return sanitizeText(text, nameLength);
}

/** Returns the text as one line of at most `length` characters, with spaces for controls and surrogates. */
export function sanitizeText(text: string, length: number): string {
  return text.replace(/[\u0000-\u001f\u007f\ufffe\uffff]+|[\ud800-\udfff]/g, ' ').slice(0, length);
}

/** Finds the comment with the entry. The search goes backwards, because the document may contain a similar comment. */
function startOfTrailer(bytes: Uint8Array): number | undefined {
  for (let at = bytes.length - opening.length; at >= 0 && at > bytes.length - entryBytesMax; at--)
    if (hasTextAt(bytes, at, opening)) return at;
  return undefined;
}

/**
 * Renames these properties to their names in the file (`as`) and back. Other releases read the file, so those names
 * must never change.
 */
const entryNames = createTranslation({
  fields: { unconfirmed: { as: 'trial' }, resolvesUnconfirmed: { as: 'endsTrial' } },
});

/**
 * Encodes an entry as JSON. Double hyphens are escaped, because an XML comment cannot contain them.
 */
function entryJson(entry: VersionEntry): string {
  const { alone, settled, settledEarlier, unconfirmed, ...plain } = entry;
  const written = {
    ...plain,
    version: versionText(entry.version),
    ...(alone === undefined ? {} : { alone }),
    ...(settled === undefined ? {} : { settled: writtenSettlement(settled) }),
    ...(settledEarlier === undefined ? {} : { settledEarlier: writtenSettlement(settledEarlier) }),
    ...(unconfirmed === undefined
      ? {}
      : {
          unconfirmed: {
            ...unconfirmed,
            beforeVersion: versionText(unconfirmed.beforeVersion),
            version: versionText(unconfirmed.version),
          },
        }),
  };
  // `\u002d` is JSON for a hyphen, so parsing restores the text. The first pass already leaves no pair.
  return JSON.stringify(entryNames.encode(written)).replaceAll('--', '-\\u002d').replaceAll('--', '-\\u002d');
}

function writtenSettlement(settled: Settlement): UnknownObject {
  return {
    ...settled,
    winnerVersion: versionText(settled.winnerVersion),
    lostVersion: versionText(settled.lostVersion),
  };
}

function checksum(json: string, sha256: Sha256): string {
  return sha256(encoder.encode(json)).slice(0, checksumDigits);
}

type UnknownObject = Readonly<Record<string, unknown>>;

/** Parses an entry and checks every field, because even an authenticated peer may send an invalid one. */
function entryFromJson(json: string): VersionEntry | undefined {
  const raw = entryNames.decode(parseObject(json)) as UnknownObject | undefined;
  if (raw === undefined) return undefined;
  const { digest, parent, who, when, tool, node, difference, request } = raw;
  const version = versionIn(raw, 'version');
  if (version === undefined || !isDigest(digest) || !isDigestOrNone(parent)) return undefined;
  if (!isShort(who) || !isShort(when) || !isShort(tool) || !isShort(node)) return undefined;
  if (!Array.isArray(difference) || !difference.every((line) => typeof line === 'string')) return undefined;

  // An optional field may be absent, but must be valid if it is present.
  const settled = settlementFrom(raw['settled']);
  const settledEarlier = settlementFrom(raw['settledEarlier']);
  const alone = precedenceFrom(raw['alone']);
  const unconfirmed = pendingConfirmationFrom(raw['unconfirmed']);
  const temporaryStep = temporaryStepFrom(raw['temporaryStep']);
  if (raw['settled'] !== undefined && settled === undefined) return undefined;
  if (raw['alone'] !== undefined && alone === undefined) return undefined;
  if (raw['unconfirmed'] !== undefined && unconfirmed === undefined) return undefined;
  if (request !== undefined && !isDigest(request)) return undefined;
  return {
    version,
    digest,
    parent,
    who,
    when,
    tool,
    node,
    difference,
    ...(request === undefined ? {} : { request }),
    ...(alone === undefined ? {} : { alone }),
    ...(settled === undefined ? {} : { settled }),
    ...(settledEarlier === undefined ? {} : { settledEarlier }),
    ...(unconfirmed === undefined ? {} : { unconfirmed }),
    ...(raw['resolvesUnconfirmed'] === true ? { resolvesUnconfirmed: true } : {}),
    ...(isShort(raw['failedRollback']) ? { failedRollback: raw['failedRollback'] } : {}),
    ...(areTemporaryChanges(raw['temporary']) ? { temporary: raw['temporary'] } : {}),
    ...(temporaryStep && { temporaryStep }),
  };
}

function areTemporaryChanges(value: unknown): value is readonly TemporaryChange[] {
  if (!Array.isArray(value) || value.length > temporaryChangesMax) return false;
  return value.every(
    (change) =>
      isDigest(change?.from) &&
      isDigest(change.to) &&
      isId(change.id) &&
      isShort(change.node) &&
      (change.kept === undefined || areTexts(change.kept)),
  );
}

export function temporaryStepFrom(value: unknown): TemporaryStep | undefined {
  const { begins, ends, keeps } = (value ?? {}) as UnknownObject;
  if (isId(begins)) return { begins };
  if (areTexts(keeps)) return { keeps };
  return Array.isArray(ends) && ends.length <= temporaryChangesMax && ends.every(isId) ? { ends } : undefined;
}

const areTexts = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string');

/** The IDs of kept objects may take a quarter of an entry. A character that may need an escape counts as six. */
export const fitInEntry = (ids: readonly string[]): boolean =>
  ids.reduce((bytes, id) => bytes + id.replace(/\W/g, '______').length + 3, 0) <= entryBytesMax / 4;

const isId = (value: unknown): value is string => isShort(value) && /^[\w-]+$/.test(value);

function parseObject(json: string): UnknownObject | undefined {
  const parsed = parseJsonObject(json);
  return parsed.ok ? parsed.value : undefined;
}

function settlementFrom(value: unknown): Settlement | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const raw = value as UnknownObject;
  const winnerVersion = versionIn(raw, 'winnerVersion');
  const lostVersion = versionIn(raw, 'lostVersion');
  const reason = raw['reason'];
  if (reason !== 'fenced' && reason !== 'quorum' && reason !== 'held' && reason !== 'leads') return undefined;
  if (winnerVersion === undefined || lostVersion === undefined) return undefined;
  if (!isDigest(raw['winner']) || !isDigest(raw['lost'])) return undefined;
  return {
    winner: raw['winner'],
    winnerVersion,
    lost: raw['lost'],
    lostVersion,
    reason,
    ...(raw['isOnlyRollback'] === true ? { isOnlyRollback: true } : {}),
  };
}

function pendingConfirmationFrom(value: unknown): PendingConfirmation | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const raw = value as UnknownObject;
  const { before, withinMs, who, changes } = raw;
  const beforeVersion = versionIn(raw, 'beforeVersion');
  const version = versionIn(raw, 'version');
  if (beforeVersion === undefined || version === undefined || !isDigest(before) || !isShort(who)) return undefined;
  if (typeof withinMs !== 'number' || !Number.isSafeInteger(withinMs) || withinMs <= 0) return undefined;
  const pending = { before, beforeVersion, version, withinMs, who };
  if (changes === undefined) return pending;
  return areChanges(changes) ? { ...pending, changes } : undefined;
}

function areChanges(value: unknown): value is readonly UnconfirmedChange[] {
  if (!Array.isArray(value) || value.length > unconfirmedChangesMax) return false;
  return value.every((change) => isDigest(change?.from) && isDigest(change?.to));
}

function precedenceFrom(value: unknown): PrecedenceFacts | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const { fenced, quorum, held } = value as UnknownObject;
  if (typeof fenced !== 'boolean' || typeof quorum !== 'boolean') return undefined;
  return typeof held === 'number' && Number.isSafeInteger(held) && held >= 0 ? { fenced, quorum, held } : undefined;
}

function versionIn(raw: UnknownObject, name: string): Version | undefined {
  const text = raw[name];
  return typeof text === 'string' ? parseVersion(text) : undefined;
}

export function isDigest(value: unknown): value is Digest {
  return typeof value === 'string' && digestPattern.test(value);
}

export function isDigestOrNone(value: unknown): value is Digest {
  return value === '' || isDigest(value);
}

function isShort(value: unknown): value is string {
  return typeof value === 'string' && value.length <= nameLength;
}
