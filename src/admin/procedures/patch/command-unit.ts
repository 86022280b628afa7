/** Runs the user's command on one host. It has a systemd unit of its own, so that neither Ctrl-C nor an upgrade of Pairbeat ends it halfway. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, symlinkSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { makeDirectoryDurably, replaceDurably } from '../../../durable/files.ts';
import { syncFileSystemOf } from '../../../durable/programs.ts';
import { setMark } from '../../../io/kept-files/marks.ts';
import { commandDirectories } from '../../../io/process/command-forms.ts';
import { patchUnit as unit } from '../../../protocol/procedures.ts';
import { obstacleToProgram } from '../../../readiness/trusted-run.ts';
import { accessError, root } from '../../../readiness/units/account.ts';
import { daemonUnit, readUnit, runProgram } from '../init/systemd.ts';
import type { NodeContext, NodeStep, StepTable } from '../runner/node-steps.ts';

export interface Launch {
  /** It tells this run's unit from that of an earlier one. */
  readonly id: string;
  readonly command: readonly string[];
  /** The folders of the volumes. A package's script may write there, which the empty mount point refuses. */
  readonly folders?: readonly string[];
  /** Release 1.2.0 does not ask for the mark, and would never end it. */
  readonly marksFiles?: boolean;
}

export type CommandState =
  { readonly kind: 'absent' | 'running' | 'succeeded' } | { readonly kind: 'failed'; readonly how: string };

export interface Progress {
  readonly state: CommandState;
  /** The lines of output that end at `offset`. */
  readonly lines: readonly string[];
  readonly offset: number;
}

export interface CommandSteps {
  readonly check: NodeStep<{ readonly command: readonly string[]; readonly reboots: boolean }>;
  /** Returns a digest of the installed packages, or '' if the host has no known package manager. */
  readonly readPackages: NodeStep<object, string>;
  readonly start: NodeStep<Launch & { readonly isRepeated: boolean }, unknown>;
  readonly follow: NodeStep<{ readonly id: string; readonly offset: number }, Progress>;
  readonly removeUnit: NodeStep;
}

const outputBytesMax = 16_384;
const followPolls = 4;
const aptSettings = `APT::Get::Assume-Yes "true";
DPkg::Options { "--force-confdef"; "--force-confold"; };
DPkg::Lock::Timeout "600";
Binary::apt::DPkg::Lock::Timeout "600";
Dpkg::Use-Pty "false";
Apt::Cmd::Disable-Script-Warning "true";
`;

const logOf = ({ logDir }: NodeContext): string => join(logDir, 'pairbeat-patch.log');

function findProgram(node: string, [name = '', ...args]: readonly string[]): Result<string> {
  const file = name.startsWith('/') ? name : commandDirectories.map((folder) => join(folder, name)).find(existsSync);
  if (file === undefined || accessError(root, file, 'execute')) return failure('patch-program-missing', { node, name });
  const reason = obstacleToProgram([file, ...args]);
  return reason === undefined ? success(file) : failure('patch-program-untrusted', { node, name, reason });
}

/** Without an ID, it reads the unit of any run. */
async function readState(id?: string): Promise<Result<CommandState>> {
  const properties = '--property=Description,LoadState,ActiveState,SubState,ExecMainCode,ExecMainStatus';
  const shown = await runProgram(['systemctl', 'show', properties, unit]);
  if (!shown.ok) return shown;
  const value = (name: string): string => new RegExp(`^${name}=(.*)$`, 'm').exec(shown.value)?.[1] ?? '';
  if (value('LoadState') !== 'loaded' || !value('Description').endsWith(id ?? '')) return success({ kind: 'absent' });
  const how = `${value('ExecMainCode') === '1' ? 'exit code' : 'signal'} ${value('ExecMainStatus')}`;
  if (value('ActiveState') === 'failed') return success({ kind: 'failed', how });
  return success({ kind: value('SubState') === 'exited' ? 'succeeded' : 'running' });
}

async function removeUnit(): Promise<Result<void>> {
  // Both fail if the unit is gone already.
  for (const verb of ['stop', 'reset-failed']) await runProgram(['systemctl', verb, unit]);
  return success(undefined);
}

const isDpkgInterrupted = (): boolean =>
  existsSync('/var/lib/dpkg/updates') && readdirSync('/var/lib/dpkg/updates').length > 0;

/** Debian's ischroot takes a mount namespace for a chroot, in which libc6 would restart neither systemd nor a service. */
function shadowIschroot(runDir: string): string {
  const folder = join(runDir, 'patch-bin');
  makeDirectoryDurably(folder, 0o755);
  if (!existsSync(join(folder, 'ischroot'))) symlinkSync('/bin/false', join(folder, 'ischroot'));
  return folder;
}

async function start(
  context: NodeContext,
  { id, command, folders = [], isRepeated, marksFiles }: Launch & { readonly isRepeated: boolean },
): Promise<Result<unknown>> {
  const program = findProgram(context.node, command);
  if (!program.ok) return program;
  await removeUnit();
  if (marksFiles) setMark(context, 'patched');
  const settingsFile = join(context.runDir, 'patch-apt.conf');
  const first = folders.length === 0 ? '' : shadowIschroot(context.runDir);
  const aptPath = first && `DPkg::Path "${first}:/usr/sbin:/usr/bin:/sbin:/bin";\n`;
  replaceDurably(settingsFile, aptSettings + aptPath, 0o644);
  replaceDurably(logOf(context), '', 0o600);
  const properties = [
    `Description=The command of pairbeat patch, run ${id}`,
    // Unlike other types, this one counts the end by SIGTERM as a failure.
    'Type=oneshot',
    'RemainAfterExit=yes',
    'User=root',
    'EnvironmentFile=-/etc/environment',
    `StandardOutput=append:${logOf(context)}`,
    ...folders.map((folder) => `TemporaryFileSystem=${folder.replaceAll(':', '\\\\:')}`),
    // After a power cut, apt refuses to work until dpkg has finished.
    ...(isRepeated && isDpkgInterrupted() ? ['ExecStartPre=-/usr/bin/dpkg --force-confold --configure -a'] : []),
  ];
  return runProgram([
    'systemd-run',
    '--no-block',
    `--unit=${unit}`,
    ...properties.map((property) => `--property=${property}`),
    '--setenv=DEBIAN_FRONTEND=noninteractive',
    `--setenv=APT_CONFIG=${settingsFile}`,
    ...(first ? [`--setenv=PATH=${first}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`] : []),
    '--',
    program.value,
    // systemd would expand variables.
    ...command.slice(1).map((word) => word.replaceAll('$', () => '$$')),
  ]);
}

/** Skips ahead if the command prints faster than the messages can carry. */
async function readOutput(path: string, from: number, hasEnded: boolean): Promise<Omit<Progress, 'state'>> {
  const file = await open(path).catch(() => undefined);
  if (file === undefined) return { lines: [], offset: from };
  try {
    const begin = Math.max(from, (await file.stat()).size - outputBytesMax);
    const { buffer, bytesRead } = await file.read(Buffer.alloc(outputBytesMax), 0, outputBytesMax, begin);
    const length = hasEnded ? bytesRead : buffer.lastIndexOf('\n') + 1;
    const lines = buffer.toString('utf8', 0, length).split('\n');
    const shown = lines.map((line) => line.trimEnd().split('\r').at(-1) ?? '').filter((line) => line !== '');
    return { lines: begin > from && length > 0 ? ['...', ...shown.slice(1)] : shown, offset: begin + length };
  } finally {
    await file.close();
  }
}

async function follow(context: NodeContext, id: string, offset: number): Promise<Result<Progress>> {
  let state = await readState(id);
  for (let poll = 0; poll < followPolls && state.ok && state.value.kind === 'running'; poll += 1)
    state = await delay(500).then(() => readState(id));
  if (!state.ok) return state;
  const { kind } = state.value;
  if (kind === 'absent') return success({ state: state.value, lines: [], offset });
  // A later power cut must not undo a command that counts as done.
  const folders = ['/', '/boot', '/etc', '/opt', '/srv', '/usr', '/var'].filter(existsSync);
  const synced = kind === 'succeeded' ? await runProgram(syncFileSystemOf(...folders)) : state;
  if (!synced.ok) return synced;
  return success({ state: state.value, ...(await readOutput(logOf(context), offset, kind !== 'running')) });
}

async function readPackages(): Promise<Result<string>> {
  const format = ['binary:Package', 'Version', 'db:Status-Abbrev'].map((field) => `\${${field}}`).join(' ');
  const listed = await runProgram(
    existsSync('/var/lib/dpkg/status') ? ['dpkg-query', '--show', `--showformat=${format}\n`] : ['rpm', '-qa'],
  );
  return success(listed.ok ? createHash('sha256').update(listed.value.split('\n').sort().join()).digest('hex') : '');
}

export const commandSteps: StepTable<CommandSteps> = {
  name: 'patch',
  on: (context) => ({
    async check({ command, reboots }) {
      const { node } = context;
      const [state, daemon] = await Promise.all([readState(), readUnit(runProgram, daemonUnit)]);
      if (!state.ok) return state;
      if (state.value.kind === 'running') return failure('patch-still-running', { node });
      if (reboots && !(daemon.ok && daemon.value.isEnabled)) return failure('patch-not-enabled', { node });
      const program = command.length === 0 ? state : findProgram(node, command);
      return program.ok ? success(undefined) : program;
    },
    readPackages,
    start: (launch) => start(context, launch),
    follow: ({ id, offset }) => follow(context, id, offset),
    removeUnit,
  }),
};
