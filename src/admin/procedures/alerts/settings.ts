/** Edits the alert lines of pairbeat.conf, and the files to which they refer. Other lines and comments stay. It is pure. */
import { alertPasswordName } from '../../../core/config/check/alert-login.ts';
import type { AlertingConfiguration } from '../../../core/config/configuration.ts';
import type { MessageTarget } from '../../../daemon/alerts/delivery.ts';
import { fileOf, type SettingsFiles, textOf } from '../settings/settings-files.ts';

const caName = 'alert-ca.pem';
const confName = 'pairbeat.conf';
export const alertFileNames: readonly string[] = [alertPasswordName, caName, confName];

export interface Relay {
  /** `HOST:PORT`. */
  readonly server: string;
  /** The user has named no port, so a server that is in use on this host keeps its own. */
  readonly hasUsualPort?: true;
  readonly tls?: AlertingConfiguration['smtpTls'];
  /** In a dry run the password is empty, which stands for the present one. */
  readonly login?: { readonly user: string; readonly password: string };
}

export const addressOf = (target: MessageTarget): string => (target.kind === 'mail' ? target.to : target.url);

/** Only the host of a webhook is shown, because its URL is a secret. */
export const nameOf = (target: MessageTarget): string =>
  target.kind === 'mail' ? target.to : `the webhook on ${new URL(target.url).host}`;

export const isSameTarget = (one: MessageTarget, other: MessageTarget): boolean =>
  one.kind === 'mail'
    ? one.to.toLowerCase() === addressOf(other).toLowerCase()
    : other.kind === 'webhook' && new URL(one.url).href === new URL(other.url).href;

const wordsOf = (line: string): string[] => line.replace(/#.*/, '').match(/\S+/g) ?? [];
const linesOf = (files: SettingsFiles): string[] =>
  textOf(files[confName])
    .match(/[^\n]*\n|[^\n]+/g)
    ?.map((line) => line.replace(/\r?\n$/, '')) ?? [];

function withLines(files: SettingsFiles, lines: readonly string[]): SettingsFiles {
  if (lines.join('\n') === linesOf(files).join('\n')) return files;
  const former = files[confName];
  if (lines.length === 0 && former?.link === undefined) return { ...files, [confName]: null };
  const end = textOf(former).includes('\r\n') ? '\r\n' : '\n';
  const file = fileOf(lines.map((line) => line + end).join(''), former?.mode ?? 0o644);
  return { ...files, [confName]: { ...former, ...file } };
}

/** Of several values, the last applies. */
export const settingOf = (files: SettingsFiles, directive: string): string | undefined =>
  linesOf(files)
    .map(wordsOf)
    .findLast(([name, value]) => name === directive && value !== undefined)
    ?.at(-1);

export function withSetting(files: SettingsFiles, directive: string, value: string | undefined): SettingsFiles {
  if (settingOf(files, directive) === value) return files;
  const others = linesOf(files).filter((line) => wordsOf(line)[0] !== directive);
  return withLines(files, value === undefined ? others : [...others, `${directive} ${value}`]);
}

function targetsOfLine(line: string): MessageTarget[] {
  const [name, ...values] = wordsOf(line);
  if (name === 'alert_mail') return values.map((word) => ({ kind: 'mail', to: word.replace(/,+$/, '') }));
  const [url = ''] = values;
  return name === 'alert_webhook' && URL.canParse(url) ? [{ kind: 'webhook', url }] : [];
}

export const targetsOf = (files: SettingsFiles): MessageTarget[] => linesOf(files).flatMap(targetsOfLine);

export function withTarget(files: SettingsFiles, target: MessageTarget): SettingsFiles {
  const isKnown = targetsOf(files).some((known) => isSameTarget(known, target));
  const added = isKnown ? files : withLines(files, [...linesOf(files), `alert_${target.kind} ${addressOf(target)}`]);
  // Whoever can read the URL of a webhook can use it.
  return target.kind === 'mail' ? added : { ...added, [confName]: { ...added[confName]!, mode: 0o600 } };
}

export const serverOf = (files: SettingsFiles): string =>
  (settingOf(files, 'alert_smtp') ?? 'localhost').replace(/^(\[.*\]|[^:]+)$/, '$1:25');

/** A login and its TLS mode belong to one server, so another server never gets the former password. */
export function withRelay(files: SettingsFiles, { server, hasUsualPort, tls, login }: Relay): SettingsFiles {
  const present = serverOf(files).toLowerCase();
  const hostOf = (text: string): string => text.replace(/:\d+$/, '');
  const needsOtherPort =
    (login !== undefined && settingOf(files, 'alert_smtp_user') === undefined) ||
    (tls === 'implicit' && settingOf(files, 'alert_smtp_tls') !== 'implicit');
  const isSameServer = hasUsualPort && !needsOtherPort ? hostOf(present) === hostOf(server) : present === server;
  let edited = isSameServer ? files : withSetting(withoutRelay(files), 'alert_smtp', server);
  if (tls !== undefined) edited = withSetting(edited, 'alert_smtp_tls', tls);
  if (login === undefined) return edited;
  const { user, password } = login;
  if (settingOf(edited, 'alert_smtp_tls') === 'opportunistic') edited = withSetting(edited, 'alert_smtp_tls', 'verify');
  // Most providers accept only the account's own address as the sender.
  const sender = settingOf(edited, 'alert_sender');
  if (sender === undefined || sender === settingOf(edited, 'alert_smtp_user'))
    edited = withSetting(edited, 'alert_sender', /^[^@\\]+@[^@\\]+$/.test(user) ? user : undefined);
  const file = (password === '' ? edited[alertPasswordName] : undefined) ?? fileOf(`${password}\n`, 0o600);
  return { ...withSetting(edited, 'alert_smtp_user', user), [alertPasswordName]: file };
}

function withoutRelay(files: SettingsFiles): SettingsFiles {
  const isSenderTheUser = settingOf(files, 'alert_sender') === settingOf(files, 'alert_smtp_user');
  const directives = ['alert_smtp', 'alert_smtp_user', 'alert_smtp_tls', ...(isSenderTheUser ? ['alert_sender'] : [])];
  return { ...directives.reduce((rest, name) => withSetting(rest, name, undefined), files), [alertPasswordName]: null };
}

export const withAuthorities = (
  files: SettingsFiles,
  haDir: string,
  certificates: readonly string[],
): SettingsFiles => ({
  ...withSetting(files, 'alert_ca_file', `${haDir}/${caName}`),
  [caName]: fileOf([...new Set(certificates)].join(''), 0o644),
});

/** The mail server and its password go with the last mail address, and the authorities with the last recipient. */
export function withoutTargets(files: SettingsFiles, isRemoved: (target: MessageTarget) => boolean): SettingsFiles {
  const lines = linesOf(files).flatMap((line) => {
    const targets = targetsOfLine(line);
    const kept = targets.filter((target) => !isRemoved(target)).map(addressOf);
    if (kept.length === targets.length) return [line];
    return kept.length === 0 ? [] : [`alert_mail ${kept.join(' ')}${/\s*#.*/.exec(line)?.[0] ?? ''}`];
  });
  let edited = withLines(files, lines);
  if (edited === files) return files;
  const hasMail = (version: SettingsFiles): boolean => targetsOf(version).some(({ kind }) => kind === 'mail');
  if (hasMail(files) && !hasMail(edited)) edited = withSetting(withoutRelay(edited), 'alert_sender', undefined);
  if (targetsOf(edited).length > 0 || !settingOf(edited, 'alert_ca_file')?.endsWith(`/${caName}`)) return edited;
  return { ...withSetting(edited, 'alert_ca_file', undefined), [caName]: null };
}
