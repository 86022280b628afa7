/** A mail server and a webhook on the lab's client, and the counting of the mails that a command causes. */
import assert from 'node:assert/strict';
import { createServer as createWebServer } from 'node:http';
import { createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Alert } from '../../../src/protocol/alerts.ts';
import { clientAddress } from '../hosts/network.ts';
import { until } from '../units/pair.ts';

export interface Sink {
  /** The subjects without `[pairbeat] `, and the webhook's alerts. A test may empty them. */
  readonly subjects: string[];
  readonly alerts: Alert[];
  /** The operands of `pairbeat add alert`. */
  readonly mail: readonly string[];
  readonly webhook: string;
}

/** A verdict that is still due after a command arrives within this time. */
export const afterWorkMs = 50_000;

function subjectOf(mail: string): string {
  const folded = /^Subject: (.*(?:\n[ \t].*)*)/m.exec(mail)?.[1] ?? '';
  return folded
    .replace(/\?=\s+=\?UTF-8\?Q\?/g, '')
    .replace(/=\?UTF-8\?Q\?(.*)\?=/, (_, words: string) =>
      decodeURIComponent(words.replaceAll('_', ' ').replaceAll('=', '%')),
    )
    .replace(/\s+/g, ' ')
    .replace('[pairbeat] ', '');
}

function serveMail(socket: Socket, subjects: string[]): void {
  let mail: string | undefined;
  socket.on('error', () => {}).write('220 sink\r\n');
  createInterface({ input: socket, crlfDelay: Infinity })
    .on('error', () => {})
    .on('line', (line) => {
      if (mail !== undefined && line !== '.') {
        mail += `${line}\n`;
        return;
      }
      if (mail !== undefined) subjects.push(subjectOf(mail));
      mail = line === 'DATA' ? '' : undefined;
      socket.write(line === 'DATA' ? '354 go on\r\n' : line === 'QUIT' ? '221 bye\r\n' : '250 ok\r\n');
    });
}

export function startSink(): Sink {
  const sink: Sink = {
    subjects: [],
    alerts: [],
    mail: ['ops@example.com', '--smtp', `${clientAddress}:2525`, '--smtp-tls', 'opportunistic'],
    webhook: `http://${clientAddress}:8025/hook`,
  };
  createServer((socket) => serveMail(socket, sink.subjects))
    .listen(2525, clientAddress)
    .unref();
  createWebServer((request, response) =>
    text(request).then(
      (body) => response.end(String(sink.alerts.push(JSON.parse(body).alert))),
      () => response.destroy(),
    ),
  )
    .listen(8025, clientAddress)
    .unref();
  return sink;
}

export const untilMail = (sink: Sink, subject: RegExp): Promise<unknown> =>
  until(`a mail matches ${subject}`, () => sink.subjects.some((one) => subject.test(one)));

/** Returns and prints the subjects of the mails from the begin of `act` until `waitMs` after its end. */
export async function mailsOf(sink: Sink, act: () => Promise<unknown>, waitMs = afterWorkMs): Promise<string[]> {
  sink.subjects.length = 0;
  sink.alerts.length = 0;
  try {
    await act();
    await sleep(waitMs);
    return [...sink.subjects];
  } finally {
    const events = sink.alerts.map(({ planned = 'unplanned', text }) => `webhook (${planned}): ${text.slice(0, 200)}`);
    console.log([...sink.subjects.map((subject) => `mail: ${subject}`), ...events].join('\n'));
  }
}

/** Requires the two mails of a task. A task that may have no visible effect may also send none. */
export function assertOneEvent(subjects: readonly string[], task: string, node: string, mayBeSilent = false): void {
  if (mayBeSilent && subjects.length === 0) return;
  assert.deepEqual(
    subjects.map((subject) => subject.replace(/(has begun|has finished).*/, '$1')),
    [`PLANNED ${node}: "pairbeat ${task}" has begun`, `OK ${node}: "pairbeat ${task}" has finished`],
  );
}
