import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { success } from '../../../src/core/base/result.ts';
import { runCrm } from '../../../src/shell/crm.ts';
import { cibFile } from '../../../src/tools/cib-file.ts';
import { Room } from '../surroundings.ts';

let room: Room;
beforeEach(async () => {
  room = new Room();
  const lines = ['node 1: alpha', 'node 2: beta', 'node 3: gamma', 'primitive web Dummy', 'location old web 50: beta'];
  await room.crm(['-F', 'configure'], `${lines.join('\n')}\ncommit\n`);
  mkdirSync(join(room.folder, 'home', 'ha.d'), { recursive: true });
  writeFileSync(join(room.folder, 'home', 'ha.d', 'ha.cf'), 'node alpha\nnode Gamma # was beta\n');
});
afterEach(() => room.leave());

async function live(...argv: readonly string[]): Promise<{ readonly code: number; readonly said: string }> {
  let said = '';
  const say = (text: string): void => {
    said += text;
  };
  const openCib = async () => success({ ...cibFile(room.cib), isLive: true });
  return { code: await runCrm(argv, { ...room.around(say, say), openCib }), said };
}

const nodes = (): string[] => [...readFileSync(room.cib, 'utf8').matchAll(/uname="(\w+)"/g)].map(([, name]) => name!);

it.each([['node delete beta'], ['node delete 2'], ['cluster remove beta'], ['cluster remove -c beta -y']])(
  '"crm %s" removes a node that ha.cf no longer names, and lists the constraints that name it',
  async (line) => {
    expect(await live(...line.split(' '))).toEqual({ code: 0, said: expect.stringContaining('still name it: old.') });
    expect(nodes()).toEqual(['alpha', 'gamma']);
  },
);

it.each([
  ['gamma', 'ha.cf names'],
  ['3', 'ha.cf names'],
  ['delta', 'delta'],
  ['beta gamma', 'one node'],
])('"crm node delete %s" is refused', async (words, text) => {
  const { code, said } = await live('node', 'delete', ...words.split(' '));
  expect([code === 0, said]).toEqual([false, expect.stringContaining(text)]);
  expect(nodes()).toEqual(['alpha', 'beta', 'gamma']);
});
