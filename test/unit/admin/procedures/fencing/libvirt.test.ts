import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { libvirt } from '../../../../../src/admin/procedures/fencing/kinds/libvirt.ts';

const folder = mkdtempSync(join(tmpdir(), 'agent-ssh-'));
afterAll(() => rmSync(folder, { recursive: true }));

const programs = {
  ...libvirt.scripts,
  ssh: '#!/bin/sh\nexec sh -c "$2"\n',
  virsh:
    '#!/bin/sh\necho Authorization not available >&2\n[ "$1" = list ] && printf " Id Name State\\n - web shut off\\n" || { [ "$1" = domuuid ] && echo 12-34 || echo "$STATE"; }\n',
};
for (const [name, text] of Object.entries(programs)) writeFileSync(join(folder, name), text, { mode: 0o700 });

/** Types a line into the session that the agent gets, on a hypervisor whose guest has this state. */
function answerTo(line: string, state: string): string {
  const env = { PATH: `${folder}:/usr/bin:/bin`, STATE: state };
  return execFileSync(join(folder, 'agent-ssh'), { input: `${line}\n`, env, encoding: 'utf8', stdio: 'pipe' }).trim();
}

it.each([
  ['running (booted)', /^running$/],
  ['pmsuspended (unknown)', /^running$/],
  ['in shutdown (user)', /^running$/],
  ['shut off (destroyed)', /^shut off$/],
  ['shut off (migrated)', /^error:/],
  ['shut off (unknown)', /^error:/],
  ['shut off (saved)', /^error:/],
  ['laufend', /^error:/],
  ['', /^error:/],
])('gives the agent a safe answer for the state "%s"', (state, answer) => {
  expect(answerTo('virsh domstate web', state)).toMatch(answer);
});

it('also lists a saved guest under a mark, by its name and its UUID', () => {
  expect(answerTo('virsh list --all', 'shut off (saved)')).toMatch(/- saved.web shut off\n- saved.12-34 shut off$/);
});

it('lists a guest that is off, but not one that has migrated', () => {
  expect(answerTo('virsh list --all', 'shut off (shutdown)')).toBe('Id Name State\n- web shut off');
  expect(answerTo('virsh list --all', 'shut off (migrated)')).toBe('Id Name State');
  expect(answerTo('virsh list --all', 'shut off (unknown)')).toBe('Id Name State');
});
