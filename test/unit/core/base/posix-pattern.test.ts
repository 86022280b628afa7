/** Tests the translation of POSIX extended expressions, and that location constraints use it. */
import { expect, it } from 'vitest';
import { compilePosixPattern } from '../../../../src/core/base/posix-pattern.ts';
import { assignmentsOf, dummy } from '../scheduler/cluster.ts';

it.each([
  ['^web[[:digit:]]+$', 'web12', 'webd]'],
  ['^[^[:digit:][:upper:]]+$', 'web', 'Web'],
  ['^[[:alpha:]_-]+$', 'a_B-c', 'a1'],
  ['^[[:alnum:]][[:punct:]][[:xdigit:]]$', 'z_F', 'z_G'],
  ['^[[:lower:]][[:space:]][[:blank:]][[:graph:]][[:print:]][[:cntrl:]]$', 'a\n\t~ \x01', 'a\n\n~ \x01'],
  ['^[]a]$', ']', 'b'],
  ['^[^]a]$', 'b', ']'],
  ['^[a[.-.]z[=e=]]+$', 'a-e', 'b'],
  ['^\\[[:digit:]\\]$', '[d]', '[1]'],
  ['\\<db\\>', 'my-db-1', 'mydb'],
  ['^[\\d]\\d$', '12', 'd2'],
])('%s matches %j and not %j', (pattern, matching, other) => {
  expect([matching, other].map((text) => compilePosixPattern(pattern)?.test(text))).toEqual([true, false]);
});

it.each(['[[:digits:]]', '(', '[a'])('%s is invalid', (pattern) => {
  expect(compilePosixPattern(pattern)).toBeUndefined();
});

it('a ban by a pattern with a class keeps the resource off the node', () => {
  const constraints = '<rsc_location id="l" rsc-pattern="^web[[:digit:]]+$" node="one" score="-INFINITY"/>';
  expect(assignmentsOf({ resources: dummy('web1'), constraints })).toEqual({ web1: 'two' });
});
