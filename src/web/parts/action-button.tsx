/** A button that opens the preview of an action. Visitors who cannot run actions do not see it. */
import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { PageContext, type ProposedAction } from '../data/context.ts';

export function ActionButton({ label, ...proposed }: ProposedAction & { readonly label: string }): JSX.Element | null {
  const { session, isStale, propose } = useContext(PageContext);
  if (session === undefined || session.noActions !== undefined) return null;
  return (
    <button type="button" disabled={isStale} aria-haspopup="dialog" onClick={() => propose(proposed)}>
      {label}…
    </button>
  );
}
