/**
 * The configuration of the cluster as every tool of crm mode sees it: that of the running cluster, or a file that `CIB_file` or an
 * option names. Tools work on whole documents; who was quicker is found out when they commit.
 */
import type { Result } from '../core/base/result.ts';
import type { PendingCib } from '../protocol/cib-messages.ts';

export interface CibReading {
  /** The whole document as XML, with its status section if there is one. */
  readonly text: string;
  /** Names what was read, for the commit that is made from it. */
  readonly base: string;
  /** It is there for now, and taken back unless somebody confirms it. */
  readonly pending?: PendingCib;
}

export interface CibCommitted {
  /** `admin_epoch.epoch.num_updates` */
  readonly version: string;
  /** What is to be known of it all the same: on this node only, and why. */
  readonly notice?: string;
  /** The other node is up and does not have it: nothing follows from it until it does. */
  readonly isHeldUp?: true;
}

export interface CibSource {
  /** For messages: the path of the file, or "the cluster". */
  readonly name: string;
  readonly isLive: boolean;
  /** What this node keeps, read without its cluster. */
  readonly isStored?: true;
  read(): Promise<Result<CibReading>>;
  /** All of the document or nothing. Problem code `configuration-stale`: somebody has changed it since `base` was read. */
  commit(text: string, base: string, tool: string, options?: CommitRequestOptions): Promise<Result<CibCommitted>>;
  /** What is there for now stays. Problem code `crm-nothing-to-confirm`. Absent: this source takes nothing back by itself. */
  confirm?(tool: string): Promise<Result<CibCommitted>>;
}

export interface CommitRequestOptions {
  /** The cluster takes it back after so long unless somebody confirms it; only where there is `confirm`. */
  readonly confirmWithinMs?: number;
}
