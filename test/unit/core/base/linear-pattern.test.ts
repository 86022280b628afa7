import { expect, it } from 'vitest';
import { linearMatcher } from '../../../../src/core/base/linear-pattern.ts';
import { compilePosixPattern } from '../../../../src/core/base/posix-pattern.ts';

const pairsOf = (left: readonly string[], right: readonly string[]): string[] =>
  left.flatMap((first) => right.map((second) => first + second));

it("agrees with JavaScript's engine", () => {
  const atoms = ['a', '[^a\\]]', '\\w', '(a|b-|)', '(?:a*b?)', '(^a|-$)', '(\\b(?=\\w).)'];
  const items = pairsOf(atoms, ['', '*', '+?', '?', '{2}', '{1,2}', '{2,}', '{0}']);
  const letters = ['', 'a', 'B', '-'];
  const texts = [...new Set(pairsOf(pairsOf(letters, letters), letters))];
  const sources = pairsOf(items, ['', '$', 'b', '|-{', '(ab?)+$']).flatMap((source) => [source, `^${source}`]);
  for (const expression of sources.flatMap((source) => [new RegExp(source), new RegExp(source, 'i')])) {
    const test = linearMatcher(expression);
    expect(test && texts.filter(test), String(expression)).toEqual(texts.filter((text) => expression.test(text)));
  }
});

it.each(['^([a-z]+_?)+-ip$', '(a|a)*-ip', `${'.*'.repeat(30)}-ip`])('does not backtrack in %s', (source) => {
  const name = 'a'.repeat(200);
  expect([name, `${name}-ip`].map((text) => compilePosixPattern(source)?.test(text))).toEqual([false, true]);
});

it('counts a back-reference or look-around as bounded only in a simple pattern', () => {
  const sources = ['^(a+)-\\1$', '^(?!.*-ip$)', '^(a+)+\\1$', '(?=(a+)+b)'];
  expect(sources.map((source) => compilePosixPattern(source)?.isBounded)).toEqual([true, true, false, false]);
});
