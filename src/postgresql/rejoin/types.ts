/** The interface of a rejoin, which turns the local data directory into a streaming replica of the peer. */
import type { ServerProblem, Upstream } from '../server/types.ts';

export type RejoinMethod = 'follow' | 'rewind' | 'copy';

export type RejoinProgress =
  | { readonly phase: 'checking' | 'saving-wal' | 'starting' }
  | { readonly phase: 'rewinding' | 'copying'; readonly percent: number }
  /** An attempt has failed, and the next one follows after a pause. */
  | { readonly phase: 'waiting'; readonly problem: ServerProblem };

export interface RejoinRequest {
  readonly upstream: Upstream;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: RejoinProgress) => void;
  /** Called before a rewind or copy changes the data directory. If it returns false, the attempt fails instead. */
  readonly beforeChange: (method: 'rewind' | 'copy') => boolean | Promise<boolean>;
}
