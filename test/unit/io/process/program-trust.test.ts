/** Tests which programs may run as root when another user can change their files or directories. */
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  copyFileSync,
  lchownSync,
  mkdirSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { createHookRunner } from '../../../../src/agent-host/runners/hook-runner.ts';
import { localProgramFindings } from '../../../../src/cli/crm/doctor/programs.ts';
import { refusalOf } from '../../../../src/daemon/checks/program-call.ts';
import { loadConfiguration } from '../../../../src/daemon/configuration/load-configuration.ts';
import { initialHostSettings } from '../../../../src/io/agents/host-settings.ts';
import type { Command } from '../../../../src/io/process/command-forms.ts';
import { judgeProgram } from '../../../../src/io/process/program-trust.ts';
import { launchOptions } from '../../../../src/io/process/script-launch.ts';
import type { HookCall, HookOutcome } from '../../../../src/ports/agents.ts';
import { directoriesFrom } from '../../../../src/protocol/directories.ts';
import { ability, otherUsers } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const shopUid = 4711;
let [top, shop, health] = ['', '', ''];

function put(file: string, text = '#!/bin/sh\necho original\n', owner = 0): string {
  mkdirSync(dirname(file), { recursive: true });
  rmSync(file, { force: true });
  writeFileSync(file, text, { mode: 0o755 });
  chownSync(file, owner, 0);
  return file;
}
const deploy = (): string => put(health, '#!/bin/sh\necho deployed\n', shopUid);

/** `@` stands for the script. */
function commandOf(words: readonly string[]): Command {
  const [file = '', ...args] = words.map((word) => word.replace('@', health));
  return { file, args };
}

/** Returns the exit code and output of a command whose file is replaced between the decision and the start. */
function runWhileReplaced(words: readonly string[]): string {
  let output = 'not started';
  judgeProgram(commandOf(words), {}, (launch) => {
    deploy();
    const options = launchOptions(launch, { PATH: '/usr/bin:/bin' }, ['ignore', 'pipe', 'pipe'] as const);
    const { status, stdout, stderr } = spawnSync(launch.file, launch.args, options);
    output = `${status} ${stdout}${stderr}`.trim();
  });
  return output;
}

function host() {
  const logged: string[] = [];
  const runner = createHookRunner(
    () => initialHostSettings,
    (_level, { code }) => void logged.push(code),
  );
  const run = (words: readonly string[], more: Partial<HookCall> = {}) =>
    new Promise<HookOutcome | undefined>((ended) =>
      runner.submit({ ...commandOf(words), environment: {}, timeoutMs: 60_000, isQuiet: true, ...more }, ended),
    );
  return { run, logged };
}

describe("a program in another user's directory", () => {
  needs(otherUsers);
  beforeEach(() => {
    top = temporaryDirectory(0o755);
    shop = join(top, 'shop');
    health = put(join(shop, 'bin', 'health'));
    chownSync(shop, shopUid, 0);
  });

  it.each([
    [0, 0, '755', undefined],
    [0, 0, '775', undefined],
    [0, 0, '1777', undefined],
    [0, 0, '777', 'every user may write'],
    [0, shopUid, '775', 'group 4711 may write'],
    [shopUid, 0, '555', 'belongs to uid 4711'],
    [shopUid, 0, '1777', 'belongs to uid 4711'],
  ])('of %i:%i with mode %s has the risk %s, also through a link', (uid, gid, mode, text) => {
    chownSync(shop, uid, gid);
    chmodSync(shop, mode);
    symlinkSync('shop/bin/../bin/health', join(top, 'link'));
    const risk = text && expect.stringContaining(text);
    for (const file of [health, join(top, 'link')])
      expect(judgeProgram({ file, args: [] })).toMatchObject({ kind: 'approved', risk });
  });

  it('is refused with the missing user as the cause, if its line names one', () => {
    expect(refusalOf({ file: deploy(), user: 'no-such-user' })).toMatch(/^there is no local user no-such-user/);
    expect(refusalOf({ file: health, user: 'nobody' })).toBe('it belongs to uid 4711');
  });

  it('is not at risk if it runs as that user', () => {
    expect(judgeProgram({ file: deploy(), args: [] }, { uid: shopUid })).toMatchObject({
      kind: 'approved',
      risk: undefined,
    });
  });

  it.each([
    ['#!/bin/sh\necho "$0|$1"; exit 3', ['@']],
    ['#!/bin/sh -e\necho "$0|$1"; (exit 3); exit 0', ['@']],
    ['echo "$0|$1"; test -e /proc/$$/fd/3 || exit 3', ['@']],
    ['#!/usr/bin/env bash\nmain() { echo "$BASH_SOURCE|$1"; exit 3; }\n[[ $BASH_SOURCE == $0 ]] && main "$@"', ['@']],
    [`#!/bin/bash -eu\nlog() { [ \${FUNCNAME[1]} = main ]; caller 0 >/dev/null; }\nlog; echo "$0|$1"; exit 3`, ['@']],
    ['echo "$0|$1"; exit 3', ['/bin/sh', '@']],
    ['echo "$0|$1"; (exit 3) | true', ['/bin/bash', '-euo', 'pipefail', '--', '@']],
    ['#!/usr/bin/perl -w\nprint "$0|$ARGV[0]"; exit <DATA>;\n__END__\n3', ['@']],
  ])('runs as the file that was examined, under its own name: %j %j', (text, words) => {
    put(health, text);
    expect(runWhileReplaced([...words, 'a b'])).toBe(`3 ${health}|a b`);
  });

  describe('in Python', () => {
    needs(ability('python3', () => spawnSync('/usr/bin/python3', ['-V']).status === 0));
    it('runs as the file that was examined, and finds its modules', () => {
      put(join(shop, 'bin', 'own.py'), 'code = 3');
      put(health, '#!/usr/bin/python3 -u\nimport own, sys\nprint(__name__, __file__, *sys.argv)\nsys.exit(own.code)');
      expect(runWhileReplaced(['@', 'a'])).toBe(`3 __main__ ${health} ${health} a`);
    });
  });

  it('runs as the binary or the interpreter that was examined', () => {
    const script = put(join(top, 'script'), `#!${health}\n`);
    for (const words of [['@', script], [script]]) {
      copyFileSync('/bin/echo', put(health));
      expect(runWhileReplaced(words)).toBe(`0 ${script}`);
    }
  });

  it.each([
    [['@']],
    [['/bin/sh', '@']],
    [['/usr/bin/env', 'A=1', 'bash', '@']],
    [['/usr/bin/timeout', '-s', 'KILL', '60', '@']],
    [['/bin/sh', '-c', 'true && "@" || exit 1']],
  ])('runs with one warning, but not while that user has replaced it: %j', async (words) => {
    const { run, logged } = host();
    expect(await run(words)).toMatchObject({ kind: 'succeeded', said: 'original' });
    deploy();
    expect(await run(words)).toMatchObject({ kind: 'unstarted', said: expect.stringContaining('uid 4711') });
    put(health);
    expect(await run(words)).toMatchObject({ kind: 'succeeded' });
    expect(logged).toEqual(['program-at-risk']);
  });

  it("is refused once that user has made it a link to another of root's programs", async () => {
    const { run } = host();
    await run(['@']);
    rmSync(health);
    symlinkSync('/bin/true', health);
    lchownSync(health, shopUid, 0);
    expect(await run(['@'])).toMatchObject({ kind: 'unstarted', said: expect.stringContaining('the link') });
  });

  it("keeps running as a shell's argument only if it has belonged to that user from the start", async () => {
    const { run, logged } = host();
    deploy();
    expect(await run(['/bin/sh', '@'], { soundFiles: [health] })).toMatchObject({ kind: 'unstarted' });
    expect(await run(['/bin/sh', '@'])).toMatchObject({ kind: 'succeeded' });
    expect(logged).toEqual(['program-at-risk']);
  });

  it('runs as a third user, as a script and as a binary', async () => {
    const run = () => host().run(['@', '-un'], { runAs: { user: 'nobody' } });
    put(health, '#!/bin/sh\nid "$1"');
    expect(await run()).toMatchObject({ said: 'nobody' });
    copyFileSync('/usr/bin/id', health);
    expect(await run()).toMatchObject({ said: 'nobody' });
  });

  it('leaves no file open', () => {
    const before = readdirSync('/proc/self/fd').length;
    for (let run = 0; run < 100; run++)
      for (const file of [health, shop, `${health}/x`]) judgeProgram({ file, args: [] }, {}, () => {});
    expect(readdirSync('/proc/self/fd').length).toBeLessThan(before + 50);
  });

  async function warningsOn(line: string, env = ''): Promise<string[]> {
    const files = {
      'ha.cf': `node node1 node2\nucast lo 127.0.0.2\n${env}\n`,
      nodeinfo: 'node1\n',
      haresources: '',
      authkeys: 'auth 1\n1 sha1 0123456789abcdef0123456789abcdef\n',
      'pairbeat.conf': `${line.replace('@', health)}\n`,
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(top, name), text, { mode: 0o600 });
    const { findings } = await loadConfiguration({ haDir: top });
    expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    const doctor = await localProgramFindings(directoriesFrom({ haDir: top, runDir: top }, {}));
    expect(JSON.stringify([findings, doctor])).not.toContain('planted');
    const codes = findings.map(({ code }) => code).filter((code) => /program|^env-/.test(code));
    expect(doctor.map(({ id }) => id)).toEqual(codes);
    return codes;
  }

  it.each(['check shop @', 'notify all /bin/sh @', 'alert_agent @'])('gets a warning in "%s"', async (line) => {
    expect(await warningsOn(line)).toEqual(['program-exposed']);
  });

  it('gets a warning as a hook', async () => {
    symlinkSync(dirname(health), join(top, 'rc.d'));
    expect(await warningsOn('')).toEqual(['program-exposed']);
    deploy();
    expect(await warningsOn('')).toEqual(['program-refused']);
  });

  it('gets a warning if its user receives a secret of ha.cf', async () => {
    const env = 'env DB_PASSWORD=planted';
    expect(await warningsOn('check db user=nobody /bin/true', env)).toEqual(['env-reaches-user']);
    expect(await warningsOn('check db /bin/true', env)).toEqual([]);
    expect(await warningsOn('check db user=nobody /bin/true', 'env SITE=north')).toEqual([]);
  });
});
