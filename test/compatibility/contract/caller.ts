/** Carries out the steps of steps.ts on a host of the lab, and collects the facts of their answers. */
import { join } from 'node:path';
import { ask } from '../../../src/client/connection.ts';
import { eventually, expectTrue, waitTimeoutMs } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import type { ExecResult } from '../../../src/demo/lab/processes.ts';
import { type Fact, factsOf, fieldFacts, metricFacts } from './facts.ts';

export const webPassword = 'a password of the contract';

const firstPort = 9664;

/** Runs on the host, whose loopback the lab cannot reach. Of an event stream it reads only the head. */
const httpClient = `const { url, ...request } = JSON.parse(process.argv[1]);
const answer = await fetch(url, request);
const [type, cookie] = ['content-type', 'set-cookie'].map((name) => answer.headers.get(name)?.split(';')[0]);
const body = type === 'text/event-stream' ? '' : await answer.text();
process.stdout.write(JSON.stringify({ status: answer.status, type, cookie, body }), () => process.exit());`;

/** A story sends many plain requests, and this starts much faster than Node.js. */
const plainClient = `exec 3<>"/dev/tcp/$1/$2" && printf '%s HTTP/1.0\\r\\n\\r\\n' "$3" >&3 && cat <&3`;

interface HttpAnswer {
  readonly status: number;
  readonly type: string;
  readonly cookie?: string;
  readonly body: string;
}

export interface Answer {
  /** The exit code or the HTTP status. */
  readonly outcome: number;
  readonly body: string;
}

export class Caller {
  readonly facts = new Set<Fact>();
  readonly #host: Host;
  readonly #bin: string;
  /** The address of each running `pairbeat serve`, by its further arguments. */
  readonly #servers = new Map<string, string>();
  #session: Readonly<Record<string, string>> = {};

  constructor(host: Host, bin: string) {
    this.#host = host;
    this.#bin = bin;
  }

  /** The exit code or HTTP status is a fact of the pair's `state`. The fields of all states count together. */
  async perform(step: string, state: string): Promise<void> {
    const [first = '', ...rest] = step.split(' ');
    const add = (outcome: unknown, details: readonly Fact[]): void => {
      for (const fact of [...factsOf(step, [`${state}=${outcome}`]), ...details]) this.facts.add(fact);
    };
    if (first === 'verb') {
      const answer = await ask(
        this.#host.path('/run/heartbeat'),
        rest[0] as 'status',
        {},
        { timeoutMs: waitTimeoutMs },
      );
      add(answer.ok ? 'ok' : answer.problem.code, answer.ok ? fieldFacts(step, answer.value) : []);
    } else if (['GET', 'POST', 'DELETE'].includes(first)) {
      const { status, type, body } = await this.#request(first, rest[0]!);
      add(`${status},${type}`, type === 'application/json' ? jsonFacts(step, body) : metricFacts(step, body));
    } else {
      const { code, stdout } = await this.#run(step);
      add(code, step.endsWith('json') ? jsonFacts(step, stdout) : []);
    }
  }

  /** Returns the whole answer to a command line or to `GET PATH`. */
  async answer(request: string, serveOptions: readonly string[] = []): Promise<Answer> {
    if (request.startsWith('GET ')) {
      const address = await this.#serve(serveOptions);
      const send = () => this.#host.exec(['bash', '-c', plainClient, 'get', ...address.split(':'), request]);
      const isAnswer = ({ stdout }: ExecResult): boolean => stdout.startsWith('HTTP/');
      const { stdout } = await eventually(`${request} is answered`, send, isAnswer, undefined, 300);
      return { outcome: Number(stdout.split(' ')[1]), body: stdout.slice(stdout.indexOf('\r\n\r\n') + 4) };
    }
    const { code, stdout } = await this.#run(request);
    return { outcome: code ?? -1, body: stdout };
  }

  /** Runs a command of the story itself. */
  async must(line: string): Promise<void> {
    const { code, stdout, stderr } = await this.#run(line);
    expectTrue(code === 0, `"${line}" succeeds`, code, stdout, stderr);
  }

  /** The stack of `crm undo` goes into the state directory, because the hosts share the machine's home directories. */
  #run(line: string): Promise<ExecResult> {
    const [program = '', ...words] = line.split(' ');
    const argv = ['env', 'XDG_STATE_HOME=/var/lib/heartbeat/operator', ...this.#argv(program, ...words)];
    return this.#host.exec(argv, { input: `${webPassword}\n`, timeoutMs: waitTimeoutMs });
  }

  /** `POST /api/session` signs in, and later requests belong to that session. Other requests have an empty body. */
  async #request(method: string, path: string): Promise<HttpAnswer> {
    const origin = `http://${await this.#serve([])}`;
    const signsIn = method === 'POST' && path === '/api/session';
    const body = method === 'GET' ? undefined : JSON.stringify(signsIn ? { user: 'ada', password: webPassword } : {});
    const request = JSON.stringify({
      method,
      url: origin + path,
      body,
      headers: { 'content-type': 'application/json', origin, ...this.#session },
    });
    const send = () => this.#host.exec([process.execPath, '--input-type=module', '-e', httpClient, request]);
    const answer: HttpAnswer = JSON.parse((await eventually(`${path} answers`, send, ({ code }) => code === 0)).stdout);
    if (signsIn)
      this.#session = { cookie: answer.cookie ?? '', 'x-pairbeat-token': JSON.parse(answer.body).user?.token };
    return answer;
  }

  async #serve(options: readonly string[]): Promise<string> {
    const known = this.#servers.get(options.join(' '));
    if (known !== undefined) return known;
    const address = `127.0.0.1:${firstPort + this.#servers.size}`;
    this.#servers.set(options.join(' '), address);
    await this.#host.spawn(this.#argv('pairbeat', 'serve', '--listen', address, ...options));
    return address;
  }

  #argv(program: string, ...words: string[]): string[] {
    return [process.execPath, join(this.#bin, `${program}.js`), ...words];
  }
}

/** The code of a problem is a fact too, because scripts test for it. */
function jsonFacts(step: string, text: string): Fact[] {
  let answer: { readonly problem?: { readonly code?: string } };
  try {
    answer = JSON.parse(text);
  } catch {
    return [];
  }
  const code = answer.problem?.code;
  return [...fieldFacts(step, answer), ...factsOf(step, code === undefined ? [] : [`problem=${code}`])];
}
