/** `stonith` and `stonith_host`: who may use which device. Whatever follows the type never gets into a finding. */
import { type Directive, findDirective } from '../directives.ts';
import { type FenceParameters, fenceKindOf, readParameters } from '../fencing/fence-device.ts';
import type { Line, Word } from '../syntax/lexer.ts';
import { maxLineLength, sourceOf } from '../syntax/lexer.ts';
import { readFenceFile } from './fence-file.ts';
import type { ParserContext } from './parsed-directives.ts';

/** One line, as far as it could be read. */
export interface FenceLine {
  /** `*`, or a name in lower case; of `stonith` lines `*`. */
  readonly host: string;
  readonly directive: 'stonith' | 'stonith_host';
  readonly type: string;
  readonly place: Word;
  /** The word that names the host. */
  readonly hostPlace: Word;
  /** Undefined when the line is for another machine, or wrong. */
  readonly parameters: FenceParameters | undefined;
}

/** A line of a real file is one of a few; each device is asked in turn when a node must be fenced. */
export const fenceLinesMax = 16;

export function parseFenceLine(context: ParserContext, directive: Directive, words: readonly Word[]): void {
  const { host, reporter, result } = context;
  const named = directive.name === 'stonith_host';
  const [hostWord, type, ...rest] = named ? words : words.slice(0, 1).concat(words);
  if (hostWord === undefined || type === undefined) return;
  if (result.fenceLines.length >= fenceLinesMax) {
    reporter.report('fence-too-many', type, { limit: fenceLinesMax });
    return;
  }
  const hostName = named ? hostWord.text.toLowerCase() : '*';
  const isForThisNode = hostName === '*' || hostName === host.nodeName;
  const known = fenceKindOf(type.text) !== undefined && (!isForThisNode || isInstalled(context, type));
  if (fenceKindOf(type.text) === undefined) reporter.report('fence-type', type, { type: type.text.slice(0, 80) });
  const parameters = isForThisNode && known ? parametersOf(context, named, type, rest) : undefined;
  const line: FenceLine = {
    host: hostName,
    directive: named ? 'stonith_host' : 'stonith',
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
  // Nothing at all is said of a file that could not be looked at.
  return kind === 'agent' && parameters.form === 'positional' ? { form: 'named', values: {} } : parameters;
}

/**
 * A line of ha.cf as it may be shown. The parameters of `stonith_host` are masked, and so is whatever follows a word that is
 * no directive: it may be a misspelt one.
 */
export function withoutFenceSecrets(line: Line): Line {
  // A longer line is refused whole, and only its beginning is shown.
  const source = sourceOf(line).slice(0, maxLineLength + 1);
  const match = /^(\s*stonith\S*\s+\S+\s+\S+\s+)\S.*$/.exec(source);
  if (match !== null) return { ...line, source: `${match[1]}********` };
  const [, name = '', rest = ''] = /^(\s*[^\s#]+)(.*)$/.exec(source) ?? [];
  const known =
    (line.file === 'ha.cf' || line.file === 'pairbeat.conf') && findDirective(line.file, name.trim()) !== undefined;
  if (name === '' || known) return line;
  return {
    ...line,
    source: name + rest.replace(/#.*$/, '').replace(/[^\s,]+/g, (word) => (isPlain(word) ? word : '********')),
  };
}

/** Numbers, times, yes and no: what most directives take, and no password. */
const isPlain = (word: string): boolean => /^(?:\d{1,6}(?:\.\d+)?(?:ms|us|s)?|on|off|yes|no|true|false)$/i.test(word);
