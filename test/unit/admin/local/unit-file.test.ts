/** The unit names programs that exist, wherever npm has put them. */
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { unitFile } from '../../../../src/admin/local/unit-file.ts';

test.each(['heartbeat', 'pairbeat-serve', 'pairbeat-web'] as const)('%s', (name) => {
  const text = unitFile(name);
  const words = [...text.matchAll(/^Exec\w+=(.*)$/gm)].flatMap(([, line]) => line!.split(' '));
  const paths = words.filter((word) => word.startsWith('/'));
  expect(paths.length).toBeGreaterThan(1);
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
  expect(text).not.toContain('/usr/local/');
});
