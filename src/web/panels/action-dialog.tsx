/** Shows the preview and the equivalent command of an action, and runs it only when the user confirms. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Answer, Preview } from '../../protocol/web-api.ts';
import type { ProposedAction } from '../data/context.ts';
import { type Reply, request } from '../data/request.ts';
import { CommandOutput, ReplyView } from '../parts/answer.tsx';
import { Dialog } from '../parts/dialog.tsx';
import { State } from '../parts/state.tsx';

interface Props extends ProposedAction {
  readonly token: string | undefined;
  readonly onClose: () => void;
}

export function ActionDialog({ title, action, token, onClose }: Props): JSX.Element {
  const [preview, setPreview] = useState<Reply<Preview>>();
  const [result, setResult] = useState<Reply<Answer> | 'running'>();
  useEffect(() => {
    void request<Preview>('api/preview', { method: 'POST', body: action, token }).then(setPreview);
  }, [action, token]);
  const run = async (digest: string): Promise<void> => {
    setResult('running');
    setResult(await request<Answer>('api/run', { method: 'POST', body: { action, digest }, token }));
  };
  const digest = result === undefined && preview?.ok === true ? preview.value.digest : undefined;
  const isOver = typeof result === 'object';
  return (
    <Dialog title={title} onClose={onClose}>
      <div aria-live="polite">
        {digest !== undefined && <p class="muted">This is a preview. Nothing has been changed yet.</p>}
        {result === 'running' && <State tone="busy" text="The command is running…" />}
        {isOver && (
          <State tone={result.ok ? 'good' : 'bad'} text={result.ok ? 'Done' : 'The command did not succeed'} />
        )}
        <ReplyView reply={isOver ? result : preview}>{(answer) => <CommandOutput answer={answer} />}</ReplyView>
      </div>
      <div class="tools end">
        <button type="button" onClick={onClose}>
          {result === undefined ? 'Cancel' : 'Close'}
        </button>
        {digest !== undefined && (
          <button type="button" class="primary" onClick={() => run(digest)}>
            Run this command
          </button>
        )}
      </div>
    </Dialog>
  );
}
