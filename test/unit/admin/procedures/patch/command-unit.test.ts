import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { commandSteps } from '../../../../../src/admin/procedures/patch/command-unit.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

const commands = vi.hoisted(() => [] as string[][]);
vi.mock('../../../../../src/admin/procedures/init/systemd.ts', () => ({
  runProgram: async (argv: string[]) => ({ ok: true, value: String(commands.push(argv)) }),
}));

it("tells a package's scripts that the mount namespace which hides a volume is no chroot", async () => {
  const runDir = temporaryDirectory();
  const { start } = commandSteps.on({ node: 'node1', stateDir: '/nowhere', runDir, logDir: runDir } as never);
  const launch = { id: '1', command: ['/usr/bin/true'], isRepeated: false };
  const pathOf = () =>
    commands
      .at(-1)
      ?.find((word) => word.startsWith('--setenv=PATH='))
      ?.split('=')[2];
  await start(launch);
  expect([commands.at(-1)?.[0], pathOf()]).toEqual(['systemd-run', undefined]);
  for (let run = 0; run < 2; run += 1) await start({ ...launch, folders: ['/srv/data'] });
  expect(readFileSync(`${runDir}/patch-apt.conf`, 'utf8')).toContain(
    `DPkg::Path "${pathOf()!.split(':')[0]}:/usr/sbin`,
  );
  expect(spawnSync('ischroot', { env: { PATH: pathOf()!.split(':')[0] } }).status).toBe(1);
});
