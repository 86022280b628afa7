/**
 * A test fixture that runs the crm shell on a CIB file in a temporary folder, with fake agents and programs, and
 * captures its output.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable, Writable } from 'node:stream';
import { cibFile } from '../../../../src/admin/cib-file.ts';
import { replaceFile } from '../../../../src/admin/replace-file.ts';
import type { AskAgent } from '../../../../src/cli/crm/configure/agents.ts';
import type { SystemAccess } from '../../../../src/cli/crm/context/system-access.ts';
import { runCrm } from '../../../../src/cli/crm/crm.ts';
import { success } from '../../../../src/core/base/result.ts';

export interface CrmResult {
  readonly code: number;
  readonly out: string;
  readonly error: string;
}

/** The meta-data of a few common agents. A star marks a required parameter. */
export const agents: AskAgent = (standard, _, type) => {
  if (standard !== 'ocf') return {};
  const actions = ['start', 'stop', 'monitor'].map((name) => ({ name, timeout: '20s' }));
  const known: Readonly<Record<string, readonly string[]>> = {
    Dummy: ['fake', 'state'],
    Stateful: ['state'],
    IPaddr2: ['ip*', 'cidr_netmask', 'nic'],
    Filesystem: ['device*', 'directory*', 'fstype', 'options'],
    ping: ['host_list*', 'multiplier', 'dampen', 'name'],
    drbd: ['drbd_resource*'],
    mysql: ['binary', 'datadir'],
    apache: ['configfile'],
    http: ['url*'],
  };
  const parameters = known[type]?.map((name) => ({ name: name.replace('*', ''), required: name.endsWith('*') }));
  return parameters === undefined ? undefined : { parameters, actions };
};

export class ShellFixture {
  readonly folder = mkdtempSync(join(tmpdir(), 'pairbeat-crm-'));
  readonly cib = join(this.folder, 'cib.xml');
  /** The command lines that the shell has started. Each exits with `programCode`. */
  readonly started: string[] = [];
  programCode = 0;
  hasSystemd = false;
  runDir = join(this.folder, 'home', 'run');
  /** Replaces the programs whose output the shell reads. */
  programOutput: SystemAccess['programOutput'] = async () => ({ code: 1, output: '' });

  systemAccess(out: (text: string) => void, error: (text: string) => void, input: Iterable<string> = []): SystemAccess {
    const home = join(this.folder, 'home');
    return {
      terminal: {
        out,
        error,
        interactive: false,
        columns: 80,
        environment: { HOME: home, CIB_shadow_dir: join(home, 'shadow') },
        interrupted: new AbortController().signal,
      },
      input: Readable.from(input),
      output: new Writable({ write: (_chunk, _encoding, done) => done() }),
      version: '0',
      interrupt: () => {},
      resume: () => {},
      directories: { haDir: join(home, 'ha.d'), stateDir: home, runDir: this.runDir, logDir: home },
      localNode: 'alpha',
      hasSystemd: this.hasSystemd,
      interfaces: async () => ['eth0'],
      openCib: async (file) => success(cibFile(file ?? this.cib)),
      askAgent: agents,
      agents: {
        list: (_, provider) => {
          if (provider === 'pacemaker') return ['Dummy', 'ping'];
          return provider === undefined ? ['heartbeat'] : ['Dummy', 'IPaddr2', 'dummypy'];
        },
        metadata: () => undefined,
      },
      replaceFile: (path, text) => replaceFile(path, text, 0o600),
      runProgram: async (program, words) => {
        this.started.push([program, ...words].join(' '));
        return this.programCode;
      },
      programOutput: (program, words, input) => this.programOutput(program, words, input),
      spawnDetached: (words) => void this.started.push(['crm', ...words].join(' ')),
    };
  }

  /** Runs crm on the CIB file of this fixture. */
  async crm(argv: readonly string[], input: string | (() => Iterable<string>) = ''): Promise<CrmResult> {
    const output = { out: '', error: '' };
    const append = (where: keyof typeof output) => (text: string) => {
      output[where] += text;
    };
    const system = this.systemAccess(append('out'), append('error'), typeof input === 'function' ? input() : [input]);
    const code = await runCrm(['-c', this.cib, ...argv], system);
    return { code, ...output };
  }

  remove(): void {
    rmSync(this.folder, { recursive: true });
  }
}
