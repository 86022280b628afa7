/**
 * Parses the `stonith` and `stonith_host` lines of ha.cf, which define fence devices and the node that uses each. The
 * parameters after the type may contain passwords, so this file also masks them before a line is shown in a finding.
 */
import type { Directive } from '../directives.ts';
import { type FenceParameters, fenceKindOf, readParameters } from '../fencing/fence-device.ts';
import type { Word } from '../syntax/lexer.ts';
import { readFenceFile } from './fence-file.ts';
import type { ParserContext } from './parsed-directives.ts';

/** One fencing line, as far as it could be parsed. */
export interface FenceLine {
  /** The node that uses the device, in lower case, or `*` for both. It is always `*` for a `stonith` line. */
  readonly host: string;
  readonly directive: 'stonith' | 'stonith_host';
  readonly type: string;
  readonly place: Word;
  /** The position of the host name. */
  readonly hostPlace: Word;
  /** Undefined if the line is for another node or has an error. */
  readonly parameters: FenceParameters | undefined;
}

/** Limits the number of devices, which are tried one after another. Real files have only a few. */
export const fenceLinesMax = 16;

export function parseFenceLine(context: ParserContext, directive: Directive, words: readonly Word[]): void {
  const { host, reporter, result } = context;
  const hasHost = directive.name === 'stonith_host';
  // A `stonith` line has no host, so its first word is doubled to stand in for the host's position.
  const [hostWord, type, ...rest] = hasHost ? words : words.slice(0, 1).concat(words);
  if (hostWord === undefined || type === undefined) return;
  if (result.fenceLines.length >= fenceLinesMax) {
    reporter.report('fence-too-many', type, { limit: fenceLinesMax });
    return;
  }
  const hostName = hasHost ? hostWord.text.toLowerCase() : '*';
  const isForThisNode = hostName === '*' || hostName === host.nodeName;
  const known = fenceKindOf(type.text) !== undefined && (!isForThisNode || isInstalled(context, type));
  if (fenceKindOf(type.text) === undefined) reporter.report('fence-type', type, { type: type.text.slice(0, 80) });
  const parameters = isForThisNode && known ? parametersOf(context, hasHost, type, rest) : undefined;
  const line: FenceLine = {
    host: hostName,
    directive: hasHost ? 'stonith_host' : 'stonith',
    type: type.text,
    place: type,
    hostPlace: hostWord,
    parameters,
  };
  result.fenceLines.push(line);
}

function isInstalled({ host, reporter }: ParserContext, type: Word): boolean {
  const missing = host.fenceProgramMissing?.(type.text);
  if (missing === undefined) return true;
  reporter.report('fence-not-installed', type, { type: type.text, places: missing.places, agent: missing.agent });
  return false;
}

function parametersOf(
  { host, reporter }: ParserContext,
  inLine: boolean,
  type: Word,
  rest: readonly Word[],
): FenceParameters | undefined {
  const [file] = rest;
  if (!inLine && file === undefined) {
    reporter.report('fence-file-unnamed', type, { type: type.text });
    return undefined;
  }
  const parameters = inLine ? readParameters(rest.map(({ text }) => text)) : readFenceFile(file!, host, reporter);
  if (parameters === undefined) return undefined;
  const kind = fenceKindOf(type.text);
  const unnamed = parameters.form === 'positional' && parameters.text !== '';
  if (inLine && rest.length === 0 && kind !== 'agent') {
    reporter.report('fence-parameters-missing', type, { type: type.text });
    return undefined;
  }
  if (kind === 'agent' && unnamed) {
    reporter.report('fence-parameters-unnamed', type, { type: type.text });
    return undefined;
  }
  // The parameters are empty if the file belongs to another machine and could not be read. That is not an error.
  return kind === 'agent' && parameters.form === 'positional' ? { form: 'named', values: {} } : parameters;
}
