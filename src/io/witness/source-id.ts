/** Derives the ID by which the nodes compare the sources of their votes (core/lease/source.ts). */
import { createHash } from 'node:crypto';

/** The ID is short, because every lease message has it twice. */
export const sourceId = (identity: string | Buffer): string =>
  createHash('sha256').update(identity).digest('hex').slice(0, 16);
