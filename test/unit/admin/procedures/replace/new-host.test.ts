import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { generated } from '../../../../../src/admin/procedures/init/compose-unit.ts';
import type { RunProgram } from '../../../../../src/admin/procedures/init/systemd.ts';
import { keptPaths, newHostSteps } from '../../../../../src/admin/procedures/replace/new-host.ts';
import { packSettings, unpackSettings } from '../../../../../src/admin/procedures/replace/settings-archive.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { sourcesRule } from '../../../../../src/readiness/containers/compose-file.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

vi.mock('../../../../../src/readiness/program.ts', async (original) => ({
  ...(await original<object>()),
  runProgram: async () => ({ kind: 'exited', exitCode: 0, output: '', errorOutput: '' }),
}));
vi.mock('../../../../../src/readiness/containers/workload.ts', () => ({ isDockerStopped: async () => true }));

const needs = { units: ['nginx.service'], triggers: ['nginx.socket'], files: [], devices: [] };

function hostWith(files: readonly string[]) {
  const root = temporaryDirectory();
  const context = {
    node: 'node2',
    haDir: `${root}/ha.d`,
    stateDir: `${root}/state`,
    runDir: `${root}/run`,
    logDir: root,
  };
  for (const file of files) {
    mkdirSync(join(root, file, '..'), { recursive: true });
    writeFileSync(join(root, file), file);
  }
  const changes: string[] = [];
  const run: RunProgram = async (argv) => {
    const [verb, unit] = [argv[1], argv.at(-1)];
    if (verb === 'stop' || verb === 'disable') changes.push(`${verb} ${unit}`);
    const load = unit === 'absent.service' ? 'not-found' : 'loaded';
    return success(verb === 'is-enabled' ? 'enabled' : `Id=${unit}\nLoadState=${load}\nActiveState=active\n`);
  };
  return { context, changes, steps: newHostSteps(context, run, root) };
}

it('names every missing unit, file and device at once', async () => {
  const { steps, changes } = hostWith([]);
  const files = [{ path: '/usr/sbin/fence_absent', label: 'the agent' }];
  expect(
    await steps.survey({ ...needs, units: ['nginx.service', 'absent.service'], files, devices: ['absent0'] }),
  ).toMatchObject({
    value: { missing: ['the unit absent.service', 'the agent', 'the network device absent0'], keyDigest: undefined },
  });
  expect(changes).toEqual([]);
});

it('does not miss the unit of a Compose project, which it writes itself', async () => {
  const root = temporaryDirectory();
  const run: RunProgram = async (argv) => success(`Id=${argv.at(-1)}\nLoadState=not-found\n`);
  const projects = [{ name: 'wiki', file: '/srv/wiki/compose.yaml' }];
  const steps = newHostSteps(hostWith([]).context, run, root);
  expect(await steps.survey({ ...needs, units: ['compose-wiki.service'], projects })).toMatchObject({
    value: { missing: ['the unit docker.service'] },
  });
});

it.each([
  ['a unit of 1.3.0', '', false],
  ['a unit that checks its mounts', sourcesRule, true],
  ['a backup or a peer of 1.3.0', undefined, false],
])('writes the unit of a Compose project as strict as it was, for %s', async (_, rule, isStrict) => {
  const [unit, wiki] = ['compose-wiki.service', { name: 'wiki', file: '/srv/wiki/compose.yaml' }];
  const survivor = temporaryDirectory();
  writeFileSync(join(survivor, unit), `# Written by Pairbeat for the Compose project wiki in ${wiki.file}\n${rule}\n`);
  const projects = [rule === undefined ? wiki : generated(survivor, unit)!];
  const { context, steps } = hostWith([]);
  expect(await steps.clear({ needs: { ...needs, projects }, stamp: 'T' })).toMatchObject({ ok: true });
  expect(readFileSync(join(context.logDir, unit), 'utf8').includes(sourcesRule)).toBe(isStrict);
});

it("keeps a clone's daemon from starting, and sets its identity and records aside, also when repeated", async () => {
  const { context, steps, changes } = hostWith([
    'ha.d/ha.cf',
    'state/hb_uuid',
    'state/procedure.json',
    'run/daemon.json',
  ]);
  for (let round = 0; round < 2; round += 1) expect((await steps.clear({ needs, stamp: 'T' })).ok).toBe(true);
  expect(changes.slice(0, 6)).toEqual(
    ['heartbeat.service', 'nginx.socket', 'nginx.service'].flatMap((unit) => [`disable ${unit}`, `stop ${unit}`]),
  );
  expect(keptPaths(context, 'T').map((folder) => readdirSync(folder))).toEqual([
    ['ha.cf'],
    ['hb_uuid', 'procedure.json'],
  ]);
  expect([existsSync(context.haDir), readdirSync(context.stateDir), readdirSync(context.runDir)]).toEqual([
    false,
    ['before-replace-T'],
    [],
  ]);
});

it('copies the settings with their modes, links and odd names', async () => {
  const [from, to] = [temporaryDirectory(), join(temporaryDirectory(), 'ha.d')];
  writeFileSync(join(from, '-key \n"'), Buffer.of(0, 255), { mode: 0o600 });
  symlinkSync('/srv/script', join(from, 'link'));
  const archive = await packSettings(from);
  await unpackSettings(to, archive.ok ? archive.value : '');
  const key = join(to, '-key \n"');
  expect([[...readFileSync(key)], statSync(key).mode & 0o777, readlinkSync(join(to, 'link'))]).toEqual([
    [0, 255],
    0o600,
    '/srv/script',
  ]);
});
