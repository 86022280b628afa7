/**
 * Parses the `respawn` and `failfast` lines of ha.cf, which name a user, a program and its arguments. Heartbeat passed
 * the line to a shell. Pairbeat runs the program directly, and so warns about shell syntax in the arguments.
 */
import type { Directive } from '../directives.ts';
import { isBuiltInProgram, isHeartbeatProgram } from '../runtime/built-in-programs.ts';
import type { Word } from '../syntax/lexer.ts';
import { parseBuiltInProgram } from './built-in-program-line.ts';
import type { ParserContext } from './parsed-directives.ts';

/** Limits the number of programs, each of which is a supervised process and a line in the status. */
const programsMax = 64;

/** The characters that a shell would have interpreted. */
const shellCharacters = /["'`$|&;<>()*?[\]{}~\\]/;

export function parseRespawnLine(context: ParserContext, directive: Directive, words: readonly Word[]): void {
  const { host, reporter, result } = context;
  const [user, program, ...args] = words;
  if (user === undefined || program === undefined) return;
  const kind = directive.name === 'failfast' ? 'failfast' : 'respawn';
  const absolute = program.text.startsWith('/');
  if (kind === 'respawn' && absolute && isBuiltInProgram(program.text)) {
    parseBuiltInProgram(context, words);
    return;
  }
  // Programs such as ccm work only with the original daemon and are not started. A missing file is still noted, because
  // Heartbeat would refuse the line.
  if (absolute && isHeartbeatProgram(program.text)) {
    reporter.report('program-not-needed', program, { path: program.text });
    if (host.fileKind !== undefined && host.fileKind(program.text) !== 'executable')
      reporter.report('helper-not-installed', program, { path: program.text });
    return;
  }
  if (!absolute) {
    reporter.report('program-path', program, { directive: directive.name, path: program.text, usage: directive.usage });
  } else if (host.fileKind !== undefined && host.fileKind(program.text) !== 'executable') {
    reporter.report('program-missing', program, { path: program.text });
  }
  if (host.userExists?.(user.text) === false) reporter.report('program-user', user, { user: user.text });
  const shellWord = args.find((word) => shellCharacters.test(word.text));
  if (shellWord !== undefined)
    reporter.report('program-shell', shellWord, { directive: directive.name, word: shellWord.text });
  if (result.respawnPrograms.length >= programsMax)
    reporter.report('program-too-many', program, { limit: programsMax });
  else result.respawnPrograms.push({ kind, user: user.text, file: program.text, args: args.map((word) => word.text) });
}
