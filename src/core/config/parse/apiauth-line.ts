/**
 * Parses `apiauth client uid=a,b gid=c,d` in ha.cf, which lists the users and groups that may send requests under a
 * client name. `runtime/client-access.ts` applies the resulting rules.
 */

import { isBuiltInProgram, isManagerProgram } from '../runtime/built-in-programs.ts';
import type { Word } from '../syntax/lexer.ts';
import type { ParserContext } from './parsed-directives.ts';

/** Parses one line. The caller has checked that `words` has a client name and at least one more word. */
export function parseApiauth(context: ParserContext, words: readonly Word[]): void {
  const { reporter, result } = context;
  const client = words[0]!;
  const name = client.text.replace(/,$/, '');
  const first = result.firstPlaces.get(`apiauth ${name}`);
  if (first !== undefined) {
    reporter.report('apiauth-invalid', client, {
      reason: `the client ${name} already has a rule in line ${first.line}`,
    });
  }
  result.firstPlaces.set(`apiauth ${name}`, client);
  const lists = words.slice(1).map((rule) => readRule(context, name, rule));
  const listed = (kind: 'uid' | 'gid') => lists.filter((list) => list?.kind === kind).flatMap((list) => list!.names);
  result.clients.push({ client: name, users: listed('uid'), groups: listed('gid') });
}

function readRule(
  { host, reporter }: ParserContext,
  client: string,
  rule: Word,
): { readonly kind: 'uid' | 'gid'; readonly names: readonly string[] } | undefined {
  const match = /^(uid|gid)=(.+)$/.exec(rule.text);
  if (match === null) {
    const reason = `"${rule.text}" is neither uid=LIST nor gid=LIST`;
    reporter.report('apiauth-invalid', rule, { reason });
    return undefined;
  }
  const kind = match[1] as 'uid' | 'gid';
  const names = match[2]!.split(',').filter((name) => name !== '');
  const exists = kind === 'uid' ? host.userExists : host.groupExists;
  // No client uses the name of a program that is built in or not needed, so an unknown user in its rule is harmless.
  const code = isBuiltInProgram(client) || isManagerProgram(client) ? 'apiauth-unknown-unused' : 'apiauth-unknown';
  for (const name of names) {
    if (/^\d+$/.test(name) || exists === undefined || exists(name)) continue;
    reporter.report(code, rule, { what: kind === 'uid' ? 'user' : 'group', name, client });
  }
  return { kind, names };
}
