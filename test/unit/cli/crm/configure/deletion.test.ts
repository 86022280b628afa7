/** Tests what `crm configure` does with running resources and with constraints when a resource is deleted. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ShellFixture } from '../shell-fixture.ts';

let shell: ShellFixture;
beforeEach(() => {
  shell = new ShellFixture();
});
afterEach(() => shell.remove());

const configure = (...words: string[]) => shell.crm(['configure', ...words]);

describe('deleting a running resource', () => {
  const started = (id: string): string =>
    `<lrm_resource id="${id}" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="${id}_last_0"
      operation="start" call-id="1" rc-code="0" op-status="0" interval="0"/></lrm_resource>`;
  const online = (id: string, name: string, history: string): string =>
    `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="${id}"><lrm_resources>${history}</lrm_resources></lrm></node_state>`;

  beforeEach(async () => {
    const statements = `node 1: alpha
      node 2: beta
      property stonith-enabled=false no-quorum-policy=ignore
      rsc_template base Dummy
      primitive web @base params fake=web
      primitive db Dummy params fake=db
      primitive cache Dummy params fake=cache
      primitive stopping Dummy meta target-role=Stopped
      primitive idle Dummy meta target-role=Stopped
      group g db
      clone caches cache`;
    expect((await shell.crm(['configure'], statements)).code).toBe(0);
    const history = ['web', 'db', 'cache', 'stopping'].map(started).join('');
    const status = `<status>${online('1', 'alpha', history)}${online('2', 'beta', '')}</status>`;
    writeFileSync(shell.cib, readFileSync(shell.cib, 'utf8').replace('<status/>', status));
  });

  it.each([
    ['delete web', 'web'],
    ['rm idle db', 'db'],
    ['delete caches', 'caches'],
    ['delete base', 'web'],
    ['erase', 'web'],
    ['filter true web', 'web'],
    ['filter true', 'web'],
  ])('is refused for "%s"', async (line, id) => {
    shell.programOutput = async () => ({ code: 0, output: '' });
    const before = readFileSync(shell.cib, 'utf8');
    const { code, error } = await configure(...line.split(' '));
    expect([code, readFileSync(shell.cib, 'utf8')]).toEqual([1, before]);
    expect(error).toContain(`resource ${id} is running on alpha`);
  });

  it.each([
    ['configure delete --force web', 'web'],
    ['configure delete web --force', 'web'],
    ['-F configure delete web', 'web'],
    ['configure delete idle', 'idle'],
    ['configure delete stopping', 'stopping'],
    ['configure delete g', 'g'],
  ])('is not what stops "%s"', async (line, id) => {
    expect((await shell.crm(line.split(' '))).code).toBe(0);
    expect((await configure('show', id)).error).toContain('does not exist');
  });

  it('does not include renaming it in an editor', async () => {
    shell.programOutput = async () => ({ code: 0, output: 'primitive site @base params fake=web\n' });
    expect((await configure('filter', 'sed', 'web')).code).toBe(0);
    expect((await configure('show', 'site', 'web')).error).toContain('object web does not exist');
  });

  it('gives a warning in "load replace"', async () => {
    const file = join(shell.folder, 'new.crm');
    writeFileSync(file, 'primitive other Dummy\n');
    const { code, error } = await configure('load', 'replace', file);
    expect(code).toBe(0);
    expect(error).toContain('WARNING: resource web is running on alpha');
  });
});

it.each([
  ['colocation c inf: x ( a b )', 'colocation c inf: ( a b )'],
  ['colocation c inf: ( x a b )', 'colocation c inf: ( a b )'],
  ['order c x ( a b )', 'order c ( a b )'],
  ['order c [ a b ] x', 'order c [ a b ]'],
  ['order c a x b', 'order c a b'],
  ['order c x a:promote b', 'order c a:promote b:start'],
  ['colocation c inf: a b x', 'colocation c inf: b a'],
  ['colocation c inf: x a b:Promoted', 'colocation c inf: a b:Promoted'],
  ['colocation c -inf: ( a ) ( x ) ( b )', ''],
  ['colocation c -inf: a b ( x ) ( d )', 'colocation c -inf: b a'],
  ['colocation c inf: x a', ''],
])('turns "%s" into "%s" when x is deleted', async (constraint, remaining) => {
  const primitives = ['x', 'a', 'b', 'd'].map((id) => `primitive ${id} Dummy\n`).join('');
  expect((await shell.crm(['configure'], `${primitives}${constraint}\ncommit\ndelete x\n`)).code).toBe(0);
  expect((await configure('show', 'type:colocation', 'type:order')).out.trim()).toBe(remaining);
});
