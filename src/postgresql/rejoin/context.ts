/** What the steps of one attempt to rejoin share. */

import { shutDownFast } from '../server/fast-shutdown.ts';
import { ServerError, unwrap } from '../server/outcome.ts';
import type { LocalServer } from '../server/server.ts';
import type { Installation } from '../server/types.ts';
import type { Primary, PrimaryFacts } from './primary.ts';
import type { RejoinRequest } from './types.ts';

export interface RejoinContext extends RejoinRequest {
  readonly server: LocalServer;
  readonly installation: Installation;
  readonly primary: Primary;
  readonly facts: PrimaryFacts;
}

export async function askToChange(context: RejoinContext, method: 'rewind' | 'copy'): Promise<void> {
  if (!(await context.beforeChange(method)))
    throw new ServerError('wrong-role', `The ${method} of ${context.installation.pgdata} is not permitted at present.`);
  context.signal.throwIfAborted();
}

/** Reports the percentage in the output of `--progress`. */
export function reportProgress(context: RejoinContext, phase: 'rewinding' | 'copying', output: string): void {
  const percent = [...output.matchAll(/\((\d+)%\)/g)].at(-1)?.[1];
  if (percent !== undefined) context.onProgress({ phase, percent: Number(percent) });
}

/** Waits long for a clean shutdown, which pg_rewind needs, but returns at once after an abort. */
export async function stopStandby({ server, signal }: RejoinContext): Promise<void> {
  await shutDownFast(server.options, 300_000, { abort: signal });
  unwrap(await server.stop({ fastMs: 0 }));
}
