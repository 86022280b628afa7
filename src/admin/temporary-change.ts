/** Lets a command make a change that the cluster reverts if the command, or its node, dies before it has ended the change. */
import { randomUUID } from 'node:crypto';
import type { CibReading, CibSource, CommitRequestOptions } from '../client/cib-source.ts';
import type { Result } from '../core/base/result.ts';
import type { RawElement } from '../core/cib/model.ts';
import { type OpenChange, temporaryLifetimeMs } from '../protocol/cib-messages.ts';
import type { AttributeChange } from './attributes.ts';
import type { OptionAddress } from './resource-options.ts';

/** The options for the commit that makes the change, and for the one that reverts it or makes it permanent. */
export interface TemporaryCommits {
  readonly begin: CommitRequestOptions;
  readonly end: CommitRequestOptions;
  /** Call this after the first commit. The planner of release 1.0.0 lists no change, so only a listed one can be seen to end. */
  noteBegun(reading: Result<CibReading>): void;
  /** Returns whether the command must leave an object alone: another command has set its state, or the cluster has ended the change. */
  isOverruled(reading: CibReading, objectId: string): boolean;
}

export function temporaryChange(source: Pick<CibSource, 'renew'>): TemporaryCommits & Renewal {
  const id = randomUUID();
  const recordIn = ({ temporary }: CibReading): OpenChange | undefined => temporary?.find((change) => change.id === id);
  let begun: CibReading | undefined;
  // A missing record alone proves nothing, because a coordinator of release 1.0.0 drops it.
  const wasReverted = ({ lastRevert }: CibReading): boolean =>
    begun !== undefined && lastRevert !== undefined && lastRevert !== begun.lastRevert;
  return {
    noteBegun(reading) {
      if (reading.ok && recordIn(reading.value) !== undefined) begun = reading.value;
    },
    isOverruled: (reading, objectId) => recordIn(reading)?.kept.includes(objectId) ?? wasReverted(reading),
    begin: { temporaryStep: { begins: id } },
    end: { temporaryStep: { ends: [id] } },
    ...keepRenewing(async () => source.renew?.(id)),
  };
}

/**
 * Returns the options with which a command's order for these objects outlasts the open temporary changes. If there are
 * options, the command must commit even an unchanged document, because the value that it has found may be temporary.
 */
export function keeping(
  { temporary = [] }: Pick<CibReading, 'temporary'>,
  ids: readonly string[],
): CommitRequestOptions | undefined {
  const keeps = ids.filter((id) => temporary.some(({ kept }) => !kept.includes(id)));
  return keeps.length === 0 ? undefined : { temporaryStep: { keeps } };
}

/** Returns the resource, if a restart sets this option too. */
export const keptByOption = ({ owner, kind, name }: OptionAddress): string[] =>
  kind === 'meta' && name === 'target-role' ? [owner] : [];

/** Returns the node, if a crash test sets this attribute too. */
export const keptByAttribute = ({ location: { scope, nodeId }, name }: AttributeChange): string[] =>
  scope === 'nodes' && nodeId !== undefined && name === 'standby' ? [nodeId] : [];

/** The same for a command that writes XML elements. `isWritten` selects them below `owner`. */
export function keptByElements(owner: RawElement, isWritten: (element: RawElement) => boolean): string[] {
  const name = owner.name === 'node' ? 'standby' : 'target-role';
  const pairs = owner.children
    .flatMap(({ children }) => children)
    .filter(({ attributes }) => attributes['name'] === name);
  const id = owner.attributes['id'];
  const own = id !== undefined && (owner.name === 'rsc_location' ? [owner] : pairs).some(isWritten) ? [id] : [];
  return [...own, ...owner.children.flatMap((child) => keptByElements(child, isWritten))];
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
