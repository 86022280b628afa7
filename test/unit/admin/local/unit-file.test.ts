/** The unit names programs that exist, wherever npm has put them. */
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { unitFile } from '../../../../src/admin/local/unit-file.ts';
import { unitText as filesUnit } from '../../../../src/admin/procedures/files/start-order.ts';
import { unitText as resumeUnit } from '../../../../src/admin/procedures/runner/resume-unit.ts';
import { defaultDirectories } from '../../../../src/protocol/directories.ts';

test.each(['heartbeat', 'pairbeat-serve', 'pairbeat-web'] as const)('%s', (name) => {
  const text = unitFile(name);
  const words = [...text.matchAll(/^Exec\w+=(.*)$/gm)].flatMap(([, line]) => line!.split(' '));
  const paths = words.filter((word) => word.startsWith('/'));
  expect(paths.length).toBeGreaterThan(1);
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
  expect(text.replaceAll(process.execPath, '')).not.toContain('/usr/local/');
});

test.each([
  ['heartbeat', unitFile('heartbeat')],
  ['pairbeat-web', unitFile('pairbeat-web')],
  ['pairbeat-resume', resumeUnit()],
  ['pairbeat-files', filesUnit(defaultDirectories)],
])('systemd starts Node.js for %s through a program that leaves its SELinux domain', (_name, text) => {
  expect(new Set(text.match(/(?<=^Exec\w+="?)[^\s"]+/gm))).toEqual(new Set(['/usr/bin/env']));
});
