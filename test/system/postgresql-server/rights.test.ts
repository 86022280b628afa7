/** Root acts on no path, file or process that the database's user or another local user controls. */
import { execFileSync, spawn } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { examine } from '../../../src/admin/procedures/postgresql/node/clusters.ts';
import { undo } from '../../../src/admin/procedures/postgresql/node/undo.ts';
import { writeLog } from '../../../src/admin/procedures/postgresql/node/undo-log.ts';
import { createResidentTools } from '../../../src/io/agents/built-in/resident-tools.ts';
import { rejoinOnce } from '../../../src/postgresql/rejoin/rejoin.ts';
import { readConfiguration } from '../../../src/postgresql/server/configuration.ts';
import { findInstallation } from '../../../src/postgresql/server/installation.ts';
import { attempt, unwrap } from '../../../src/postgresql/server/outcome.ts';
import { findPostmaster, serverProcesses, toolProcesses } from '../../../src/postgresql/server/processes.ts';
import { toolVariable } from '../../../src/postgresql/server/programs.ts';
import { ensureDataDirectory, ensureWorkDirectory } from '../../../src/postgresql/server/root-directories.ts';
import { LocalServer } from '../../../src/postgresql/server/server.ts';
import { openLog } from '../../../src/postgresql/server/server-log.ts';
import type { ServerOptions } from '../../../src/postgresql/server/types.ts';
import { createEmptyFile, readBytes, readText, replaceFile } from '../../../src/postgresql/server/user-files.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { createPrimary, Node, never, ownDirectory } from './servers.ts';

// A container may only raise a score, so the tests change the sign.
vi.mock(import('../../../src/io/process/oom-score.ts'), async (original) => {
  const scores = await original();
  return { ...scores, setOutOfMemoryScore: (pid, score) => scores.setOutOfMemoryScore(pid, -score) };
});

async function optionsFor(node: Node, pgdata: string | undefined): Promise<ServerOptions> {
  const installation = unwrap(await findInstallation({ ...node.installation, pgdata, systemUser: 'nobody' }));
  return { ...node.options, installation, pgdataParameter: pgdata };
}

describe('the rights of root', { timeout: 300_000 }, () => {
  needs(otherUsers);

  it('create no socket directory that the settings name', async () => {
    const [node, ofRoot] = [await Node.create(15), temporaryDirectory(0o755)];
    await node.initialize();
    fs.appendFileSync(node.installation.config, `unix_socket_directories = '${node.home}/run, ${ofRoot}/unit.d'\n`);
    await node.startStandby(never);
    expect([fs.existsSync(`${node.home}/run`), fs.readdirSync(ofRoot)]).toEqual([true, []]);
  });

  it.each(['data_directory', 'a link', "root's link to a link"])(
    'create no directory to which %s leads',
    async (way) => {
      const [node, ofRoot, other] = [await Node.create(15), temporaryDirectory(0o755), temporaryDirectory(0o755)];
      fs.appendFileSync(node.installation.config, `data_directory = '${ofRoot}/unit.d'\n`);
      fs.symlinkSync(ofRoot, `${node.home}/link`);
      fs.symlinkSync(`${node.home}/link`, `${other}/link`);
      const parameter = way === 'data_directory' ? undefined : `${way === 'a link' ? node.home : other}/link/unit.d`;
      const options = await optionsFor(node, parameter);
      await rejoinOnce(new LocalServer(options), node.request(node));
      expect(fs.readdirSync(ofRoot)).toEqual([]);
      expect(() => ensureDataDirectory(options)).toThrow('may not create');
    },
  );

  it('create the data directory of the parameter, and a work directory beside one that root has given', async () => {
    const [node, ofRoot] = [await Node.create(15), temporaryDirectory(0o755)];
    fs.symlinkSync('.', `${ofRoot}/link`);
    const named = await optionsFor(node, `${ofRoot}/link/named/`);
    ensureWorkDirectory(named);
    ensureDataDirectory(named);
    fs.appendFileSync(node.installation.config, `data_directory = '${ownDirectory(`${ofRoot}/given`)}'\n`);
    ensureWorkDirectory(await optionsFor(node, undefined));
    for (const name of ['named', 'named.pairbeat', 'given.pairbeat'])
      expect(fs.statSync(join(ofRoot, name))).toMatchObject({ uid: node.installation.user.uid, mode: 0o40700 });
  });

  it("remove none of root's directories through a link in an undo", async () => {
    const [node, ofRoot, stateDir] = [await Node.create(15), temporaryDirectory(0o755), temporaryDirectory()];
    fs.mkdirSync(`${ofRoot}/main`);
    fs.symlinkSync(ofRoot, `${node.home}/link`);
    const changes = [{ kind: 'directory', path: `${node.home}/link/main` }] as const;
    writeLog(stateDir, { resource: 'db', location: await examine(node.installation), changes });
    await attempt(() => undo(stateDir));
    expect(fs.readdirSync(ofRoot)).toEqual(['main']);
  });

  it('wait for no FIFO', async () => {
    const node = await Node.create(15);
    const [{ user }, path] = [node.installation, `${node.home}/file.new`];
    execFileSync('mkfifo', ['-m', '666', path]);
    expect(() => readText(user, path)).toThrow('FIFO');
    expect(() => readBytes(user, path, 0, 1)).toThrow('FIFO');
    expect(() => createEmptyFile(user, path)).toThrow('ENXIO');
    expect(openLog({ ...node.options, installation: { ...node.installation, logFile: path } })).toBeUndefined();
    expect(() => replaceFile(user, `${node.home}/file`, Buffer.from('x'), { mode: 0o600 })).toThrow('ENXIO');
  });

  it('read neither a huge file nor multiplied includes', async () => {
    const { installation, home } = await Node.create(15);
    fs.truncateSync(installation.config, 20 << 20);
    expect(() => readConfiguration(installation)).toThrow('exceeds');
    for (const [name, next] of [
      ['postgresql.conf', 'a'],
      ['a', 'b'],
      ['b', 'c'],
      ['c', 'none'],
    ] as const)
      fs.writeFileSync(join(home, name), `include_if_exists '${next}'\n`.repeat(next === 'none' ? 0 : 15));
    expect(() => readConfiguration(installation)).toThrow('includes more than');
  });

  it.each(['postgres', 'pg_rewind'])("end no other user's process that is named %s", async (name) => {
    const { installation } = await Node.create(15);
    const { pgdata, user } = installation;
    const file = join(temporaryDirectory(0o755), name);
    fs.copyFileSync('/bin/sleep', file);
    const [own, foreign] = [user.uid, 54_321].map((uid) => {
      const child = spawn(file, ['300'], { uid, cwd: pgdata, env: { [toolVariable]: pgdata } });
      onTestFinished(() => void child.kill('SIGKILL'));
      return child.pid;
    });
    const seenByAgent = (...users: string[]): Set<number> => {
      const all = createResidentTools('postgresql', 'db', {}).processes([name], users);
      return new Set(all.filter(({ directory }) => directory === pgdata).map(({ pid }) => pid));
    };
    await soon(() => expect(seenByAgent('unknown-user')).toEqual(new Set([own, foreign])));
    expect.soft([...serverProcesses(installation), ...toolProcesses(installation)]).toEqual([own]);
    expect(seenByAgent('nobody')).toEqual(new Set([own]));
    expect(seenByAgent('unknown-user', String(user.uid))).toEqual(new Set([own]));
  });

  it('give the postmaster an OOM score that its backends do not inherit', async () => {
    const node = await createPrimary(15);
    expect(fs.readFileSync(`/proc/${findPostmaster(node.installation)?.pid}/oom_score_adj`, 'utf8')).toBe('900\n');
    expect(await node.sql("SELECT pg_read_file('/proc/self/oom_score_adj')")).toBe('0\n');
  });
});
