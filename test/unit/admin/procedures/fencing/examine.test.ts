import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { fencingSteps } from '../../../../../src/admin/procedures/fencing/host-steps.ts';
import type { KindName } from '../../../../../src/admin/procedures/fencing/kinds/kind.ts';
import { kinds } from '../../../../../src/admin/procedures/fencing/kinds/kinds.ts';
import type { NodeContext } from '../../../../../src/admin/procedures/runner/node-steps.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

const uuid = '4c4c4544-0031-3510-8052-b4c04f4e3332';

/** Examines a device with a read-only account, whose stock agent fails to query the power. */
async function examineWithFailingAgent(kind: KindName) {
  const haDir = temporaryDirectory();
  mkdirSync(join(haDir, 'stonith'), { mode: 0o700 });
  writeFileSync(join(haDir, 'stonith', kinds[kind].agent), '#!/bin/sh\necho no status >&2\nexit 1\n', { mode: 0o700 });
  const list = vi.spyOn(kinds[kind], 'list').mockResolvedValue(success([{ handle: '17', uuid, macs: [] }]));
  const isReadOnly = vi.spyOn(kinds[kind], 'isReadOnly').mockResolvedValue(true);
  onTestFinished(() => {
    list.mockRestore();
    isReadOnly.mockRestore();
  });
  const examined = await fencingSteps.on({ node: 'node1', haDir, runDir: haDir } as NodeContext).examine({
    kind,
    accesses: [{ host: '127.0.0.1', user: 'viewer', secret: { password: 'x' }, isInsecure: false }],
    target: { node: 'node2', uuid, macs: [] },
    peer: { node: 'node1', uuid: '', macs: [] },
  });
  return { examined, isReadOnly };
}

it('names a read-only IPMI account as the cause of a failed query', async () => {
  const { examined } = await examineWithFailingAgent('ipmi');
  expect(examined).toMatchObject({ problem: { code: 'fencing-read-only' } });
});

it.each(['redfish', 'libvirt', 'proxmox'] as const)(
  'does not try the rights of a %s account after a failed query, because that could start the machine',
  async (kind) => {
    const { examined, isReadOnly } = await examineWithFailingAgent(kind);
    expect(examined).toMatchObject({
      problem: { code: 'fencing-device-unusable', fields: { detail: expect.stringContaining('no status') } },
    });
    expect(isReadOnly).not.toHaveBeenCalled();
  },
);
