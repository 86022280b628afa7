/** `report`: that of `pairbeat report`, also with the options that people know from crmsh and hb_report. */
import { type Result, success } from '../../../core/base/result.ts';
import { parseTime } from '../../common/time.ts';
import type { Command } from '../context/command.ts';

export const supportReport: Command = {
  keyword: 'report',
  usage: '[-f TIME] [-n NODE] [FILE]',
  summary: 'logs, state and configuration in one file, for support; with -n those of the other node too',
  examples: ['report', 'report -f 14:30 -n beta incident'],
  run: ({ context, words, refuse }) => {
    const translated = reportWords(words, context.system.localNode, Date.now() / 1000);
    return translated.ok
      ? context.system.runProgram('pairbeat', ['report', ...translated.value])
      : refuse(translated.problem);
  },
};

/** Problem code `when-unclear`. */
export function reportWords(words: readonly string[], ownNode: string, nowSeconds: number): Result<readonly string[]> {
  const found: string[] = [];
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (/^(-f|--from)$/.test(word)) {
      // hb_report writes 2026/9/5.
      const text = (rest.shift() ?? '').replace(
        /^(\d{4})\/(\d{1,2})\/(\d{1,2})/,
        (_, year: string, month: string, day: string) => `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`,
      );
      const from = parseTime(text, nowSeconds);
      if (!from.ok) return from;
      found.push('--hours', String(Math.max(1, Math.ceil((nowSeconds - from.value) / 3600))));
    } else if (/^(-n|--nodes?)$/.test(word)) {
      const other = (rest.shift() ?? '').split(/[\s,]+/).find((name) => name !== '' && name !== ownNode);
      if (other !== undefined) found.push('--peer', other);
    } else if (/^(-t|--to)$/.test(word))
      // It ends now: what came later belongs to the story.
      rest.shift();
    else if (/^(-S|-Q|-s|-M|-A|-C|-Z|-V|-v|-D|-d)$/.test(word)) continue;
    else if (/^--(hours|peer|output)$/.test(word)) found.push(word, rest.shift() ?? '');
    else if (word.startsWith('-')) found.push(word);
    else found.push('--output', /\.(tar\.\w+|tgz)$/.test(word) ? word : `${word}.tar.gz`);
  }
  return success(found);
}
