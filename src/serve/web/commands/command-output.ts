/**
 * Reads the output of `crm` for the web page: its lines, its JSON answers and its refusals. The commands mask the
 * secrets that they know. Whatever else looks like a secret is masked here.
 */
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { maskData, maskEmbeddedSecrets } from '../../../core/base/secret.ts';
import { plainText } from '../../../messages/plain-text.ts';
import type { ConfigurationVersions, Explanation } from '../../../protocol/web-api.ts';
import type { CommandOutput } from './command-runner.ts';

const text = { type: 'string' } as const;

export const parseExplanation: JsonParser<Omit<Explanation, 'command'> & { readonly heldBack?: string }> = jsonParser({
  type: 'object',
  properties: {
    sentence: text,
    advice: text,
    heldBack: text,
    nodes: { type: 'array', items: { type: 'object', properties: { node: text, text }, required: ['node', 'text'] } },
  },
  required: ['sentence', 'nodes'],
});

export const parseVersions: JsonParser<ConfigurationVersions> = jsonParser({
  type: 'object',
  properties: {
    versions: {
      type: 'array',
      items: {
        type: 'object',
        properties: { version: text, atMs: { type: 'number' }, who: text, tool: text },
        required: ['version'],
      },
    },
    note: text,
  },
  required: ['versions'],
});

/** The answer of a dry run. It has no `difference` if nothing would change. */
export const parseChange = jsonParser({ type: 'object', properties: { difference: { type: 'array' } } });

const parseRefusal = jsonParser({
  type: 'object',
  properties: {
    problem: {
      type: 'object',
      properties: { code: text, fields: { type: 'object' } },
      required: ['code', 'fields'],
    },
  },
  required: ['problem'],
});

/** Returns the answer of a command that was run with `--json`, or the problem that it reports. */
export function dataOf<Value>(command: string, output: CommandOutput, parse: JsonParser<Value>): Result<Value> {
  const refusal = output.exitCode === 0 ? undefined : parseRefusal(output.stdout);
  if (refusal?.ok === true) {
    const { code, fields } = refusal.value.problem;
    return failure(code, maskData(fields) as Record<string, string>);
  }
  const data = parse(output.stdout);
  if (data.ok && output.exitCode === 0) return success(maskData(data.value));
  return failure('page-command-broke', { command, reason: `its answer is unreadable (exit code ${output.exitCode})` });
}

/** Returns the lines of a command's answer followed by its warnings, or its refusal. */
export function linesOf(command: string, { exitCode, stdout, stderr }: CommandOutput): Result<readonly string[]> {
  // `crm` reports its progress in lines that begin with "waiting:", which are outdated once it has ended.
  const remarks = split(stderr).filter((line) => !line.startsWith('waiting: '));
  if (exitCode === 0) return success([...split(stdout), ...remarks]);
  // A refusal is a line that says what has happened, and indented lines with the meaning and the advice.
  const start = Math.max(
    0,
    remarks.findIndex((line) => line.startsWith('ERROR: ')),
  );
  const [what, ...more] = remarks.slice(start).filter((line) => !/^\s+at /.test(line));
  if (what === undefined) return failure('page-command-broke', { command, reason: `exit code ${exitCode}` });
  const advice = more.map((line) => line.trim()).join(' ');
  return failure('page-command-refused', { command, reason: what.replace(/^ERROR: /, ''), advice });
}

const split = (output: string): string[] =>
  output
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => maskEmbeddedSecrets(plainText(line)));
