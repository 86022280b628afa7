/** Single commands of the crm shell that run at the same time all take effect. */
import { expect, it, onTestFinished } from 'vitest';
import { ShellFixture } from './shell-fixture.ts';

it('commits every statement and every change of a resource', async () => {
  const shell = new ShellFixture();
  onTestFinished(() => shell.remove());
  await shell.crm(['configure'], 'property stonith-enabled=false\nnode alpha\nprimitive a Dummy\n');
  const lines = [1, 2, 3].flatMap((number) => [
    `configure primitive new-p${number} Dummy`,
    `node attribute alpha set new-n${number} 1`,
    `resource utilization a set new-u${number} 1`,
  ]);
  const results = await Promise.all(lines.map((line) => shell.crm(line.split(' '))));
  expect(results.filter(({ code, error }) => code !== 0 || error.includes('ERROR'))).toEqual([]);
  expect((await shell.crm(['configure', 'show'])).out.match(/new-/g)).toHaveLength(9);
});
