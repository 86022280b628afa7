/**
 * The rehearsal of a start (rehearsal.ts): it fills the time for which a daemon waits for its agent host, and one that has to
 * adopt in time goes on with it beside its work.
 */

import type { Configuration } from '../core/config/configuration.ts';
import { collectGarbage } from '../io/system/heap.ts';
import type { Log } from '../ports/log.ts';
import { rehearse } from './rehearsal.ts';

export interface Preparation {
  readonly done: Promise<void>;
  goOnBeside(): void;
}

const pauseBesideMs = 5;

/** Begins at once, in small pieces. */
export function prepare(configuration: Configuration, log: Log): Preparation {
  let isBeside = false;
  const pause = (): Promise<void> =>
    new Promise((resolve) => (isBeside ? setTimeout(resolve, pauseBesideMs) : setImmediate(resolve)));
  // Or the first full collection falls into the failback that follows a start. One that is at work has no time for it.
  const tidy = (): void => (isBeside ? undefined : collectGarbage());
  return {
    // Whatever goes wrong in a rehearsal must not end the play.
    done: rehearse(configuration, pause).then(tidy, (error) =>
      log.write('warning', { code: 'rehearsal-failed', fields: { error: String(error) } }),
    ),
    goOnBeside() {
      isBeside = true;
    },
  };
}
