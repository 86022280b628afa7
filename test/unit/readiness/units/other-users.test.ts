import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { obstacleToStart } from '../../../../src/admin/procedures/files/writers.ts';
import { readStart } from '../../../../src/io/files/file-start.ts';
import { readPlainFile } from '../../../../src/io/files/plain-file.ts';
import { itemsOf } from '../../../../src/readiness/compare/items.ts';
import { namedPaths } from '../../../../src/readiness/host/used-paths.ts';
import { configurationOf } from '../../../../src/readiness/servers/configuration.ts';
import { serverOf } from '../../../../src/readiness/servers/table.ts';
import { unitsCheck } from '../../../../src/readiness/units/check.ts';
import { environmentOf } from '../../../../src/readiness/units/commands.ts';
import { unitOf } from '../../../../src/readiness/units/unit.ts';
import { otherUsers, rootOverlay } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { contextOf, propertiesOf, put, said } from './fixture.ts';

const seen = vi.hoisted(() => ({ specialFiles: [] as string[], loaderUids: [] as number[] }));

vi.mock('node:fs', async (original) => {
  const real = await original<typeof fs>();
  const O_PATH = 0o10000000;
  const openSync: typeof fs.openSync = (path, flags, mode) => {
    const descriptor = real.openSync(path, flags, mode);
    if ((Number(flags) & O_PATH) === 0 && real.fstatSync(descriptor).isFIFO()) seen.specialFiles.push(String(path));
    return descriptor;
  };
  return { ...real, openSync };
});
vi.mock('../../../../src/readiness/program.ts', async (original) => {
  const real = await original<typeof import('../../../../src/readiness/program.ts')>();
  const runProgram: typeof real.runProgram = (file, args, options) => {
    if (args[0] === '--list') seen.loaderUids.push(options?.uid ?? process.getuid!());
    return real.runProgram(file, args, options);
  };
  return { ...real, runProgram };
});

const nobody = 65534;
let folder: string;
let home: string;

beforeEach(() => {
  folder = temporaryDirectory(0o755);
  home = `${folder}/home`;
  fs.mkdirSync(home);
  put(`${folder}/private/secret.conf`, 'KEY=/srv/secret\n');
  fs.chmodSync(`${folder}/private`, 0o700);
  [seen.specialFiles, seen.loaderUids] = [[], []];
});

function giveHome(): void {
  for (const name of ['', ...fs.readdirSync(home)]) fs.lchownSync(`${home}/${name}`, nobody, nobody);
}

describe('a special file in the place of a script', () => {
  it('is never opened', async () => {
    execFileSync('mkfifo', ['-m', '755', `${folder}/device`]);
    fs.symlinkSync(`${folder}/device`, `${home}/app`);
    const context = contextOf([`ExecStart=${home}/app`, `ExecStartPre=/bin/sh ${home}/app`]);
    await unitsCheck.run(context);
    namedPaths(await unitOf(context.services[0]!, context));
    expect(readStart(`${home}/app`, 1)).toBe('');
    expect(() => readPlainFile(`${folder}/device`, 1)).toThrow('it is a FIFO');
    expect(() => readPlainFile(`${home}/app`, 1)).toThrow(expect.objectContaining({ code: 'ELOOP' }));
    expect(seen.specialFiles).toEqual([]);
  });
});

describe('a path that another user has chosen', () => {
  needs(otherUsers);

  const compared = (...lines: string[]): string[] => {
    const context = contextOf(lines);
    const parts = { ...context, words: new Map(), earlier: {}, cache: {} };
    return [...itemsOf(context, context.services[0]!, parts)!.items.keys()].filter((name) => name.startsWith(folder));
  };

  it("is read with the rights of the link's owner", async () => {
    fs.symlinkSync(`${folder}/private/secret.conf`, `${home}/app`);
    const lines = [`ExecStart=/bin/sh ${home}/app`, `EnvironmentFiles=${home}/app (ignore_errors=no)`];
    const named = async (): Promise<string[]> => {
      const context = contextOf(lines);
      return [...namedPaths(await unitOf(context.services[0]!, context)).keys()];
    };
    expect(await named()).toContain('/srv/secret');
    giveHome();
    expect(await named()).not.toContain('/srv/secret');
    expect(environmentOf(propertiesOf(...lines))).toEqual({});
    expect(compared(...lines)).toEqual([]);
  });

  it("is compared with the rights of the naming file's owner", () => {
    const open = put(`${folder}/open.conf`, '');
    const closed = put(`${folder}/closed.conf`, '', 0o600);
    const script = put(`${home}/app.sh`, `crt ${folder}/private\ninclude ${folder}/*.conf\n`);
    expect(compared(`ExecStart=/bin/sh ${script}`)).toEqual([script, `${folder}/private/secret.conf`, closed, open]);
    giveHome();
    expect(compared(`ExecStart=/bin/sh ${script}`)).toEqual([script, open]);
  });

  it("still compares root's private file in that user's folder", () => {
    giveHome();
    const file = put(`${home}/.env`, 'A=1', 0o600);
    expect(compared(`EnvironmentFiles=${file} (ignore_errors=no)`)).toEqual([file]);
  });

  it("is included with the rights of the including file's owner", async () => {
    put(`${home}/site.conf`, `include ${folder}/private/*;\ninclude ${folder}/private/secret.conf;`);
    const text = async (): Promise<string> => {
      const context = contextOf([`ExecStart=${folder}/nginx -c ${home}/site.conf`]);
      const unit = await unitOf(context.services[0]!, context);
      return configurationOf(unit, serverOf(unit)!).text;
    };
    expect(await text()).toContain('KEY=');
    giveHome();
    expect(await text()).not.toContain('KEY=');
  });

  it.each([0o755, 0o700])("is not given to the host's dynamic loader as root (mode %o)", async (mode) => {
    needs(rootOverlay);
    const program = `${home}/app`;
    fs.writeFileSync(program, fs.readFileSync('/bin/true', 'latin1').replace('libc.so.6', 'libq.so.6'), 'latin1');
    fs.chmodSync(program, mode);
    expect(said(await unitsCheck.run(contextOf([`ExecStart=${program}`])))).toMatch(/^blocker.*libq.so.6/);
    expect(seen.loaderUids).not.toContain(0);
  });

  it('is given to the dynamic loader as that user, and not as root in a sandbox', async () => {
    const program = `${home}/app`;
    fs.writeFileSync(program, fs.readFileSync('/bin/true', 'latin1').replace('libc.so.6', 'libq.so.6'), 'latin1');
    fs.chmodSync(program, 0o700);
    giveHome();
    const context = contextOf([`ExecStart=${program}`]);
    expect(said(await unitsCheck.run(context))).toMatch(/^blocker.*libq.so.6/);
    expect(fs.readdirSync(context.directories.runDir)).toEqual([]);
  });

  it.each([
    [['ExecStart=~/app'], true],
    [['ExecStart=/bin/sh -c ~/app'], true],
    [['ExecStart=~-calls'], true],
    [['ExecStart=~-reads'], false],
    [['ExecStart=/bin/true', 'WorkingDirectory=~'], true],
    [['ExecStart=/bin/true', 'Environment=LD_PRELOAD=~/app'], true],
    [['User=daemon', 'ExecStart=/bin/true', 'ExecStopPost=+~/app'], true],
    [['User=nobody', 'ExecStart=/bin/true', 'DropInPaths=~/app'], true],
    [['User=daemon', 'ExecStart=~/app', 'WorkingDirectory=~'], false],
  ])('keeps a rehearsal from starting %j, unless root trusts the user: %s', async (lines, isRefused) => {
    put(`${home}/app`, '#!/bin/sh\n', 0o755);
    put(`${home}-calls`, `#!/bin/sh\ncd / && exec ${home}/app\n`, 0o755);
    put(`${home}-reads`, `#!/bin/sh\nwc ${home}/app\n`, 0o755);
    giveHome();
    const context = contextOf(lines.map((line) => line.replace('~', home)));
    const unit = await unitOf(context.services[0]!, context);
    expect(obstacleToStart(unit, [])?.startsWith(`the user nobody can change ${home}`) ?? false).toBe(isRefused);
    expect(obstacleToStart(unit, [{ paths: [], check: [], reload: [], trustedWriters: ['nobody'] }])).toBeUndefined();
  });
});
