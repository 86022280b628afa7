/** Starts a measuring program inside a lab machine and sends it requests. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { productFile } from '../../io/system/product-files.ts';
import type { Machine } from './machine.ts';
import type { MeasuringQuery, ProbeEvent } from './measuring.ts';

export interface MeasuringChild {
  readonly ask: <Answer>(query: MeasuringQuery) => Promise<Answer>;
  readonly realTime: boolean;
  readonly stop: () => Promise<void>;
}

/**
 * Node.js flags for punctual measuring. V8's helper threads have normal priority, so under load the real-time thread
 * would wait for them in each garbage collection. Without them, a small young generation keeps collections short. The
 * optimizing compiler is off, because its pauses of 10 to 20 ms would look like outages.
 */
export const punctualNodeFlags: readonly string[] = ['--single-threaded', '--no-opt', '--max-semi-space-size=2'];

const parseMessage: JsonParser<ProbeEvent | { answer: unknown }> = jsonParser({
  type: 'object',
  properties: { event: { enum: ['ready', 'silent', 'answers'] } },
});

export async function startMeasuring(
  machine: Machine,
  program: 'lab-probe' | 'lab-observer',
  args: readonly string[],
  onEvent: (event: ProbeEvent) => void = () => {},
): Promise<MeasuringChild> {
  const script = productFile(`dist/bin/${program}.js`);
  const enter = ['--target', String(machine.pid), '--net', '--mount', '--pid', '--uts', '--ipc', '--'];
  const child = spawn('nsenter', [...enter, process.execPath, ...punctualNodeFlags, script, ...args], {
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  const waiting: Array<{ resolve: (answer: unknown) => void; reject: (error: Error) => void }> = [];
  let ended: Error | undefined;
  let errors = '';
  child.stderr.on('data', (chunk: Buffer) => {
    errors = (errors + chunk.toString()).slice(-4000);
  });
  const exited = new Promise<void>((resolve) =>
    child.on('close', (code) => {
      ended = new Error(`${program} ended (${code}): ${errors.trim()}`);
      for (const one of waiting) one.reject(ended);
      resolve();
    }),
  );
  let ready: (realTime: boolean) => void = () => {};
  const started = new Promise<boolean>((resolve, reject) => {
    ready = resolve;
    child.once('error', reject);
    void exited.then(() => reject(ended));
  });
  createInterface(child.stdout).on('line', (line) => {
    const parsed = parseMessage(line);
    if (!parsed.ok) throw new Error(`${program} sent a bad line: ${parsed.problem.reason}`);
    const message = parsed.value;
    if ('answer' in message) waiting.shift()?.resolve(message.answer);
    else if (message.event === 'ready') ready(message.realTime);
    else onEvent(message);
  });
  const realTime = await started;
  return {
    realTime,
    ask: <Answer>(query: MeasuringQuery) =>
      new Promise<Answer>((resolve, reject) => {
        if (ended !== undefined) return reject(ended);
        waiting.push({ resolve: (answer) => resolve(answer as Answer), reject });
        child.stdin.write(`${JSON.stringify(query)}\n`);
      }),
    stop: async () => {
      child.stdin.end();
      await exited;
    },
  };
}
