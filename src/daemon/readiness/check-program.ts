/**
 * Runs the program `readiness-check`. The agent host starts it as a hook, which that of an earlier release can do too.
 * If the program leaves a resident process, that one gets the later requests.
 */
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { createConnection, type Socket } from 'node:net';
import { join } from 'node:path';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { lineReader } from '../../io/agent-host/host-messages.ts';
import { readPlainFile, replacePlainFile } from '../../io/files/plain-file.ts';
import { productFile } from '../../io/system/product-files.ts';
import { type AgentHost, type HookOutcome, readinessQueue } from '../../ports/agents.ts';
import type { CheckOutcomes, CheckRequest, FromResident } from '../../protocol/readiness.ts';

interface Resident {
  readonly pid: number;
  readonly socket: Socket;
}

const timeoutMs = 40_000;
const resultBytesMax = 8 << 20;
const parseResult: JsonParser<{ readonly outcomes: CheckOutcomes; readonly residentPid?: number }> = jsonParser({
  type: 'object',
  required: ['outcomes'],
  properties: { outcomes: { type: 'object' }, residentPid: { type: 'integer', minimum: 2 } },
});
const parseFromResident: JsonParser<FromResident> = jsonParser({ type: 'object', required: ['type'] });

export class CheckProgram {
  readonly #host: Pick<AgentHost, 'runHook'>;
  /** The program replaces the request in this file by its result. That of the previous daemon may still be running. */
  readonly #file: string;
  readonly #filesChanged: () => void;
  #resident: Resident | undefined;
  #answer: ((outcomes: CheckOutcomes | undefined) => void) | undefined;

  constructor(host: Pick<AgentHost, 'runHook'>, runDir: string, filesChanged: () => void) {
    this.#host = host;
    this.#file = join(runDir, `readiness-${randomUUID()}`);
    this.#filesChanged = filesChanged;
  }

  /** Takes one request at a time. It throws if there is no result. */
  async run(request: CheckRequest): Promise<CheckOutcomes> {
    return (this.#resident && (await this.#ask(this.#resident, request))) ?? this.#start(request);
  }

  /** Ends the resident process. */
  close(): void {
    this.#resident?.socket.destroy();
    this.#resident = undefined;
  }

  async #start(request: CheckRequest): Promise<CheckOutcomes> {
    const residentSocket = `${this.#file}.sock`;
    rmSync(residentSocket, { force: true });
    replacePlainFile(this.#file, JSON.stringify({ ...request, residentSocket }), 0o600);
    const args = [productFile('dist/bin/readiness-check.cjs'), this.#file];
    const call = { file: process.execPath, args, environment: {}, timeoutMs };
    const outcome = await new Promise<HookOutcome | undefined>((resolve) =>
      this.#host.runHook({ ...call, queue: readinessQueue, isQuiet: true }, resolve),
    );
    const result = parseResult(readPlainFile(this.#file, resultBytesMax)?.toString() ?? '');
    rmSync(this.#file, { force: true });
    if (!result.ok) throw new Error(outcome?.said ?? outcome?.how ?? 'the agent host was lost');
    const { outcomes, residentPid } = result.value;
    if (residentPid !== undefined) this.#resident = { pid: residentPid, socket: this.#connect(residentSocket) };
    return outcomes;
  }

  #connect(path: string): Socket {
    const socket = createConnection({ path }).setEncoding('utf8').unref();
    const read = lineReader(parseFromResident, (message) => {
      if (message.type === 'changed') return this.#filesChanged();
      this.#answer?.(message.outcomes);
      if (message.isLast) this.close();
    });
    socket.on('data', (chunk: string) => void (read(chunk) || socket.destroy()));
    socket.on('error', () => undefined);
    return socket.once('close', () => {
      if (this.#resident?.socket !== socket) return;
      this.#resident = undefined;
      this.#answer?.(undefined);
    });
  }

  /** Returns undefined if the process has ended. */
  #ask({ pid, socket }: Resident, request: CheckRequest): Promise<CheckOutcomes | undefined> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        // A process that waits for a file server does not notice the end of its connection.
        if (!socket.destroyed) killGroup(pid);
        this.close();
        reject(new Error(`timed out after ${timeoutMs} ms and was killed`));
      }, timeoutMs).unref();
      this.#answer = (outcomes) => {
        clearTimeout(timer);
        resolve(outcomes);
      };
      socket.write(`${JSON.stringify(request)}\n`);
    });
  }
}

function killGroup(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {
    // It has just ended.
  }
}
