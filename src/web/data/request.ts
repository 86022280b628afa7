/** Sends the page's requests to `pairbeat serve`. protocol/web-api.ts lists them, and the type of each answer. */
import { useEffect, useState } from 'preact/hooks';
import { type Refusal, tokenHeader } from '../../protocol/web-api.ts';

export type Reply<Value> =
  { readonly ok: true; readonly value: Value } | { readonly ok: false; readonly refusal: Refusal };

export interface Change {
  readonly method: 'POST' | 'DELETE';
  readonly body: object;
  /** The token of the session, which shows that the request comes from this page. */
  readonly token?: string | undefined;
}

const noAnswer: Refusal = {
  code: 'no-answer',
  text: 'The server did not answer.',
  advice: 'Check that "pairbeat serve" runs. If you have sent an action, check the state before you repeat it.',
};

/** Longer than the server lets a command run. */
const timeoutMs = 180_000;

/** Reads `path`, or sends the change to it. It never rejects. */
export async function request<Value>(path: string, change?: Change): Promise<Reply<Value>> {
  const options = change && {
    method: change.method,
    headers: { 'content-type': 'application/json', [tokenHeader]: change.token ?? '' },
    body: JSON.stringify(change.body),
  };
  try {
    const response = await fetch(path, { ...options, signal: AbortSignal.timeout(timeoutMs) });
    const body = await response.json();
    return response.ok ? { ok: true, value: body } : { ok: false, refusal: { ...noAnswer, ...body } };
  } catch {
    return { ok: false, refusal: noAnswer };
  }
}

/**
 * Returns the answer to `path`, or undefined while there is none. A new `revision` asks again, and the former answer
 * stays until the new one has arrived. Only one request is open at a time, however often the revision changes.
 */
export function useReply<Value>(path: string, revision = ''): Reply<Value> | undefined {
  const [last, setLast] = useState<{ path: string; revision: string; reply: Reply<Value> }>();
  const isDue = last?.path !== path || last.revision !== revision;
  useEffect(() => {
    if (!isDue) return;
    let isWanted = true;
    void request<Value>(path).then((reply) => isWanted && setLast({ path, revision, reply }));
    return () => {
      isWanted = false;
    };
  }, [path, isDue, last]);
  return last?.path === path ? last.reply : undefined;
}

export const withQuery = (path: string, query: Record<string, string>): string =>
  `${path}?${new URLSearchParams(query)}`;
