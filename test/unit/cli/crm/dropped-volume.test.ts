import { readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { success } from '../../../../src/core/base/result.ts';
import { ShellFixture } from './shell-fixture.ts';

class LiveShell extends ShellFixture {
  override systemAccess(...parts: Parameters<ShellFixture['systemAccess']>) {
    const access = super.systemAccess(...parts);
    const openCib: typeof access.openCib = async (...names) => {
      const opened = await access.openCib(...names);
      return opened.ok ? success({ ...opened.value, isLive: true }) : opened;
    };
    return { ...access, openCib };
  }
}

const shell = new LiveShell();
afterAll(() => shell.remove());

it('drops a volume from the cluster only with force', async () => {
  const volume =
    'primitive data ocf:pairbeat:Volume params directory=/srv/data uuid=1\nclone data-clone data\ncommit\n';
  await shell.crm(['-F', 'configure'], volume);
  const hasVolume = (): boolean => readFileSync(shell.cib, 'utf8').includes('data-clone');
  const { code, error } = await shell.crm(['undo']);
  expect([code === 0, error, hasVolume()]).toEqual([false, expect.stringContaining('lacks the volume data'), true]);
  expect([(await shell.crm(['-F', 'undo'])).code, hasVolume()]).toEqual([0, false]);
});

it('accepts "commit force" as that force', async () => {
  await shell.crm(
    ['-F', 'configure'],
    'primitive old ocf:pairbeat:Volume params uuid=2\nclone old-clone old\ncommit\n',
  );
  expect(readFileSync(shell.cib, 'utf8')).toContain('old-clone');
  await shell.crm(['configure'], 'delete old-clone old\ncommit force\n');
  expect(readFileSync(shell.cib, 'utf8')).not.toContain('old-clone');
});
