/**
 * `pairbeat witness add`, `status` and `remove`: the options and the output. src/admin/procedures/witness does the work on
 * both nodes, and is imported only when it is needed, because it loads the parsers and the clients of the witness.
 *
 * The hidden action `step` is what `add` and `remove` run on the peer over ssh.
 */

import { statSync } from 'node:fs';
import { hostname } from 'node:os';
import type { Command } from 'commander';
import type { NodeProblem, PairOptions, PairResult } from '../../../admin/procedures/witness/pair-change.ts';
import type { WitnessChoice } from '../../../admin/procedures/witness/steps.ts';
import { isWitnessInEffect, peerOf } from '../../../admin/witness-state.ts';
import { inputBytesMax, readBoundedStream, reasonOf } from '../../../client/bounded-input.ts';
import { ask } from '../../../client/connection.ts';
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import { failure, type Problem } from '../../../core/base/result.ts';
import { describe } from '../../../messages/catalogue.ts';
import { type Directories, defaultDirectories } from '../../../protocol/directories.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { fail, type Invocation, succeed, warn } from '../../common/report.ts';
import { shellQuote } from '../../common/shell-quote.ts';
import { type Action, describeActions } from '../actions.ts';
import { isConfirmed } from '../confirmation.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import { type CredentialFlags, readCredentialOptions } from './credential-options.ts';
import { peerLogin } from './peer-login.ts';
import { withServerOptions } from './server-options.ts';
import { protectionText, witnessStatusText } from './witness-text.ts';

interface WitnessFlags extends CommonOptions, CredentialFlags {
  readonly name?: string;
  readonly watchdog?: string;
  readonly ssh?: string;
  readonly peer?: string;
  readonly local?: boolean;
  readonly force?: boolean;
  readonly yes?: boolean;
}

interface Call {
  readonly invocation: Invocation;
  readonly flags: WitnessFlags;
  readonly pair: PairOptions;
  readonly directories: Directories;
}

const pairFlags = ['peer', 'local'];
const addFlags = [...pairFlags, 'name', 'watchdog', 'ca', 'cert', 'key'];
/** The options that each form accepts, besides the common ones. */
const flagsOf: Readonly<Record<string, readonly string[]>> = {
  'add qnetd': [...addFlags, 'ssh', 'yes'],
  'add etcd': [...addFlags, 'user', 'passwordFile'],
  remove: [...pairFlags, 'force'],
  status: [],
  step: [],
};

const optionsOf = (form: string): string[] =>
  (flagsOf[form] ?? []).map((flag) => `--${flag.replace(/[A-Z]/, '-$&').toLowerCase()}`);

const actions: readonly Action[] = [
  {
    name: 'add qnetd',
    operands: '<host[:port]>',
    summary: 'make a corosync-qnetd server the witness of both nodes',
    example: '192.0.2.9',
  },
  {
    name: 'add etcd',
    operands: '<url...>',
    summary: 'make an etcd cluster the witness of both nodes',
    example: 'https://192.0.2.9 --ca ca.pem',
  },
  { name: 'status', summary: 'show the witness, and whether the nodes reach it' },
  { name: 'remove', summary: 'remove the witness from both nodes; no resource stops' },
].map((action) => ({ ...action, options: optionsOf(action.name) }));

export function addWitnessCommand(program: Command, session: Session): void {
  const command = program
    .command('witness')
    .argument('[action...]', '"add qnetd HOST[:PORT]", "add etcd URL...", "status" (the default) or "remove"')
    .description('add, show or remove the witness, a third machine that picks the survivor of a split');
  withServerOptions(command, 'also use this existing watchdog device ("pairbeat add witness" finds and prepares one)')
    .option('--peer <host>', "the peer's host name for ssh (default: its node name)")
    .option('--local', 'change only this node, and print the command for the peer')
    .option('--yes', 'qnetd: do not ask before the server is restarted to require certificates')
    .option('--force', 'remove the witness even if it is the last protection of a volume or a database');
  describeActions(command, actions);
  withCommonOptions(command).action(async ([action = 'status', ...server]: string[], flags: WitnessFlags) => {
    const invocation = invocationOf(session, `witness ${action}`, flags);
    const [kind = '', ...addresses] = server;
    const form = [action, kind.toLowerCase()].join(' ').trim();
    const reason = misuseOf(form, addresses, flags, command);
    if (reason !== undefined)
      return session.finish(fail(invocationOf(session, 'witness', flags), { code: 'usage', fields: { reason } }));
    const { terminal } = session;
    const directories = directoriesOf(session, flags);
    const { runDir } = directories;
    const login = peerLogin(invocation);
    const pair: PairOptions = {
      runDir,
      // The other end of that login knows only the standard directories.
      logIn: runDir === defaultDirectories.runDir ? login.open : undefined,
      isLocal: flags.local === true,
      peerHost: flags.peer,
      interrupted: terminal.interrupted,
      progress: (line) => (invocation.json ? undefined : terminal.out(`${line}\n`)),
      warn: (line) => warn(invocation, line),
    };
    const call = { invocation, flags, pair, directories };
    if (form === 'status') session.finish(await showStatus(call));
    else if (form === 'remove') session.finish(await remove(call).finally(login.close));
    else if (form === 'step') session.finish(await step(call));
    else session.finish(await add(call, form === 'add etcd' ? 'etcd' : 'qnetd', addresses).finally(login.close));
  });
}

function misuseOf(
  form: string,
  addresses: readonly string[],
  flags: WitnessFlags,
  command: Command,
): string | undefined {
  if (!Object.hasOwn(flagsOf, form) || form.startsWith('add') !== addresses.length > 0)
    return 'The forms are "witness add qnetd HOST", "witness add etcd URL...", "witness status" and "witness remove".';
  const accepted = [...flagsOf[form]!, 'json', 'haDir', 'runDir'];
  const surplus = command.options.find(
    (option) => option.attributeName() in flags && !accepted.includes(option.attributeName()),
  );
  if (surplus !== undefined) return `${surplus.long} does not apply to "witness ${form}".`;
  if (flags.local && flags.peer !== undefined) return '--peer and --local exclude each other.';
  if (flags.watchdog !== undefined && !/^\/[^\s#]+$/.test(flags.watchdog))
    return '--watchdog takes a path, such as /dev/watchdog.';
  return undefined;
}

/** An edit would keep that task from continuing, and from being undone. Other tasks do not touch these lines. */
async function refuseBesideAddWitness(directories: Directories): Promise<PairResult<never> | undefined> {
  const status = await ask(directories.runDir, 'status', {});
  if (!status.ok) return undefined;
  const { activitySteps } = await import('../../../admin/procedures/runner/activity.ts');
  const { runningPair } = await import('../../../admin/procedures/runner/running-pair.ts');
  const peer = peerOf(status.value);
  const pair = runningPair(directories, [status.value.node, peer?.name ?? ''], 'witness');
  for (const node of pair.nodes.slice(0, peer?.status === 'active' ? 2 : 1)) {
    const activity = await pair.on(node, activitySteps).read({});
    const task = activity.ok && activity.value.task;
    if (task === 'add witness') return failure('procedure-unfinished', { node, task });
  }
  return undefined;
}

/** Only the owner of the run directory can take the lock. The survey refuses anybody else. */
async function withLock<Value>(
  directories: Directories,
  change: () => Promise<PairResult<Value>>,
): Promise<PairResult<Value>> {
  const { runDir } = directories;
  const { takeLock } = await import('../../../admin/procedures/runner/activity.ts');
  const isOwner = statSync(runDir, { throwIfNoEntry: false })?.uid === process.getuid?.();
  const unlock = isOwner ? await takeLock(runDir) : () => {};
  if (unlock === undefined) return failure('procedure-busy', { node: hostname() });
  return refuseBesideAddWitness(directories)
    .then((refusal) => refusal ?? change())
    .finally(unlock);
}

async function add(
  { invocation, flags, pair, directories }: Call,
  kind: WitnessChoice['kind'],
  addresses: string[],
): Promise<number> {
  const given = await readCredentialOptions(flags, invocation.terminal);
  if (!given.ok) return fail(invocation, given.problem);
  const { addWitness } = await import('../../../admin/procedures/witness/add.ts');
  const localCommand = (witness: WitnessChoice): string => localAddCommand(witness, flags);
  const { name, watchdog, ssh: qnetdLogin } = flags;
  const options = { ...pair, kind, addresses, name, watchdog, qnetdLogin, given: given.value, localCommand };
  const maySecure = async (question: string) => flags.yes === true || isConfirmed(question, pair.interrupted);
  const added = await withLock(directories, () => addWitness({ ...options, maySecure }));
  if (!added.ok) return failOnNode(invocation, added.problem);
  const { witness, status } = added.value;
  if (status !== undefined)
    return succeed(
      invocation,
      { witness: status.witness, protection: status.protection },
      () => `Both nodes use the witness.\n${protectionText(status, invocation.terminal.columns)}`,
    );
  const files = [flags.ca, flags.cert, flags.key, flags.passwordFile].filter(
    (file) => file !== undefined && file !== '-',
  );
  const copy = files.length === 0 ? '' : `Copy these files to the peer: ${files.join(' ')}\n`;
  const onTheOtherNode = localCommand(witness);
  return succeed(
    invocation,
    { witness, onTheOtherNode },
    () => `The witness has no effect until the peer has it too.\n${copy}Now run on the peer: ${onTheOtherNode}\n`,
  );
}

function localAddCommand({ kind, addresses, name }: WitnessChoice, flags: WitnessFlags): string {
  const { watchdog, ca, cert, key, user, passwordFile, ssh } = flags;
  const options = Object.entries({ name, watchdog, ca, cert, key, user, 'password-file': passwordFile, ssh }).flatMap(
    ([option, value]) => (value === undefined ? [] : [`--${option}`, value]),
  );
  const words = ['pairbeat', 'witness', 'add', kind, ...addresses, ...options, '--local'];
  return words.map((word) => (/^[\w@:./-]+$/.test(word) ? word : shellQuote(word))).join(' ');
}

const withoutFencing =
  'While stonith-enabled is true and there is no fence device, no resource is started, not even after a restart.\n';
const adviceWithoutData = 'Add a device or a witness, or run: crm configure property stonith-enabled=false\n';
const adviceWithData = 'Add a device with "pairbeat add fencing", or a witness with watchdogs.\n';

async function remove({ invocation, flags, pair, directories }: Call): Promise<number> {
  const { localRemoveCommand, removeWitness } = await import('../../../admin/procedures/witness/remove.ts');
  async function accepts(loss: Problem): Promise<boolean> {
    // Scripts rely on the exit code of release 1.2.0, which only warned.
    if (loss.code === 'witness-protects-database' && (invocation.json || !process.stdin.isTTY)) return true;
    if (flags.force || invocation.json) return flags.force === true;
    return isConfirmed(`${describe(loss).what}\nRemove the witness?`, pair.interrupted);
  }
  const removed = await withLock(directories, () => removeWitness({ ...pair, accepts }));
  if (!removed.ok) return failOnNode(invocation, removed.problem);
  const { nodes, remaining, status } = removed.value;
  const next = remaining === undefined ? {} : { onTheOtherNode: localRemoveCommand };
  const isFencingMissing = status.resourceManager === 'crm' && status.fencing?.devices.length === 0;
  const note =
    withoutFencing +
    (status.cluster?.resources.some(({ agent }) => traitsOf(agent).feature) ? adviceWithData : adviceWithoutData);
  const warned = isFencingMissing ? { warnings: [note.trim().replace('\n', ' ')] } : {};
  return succeed(invocation, { removedFrom: nodes, protection: status.protection, ...next, ...warned }, () => {
    if (nodes.length === 0) return 'There is no witness to remove.\n';
    const rest =
      remaining === undefined
        ? protectionText(status, invocation.terminal.columns)
        : `${protectionText(status, invocation.terminal.columns)}When ${remaining} is online, run there: ${localRemoveCommand}\n`;
    return `The witness has been removed from ${nodes.join(' and ')}.\n${rest}${isFencingMissing ? note : ''}`;
  });
}

async function showStatus({ invocation, pair }: Call): Promise<number> {
  const status = await ask(pair.runDir, 'status', {});
  if (!status.ok) return fail(invocation, status.problem);
  const { witness, protection } = status.value;
  if (witness === undefined) return fail(invocation, { code: 'witness-not-configured', fields: {} });
  const code = isWitnessInEffect(status.value) ? exitCodes.ok : exitCodes.degraded;
  return succeed(
    invocation,
    { witness, protection },
    () => witnessStatusText(status.value, witness, invocation.terminal.columns),
    code,
  );
}

async function step({ invocation, pair }: Call): Promise<number> {
  const { localNode } = await import('../../../admin/procedures/witness/local-node.ts');
  const { answerStep } = await import('../../../admin/procedures/witness/remote-node.ts');
  let request = '';
  try {
    // A request carries several files of credentials.
    if (!process.stdin.isTTY)
      request = String(await readBoundedStream(process.stdin, inputBytesMax.configuration, pair.interrupted));
  } catch (error) {
    return fail(invocation, { code: 'file-not-readable', fields: { path: 'standard input', error: reasonOf(error) } });
  }
  const answer = await answerStep(localNode(pair.runDir), request);
  if (!answer.ok) return fail(invocation, answer.problem);
  invocation.terminal.out(answer.value);
  return exitCodes.ok;
}

const outcomes = {
  none: 'Nothing was changed.',
  complete: 'All changes have been undone.',
  incomplete:
    'Not all changes could be undone. Compare the nodes with "pairbeat check --peer", and run the command again.',
} as const;

/** Prints the problem with the node on which it happened, and what became of the files. */
function failOnNode(invocation: Invocation, { code, fields, node, rollback }: NodeProblem): number {
  const details = { ...fields, ...(node === undefined ? {} : { onNode: node }), rollback: rollback ?? 'none' };
  if (invocation.json) return fail(invocation, { code, fields: details });
  const request = node === undefined ? invocation.request : `${invocation.request}, on ${node}`;
  const exitCode = fail({ ...invocation, request }, { code, fields });
  // The command is not wrapped, so that it can be copied.
  if (code === 'witness-no-ssh') invocation.terminal.error(`     ${fields['command']}\n`);
  const outcome = outcomes[rollback ?? 'none'];
  if (!describe({ code, fields }).meaning.includes(outcome)) invocation.terminal.error(`${outcome}\n`);
  return exitCode;
}
