/** The note with which a procedure tells each daemon what it is doing, so that its effects cause no mail. */
import type { FromSchema } from 'json-schema-to-ts';

export const workNoteSchema = {
  type: 'object',
  properties: {
    /** The words after `pairbeat`. */
    task: { type: 'string', maxLength: 60 },
    /** The node on which the command runs. It sends the mails. */
    owner: { type: 'string', maxLength: 255 },
    /** With `last`, the work is done as far as alerts go, because it stops the daemon for good. */
    phase: { enum: ['running', 'done', 'last', 'failed'] },
    /** The node that is about to leave the pair. */
    away: { type: 'string', maxLength: 255 },
    /** That node does not shut down, but is reset or fenced. */
    isReset: { type: 'boolean' },
    /** The title of the step that has failed. */
    step: { type: 'string' },
  },
  required: ['task', 'owner', 'phase'],
} as const;

export type WorkNote = FromSchema<typeof workNoteSchema>;

/** The command repeats its note to the peer, which believes it for four times as long. */
export const workRenewalMs: number = 15_000;
