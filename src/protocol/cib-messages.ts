/**
 * Defines the protocol with which `crm`, `cibadmin` and other commands read and commit the CIB. They connect to
 * `cib.sock` of the planner, the process that stores the CIB. A connection carries one request and one answer, each a
 * line of JSON. All other requests go to the daemon's control sockets (`verbs.ts`).
 */

import { jsonParser } from '../core/base/json.ts';
import type { Problem } from '../core/base/result.ts';
import { type TemporaryChange, type TemporaryStep, temporaryStepFrom } from '../core/cib/store/version-file.ts';

const parseJsonObject = jsonParser({ type: 'object' });

export const cibSocket = { name: 'cib.sock', mode: 0o660, group: 'haclient' } as const;

/** The size limit of a line. It fits a CIB of 16 MiB even if every character has to be escaped. */
export const cibFrameBytesMax = 40 << 20;

/** The cluster reverts a temporary change that its command has not renewed for this long. */
export const temporaryLifetimeMs = 15_000;

/**
 * A request, whose type is `ask`. `confirm` makes a commit permanent that was made with `confirmWithinMs`. `client` is
 * the name that the `apiauth` rules of ha.cf match, and `tool` is the name for the configuration history.
 */
export type CibQuestion =
  | { readonly ask: 'read'; readonly client?: string }
  /** Lists the stored versions. With `version`, the answer also has what that one changed. */
  | { readonly ask: 'versions'; readonly client?: string; readonly version?: string }
  /** Asks whether the peer has the current version. */
  | { readonly ask: 'peer'; readonly client?: string }
  /** Says that the command which made this temporary change is still running. */
  | { readonly ask: 'renew'; readonly client?: string; readonly id: string }
  | {
      readonly ask: 'commit';
      readonly client?: string;
      readonly text: string;
      /** The version that the new text is based on, as `read` returned it. */
      readonly base: string;
      readonly tool: string;
      /** If this is set, the commit is rolled back unless it is confirmed within this time. */
      readonly confirmWithinMs?: number;
      readonly temporaryStep?: TemporaryStep;
      /** The user has confirmed that the commit may drop a volume, or its last protection. */
      readonly force?: boolean;
    }
  | { readonly ask: 'confirm'; readonly client?: string; readonly tool: string };

export interface CibRead {
  readonly text: string;
  readonly base: string;
  readonly pending?: PendingCib;
  /** The changes that a restart, move or drill is going to revert, if there are any. */
  readonly temporary?: readonly OpenChange[];
  /** The newest stored version in which the cluster has reverted such changes. */
  readonly lastRevert?: string;
}

export type OpenChange = Required<Pick<TemporaryChange, 'id' | 'kept'>>;

/** An unconfirmed commit, which is rolled back in `leftMs` unless it is confirmed. */
export interface PendingCib {
  readonly leftMs: number;
  /** The current version, such as `0.20.0`. `before` is the version before the first unconfirmed commit. */
  readonly version: string;
  readonly before: string;
  readonly who: string;
  readonly tool: string;
}

export interface CibCommit {
  readonly version: string;
  /** Present if only one node has stored the commit. It gives the reason. */
  readonly notice?: Problem;
  /** Present if the commit has lowered the protection of the pair. */
  readonly warning?: Problem;
}

/**
 * Whether the peer has the current version (`stored`), or else why not. It is up (`lacking`), it is silent and has not
 * been fenced (`unfenced`), or it has left, is off or needs no fencing (`absent`).
 */
export type PeerCopy = 'stored' | 'lacking' | 'unfenced' | 'absent';

export interface CibPeer {
  readonly peer: PeerCopy;
}

export interface CibVersions {
  /** Newest first, followed by the lost ones. */
  readonly versions: readonly ListedVersion[];
  /** The changes of the requested version, with secrets masked. Each line begins with `+`, `-` or a space. */
  readonly difference?: readonly string[];
}

export interface ListedVersion {
  readonly version: string;
  /** Milliseconds since 1970, by the clock of `node`, on which the change was requested. */
  readonly atMs?: number;
  readonly node?: string;
  readonly who?: string;
  readonly tool?: string;
  /** Set if both nodes committed during a split, and the other node's version won. */
  readonly isLost?: true;
}

/** Returns whether a request changes nothing. */
export const isCibQuery = (
  question: CibQuestion,
): question is CibQuestion & { readonly ask: 'read' | 'versions' | 'peer' | 'renew' } =>
  question.ask === 'read' || question.ask === 'versions' || question.ask === 'peer' || question.ask === 'renew';

export type CibAnswerValue = CibRead | CibCommit | CibVersions | CibPeer | Record<string, never>;

export type CibAnswer =
  { readonly ok: true; readonly value: CibAnswerValue } | { readonly ok: false; readonly problem: Problem };

/** Parses a request. Returns `undefined` if it is malformed or unknown to this release. */
export function readCibQuestion(line: string): CibQuestion | undefined {
  const question = objectIn(line);
  const { ask, client, text, base, tool, confirmWithinMs, version, id, temporaryStep: step } = question ?? {};
  if (client !== undefined && typeof client !== 'string') return undefined;
  const who = client === undefined ? {} : { client };
  if (ask === 'read' || ask === 'peer') return { ask, ...who };
  if (ask === 'versions' && version === undefined) return { ask, ...who };
  if (ask === 'versions')
    return typeof version === 'string' && version.length <= 300 ? { ask, ...who, version } : undefined;
  if (ask === 'renew') return typeof id === 'string' ? { ask, ...who, id } : undefined;
  if (typeof tool !== 'string') return undefined;
  if (ask === 'confirm') return { ask, ...who, tool };
  if (ask !== 'commit' || typeof text !== 'string' || typeof base !== 'string') return undefined;
  const commit = { ask, ...who, text, base, tool, ...(question?.['force'] === true && { force: true }) } as const;
  if (step !== undefined) {
    const temporaryStep = confirmWithinMs === undefined ? temporaryStepFrom(step) : undefined;
    return temporaryStep && { ...commit, temporaryStep };
  }
  if (confirmWithinMs === undefined) return commit;
  return isDelay(confirmWithinMs) ? { ...commit, confirmWithinMs } : undefined;
}

/** Checks a confirmation timeout. The limit is one day, well below the 24 days that a Node.js timer can count. */
const isDelay = (value: unknown): value is number =>
  typeof value === 'number' && Number.isSafeInteger(value) && value > 0 && value <= 86_400_000;

export function readCibAnswer(line: string): CibAnswer | undefined {
  const answer = objectIn(line);
  if (answer?.['ok'] === true) return answer['value'] === undefined ? undefined : (answer as unknown as CibAnswer);
  const problem = answer?.['problem'] as Partial<Problem> | undefined;
  return typeof problem?.code === 'string' ? { ok: false, problem: { fields: {}, ...problem } as Problem } : undefined;
}

function objectIn(line: string): Readonly<Record<string, unknown>> | undefined {
  const parsed = parseJsonObject(line);
  return parsed.ok ? parsed.value : undefined;
}
