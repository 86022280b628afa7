/** Shows what the server has answered: a value, the output of a command, or a refusal with its advice. */
import type { ComponentChildren, JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { Answer, Refusal } from '../../protocol/web-api.ts';
import { PageContext } from '../data/context.ts';
import { type Reply, useReply } from '../data/request.ts';

export function RefusalText({ refusal }: { readonly refusal: Refusal }): JSX.Element {
  return (
    <p class="refusal">
      {refusal.text} <span class="muted">{refusal.advice}</span>
    </p>
  );
}

interface ReplyProps<Value> {
  readonly reply: Reply<Value> | undefined;
  readonly children: (value: Value) => ComponentChildren;
}

export function ReplyView<Value>({ reply, children }: ReplyProps<Value>): ComponentChildren {
  if (reply === undefined) return <p class="muted">Asking the cluster…</p>;
  return reply.ok ? children(reply.value) : <RefusalText refusal={reply.refusal} />;
}

/** Asks the server, and asks again when the cluster has changed. */
export function Asked<Value>({
  path,
  children,
}: { readonly path: string } & Omit<ReplyProps<Value>, 'reply'>): JSX.Element {
  const reply = useReply<Value>(path, useContext(PageContext).revision);
  return <ReplyView reply={reply}>{children}</ReplyView>;
}

/** Shows its content only to a visitor who may read details, and the reason to all others. */
export function Details({ children }: { readonly children: ComponentChildren }): ComponentChildren {
  const { session } = useContext(PageContext);
  if (session === undefined) return null;
  return session.noDetails === undefined ? children : <RefusalText refusal={session.noDetails} />;
}

export function CommandLine({ command }: { readonly command: string }): JSX.Element | null {
  return command === '' ? null : <code class="command">{command}</code>;
}

export function CommandOutput({ answer }: { readonly answer: Answer }): JSX.Element {
  return (
    <div class="output">
      <CommandLine command={answer.command} />
      {answer.lines.length > 0 && <pre>{answer.lines.join('\n')}</pre>}
    </div>
  );
}
