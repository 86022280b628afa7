/** Standby on a running pair: two places say it, and "online" means both. */
import { readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { cibFile } from '../../../src/admin/cib-file.ts';
import { runCrm } from '../../../src/cli/crm/crm.ts';
import { success } from '../../../src/core/base/result.ts';
import { Room } from './surroundings.ts';

let room: Room;
beforeEach(() => {
  room = new Room();
});
afterEach(() => room.leave());

async function live(
  ...argv: readonly string[]
): Promise<{ readonly said: string; readonly programs: readonly string[] }> {
  const said: string[] = [];
  const programs: string[] = [];
  const say = (text: string) => void said.push(text);
  await runCrm(argv, {
    ...room.around(say, say),
    openCib: async () => success({ ...cibFile(room.cib), isLive: true }),
    programOutput: async (program, words) => {
      programs.push([program, ...words].join(' '));
      return { code: 0, output: '' };
    },
  });
  return { said: said.join(''), programs };
}

async function twoNodes(attributesOfBeta: string): Promise<void> {
  await room.crm(['configure'], 'node 1: alpha\nnode 2: beta\ncommit\n');
  const state = (id: number, name: string, inside: string) =>
    `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member">${inside}</node_state>`;
  const passing = `<transient_attributes id="2"><instance_attributes id="s2">${attributesOfBeta}</instance_attributes></transient_attributes>`;
  const status = `<status>${state(1, 'alpha', '')}${state(2, 'beta', passing)}</status>`;
  writeFileSync(room.cib, readFileSync(room.cib, 'utf8').replace(/<status\/>/, status));
}

it('ends also the standby that hb_standby has begun', async () => {
  await twoNodes('<nvpair id="s2-standby" name="standby" value="on"/>');
  expect((await live('node', 'online', 'beta')).programs).toEqual(['crm_attribute -N beta -l reboot -n standby -D']);
  expect((await live('node', 'online', 'alpha')).programs).toEqual([]);
});

it('lasts until the restart when that is asked for', async () => {
  await twoNodes('');
  const { said, programs } = await live('node', 'standby', 'beta', 'reboot');
  expect(programs).toEqual(['crm_attribute -N beta -l reboot -n standby -v on']);
  expect(said).toContain('until it restarts');
  expect(readFileSync(room.cib, 'utf8')).not.toContain('standby');
});

it('says when nothing is left that could run anything', async () => {
  await twoNodes('');
  expect((await live('node', 'standby', 'beta')).said).not.toContain('Nothing runs anywhere');
  expect((await live('node', 'standby', 'alpha')).said).toContain(
    'Nothing runs anywhere now: beta is online, standby.',
  );
});
