/** Tests that a hand-written mutant finds its code after harmless edits, and refuses to guess after other edits. */
import { expect, it } from 'vitest';
import { replaceCode } from './code-pattern.ts';

const find = "mayStart(state, 'web') && !isFenced";
const replace = "mayStart(state, 'web')";

it('replaces code that is written exactly as the pattern', () => {
  expect(replaceCode(`if (${find}) start();`, find, replace)).toBe("if (mayStart(state, 'web')) start();");
});

it('ignores line breaks, comments, trailing commas and the kind of quotes', () => {
  const source = `// It's not ${find} here.\nif (mayStart(\n  state, // this node\n  "web",\n) && !isFenced) start();`;
  expect(replaceCode(source, find, replace)).toBe(`// It's not ${find} here.\nif (${replace}) start();`);
});

it('follows a rename into the replacement', () => {
  const source = "if (isAllowed(node, 'web') && !isFenced) start();";
  expect(replaceCode(source, find, replace)).toBe("if (isAllowed(node, 'web')) start();");
});

it('removes a list item with its comma, whether or not the list is on one line', () => {
  expect(replaceCode('const a = [1, f(2)];', 'f(2),', '')).toBe('const a = [1, ];');
  expect(replaceCode('const a = [f(2), 1];', 'f(2),', '')).toBe('const a = [ 1];');
});

it.each([
  ['an operator has changed', "if (mayStart(state, 'web') || !isFenced) start();", 0],
  ['a string has changed', "if (mayStart(state, 'db') && !isFenced) start();", 0],
  ['another name is used and the old one still exists', "if (mayStart(peer, 'web') && !isFenced) start(state);", 0],
  ['the code occurs twice', `if (${find}) start(); if (${find}) stop();`, 2],
])('refuses when %s', (_case, source, count) => {
  expect(() => replaceCode(source, find, replace)).toThrow(`occurs ${count} times`);
});

it('refuses a replacement that does not parse, because any test would fail on it', () => {
  expect(() => replaceCode(`if (${find}) start();`, find, 'mayStart(')).toThrow();
});
