/** Turns the arguments of `pairbeat add alert` and `remove alert` into requests, and runs them. */
import { readMailAddress, readRelay, readSmtpUser, readTargets } from '../../../admin/procedures/alerts/request.ts';
import type { Relay } from '../../../admin/procedures/alerts/settings.ts';
import { type AddAlertRequest, addAlertTask, removeAlertTask } from '../../../admin/procedures/alerts/tasks.ts';
import { unquoted } from '../../../admin/procedures/settings/pasted.ts';
import { readCertificates } from '../../../admin/procedures/settings/pem.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { isLocalServer } from '../../../core/config/check/alert-login.ts';
import { readPassword } from './password.ts';
import { performTask } from './perform-task.ts';
import type { TaskCall } from './task-command.ts';

export interface AlertFlags {
  readonly smtp?: string;
  readonly smtpUser?: string;
  readonly passwordFile?: string;
  readonly smtpTls?: Relay['tls'];
  readonly caFile?: string;
  readonly from?: string;
  readonly test?: boolean;
  readonly plainHttp?: boolean;
}

const recipientsMax = 20;
const misuse = (reason: string): Result<never> => failure('usage', { reason });

/** Replaces `-` by a URL from the terminal or standard input. */
async function wordsOf({ operands, invocation }: TaskCall): Promise<Result<string[]>> {
  if (!operands.includes('-')) return success([...operands]);
  const url = await readPassword({ prompt: 'URL of the webhook: ', file: '-' }, invocation.terminal, (reason) =>
    misuse(`The URL cannot be used: ${reason}.`),
  );
  return url.ok ? success(operands.map((word) => (word === '-' ? url.value : word))) : url;
}

async function relayOf({ flags, invocation }: TaskCall<AlertFlags>, server: string): Promise<Result<Relay>> {
  const relay = readRelay(server, flags.smtpTls, flags.smtpUser !== undefined);
  if (!relay.ok || flags.smtpUser === undefined) return relay;
  const user = readSmtpUser(flags.smtpUser);
  if (!user.ok) return user;
  const question = { prompt: `Password of ${user.value} on ${relay.value.server}: `, file: flags.passwordFile };
  const isNeeded = !flags.dryRun || flags.passwordFile !== undefined;
  const password = isNeeded ? await readPassword(question, invocation.terminal) : success('');
  return password.ok ? success({ ...relay.value, login: { user: user.value, password: password.value } }) : password;
}

export async function readAddRequest(call: TaskCall<AlertFlags>): Promise<Result<AddAlertRequest>> {
  const { smtp, smtpUser, smtpTls, passwordFile, from, caFile, test } = call.flags;
  if (smtp === undefined && (smtpUser ?? smtpTls) !== undefined)
    return misuse('--smtp-user and --smtp-tls need --smtp.');
  if (smtpUser === undefined && passwordFile !== undefined) return misuse('--password-file needs --smtp-user.');
  const words = await wordsOf(call);
  const targets = words.ok ? readTargets(words.value) : words;
  if (!targets.ok) return targets;
  const urls = targets.value.flatMap((target) => (target.kind === 'webhook' ? new URL(target.url) : []));
  if (!call.flags.plainHttp && urls.some(({ protocol, host }) => protocol === 'http:' && !isLocalServer(host)))
    return misuse(
      'With http://, others on the network can read the URL and the alerts. Use https://, or add --plain-http.',
    );
  if (targets.value.length > recipientsMax) return misuse(`One command adds up to ${recipientsMax} recipients.`);
  if ((smtp ?? from) !== undefined && !targets.value.some(({ kind }) => kind === 'mail'))
    return misuse('--smtp and --from need a mail address among the recipients.');
  const sender = from === undefined ? undefined : readMailAddress(from);
  if (sender?.ok === false) return misuse('--from takes a mail address.');
  const authorities = caFile === undefined ? undefined : readCertificates(caFile);
  if (authorities?.ok === false) return authorities;
  const relay = smtp === undefined ? undefined : await relayOf(call, smtp);
  if (relay?.ok === false) return relay;
  return success({
    targets: targets.value,
    tests: test === true,
    ...(relay && { relay: relay.value }),
    ...(sender && { sender: sender.value }),
    ...(authorities && { authorities: authorities.value }),
  });
}

export const runAddAlert = (call: TaskCall<AlertFlags>): Promise<number> =>
  performTask(call, addAlertTask, () => readAddRequest(call));

export const runRemoveAlert = (call: TaskCall): Promise<number> =>
  performTask(call, removeAlertTask, async () => {
    const words = await wordsOf(call);
    if (!words.ok) return words;
    const isHost = (word: string): boolean => /^[^@/]+$/.test(unquoted(word));
    const targets = readTargets(words.value.filter((word) => !isHost(word)));
    const hosts = words.value.filter(isHost).map((word) => unquoted(word).toLowerCase());
    return targets.ok ? success({ targets: targets.value, hosts }) : targets;
  });
