/** Starts `pairbeat init --serve` on this host, or on the peer through one ssh connection. */
import { execa } from 'execa';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { productFile } from '../../../io/system/product-files.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { lastLines } from '../../ssh.ts';
import { openHost, type RemoteHost } from './channel.ts';

export interface Login {
  /** `[USER@]HOST`, or an alias of ssh. */
  readonly host: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly interrupted: AbortSignal;
  /** Absent without a terminal. ssh then asks nothing either. */
  readonly askPassword?: ((question: string) => Promise<string | undefined>) | undefined;
}

const systemPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin';
const sudoPrompt = 'pairbeat-sudo-password:';
/** sudo-rs encloses the prompt, and appends that of PAM. */
const printedPrompt = new RegExp(`(\\[sudo: )?${sudoPrompt}(\\] [^:\\n]*: ?)?`, 'g');
const notInstalled = 99;
/** This text is constant. All data travels on standard input. */
const peerCommand = `sh -c 'PATH="$PATH:${systemPath}"; p=$(command -v pairbeat) || exit ${notInstalled}; [ "$(id -u)" = 0 ] && exec "$p" init --serve; exec sudo -S -p ${sudoPrompt} "$p" init --serve'`;
/** ssh needs the terminal for its questions, but must survive Ctrl-C to carry the undo. Node.js cannot arrange that. */
const ignoringSignals = ['-c', 'trap "" INT HUP QUIT; exec ssh "$@"', 'ssh'];
const loginTimeoutMs = { batch: 60_000, interactive: 600_000 };

/** The process has its own session, so that it outlives a killed command and undoes its changes. */
export async function connectHere(searchPath = ''): Promise<Result<RemoteHost>> {
  const child = execa(process.execPath, [productFile('dist/bin/pairbeat.js'), 'init', '--serve'], {
    env: { PATH: `${searchPath || '/usr/bin:/bin'}:${systemPath}` },
    detached: true,
    buffer: { stdout: false },
    reject: false,
  });
  const host = await openHost({ input: child.stdout, output: child.stdin });
  return host === undefined ? failure('init-step-failed', { reason: lastLines((await child).stderr) }) : success(host);
}

/** Under sudo, the keys and the ssh configuration usually belong to the invoking user, so that login is tried too. */
export async function connectOverSsh(login: Login): Promise<Result<RemoteHost>> {
  const [uid, gid] = [Number(login.environment['SUDO_UID']), Number(login.environment['SUDO_GID'])];
  if (!(uid > 0 && gid >= 0)) return logIn(login);
  const asRoot = await logIn({ ...login, askPassword: undefined });
  const mayHelp = !asRoot.ok && /^init-(ssh|sudo|host-key)/.test(asRoot.problem.code);
  return mayHelp ? logIn(login, { uid, gid }) : asRoot;
}

async function logIn(
  { host, askPassword, interrupted, environment }: Login,
  user?: { readonly uid: number; readonly gid: number },
): Promise<Result<RemoteHost>> {
  if (interrupted.aborted) return failure('init-interrupted');
  const options = ['-T', '-o', 'ConnectTimeout=10', ...(askPassword === undefined ? ['-o', 'BatchMode=yes'] : [])];
  const child = execa('/bin/sh', [...ignoringSignals, ...options, '--', host, peerCommand], {
    ...user,
    env: environment,
    buffer: false,
    reject: false,
    cleanup: false,
  });
  const end = (): void => {
    child.kill();
    // A shared connection of ssh keeps these open.
    for (const stream of [child.stdout, child.stderr]) stream.destroy();
  };
  let errors = '';
  let unanswered = '';
  child.stderr.setEncoding('utf8').on('data', async (text: string) => {
    errors = (errors + text).slice(-4000);
    unanswered = (unanswered + text).slice(-4000);
    if (!unanswered.includes(sudoPrompt)) return;
    unanswered = '';
    const password = await askPassword?.(`Password for sudo on ${host}: `);
    if (password === undefined) child.stdin.end();
    else child.stdin.write(`${password}\n`);
  });
  const timer = setTimeout(end, loginTimeoutMs[askPassword === undefined ? 'batch' : 'interactive']);
  interrupted.addEventListener('abort', end);
  const remote = await openHost({ input: child.stdout, output: child.stdin });
  const exitCode = remote === undefined ? (await child).exitCode : undefined;
  clearTimeout(timer);
  interrupted.removeEventListener('abort', end);
  if (remote !== undefined) return success({ ...remote, close: () => remote.close().then(end) });
  return interrupted.aborted ? failure('init-interrupted') : loginFailure(host, exitCode, errors);
}

function loginFailure(host: string, exitCode: number | undefined, errors: string): Result<never> {
  const reason = lastLines(errors.replaceAll(printedPrompt, '').replace(/[\r\n]+/g, '\n')) || 'There was no answer';
  if (exitCode === notInstalled) return failure('init-peer-not-installed', { host });
  if (exitCode === exitCodes.usage) return failure('init-peer-version', { host, version: 'an earlier release' });
  if (errors.includes('Host key verification failed')) return failure('init-host-key', { host, reason });
  return failure(exitCode !== 255 && errors.includes('sudo') ? 'init-sudo-failed' : 'init-ssh-failed', {
    host,
    reason,
  });
}
