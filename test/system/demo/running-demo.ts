/** Runs `pairbeat demo` as its users do: from a copy of the packed files, without root, and through its HTTP interface. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { eventually } from '../../../src/demo/lab/expect.ts';
import type { DemoStart } from '../../../src/protocol/demo.ts';
import {
  type Action,
  type PageSession,
  type PageView,
  type Preview,
  tokenHeader,
} from '../../../src/protocol/web-api.ts';

const root = join(import.meta.dirname, '../../..');
const nobody = 65_534;

/** The spawn options that drop root's rights. */
export const ordinaryUser = process.getuid?.() === 0 ? { uid: nobody, gid: nobody } : {};

export class Installation {
  readonly folder = mkdtempSync(join(tmpdir(), 'pairbeat-installed-'));
  /** The user's home, working and temporary directory. */
  readonly home = join(this.folder, 'home');
  private readonly children: ChildProcess[] = [];

  constructor() {
    const { files } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { files: string[] };
    for (const path of ['package.json', ...files.filter((name) => /^(dist|ha\.d)/.test(name) && name !== 'dist/man')])
      cpSync(join(root, path), join(this.folder, path), { recursive: true, filter: (name) => !name.endsWith('.map') });
    chmodSync(this.folder, 0o755);
    mkdirSync(this.home);
    // Without the sticky bit, which /tmp has too, the nodes would refuse to run their tests in `ready.d`.
    chmodSync(this.home, 0o1777);
  }

  /** Starts the command in a process group of its own, as a shell does. */
  spawn(args: readonly string[], environment: Readonly<Record<string, string>> = {}): ChildProcess {
    const child = spawn(process.execPath, [join(this.folder, 'dist/bin/pairbeat.js'), ...args], {
      ...ordinaryUser,
      cwd: this.home,
      env: { PATH: '/usr/bin:/bin', HOME: this.home, TMPDIR: this.home, ...environment },
      stdio: ['ignore', 'pipe', 'inherit'],
      detached: true,
    });
    this.children.push(child);
    return child;
  }

  /** Plays the story to its end. */
  async play(
    args: readonly string[],
    environment?: Readonly<Record<string, string>>,
  ): Promise<{ readonly code: number | null; readonly output: string }> {
    const child = this.spawn(['demo', ...args], environment);
    const [output, [code]] = await Promise.all([text(child.stdout!), once(child, 'exit')]);
    return { code, output };
  }

  async startWeb(args: readonly string[], environment?: Readonly<Record<string, string>>): Promise<RunningDemo> {
    const child = this.spawn(['demo', '--web', '--json', ...args], environment);
    let output = '';
    for await (const chunk of child.stdout!.iterator({ destroyOnReturn: false })) {
      output += chunk;
      if (output.endsWith('\n}\n')) break;
    }
    if (!output.includes('"url"')) throw new Error(`the demo did not start: ${output}`);
    return new RunningDemo(child, JSON.parse(output) as DemoStart);
  }

  /** Returns the files that were left in the home directory, and the processes of this installation. */
  leftovers(): string[] {
    const commandLineOf = (pid: string): string => {
      try {
        return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
      } catch {
        return '';
      }
    };
    const processes = readdirSync('/proc')
      .filter((pid) => /^\d+$/.test(pid))
      .map(commandLineOf);
    return [...readdirSync(this.home), ...processes.filter((line) => line.includes(this.folder))];
  }

  remove(): void {
    for (const child of this.children) child.kill('SIGKILL');
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

export class RunningDemo {
  readonly child: ChildProcess;
  readonly start: DemoStart;

  constructor(child: ChildProcess, start: DemoStart) {
    this.child = child;
    this.start = start;
  }

  async view(): Promise<PageView> {
    const response = await fetch(`${this.start.url}api/events`);
    let text = '';
    for await (const chunk of response.body!.pipeThrough(new TextDecoderStream())) {
      text += chunk;
      const data = /^data: (.*)\n/m.exec(text)?.[1];
      if (data !== undefined) return JSON.parse(data) as PageView;
    }
    throw new Error(`the stream has ended: ${text}`);
  }

  /** Waits until the client's latest request was answered by `node`, or by nobody. */
  answersFrom(node: string | undefined): Promise<PageView> {
    const isSo = ({ demo }: PageView) => demo!.answers.length > 0 && demo!.answers.at(-1)!.node === node;
    return eventually(`the client gets answers from ${node}`, () => this.view(), isSo, undefined, 200);
  }

  async post<Value>(path: string, body: object, token = ''): Promise<Value> {
    const response = await fetch(`${this.start.url}api/${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', origin: new URL(this.start.url).origin, ...this.session(token) },
      body: JSON.stringify(body),
    });
    this.cookie = response.headers.get('set-cookie')?.split(';')[0] ?? this.cookie;
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as Value;
  }

  press(button: string): Promise<unknown> {
    return this.post('demo', { button });
  }

  /** Signs in with the printed account, and runs an action after its preview. */
  async act(action: Action): Promise<unknown> {
    const { user, password } = this.start;
    const { token } = (await this.post<PageSession>('session', { user, password })).user!;
    const { digest } = await this.post<Preview>('preview', action, token);
    return this.post('run', { action, digest }, token);
  }

  private cookie = '';

  private session(token: string): Record<string, string> {
    return token === '' ? {} : { [tokenHeader]: token, cookie: this.cookie };
  }
}
