/** Tests that the record of a drill survives a restart, and that both nodes agree on the newest one. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { failure, success } from '../../../../src/core/base/result.ts';
import { LastDrill } from '../../../../src/daemon/state/last-drill.ts';
import type { Disk } from '../../../../src/ports/disk.ts';

afterEach(() => void vi.useRealTimers());

async function daemon(node: string, files = new Map<string, Uint8Array>()) {
  const disk: Pick<Disk, 'read' | 'write'> = {
    read: async (name) => (files.has(name) ? success(files.get(name)!) : failure('file-missing')),
    write: async (name, bytes) => success(void files.set(name, bytes)),
  };
  const drill = new LastDrill(node, () => {});
  await drill.open(disk, { write: () => {} });
  return { drill, files };
}

const caller = 'pairbeat of root (pid 56) on oper.sock';

describe('the record of the last drill', () => {
  it('is read again after a restart, and is not replaced by the mere beginning of a drill', async () => {
    const { drill, files } = await daemon('a');
    const result = { outcome: 'passed', outageMs: 40, text: 'Moved.' } as const;
    await drill.record(result, caller);
    await drill.record({ outcome: 'begun', text: '' }, caller);
    const restarted = await daemon('a', files);
    expect(restarted.drill.report()).toEqual({ ...result, who: 'root', node: 'a', atMs: expect.any(Number) });
  });

  it("is the later one on both nodes, even if that node's clock is behind", async () => {
    const [{ drill: a }, { drill: b }] = await Promise.all([daemon('a'), daemon('b')]);
    await a.record({ outcome: 'passed', text: 'first' }, caller);
    const first = a.encoded()!;
    b.fromPeer(first);
    vi.setSystemTime(Date.now() - 3_600_000);
    await b.record({ outcome: 'failed', text: 'second' }, caller);
    for (const encoded of [b.encoded()!, first, '{"number":9}', 'damaged']) a.fromPeer(encoded);
    expect(a.report()).toMatchObject({ node: 'b', text: 'second' });
  });
});
