/**
 * `crm report`, which collects logs, state and configuration into one archive. It runs `pairbeat report`, and
 * translates the options that administrators know from crmsh and hb_report into those of that command.
 */
import { isSameNodeName } from '../../../admin/nodes.ts';
import { parseTime } from '../../common/time.ts';
import type { Call, Command } from '../context/command.ts';
import { flagsWithoutEffect } from '../context/syntax.ts';

/** The options of `pairbeat report` that are passed on as they are. */
const nativeOptions = ['--hours', '--peer', '--output', '--ha-dir', '--run-dir'];

export const supportReport: Command = {
  keyword: 'report',
  usage: '[-f TIME] [-n NODE] [FILE]',
  syntax: {
    forms: ['[FILE]'],
    options: [
      { names: ['--from', '-f'], takesValue: true },
      { names: ['--node', '-n', '--nodes'], takesValue: true, isRepeatable: true },
      // A report always ends now.
      { names: ['--to', '-t'], takesValue: true, hasNoEffect: true },
      ...flagsWithoutEffect('-S', '-Q', '-s', '-M', '-A', '-C', '-Z', '-V', '-v', '-D', '-d'),
      ...nativeOptions.map((name) => ({ names: [name], takesValue: true }) as const),
    ],
  },
  hasNoDryRun: true,
  summary: 'collect logs, state and configuration into one archive; with -n also from the peer',
  examples: ['report', 'report -f 14:30 -n beta incident'],
  run: runReport,
};

function runReport(call: Call): number | Promise<number> {
  const {
    context,
    options,
    words: [file],
  } = call;
  const argv: string[] = [];
  const [from] = options.get('--from') ?? [];
  if (from !== undefined) {
    const nowSeconds = Date.now() / 1000;
    const fromSeconds = parseTime(withIsoDate(from), nowSeconds);
    if (!fromSeconds.ok) return call.refuse(fromSeconds.problem);
    argv.push('--hours', String(Math.max(1, Math.ceil((nowSeconds - fromSeconds.value) / 3600))));
  }
  const nodes = (options.get('--node') ?? []).flatMap((list) => list.split(/[\s,]+/));
  for (const peer of nodes.filter((name) => name !== '' && !isSameNodeName(name, context.system.localNode)))
    argv.push('--peer', peer);
  if (file !== undefined) argv.push('--output', /\.(tar\.\w+|tgz)$/.test(file) ? file : `${file}.tar.gz`);
  for (const name of nativeOptions) {
    for (const value of options.get(name) ?? []) argv.push(name, value);
    if (argv.indexOf(name) !== argv.lastIndexOf(name)) return call.misuse(`The arguments give two values for ${name}`);
  }
  if (context.options.json) argv.push('--json');
  return context.system.runProgram('pairbeat', ['report', ...argv]);
}

/** Turns a date as hb_report takes it, `2026/9/5`, into `2026-09-05`. */
const withIsoDate = (text: string): string =>
  text.replace(
    /^(\d{4})\/(\d{1,2})\/(\d{1,2})/,
    (_, year: string, month: string, day: string) => `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`,
  );
