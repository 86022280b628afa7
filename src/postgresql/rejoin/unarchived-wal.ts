/** The two steps with which a rejoin keeps the archive complete. Their failure does not hold the rejoin up. */

import { Copies, requireRoom } from '../server/archive/copies.ts';
import { isSegment, readQueue, writeQueue } from '../server/archive/queue.ts';
import { filesWith } from '../server/archive/status-files.ts';
import { attempt } from '../server/outcome.ts';
import { archivesOnlyAsPrimary, readBacklog } from './archive-backlog.ts';
import type { RejoinContext } from './context.ts';

async function step({ installation, server, signal }: RejoinContext, work: () => Promise<void>): Promise<void> {
  const done = await attempt(() => (archivesOnlyAsPrimary(installation) ? work() : undefined));
  signal.throwIfAborted();
  if (!done.ok)
    server.options.log('warning', `The rejoin could not look after the unarchived WAL. ${done.problem.message}`);
}

/** Saves what a former primary has not archived and the new one lacks, before anything removes it. */
export function saveUnarchived(context: RejoinContext): Promise<void> {
  const { installation, server, primary, signal } = context;
  return step(context, async () => {
    const own = filesWith(installation, 'ready');
    const { from } = readQueue(installation);
    if (own.length === 0 || from !== undefined) return;
    const { queue, ready } = await readBacklog(primary);
    const copies = new Copies(server.options, 'queued', signal);
    const [waiting, saved] = [new Set(queue.waiting), copies.names()];
    for (const name of own.filter((file) => waiting.has(file) && !ready.has(file) && !saved.has(file))) {
      requireRoom(server.options);
      await copies.add(name);
    }
    const oldest = own.find(isSegment);
    if (oldest !== undefined) await new Copies(server.options, 'interrupted', signal).add(oldest);
  });
}

/** A replica must have the queue before it can be promoted. */
export function adoptQueue(context: RejoinContext): Promise<void> {
  return step(context, async () => writeQueue(context.installation, (await readBacklog(context.primary)).queue));
}
