import { spawnSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { clStatusUsage, clSubcommandNames } from '../../../src/cli/heartbeat/cl-status-text.ts';
import { runPairbeat } from '../../../src/cli/pairbeat/pairbeat.ts';
import { success } from '../../../src/core/base/result.ts';
import { program } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { type FakeDaemon, startFakeDaemon } from './fake-daemon.ts';
import { healthy, parameters } from './fixtures.ts';
import { run } from './run-command.ts';

let daemon: FakeDaemon;
const hostile = { ...healthy.groups[0]!, key: '$(touch /tmp/pairbeat-was-here)' };

beforeAll(async () => {
  const status = { ...healthy, groups: [...healthy.groups, hostile] };
  daemon = await startFakeDaemon({ status: success(status), parameters: success(parameters) });
});
afterAll(() => daemon.end());

const services = { version: '0' } as Parameters<typeof runPairbeat>[2];
const pairbeat = (...argv: string[]) =>
  run((terminal) => runPairbeat(argv, terminal, services), { environment: { PAIRBEAT_RUN_DIR: daemon.runDir } });

/** Returns the completions that bash offers. A fake `pairbeat` supplies the names. */
async function offered(line: string): Promise<string[]> {
  const { out: script } = await pairbeat('completion');
  const words = line.split(' ');
  const test = `${script}
_pairbeat_names() { case $1 in nodes) echo node1 node2;; groups) echo first second;; resources) echo web web-db;; links) echo eth0;; *) echo deadtime;; esac; }
COMP_WORDS=(${words.map((word) => `'${word}'`).join(' ')}) COMP_CWORD=${words.length - 1}
_pairbeat
printf '%s\\n' "\${COMPREPLY[@]}"
`;
  const done = spawnSync('bash', ['--norc', '-c', test], { encoding: 'utf8' });
  expect(done.stderr).toBe('');
  return done.stdout.split('\n').filter((word) => word !== '');
}

describe('completion in bash', () => {
  it.each<[string, string[]]>([
    ['pairbeat st', ['status', 'standby']],
    ['pairbeat maintenance of', ['off']],
    ['pairbeat web-user rem', ['remove']],
    ['pairbeat status --w', ['--watch']],
    ['pairbeat cleanup s', ['second']],
    ['pairbeat help time', ['timeline']],
    ['cl_status node', ['nodestatus', 'nodetype', 'nodeweight', 'nodesite']],
    ['cl_status nodestatus n', ['node1', 'node2']],
    ['cl_status hbparameter -p dead', ['deadtime']],
    ['/usr/share/heartbeat/hb_standby f', ['foreign', 'failback']],
    ['ResourceManager take', ['takegroup']],
    ['ResourceManager takegroup f', ['first']],
    ['ResourceManager listkeys node2', ['node2']],
    ['mach_down node1', ['node1']],
    ['heartbeat -k', ['-k']],
    ['crm_resource --move', ['--move']],
    ['crm_resource --move -r w', ['web', 'web-db']],
    ['crm_resource --resource = web-', ['web-db']],
    ['crm_resource --node = ', ['node1', 'node2']],
    ['crm_standby -N =', ['node1', 'node2']],
    ['stonith_admin --reboot n', ['node1', 'node2']],
    ['crm_mon --as', ['--as-xml', '--as-html']],
  ])('%s', async (line, words) => {
    expect(await offered(line)).toEqual(words);
  });

  it('knows every sub-command of cl_status', () => {
    const used = [...clStatusUsage.matchAll(/^ {2}([a-z]+) NODE, ([a-z]+) NODE|^ {2}([a-z]+) /gm)];
    const names = used.flatMap(([, first, second, only]) => [first, second, only]).filter((name) => name !== undefined);
    expect([...clSubcommandNames].sort()).toEqual(names.sort());
  });
});

/** Returns true if the shell is installed. */

describe('completion in fish', () => {
  needs(program('fish'));
  it.each<[string, string[]]>([
    ['pairbeat st', ['status', 'standby']],
    ['pairbeat maintenance of', ['off']],
    ['pairbeat web-user rem', ['remove']],
    ['pairbeat status --w', ['--watch']],
    ['pairbeat cleanup s', ['second']],
    ['cl_status nodestatus n', ['node1', 'node2']],
    ['cl_status hbparameter -p dead', ['deadtime']],
    ['hb_standby f', ['failback', 'foreign']],
    ['heartbeat -k', ['-k']],
    ['crm_resource -r w', ['web', 'web-db']],
    ['crm_resource --resource=web-', ['--resource=web-db']],
    ['stonith_admin --reboot n', ['node1', 'node2']],
  ])('%s', async (line, words) => {
    const { out: script } = await pairbeat('completion', 'fish');
    const test = `${script}
function pairbeat
    switch $argv[3]
        case nodes; printf '%s\\n' node1 node2
        case groups; printf '%s\\n' first second
        case resources; printf '%s\\n' web web-db
        case '*'; echo deadtime
    end
end
complete -C '${line}'`;
    const asked = test.replaceAll('command pairbeat', 'pairbeat');
    // fish also offers the files of its working directory.
    const done = spawnSync('fish', ['--no-config', '-c', asked], { encoding: 'utf8', cwd: temporaryDirectory() });
    expect(done.stderr).toBe('');
    const offers = done.stdout.split('\n').map((text) => text.split('\t')[0]);
    expect(offers.filter((word) => word !== '').sort()).toEqual([...words].sort());
  });
});

describe('completion in zsh', () => {
  needs(program('zsh'));
  it.each<[string, string[]]>([
    ['pairbeat', ['status:', 'cleanup:', 'help:']],
    ['pairbeat status', ['--watch:']],
    ['pairbeat cleanup', ['first', 'second']],
    ['cl_status nodestatus', ['-m', 'node1']],
    ['ResourceManager', ['takegroup']],
    ['hb_standby', ['foreign', '--wait']],
    ['crm_resource', ['--move']],
    ['crm_resource -r', ['web-db']],
  ])('%s', async (line, words) => {
    const { out: script } = await pairbeat('completion', 'zsh');
    const test = `words=(${line} '') CURRENT=$#words service=$words[1]
pairbeat() { case $3 in nodes) print -l node1 node2;; groups) print -l first second;; resources) print -l web web-db;; *) print deadtime;; esac; }
_describe() { print -rl -- $choices; }
complete_it() {
${script.replaceAll('command pairbeat', 'pairbeat')}
}
complete_it`;
    const done = spawnSync('zsh', ['-f', '-c', test], { encoding: 'utf8' });
    expect(done.stderr).toBe('');
    const offers = done.stdout.split('\n');
    for (const word of words) expect(offers.filter((offer) => offer.startsWith(word))).toHaveLength(1);
  });
});

describe('names of the running pair', () => {
  it('are listed one per line, without those that a shell would expand', async () => {
    expect(await pairbeat('completion', '--names', 'nodes')).toMatchObject({ code: 0, out: 'node1\nnode2\n' });
    expect((await pairbeat('completion', '--names', 'groups')).out).toBe('192.168.1.100\n');
    expect((await pairbeat('completion', '--names', 'links')).out).toBe('eth0\neth1\n');
    expect((await pairbeat('completion', '--names', 'parameters')).out).toContain('keepalive\n');
    expect((await pairbeat('completion', '--names', 'nonsense')).code).toBe(64);
  });
});
