/** A dry run names every group that a reload would start, whatever the way to it. */
import { describe, expect, it } from 'vitest';
import type { FencingSettings } from '../../../src/core/node/fencing/settings.ts';
import type { NodeSettings } from '../../../src/core/node/settings.ts';
import { previewStarts } from '../../../src/daemon/reload/preview-starts.ts';
import { fencing, type Pair, pairWith } from '../../core/node/fencing/fenced-pair.ts';
import { nodeOptions } from '../../core/node/lone-node.ts';

function startsWith(pair: Pair, changed: FencingSettings | undefined): ReturnType<typeof previewStarts> {
  const { self: _, peer: __, uuid: ___, ...settings } = nodeOptions('node1', { fencing: changed });
  const { node } = pair.members.node1.engine;
  return previewStarts(node, settings as NodeSettings, pair.nowUs);
}

const silentWithoutDevice = (): Pair => {
  const pair = pairWith({ devices: [] });
  return pair.crash('node2').run(2000);
};

describe('the starts that a reload would bring', () => {
  it('are none where everything runs, and nothing of the node is changed by asking', () => {
    const pair = pairWith();
    expect(startsWith(pair, undefined)).toEqual([]);
    expect(pair.run(500).states).toBe('running stopped | stopped running');
  });

  it('are none where fencing is taken away in the middle of a silence', () => {
    expect(startsWith(silentWithoutDevice(), undefined)).toEqual([]);
  });

  it('are those of a silent peer that a new device would switch off first', () => {
    expect(startsWith(silentWithoutDevice(), fencing)).toEqual([{ group: 'web', fenced: true }]);
  });

  it('are those of a node that waits for its peer, which a new device may find off', () => {
    const pair = pairWith({ devices: [] }, 'off').boot('node1').run(2000);
    expect(startsWith(pair, fencing)).toEqual([
      { group: 'vip', fenced: true },
      { group: 'web', fenced: true },
    ]);
  });
});
