/**
 * Carries the steps of `pairbeat init` as lines of JSON over a pair of streams. The host greets first, and answers the
 * requests in order. Both ends send empty lines, because a machine that loses power closes no connection.
 */
import type { Readable, Writable } from 'node:stream';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result } from '../../../core/base/result.ts';
import { productVersion } from '../../../daemon/version.ts';
import type { Host } from './host.ts';

export interface Streams {
  readonly input: Readable;
  readonly output: Writable;
}

export interface RemoteHost {
  readonly steps: Host;
  readonly version: string;
  /** Ends the requests, and waits until the host has finished its undo or is lost. */
  close(): Promise<void>;
}

const greeting = 'pairbeat-init-1 ';
const lineLengthMax = 8 << 20;
const keepaliveMs = 2000;
const missedKeepalivesMax = 15;

const parseRequest: JsonParser<{ readonly step: keyof Host; readonly request: never }> = jsonParser({
  type: 'object',
  required: ['step'],
  properties: { step: { type: 'string' } },
});

const parseAnswer: JsonParser<Result<never>> = jsonParser({
  type: 'object',
  required: ['ok'],
  anyOf: [
    { properties: { ok: { const: true } } },
    { required: ['problem'], properties: { problem: { type: 'object', required: ['code', 'fields'] } } },
  ],
});

/** Resolves when the input has ended. */
function readLines({ input, output }: Streams, receive: (line: string) => void): Promise<void> {
  let rest = '';
  output.on('error', () => {});
  input.setEncoding('utf8').on('data', (text: string) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    if (rest.length > lineLengthMax) input.destroy();
    for (const line of lines) if (line !== '') receive(line);
  });
  return new Promise((resolve) => {
    for (const event of ['end', 'close', 'error']) input.on(event, () => resolve());
  });
}

function send({ output }: Streams, line: string): void {
  if (output.writable) output.write(`${line}\n`);
}

/** Ticks are counted instead of time, so that a stall of this process does not look like silence. */
function keepAlive(streams: Streams): () => void {
  let missed = 0;
  streams.input.on('data', () => {
    missed = 0;
  });
  const timer = setInterval(() => {
    missed += 1;
    if (missed > missedKeepalivesMax) streams.input.destroy();
    send(streams, '');
  }, keepaliveMs);
  return () => clearInterval(timer);
}

async function perform(steps: Host, line: string): Promise<Result<unknown>> {
  const parsed = parseRequest(line);
  if (!parsed.ok || !Object.hasOwn(steps, parsed.value.step))
    return failure('init-step-failed', { reason: 'The request is not known' });
  try {
    return await steps[parsed.value.step](parsed.value.request);
  } catch (error) {
    return failure('init-step-failed', { reason: error instanceof Error ? error.message : String(error) });
  }
}

/** Answers requests until the input ends, and then closes the host. */
export async function serveHost<End>(
  host: { readonly steps: Host; close(): Promise<End> },
  streams: Streams,
): Promise<End> {
  let queue = Promise.resolve();
  const ended = readLines(streams, (line) => {
    queue = queue.then(async () => send(streams, JSON.stringify(await perform(host.steps, line))));
  });
  // A login script may have printed an unfinished line.
  send(streams, `\n${greeting}${productVersion}`);
  const stopKeepalives = keepAlive(streams);
  await ended;
  await queue;
  return host.close().finally(stopKeepalives);
}

/** Resolves to undefined if the input ends without a greeting. Nothing is sent before that, because sudo may be reading. */
export function openHost(streams: Streams): Promise<RemoteHost | undefined> {
  const lost = failure('init-connection-lost');
  const waiting: ((answer: Result<never>) => void)[] = [];
  let stopKeepalives: (() => void) | undefined;
  let isOpen = true;
  const remote =
    (step: keyof Host) =>
    async (request: unknown): Promise<Result<never>> => {
      if (!isOpen) return lost;
      return new Promise((resolve) => {
        waiting.push(resolve);
        send(streams, JSON.stringify({ step, request }));
      });
    };
  const steps: Host = {
    networks: remote('networks'),
    lock: remote('lock'),
    survey: remote('survey'),
    findServices: remote('findServices'),
    findBlocks: remote('findBlocks'),
    checkAddress: remote('checkAddress'),
    testLinks: remote('testLinks'),
    begin: remote('begin'),
    openFirewall: remote('openFirewall'),
    writeFiles: remote('writeFiles'),
    releaseUnits: remote('releaseUnits'),
    start: remote('start'),
    checkUnits: remote('checkUnits'),
    witness: remote('witness'),
    replace: remote('replace'),
    keep: remote('keep'),
    stop: remote('stop'),
    restore: remote('restore'),
  };
  return new Promise((resolve) => {
    const close = (): Promise<void> => {
      streams.output.end();
      return ended;
    };
    const ended = readLines(streams, (line) => {
      if (stopKeepalives !== undefined) {
        const answer = parseAnswer(line);
        if (answer.ok) waiting.shift()?.(answer.value);
        else streams.input.destroy();
      } else if (line.startsWith(greeting)) {
        stopKeepalives = keepAlive(streams);
        resolve({ steps, version: line.slice(greeting.length), close });
      }
    }).then(() => {
      isOpen = false;
      stopKeepalives?.();
      streams.output.end();
      for (const answer of waiting.splice(0)) answer(lost);
      resolve(undefined);
    });
  });
}
