import { describe, expect, it } from 'vitest';
import { type ParsedOptions, parseOptions } from '../../../../../src/cli/common/options.ts';
import { crmMon } from '../../../../../src/cli/pacemaker/crm-mon/crm-mon.ts';
import { applyKey, keysIn, keysText } from '../../../../../src/cli/pacemaker/crm-mon/keys.ts';

describe('a key at crm_mon', () => {
  it('shows a part, and hides it when it is pressed again', () => {
    const begun = given('-r');
    const more = applyKey(begun, 'A')!;
    expect([begun.has('show-node-attributes'), more.has('show-node-attributes'), more.has('inactive')]).toEqual([
      false,
      true,
      true,
    ]);
    expect(applyKey(more, 'r')!.has('inactive')).toBe(false);
    expect(keysText(more)).toContain('* A: node attributes');
    expect(keysText(more)).toContain('  b: one line per agent');
  });

  it('ends it, or changes nothing', () => {
    for (const key of ['q', '\u0003', '\u0004']) expect(applyKey(given(), key)).toBeUndefined();
    const begun = given();
    expect(applyKey(begun, ' ')).toBe(begun);
  });

  it('treats an arrow as one key, and ignores the letter in its escape sequence', () => {
    expect(keysIn('\u001b[Ar\u001b[3~\u001bOPq')).toEqual(['\u001b[A', 'r', '\u001b[3~', '\u001bOP', 'q']);
  });
});

function given(...argv: string[]): ParsedOptions {
  const read = parseOptions(argv, crmMon.optionTable);
  if (!read.ok) throw new Error(read.problem.code);
  return read.value;
}
