/** The corner of the page that signs a user in and out, or says why actions are not available. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageSession, Refusal } from '../../protocol/web-api.ts';
import { request } from '../data/request.ts';
import { RefusalText } from '../parts/answer.tsx';
import { Dialog } from '../parts/dialog.tsx';

interface Props {
  readonly session: PageSession;
  /** Called after a sign-in or a sign-out. */
  readonly onChange: () => void;
}

export function Account({ session: { user, noSignIn, noActions }, onChange }: Props): JSX.Element {
  const [dialog, setDialog] = useState<'sign-in' | 'read-only'>();
  const close = (): void => setDialog(undefined);
  const signOut = (): Promise<void> =>
    request('api/session', { method: 'DELETE', body: {}, token: user?.token }).then(onChange);
  const signedIn = (): void => {
    close();
    onChange();
  };
  return (
    <div class="tools">
      {noActions && (
        <button type="button" class="quiet" aria-haspopup="dialog" onClick={() => setDialog('read-only')}>
          Read-only
        </button>
      )}
      {user && <span class="muted">{user.name}</span>}
      {noSignIn === undefined && (
        <button type="button" onClick={user ? signOut : () => setDialog('sign-in')}>
          {user ? 'Sign out' : 'Sign in'}
        </button>
      )}
      {dialog === 'sign-in' && <SignInDialog onClose={close} onSignedIn={signedIn} />}
      {dialog === 'read-only' && noActions && (
        <Dialog title="This page changes nothing" onClose={close}>
          <RefusalText refusal={noActions} />
          {noSignIn && noSignIn.code !== noActions.code && <RefusalText refusal={noSignIn} />}
          <div class="tools end">
            <button type="button" onClick={close}>
              Close
            </button>
          </div>
        </Dialog>
      )}
    </div>
  );
}

function SignInDialog({
  onClose,
  onSignedIn,
}: {
  readonly onClose: () => void;
  readonly onSignedIn: () => void;
}): JSX.Element {
  const [refusal, setRefusal] = useState<Refusal>();
  const signIn = async (form: HTMLFormElement): Promise<void> => {
    const reply = await request('api/session', { method: 'POST', body: Object.fromEntries(new FormData(form)) });
    if (reply.ok) onSignedIn();
    else setRefusal(reply.refusal);
  };
  return (
    <Dialog title="Sign in" onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void signIn(event.currentTarget);
        }}
      >
        <label>
          User <input name="user" autocomplete="username" autocapitalize="none" required />
        </label>
        <label>
          Password <input name="password" type="password" autocomplete="current-password" required />
        </label>
        <div role="alert">{refusal && <RefusalText refusal={refusal} />}</div>
        <div class="tools end">
          <button type="button" onClick={onClose}>
            Cancel
          </button>
          <button type="submit" class="primary">
            Sign in
          </button>
        </div>
      </form>
    </Dialog>
  );
}
