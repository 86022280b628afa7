/** Tests when a node without its peer has quorum. */
import { describe, expect, it } from 'vitest';
import type { FencingSettings } from '../../../../src/core/node/fencing/settings.ts';
import { quorumOf } from '../../../../src/core/node/quorum.ts';
import type { NodeOptions } from '../../../../src/core/node/settings.ts';
import { LoneNode } from './lone-node.ts';

const fencing: FencingSettings = {
  devices: [{ name: 'board', type: 'fence_ipmilan' }],
  action: 'reset',
  timeoutMs: 5000,
  delayMs: 0,
  waitForAll: true,
  probeIntervalMs: 0,
};
const saysOf = (node: LoneNode): string => {
  const { isQuorate, code } = quorumOf(node.state);
  return `${isQuorate} ${code}`;
};
const bootedAlone = (options: Partial<NodeOptions>): LoneNode => new LoneNode(options).boot().pass(700);

describe('a node that starts alone', () => {
  it.each<[string, Partial<NodeOptions>, string]>([
    ['waits where fencing is configured', { fencing }, 'false quorum-waits'],
    ['does not where wait_for_all is off', { fencing: { ...fencing, waitForAll: false } }, 'true quorum-alone'],
    ['does not without fencing: it has nothing to wait for', {}, 'true quorum-alone'],
    ['is no majority without two_node', { isTwoNode: false }, 'false quorum-minority'],
  ])('%s', (_, options, wanted) => {
    expect(saysOf(bootedAlone(options))).toBe(wanted);
  });

  it('has quorum once the peer is known to be off', () => {
    const node = bootedAlone({ fencing });
    node.dispatch({ type: 'fenceDeviceProbed', device: 'board', ok: true, detail: '', power: 'off' }).toString();
    expect(saysOf(node.pass(600))).toBe('true quorum-alone');
  });
});

describe('a node whose peer falls silent', () => {
  it.each<[string, Partial<NodeOptions>, string]>([
    ['goes on', { fencing }, 'true quorum-alone'],
    ['loses its majority without two_node', { fencing, isTwoNode: false }, 'false quorum-minority'],
  ])('%s', (_, options, wanted) => {
    const node = LoneNode.settled(options);
    expect(saysOf(node)).toBe('true quorum-both');
    expect(saysOf(node.silent())).toBe(wanted);
  });
});
