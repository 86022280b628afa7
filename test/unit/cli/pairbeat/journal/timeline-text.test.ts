import { expect, it } from 'vitest';
import { backText } from '../../../../../src/cli/pairbeat/journal/timeline-text.ts';

it('names a promoted instance once, and without the internal name of its role', () => {
  const groups = ['db', 'db#promoted', 'address'];
  expect(backText({ kind: 'crash', from: 'node1', groups, phases: [], protection: 'UNPROTECTED', totalMs: 2000 })).toBe(
    'db, address back after 2.00 s (UNPROTECTED)',
  );
});
