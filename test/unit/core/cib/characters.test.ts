/** Tests the detection of characters that XML cannot hold. */
import { expect, it } from 'vitest';
import { checkCharacters } from '../../../../src/core/cib/characters.ts';
import { newElement } from '../../../../src/core/cib/xml/tree.ts';

const cibWithValue = (value: string) => newElement('cib', {}, [newElement('nvpair', { name: 'passwd', value })]);

it.each(['0000', '0008', '000B', '001F', 'FFFE', 'FFFF', 'D800', 'DFFF'])('refuses U+%s', (code) => {
  expect(checkCharacters(cibWithValue(`a${String.fromCharCode(Number.parseInt(code, 16))}b`))).toEqual({
    ok: false,
    problem: {
      code: 'cib-illegal-character',
      fields: { character: `U+${code}`, attribute: 'value', element: 'nvpair passwd' },
    },
  });
});

it('accepts tabs, line ends and surrogate pairs', () => {
  expect(checkCharacters(cibWithValue('\t\r\n\u007f\u{1f600}')).ok).toBe(true);
});
