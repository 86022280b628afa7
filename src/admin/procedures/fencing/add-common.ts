/** What `pairbeat add fencing` does alike for its own kinds of device and for a stock agent. */
import type { Notes } from '../runner/task.ts';
import { fencingMsNote } from './reset-test.ts';

export const addingTexts: Readonly<Record<'question' | 'undoneText', string>> = {
  question: 'Add the fence devices?',
  undoneText: 'The fencing configuration is as it was before. Services that were moved stay where they are.',
};

/** The node that should lose a split must wait until its peer has fenced it. That takes three requests, and the power-off itself. */
export function delaySeconds(targets: readonly { readonly queryMs: number }[], notes: Notes): number {
  const estimatesMs = targets.map(({ queryMs }) => 3 * queryMs + 4000);
  return Math.ceil(Math.max(...estimatesMs, 2 * Number(notes.get(fencingMsNote) ?? 0)) / 1000);
}
