/** The two ends of the demo's web site: the server that the pair manages, and the client that keeps asking it. */
import { writeFileSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { hostname } from 'node:os';
import { askEveryMs } from './answer-log.ts';
import type { Answer } from './controls.ts';

/** Shorter than the second after which TCP repeats its first packet, so that a lost request stays unanswered. */
const timeoutMs = 900;

/** Answers every request with the node's name. The file appears once the server listens. */
export function runServer(address: string, pidFile: string): void {
  createServer((_request, response) => response.end(`${hostname()}\n`)).listen(80, address, () =>
    writeFileSync(pidFile, `${process.pid}\n`),
  );
}

/** Sends each result to the parent process, in the order of the requests. */
export function runClient(address: string): void {
  // A result cannot be sent once the demo has ended, which would otherwise print a stack trace.
  process.on('error', () => process.exit());
  let reported: Promise<unknown> = Promise.resolve();
  setInterval(() => {
    const answer = askOnce(address);
    reported = reported.then(async () => process.send?.(await answer));
  }, askEveryMs);
}

function askOnce(address: string): Promise<Answer> {
  const atMs = Date.now();
  const beganMs = performance.now();
  return new Promise((resolve) => {
    const request = get({ host: address, agent: false, timeout: timeoutMs }, (response) =>
      response.once('data', (chunk: Buffer) => {
        const delayMs = Math.round((performance.now() - beganMs) * 10) / 10;
        resolve({ atMs, node: chunk.toString().trim(), delayMs });
      }),
    );
    request.on('timeout', () => request.destroy());
    request.on('error', () => resolve({ atMs }));
    request.on('close', () => resolve({ atMs }));
  });
}
