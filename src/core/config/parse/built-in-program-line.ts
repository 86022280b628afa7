/**
 * Parses a `respawn` line of ha.cf that names ipfail, pingd or dopd. The daemon has these programs of Heartbeat built
 * in, so the line only enables the built-in version and sets its options.
 *
 * Fields and finding codes call such a program a `helper`.
 */
import type { PingdConfiguration } from '../configuration.ts';
import { readBuiltInProgram } from '../runtime/built-in-programs.ts';
import type { Word } from '../syntax/lexer.ts';
import type { ParserContext } from './parsed-directives.ts';
import { pingAddress } from './ping-line.ts';

/** Parses the user, the program and its arguments. Unlike with Heartbeat, the program's file need not exist. */
export function parseBuiltInProgram(context: ParserContext, words: readonly Word[]): void {
  const { host, reporter, result } = context;
  const [user, program, ...args] = words;
  if (user === undefined || program === undefined) return;
  const reading = readBuiltInProgram(
    program.text,
    args.map((word) => word.text),
  );
  if (reading === undefined) return;
  const { helper, ignored } = reading;
  const fields = { helper: helper.kind, path: program.text };
  if (host.fileKind !== undefined && host.fileKind(program.text) !== 'executable')
    reporter.report('helper-not-installed', program, fields);
  if (host.userExists?.(user.text) === false) reporter.report('helper-user', user, { ...fields, user: user.text });
  const first = args.find((word) => ignored.includes(word.text));
  if (ignored.length > 0) reporter.report('helper-option', first ?? program, { ...fields, options: ignored.join(' ') });
  // Only pingd may appear several times, because each line can set another attribute.
  if (result.builtInPrograms.some((other) => other.helper.kind === helper.kind && helper.kind !== 'pingd'))
    reporter.report('helper-twice', program, fields);
  else {
    const resolved = helper.kind === 'pingd' ? withAddresses(context, helper, args) : helper;
    if (resolved !== undefined) result.builtInPrograms.push({ helper: resolved, place: program });
  }
}

/**
 * Resolves the hosts of pingd's `-h` option. Returns undefined if none can be resolved, because an empty list would
 * make pingd use the ping nodes of ha.cf instead.
 */
function withAddresses(
  context: ParserContext,
  helper: PingdConfiguration,
  args: readonly Word[],
): PingdConfiguration | undefined {
  const hosts: string[] = [];
  for (const name of helper.hosts) {
    const address = pingAddress(context, name);
    const place = args.find((word) => word.text.includes(name));
    if (address !== undefined) hosts.push(address);
    else if (place !== undefined) context.reporter.report('pingd-host', place, { host: name });
  }
  return helper.hosts.length > 0 && hosts.length === 0 ? undefined : { ...helper, hosts };
}
