/**
 * Parses the lines of pairbeat.conf that name recipients of alerts: `alert_mail`, `alert_webhook` and `alert_agent`. A
 * malformed recipient gets a warning and is left out. It also parses `alert_agent_user`.
 */
import { maskRecipient } from '../../base/secret.ts';
import type { AlertTarget } from '../configuration.ts';
import type { Directive } from '../directives.ts';
import type { Word } from '../syntax/lexer.ts';
import type { ParserContext } from './parsed-directives.ts';

/** Matches two parts without spaces around one `@`. Further validation is left to the mail server. */
const address = /^[^\s@<>()[\],;:"\\]+@[^\s@<>()[\],;:"\\]+$/;
const parameter = /^([A-Za-z_][A-Za-z0-9_]*)=(.*)$/s;

export function parseAlert(context: ParserContext, { name }: Directive, words: readonly Word[]): void {
  const { result } = context;
  if (name === 'alert_mail') for (const word of words) parseMail(context, word);
  else if (name === 'alert_webhook') parseWebhook(context, words);
  else if (name === 'alert_agent_user') parseAgentUser(context, words);
  else {
    const agent = parseAgent(context, words);
    if (agent !== undefined) result.alerts.push(agent);
  }
}

export function reportMissingCaFile({ host, reporter }: ParserContext, file: Word): void {
  if (!file.text.startsWith('/') || host.fileKind?.(file.text) === 'missing')
    reporter.report('alert-ca-file', file, { file: file.text });
}

function parseMail({ reporter, result }: ParserContext, word: Word): void {
  const to = word.text.replace(/,+$/, '');
  if (address.test(to)) result.alerts.push({ kind: 'mail', to });
  else reporter.report('alert-address', word, { address: word.text });
}

function parseWebhook({ reporter, result }: ParserContext, [word, ...rest]: readonly Word[]): void {
  if (word === undefined) return;
  if (rest[0] !== undefined)
    reporter.report('words-ignored', rest[0], {
      words: rest.map(({ text }) => maskRecipient(text)).join(' '),
      usage: 'alert_webhook url',
    });
  if (/^https?:\/\/[^/\s]+/i.test(word.text) && URL.canParse(word.text))
    result.alerts.push({ kind: 'webhook', url: word.text });
  else reporter.report('alert-url', word, {});
}

function parseAgent({ host, reporter }: ParserContext, [file, ...words]: readonly Word[]): AlertTarget | undefined {
  if (file === undefined) return undefined;
  if (!file.text.startsWith('/')) {
    reporter.report('alert-agent-path', file, { file: file.text });
    return undefined;
  }
  if (host.fileKind !== undefined && host.fileKind(file.text) !== 'executable')
    reporter.report('alert-agent-missing', file, { file: file.text });
  const pairs = words.flatMap(({ text }) => {
    const [, name, value] = parameter.exec(text) ?? [];
    return name === undefined || value === undefined ? [] : [[name, value] as const];
  });
  const plain = words.filter(({ text }) => !parameter.test(text));
  if (plain[1] !== undefined)
    reporter.report('words-ignored', plain[1], {
      words: plain
        .slice(1)
        .map(({ text }) => maskRecipient(text))
        .join(' '),
      usage: 'alert_agent file [recipient] [name=value ...]',
    });
  const recipient = plain[0]?.text;
  return {
    kind: 'agent',
    file: file.text,
    ...(recipient === undefined ? {} : { recipient }),
    parameters: Object.fromEntries(pairs),
  };
}

/** A missing user is kept, so that the agent fails instead of running with the rights of the default user. */
function parseAgentUser({ host, reporter, result }: ParserContext, [name, ...files]: readonly Word[]): void {
  if (name === undefined) return;
  const user = name.text;
  const add = (place: Word, file: string | undefined): void => {
    if (result.alertAgentUsers.some((other) => other.file === file && other.user !== user))
      reporter.report('alert-user-conflict', place, { agents: file ?? 'all alert agents' });
    else result.alertAgentUsers.push({ user, ...(file === undefined ? {} : { file }) });
  };
  if (host.userExists?.(user) === false) reporter.report('alert-user-missing', name, { user });
  if (files.length === 0) add(name, undefined);
  for (const file of files) {
    if (!file.text.startsWith('/')) reporter.report('alert-user-file', file, { file: file.text });
    else if (host.fileKind !== undefined && host.fileKind(file.text) !== 'executable')
      reporter.report('alert-agent-missing', file, { file: file.text });
    add(file, file.text);
  }
}
