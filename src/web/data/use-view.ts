/**
 * Follows the server's stream of views. The server sends one at least every second, so a longer silence means that
 * the page may show a state that is no longer true.
 */
import { useEffect, useState } from 'preact/hooks';
import type { PageView } from '../../protocol/web-api.ts';

export interface LiveView {
  /** Absent until the first one has arrived. */
  readonly view?: PageView;
  /** When it arrived, by `performance.now()`. */
  readonly receivedMs: number;
  /** Whether the server has fallen silent. */
  readonly isStale: boolean;
}

const staleAfterMs = 2500;
/** A connection that has died without a word stays open for minutes, so a silent one is replaced. */
const reconnectAfterMs = 4000;

/** A stream has the rights of the session with which it was opened, so another `token` opens a new one. */
export function useView(token: string | undefined): LiveView {
  const [live, setLive] = useState<LiveView>({ receivedMs: 0, isStale: false });
  useEffect(() => {
    let source: EventSource | undefined;
    let timers: number[] = [];
    const awaitNext = (): void => {
      timers.forEach(clearTimeout);
      timers = [
        window.setTimeout(() => setLive((last) => ({ ...last, isStale: true })), staleAfterMs),
        window.setTimeout(connect, reconnectAfterMs),
      ];
    };
    const connect = (): void => {
      source?.close();
      source = new EventSource('api/events');
      source.addEventListener('view', ({ data }) => {
        setLive({ view: JSON.parse(data), receivedMs: performance.now(), isStale: false });
        awaitNext();
      });
      awaitNext();
    };
    connect();
    return () => {
      timers.forEach(clearTimeout);
      source?.close();
    };
  }, [token]);
  return live;
}
