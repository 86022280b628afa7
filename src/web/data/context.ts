/** What every panel of the page needs: the visitor's rights, and the means to open the dialog of an action. */
import { createContext } from 'preact';
import type { Action, PageSession } from '../../protocol/web-api.ts';

export interface ProposedAction {
  readonly title: string;
  readonly action: Action;
}

export interface PageContextValue {
  /** Absent until the server has answered. */
  readonly session: PageSession | undefined;
  /** Changes when the answers of the server may have changed. */
  readonly revision: string;
  readonly isStale: boolean;
  propose(proposed: ProposedAction): void;
}

export const PageContext = createContext<PageContextValue>({
  session: undefined,
  revision: '',
  isStale: false,
  propose: () => undefined,
});
