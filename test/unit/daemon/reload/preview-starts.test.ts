/** Tests that a dry run names every group that a reload would start, directly or indirectly. */
import { describe, expect, it } from 'vitest';
import type { FencingSettings } from '../../../../src/core/node/fencing/settings.ts';
import type { NodeSettings } from '../../../../src/core/node/settings.ts';
import { previewStarts } from '../../../../src/daemon/reload/preview-starts.ts';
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

describe('the predicted starts of a reload', () => {
  it('are empty if everything runs, and the prediction does not change the node', () => {
    const pair = pairWith();
    expect(startsWith(pair, undefined)).toEqual([]);
    expect(pair.run(500).states).toBe('running stopped | stopped running');
  });

  it('are empty if fencing is removed while the peer is silent', () => {
    expect(startsWith(silentWithoutDevice(), undefined)).toEqual([]);
  });

  it('include the groups of a silent peer that a new device would fence', () => {
    expect(startsWith(silentWithoutDevice(), fencing)).toEqual([{ group: 'web', fenced: true }]);
  });

  it('include the groups of a node that waits for its peer, if a new device may find the peer off', () => {
    const pair = pairWith({ devices: [] }, 'off').boot('node1').run(2000);
    expect(startsWith(pair, fencing)).toEqual([
      { group: 'vip', fenced: true },
      { group: 'web', fenced: true },
    ]);
  });
});
