import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import type { Metadata } from '../../../../../src/admin/procedures/volume/disks.ts';
import { giveBackSteps, mayLackWrites } from '../../../../../src/admin/procedures/volume/give-back.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

const found = vi.hoisted((): { own?: Metadata | undefined; peer?: Metadata | undefined; isAway?: boolean } => ({}));
vi.mock('../../../../../src/admin/procedures/volume/disks.ts', () => ({
  examineDisk: async () => ({ ok: true }),
  readMetadata: async () => ({ ok: true, value: found.own }),
}));
vi.mock('../../../../../src/admin/procedures/runner/running-pair.ts', () => ({
  runningPair: () => ({
    on: () => ({ readReleased: async () => (found.isAway ? { ok: false } : { ok: true, value: found.peer }) }),
  }),
}));
vi.mock('../../../../../src/admin/procedures/runner/wait.ts', () => ({
  waitFor: (_: unknown, __: number, look: () => unknown) => look(),
}));
const mounts = vi.hoisted(() => ({ now: 0, most: 0 }));
// The first program of the mount fails, so nothing on this machine changes.
vi.mock('../../../../../src/admin/procedures/init/systemd.ts', () => ({
  async runProgram() {
    mounts.most = Math.max(mounts.most, ++mounts.now);
    await new Promise((resolve) => setTimeout(resolve, 5));
    mounts.now -= 1;
    return { ok: false, problem: { code: 'mount-begun' } };
  },
}));

function withMarker(own?: Metadata, peer?: Metadata): { marker: string; mount(): Promise<unknown> } {
  Object.assign(found, { own, peer, isAway: false });
  const [runDir, stateDir] = [temporaryDirectory(), temporaryDirectory()];
  const marker = `${runDir}/volume/100.attached`;
  mkdirSync(`${runDir}/volume`);
  writeFileSync(marker, '');
  const volume = {
    id: 'data',
    uuid: 'u',
    minor: 100,
    directory: '/data',
    disks: { node1: 'a', node2: 'b' },
    units: [],
  };
  return {
    marker,
    mount: () => giveBackSteps.on({ node: 'node1', runDir, stateDir } as never).mountAlone(volume as never),
  };
}

const refusal = { problem: { code: 'volume-kept-disk-failed', fields: { peer: 'node2', device: 'b' } } };

it("does not mount a disk that has failed before the stop, and names the peer's copy", async () => {
  expect(await withMarker().mount()).toMatchObject(refusal);
});

it("still refuses that disk after a boot, when the peer's copy may be in use", async () => {
  const { marker, mount } = withMarker(copy(8n, 0n, true), copy(12n, 8n));
  expect(await mount()).toMatchObject(refusal);
  rmSync(marker);
  found.peer = undefined;
  expect(await mount()).toMatchObject(refusal);
});

it('still accepts a current disk when the step is repeated after the metadata was erased', async () => {
  const { mount } = withMarker(copy(8n), copy(8n));
  expect(await mount()).toMatchObject({ problem: { code: 'mount-begun' } });
  found.own = undefined;
  expect(await mount()).toMatchObject({ problem: { code: 'mount-begun' } });
});

it.each([
  ['does not answer', true],
  ['has no metadata', false],
])('waits after a power cut while the peer %s, and mounts once the copies prove equal', async (_, isAway) => {
  const { marker, mount } = withMarker(copy(8n, 0n, true));
  rmSync(marker);
  found.isAway = isAway;
  expect(await mount()).toMatchObject({ problem: { code: 'volume-kept-disk-unverified', fields: { device: 'a' } } });
  Object.assign(found, { isAway: false, peer: copy(8n) });
  expect(await mount()).toMatchObject({ problem: { code: 'mount-begun' } });
});

it('mounts a disk that was stopped cleanly without the peer', async () => {
  const { marker, mount } = withMarker(copy(8n));
  rmSync(marker);
  found.isAway = true;
  expect(await mount()).toMatchObject({ problem: { code: 'mount-begun' } });
});

it('lets two runs mount one after the other', async () => {
  const { mount } = withMarker(copy(8n), copy(8n));
  expect(await Promise.all([mount(), mount()])).toMatchObject(Array(2).fill({ problem: { code: 'mount-begun' } }));
  expect(mounts.most).toBe(1);
});

const copy = (current: bigint, base = 0n, wasPrimary = false) => ({
  device: '',
  current: `${current}`,
  base: `${base}`,
  wasPrimary,
});

it.each([
  ['DRBD was taken down by hand', true, copy(8n), copy(8n), false],
  ['the disk has failed', true, copy(8n, 0n, true), copy(12n, 8n), true],
  ['the disk has failed, and the peer is away', true, copy(8n, 0n, true), undefined, true],
  ['the disk has failed, and a power cut has erased the marker', false, copy(8n, 0n, true), copy(12n, 8n), true],
  ['the power was cut', false, copy(8n, 0n, true), copy(8n), false],
  ['the power was cut while this copy was alone', false, copy(12n, 8n, true), copy(8n), false],
])('judges the kept disk if %s', (_, hasMarker, own, peer, isRefused) => {
  expect(mayLackWrites(hasMarker, own, peer)).toBe(isRefused);
});
