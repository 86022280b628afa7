import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { completionScript } from '../../../../src/cli/crm/completion-script.ts';
import { program } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

/** A home directory with the names file of an earlier run of crm. */
let home: string;
const left = 'resource web\nresource web-db\nnode node1\n';

beforeAll(() => {
  home = temporaryDirectory();
  for (const state of ['.local/state', 'elsewhere']) mkdirSync(join(home, state, 'pairbeat'), { recursive: true });
  writeFileSync(join(home, '.local/state/pairbeat/crm-names'), left);
  writeFileSync(join(home, 'elsewhere/pairbeat/crm-names'), 'resource other\n');
});

function offered(shell: string, args: readonly string[], environment: Readonly<Record<string, string>>): string[] {
  const env = { PATH: process.env['PATH'], HOME: home, ...environment };
  const done = spawnSync(shell, args, { encoding: 'utf8', env });
  expect(done.stderr).toBe('');
  return done.stdout.split('\n').flatMap((line) => (line === '' ? [] : [line.split('\t')[0]!]));
}

const inBash = (line: string, environment = {}): string[] => {
  const words = line.split(' ');
  const typed = `COMP_WORDS=(${words.map((word) => `'${word}'`).join(' ')}) COMP_CWORD=${words.length - 1}`;
  const script = `${completionScript('bash')}\n${typed}\n_crm\nprintf '%s\\n' "\${COMPREPLY[@]}"`;
  return offered('bash', ['--norc', '-c', script], environment);
};
const inFish = (line: string, environment = {}): string[] =>
  offered('fish', ['--no-config', '-c', `${completionScript('fish')}\ncomplete -C '${line}'`], environment);

describe.each([
  ['bash', inBash],
  ['fish', inFish],
] as const)('completion of crm in %s', (shell, complete) => {
  it('offers commands, and the names from the last run of crm', () => {
    needs(program(shell));
    expect(complete('crm configure prim')).toEqual(['primitive']);
    expect(complete('crm resource locate w').sort()).toEqual(['web', 'web-db']);
    expect(complete('crm resource locate o', { XDG_STATE_HOME: join(home, 'elsewhere') })).toEqual(['other']);
  });

  it('offers no names if crm has never run', () => {
    needs(program(shell));
    expect(complete('crm resource locate w', { XDG_STATE_HOME: join(home, 'nowhere') })).toEqual([]);
  });
});

it('has no braces around variables in the fish script, because fish would reject the whole script', () => {
  expect(completionScript('fish')).not.toContain('${');
});

it.each([
  ['crm configure primitive vip ocf:heartbeat:IPad', 'IPad', ['IPaddr', 'IPaddr2']],
  ['crm ra info ocf:heartbeat:', ':', ['IPaddr', 'IPaddr2']],
  ['crm ra info ocf:heartbeat:IPad', 'ocf:heartbeat:IPad', ['ocf:heartbeat:IPaddr', 'ocf:heartbeat:IPaddr2']],
])('completes the agent in "%s" when bash takes "%s" for the current word', (line, current, agents) => {
  const crm = `crm() { [ "$2" = '--agents=${line.split(' ').at(-1)}' ] && echo ocf:heartbeat:IPaddr ocf:heartbeat:IPaddr2; }`;
  const typed = `COMP_LINE='${line}' COMP_POINT=${line.length} COMP_WORDS=(crm '${current}') COMP_CWORD=1`;
  const script = `${completionScript('bash')}\n${crm}\n${typed}\n_crm\nprintf '%s\\n' "\${COMPREPLY[@]}"`;
  expect(offered('bash', ['--norc', '-c', script], {})).toEqual(agents);
});
