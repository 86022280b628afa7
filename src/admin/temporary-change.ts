/** Lets a command make a change that the cluster reverts if the command, or its node, dies before it has ended the change. */
import { randomUUID } from 'node:crypto';
import type { CibSource, CommitRequestOptions } from '../client/cib-source.ts';
import { temporaryLifetimeMs } from '../protocol/cib-messages.ts';

/** The options for the commit that makes the change, and for the one that reverts it or makes it permanent. */
export interface TemporaryCommits {
  readonly begin: CommitRequestOptions;
  readonly end: CommitRequestOptions;
}

export function temporaryChange(source: Pick<CibSource, 'renew'>): TemporaryCommits & Renewal {
  const id = randomUUID();
  return {
    begin: { temporaryStep: { begins: id } },
    end: { temporaryStep: { ends: [id] } },
    ...keepRenewing(async () => source.renew?.(id)),
  };
}

export interface Renewal {
  /** Resolves when no renewal is under way any more. */
  stopRenewing(): Promise<unknown>;
}

export function keepRenewing(renew: () => Promise<unknown>): Renewal {
  let underWay: Promise<unknown> | undefined;
  const timer = setInterval(() => {
    underWay ??= renew().finally(() => {
      underWay = undefined;
    });
  }, temporaryLifetimeMs / 5).unref();
  return {
    async stopRenewing() {
      clearInterval(timer);
      return underWay;
    },
  };
}
