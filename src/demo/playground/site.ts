/** The two ends of the demo's web site: the server that the pair manages, and the client that keeps asking it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { hostname } from 'node:os';
import { askEveryMs } from './answer-log.ts';
import type { Answer } from './controls.ts';

/** Shorter than the second after which TCP repeats its first packet, so that a lost request stays unanswered. */
const timeoutMs = 900;

/** Returns the port of the file's line `listen PORT`. If the file has an error, this reports it and ends the process. */
export function configuredPort(file: string): number {
  let error: string;
  try {
    const [name, ...values] = readFileSync(file, 'utf8').trim().split(/\s+/);
    const port = Number(values.join(' '));
    if (name === 'listen' && Number.isInteger(port) && port > 0 && port < 65_536) return port;
    error = name === 'listen' ? 'invalid port' : `unknown directive "${name}"`;
  } catch (cause) {
    error = `error ${(cause as NodeJS.ErrnoException).code}`;
  }
  process.stderr.write(`${error} in ${file}\n`);
  return process.exit(1);
}

/** Answers every request with the node's name. The PID file appears once the server listens. */
export function runServer(file: string, pidFile: string): void {
  createServer((_request, response) => response.end(`${hostname()}\n`)).listen(configuredPort(file), '0.0.0.0', () =>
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
