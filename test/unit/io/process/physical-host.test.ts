/** Tests which answers of systemd-detect-virt make a host physical. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { isPhysicalHost } from '../../../../src/io/process/physical-host.ts';

function pathWith(script: string | undefined): string {
  const folder = mkdtempSync(join(tmpdir(), 'detect-virt-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  if (script !== undefined)
    writeFileSync(join(folder, 'systemd-detect-virt'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return folder;
}

it.each([
  [true, 'echo none; exit 1'],
  [false, 'echo kvm'],
  [false, 'echo lxc'],
  [false, 'echo "Failed to check for virtualization" >&2; exit 1'],
  [false, 'echo none; kill -9 $$'],
  [false, undefined],
])('a host is physical (%s) if the program is: %s', async (isPhysical, script) => {
  expect(await isPhysicalHost(pathWith(script), 60_000)).toBe(isPhysical);
});

it('does not count an answer of a program that hangs', async () => {
  expect(await isPhysicalHost(pathWith('echo none; /bin/sleep 60'), 200)).toBe(false);
});
