/**
 * Decides whether a path is copied, and in which direction. Whenever the hosts are equal, both record an agreement with a
 * new ID. A host may send only if it has the latest agreement, and if all its changes since then look like edits.
 */
import { byName, type Change, changesBetween, type DatedEntry, filesIn, identityOf, parentOf } from './entries.ts';
import { isCutOff, isWiped } from './losses.ts';
import type { Edits } from './merge.ts';

/** The conditions of a host in which no change counts as an edit, the most serious first. */
export const marks = ['full', 'sick', 'patched'] as const;
export type Mark = (typeof marks)[number];

/** The reasons why a change may be no edit. */
export type Doubt = 'emptied' | 'restored' | 'truncated' | Mark;

export interface Lineage {
  readonly id: string;
  /** The IDs of the agreements that led to this one, the latest first. */
  readonly earlier: readonly string[];
}

export interface Agreement extends Lineage {
  readonly entries: readonly DatedEntry[];
  /** It stays until the next agreement, because a later edit would hide the signs of a restore. */
  readonly doubt?: Doubt | undefined;
}

/** `touched` means that the files were written, and equal the agreement nevertheless. */
export type Drift = 'none' | 'touched' | 'edited' | Doubt;

export type Since = Lineage & { readonly drift: Drift };

export interface Side {
  readonly node: string;
  readonly digest: string;
  /** It is undefined on a host that has never agreed, or has lost its state directory. */
  readonly since: Since | undefined;
  /** One host records an agreement as a proposal first, so that a power cut between the two records leaves neither behind. */
  readonly proposed?: Since | undefined;
  readonly edits?: Edits | undefined;
  readonly proposedEdits?: Edits | undefined;
}

export type Direction =
  | { readonly kind: 'equal' }
  | { readonly kind: 'copy'; readonly from: string }
  | { readonly kind: 'conflict' }
  | {
      readonly kind: 'doubt';
      readonly node: string;
      readonly doubt: Doubt | 'unrecorded' | 'outdated';
      readonly peerDoubt?: Doubt | 'unrecorded' | undefined;
    };

const earlierMax = 200;

export const isDoubt = (drift: Drift | undefined): drift is Doubt =>
  drift !== undefined && drift !== 'none' && drift !== 'touched' && drift !== 'edited';

export function driftOf(agreed: Agreement, present: readonly DatedEntry[], bootMs: number, mark?: Mark): Drift {
  const [former, now] = [byName(agreed.entries), byName(present)];
  const changes = changesBetween(agreed.entries, present);
  // An edit sets the modification time to the present, and a restore sets it to that of the backup.
  const isWritten = (name: string): boolean => now.get(name)!.mtimeMs > former.get(name)!.ctimeMs;
  if (changes.length === 0) return present.some(({ name }) => isWritten(name)) ? 'touched' : 'none';
  // A complete patch ends its own doubt, so that one must not hide another.
  if (agreed.doubt !== undefined && agreed.doubt !== 'patched') return agreed.doubt;
  if (mark !== undefined && mark !== 'patched') return mark;
  if (isWiped(agreed.entries, present)) return 'emptied';
  // After a power cut, a file whose content had not reached the disk is empty.
  const isUnwritten = ({ before, after }: Change<DatedEntry>): boolean =>
    after?.type === 'file' && after.size === 0 && before?.size !== 0 && after.mtimeMs < bootMs;
  if (changes.some((change) => isCutOff(change) || isUnwritten(change))) return 'truncated';
  if ((mark ?? agreed.doubt) === 'patched') return 'patched';
  const files = filesIn(agreed.entries);
  const gone = files.filter(({ name }) => (now.get(name)?.type ?? 'folder') === 'folder');
  // A folder that was emptied and refilled from a backup has a new time, and lacks the files that came later.
  const same = files.filter((file) => identityOf(file) === identityOf(now.get(file.name)));
  const isRefilled = same.length > 0 && same.every(({ name, ctimeMs }) => now.get(name)!.birthtimeMs > ctimeMs);
  if (isRefilled && gone.length > 0) return 'restored';
  const isRestored = ({ name, before, after }: Change<DatedEntry>): boolean => {
    if (before === undefined || after === undefined) {
      const folder = parentOf(name);
      return former.has(folder) && now.has(folder) && !isWritten(folder);
    }
    const hasSameContent = before.type === after.type && before.content === after.content;
    return hasSameContent ? after.mtimeMs < before.mtimeMs : !isWritten(name);
  };
  return changes.some(isRestored) ? 'restored' : 'edited';
}

/** A proposal counts as an agreement once the peer has recorded it. */
export function withProposal<Own extends Side>(side: Own, { since }: Side): Own {
  const id = side.proposed?.id;
  return id !== undefined && (since?.id === id || since?.earlier.includes(id))
    ? { ...side, since: side.proposed, edits: side.proposedEdits }
    : side;
}

const doubtOf = ({ since }: Side): Doubt | 'unrecorded' | undefined =>
  since === undefined ? 'unrecorded' : isDoubt(since.drift) ? since.drift : undefined;

export function directionOf(first: Side, second: Side): Direction {
  if (first.digest === second.digest) return { kind: 'equal' };
  const [one, other] = [withProposal(first, second), withProposal(second, first)];
  const doubted = [one, other].filter((side) => doubtOf(side) !== undefined);
  // The doubt about a patch must not hide that the other host has damaged files.
  const named = doubted.find((side) => doubtOf(side) !== 'patched') ?? doubted[0];
  if (named !== undefined)
    return { kind: 'doubt', node: named.node, doubt: doubtOf(named)!, peerDoubt: doubtOf(named === one ? other : one) };
  for (const [sender, receiver] of [
    [one, other],
    [other, one],
  ] as const) {
    const [sent, held] = [sender.since!, receiver.since!];
    // A host that has taken back a change after it had sent it may be the only one that knows of that.
    const isUnchanged = held.drift === 'none' || (held.drift === 'touched' && (receiver.proposed ?? held) === held);
    if (sent.id === held.id && sent.drift === 'edited' && isUnchanged) return { kind: 'copy', from: sender.node };
    if (sent.earlier.includes(held.id))
      return held.drift === 'none'
        ? { kind: 'copy', from: sender.node }
        : { kind: 'doubt', node: receiver.node, doubt: 'outdated' };
  }
  return { kind: 'conflict' };
}

export function nextLineage(id: string, sides: readonly Side[]): Lineage {
  const lines = sides.map(({ since }) => (since === undefined ? [] : [since.id, ...since.earlier]));
  const length = Math.max(...lines.map((line) => line.length));
  const latestFirst = Array.from({ length }, (_, at) => lines.flatMap((line) => line[at] ?? []));
  return { id, earlier: [...new Set(latestFirst.flat())].slice(0, earlierMax) };
}
