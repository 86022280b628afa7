/** Tests that both nodes' configurations decide whether fencing is required and whether the pair is PROTECTED. */

import { describe, expect, it } from 'vitest';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import type { NodeSettings } from '../../../../../src/core/node/settings.ts';
import { protectionOf } from '../../../../../src/core/node/status/protection.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { nodeOptions } from '../lone-node.ts';
import { type Name, TwoNodes } from '../two-nodes.ts';
import { fencing, type Pair, pairWith } from './fenced-pair.ts';

const word = (pair: Pair, name: Name): string => {
  const { state, code, fields } = protectionOf(pair.members[name].engine.node);
  return [state, code, fields['node']].filter((each) => each !== undefined).join(' ');
};
const starts = (pair: Pair): string[] => pair.operations.filter((deed) => deed.includes(' start '));
const reload = (pair: Pair, name: Name, changed: FencingSettings | undefined): Pair => {
  const { self: _, peer: __, uuid: ___, ...settings } = nodeOptions(name, { fencing: changed });
  return pair.sendEvent(name, { type: 'reconfigure', settings: settings as NodeSettings });
};
const cut = (pair: Pair): Pair => {
  pair.network = () => false;
  return pair;
};
const oneSided = (): Pair => TwoNodes.settled({ fencing }, { fencing: undefined });

describe('a device on one side only', () => {
  it('is no protection, and both nodes name the one that lacks it', () => {
    const pair = oneSided();
    expect(word(pair, 'node1')).toBe('CANNOT FAIL OVER protection-fence-unconfigured node2');
    expect(word(pair, 'node2')).toBe('CANNOT FAIL OVER protection-fence-unconfigured node2');
  });

  it('keeps the node without a device from taking over on silence alone', () => {
    const pair = oneSided();
    pair.device = () => ({ kills: false, says: 'never', afterMs: 1 });
    cut(pair).run(5000);
    expect(starts(pair)).toEqual([]);
    expect(word(pair, 'node2')).toBe('CANNOT FAIL OVER protection-silent-unconfigured');
  });

  it('has that effect after a restart of the daemon too, until a manual confirmation', () => {
    const pair = oneSided();
    cut(pair);
    pair.device = () => ({ kills: false, says: 'never', afterMs: 1 });
    pair.members.node2.running.clear();
    pair.restartDaemon('node2').run(5000);
    expect(starts(pair)).toEqual([]);
    pair.crash('node1').command('node2', { verb: 'confirmOff', node: 'node1' }).run(500);
    expect(starts(pair)).toContain('node2 start vip#0');
  });
});

describe('a reload', () => {
  it.each<[string, FencingSettings | undefined]>([
    ['takes the devices away', undefined],
    ['leaves none that reaches the peer', { ...fencing, devices: [] }],
  ])('that %s while the peer is silent starts nothing', (_, changed) => {
    const pair = pairWith();
    pair.device = () => ({ kills: false, says: 'failed', afterMs: 1 });
    cut(pair).run(2000);
    reload(pair, 'node1', changed).run(5000);
    expect(starts(pair)).toEqual([]);
  });

  it('that removes the devices on both connected nodes permits takeovers without fencing', () => {
    const pair = pairWith();
    reload(pair, 'node1', undefined).run(300);
    expect(word(pair, 'node1')).toBe('CANNOT FAIL OVER protection-fence-unconfigured node1');
    reload(pair, 'node2', undefined).run(300);
    expect([word(pair, 'node1'), word(pair, 'node2')]).toEqual([
      'UNPROTECTED protection-none',
      'UNPROTECTED protection-none',
    ]);
    pair.crash('node2').run(1000);
    expect(starts(pair)).toEqual(['node1 start web#0']);
  });

  it('that adds a device protects the pair only once its probe has succeeded on both nodes', () => {
    const pair = TwoNodes.settled();
    pair.answers = () => false;
    reload(reload(pair, 'node1', fencing), 'node2', fencing).run(300);
    expect(word(pair, 'node1')).toBe('CANNOT FAIL OVER protection-fence-failing node1');
    pair.sendEvent('node1', { type: 'fenceDeviceProbed', device: 'ipmi', ok: true, detail: '' }).run(10);
    expect(word(pair, 'node1')).toBe('CANNOT FAIL OVER protection-fence-failing node2');
    pair.sendEvent('node2', { type: 'fenceDeviceProbed', device: 'ipmi', ok: true, detail: '' }).run(10);
    expect(word(pair, 'node1')).toBe('PROTECTED protection-fenced');
  });

  it('that changes the parameters of a device probes it again', () => {
    const pair = pairWith();
    pair.answers = () => false;
    const changed = { ...fencing, devices: [{ name: 'ipmi', type: 'external/ipmi', isNew: true }] };
    reload(pair, 'node1', changed);
    expect(word(pair, 'node1')).toBe('CANNOT FAIL OVER protection-fence-unasked node1');
    pair.run(10);
    expect(word(pair, 'node2')).toBe('CANNOT FAIL OVER protection-fence-failing node1');
  });
});

it('a peer that cannot reach its own device leaves the pair unprotected', () => {
  const pair = pairWith();
  pair.sendEvent('node2', { type: 'fenceDeviceProbed', device: 'ipmi', ok: false, detail: 'no route' }).run(10);
  expect(word(pair, 'node1')).toBe('CANNOT FAIL OVER protection-fence-failing node2');
});

it('learns from a short status that the peer has lost its device', () => {
  const pair = pairWith();
  const { node } = pair.members.node1.engine;
  const { generation, linkViewVersion } = node.peer;
  const message = messageOf('status', { pbshort: '1', pbver: '1', pbsees: 'up', pbprot: 'proof none -' });
  pair.sendEvent('node1', { type: 'message', from: node.options.peer, generation, linkViewVersion, message });
  expect(protectionOf(node)).toMatchObject({ state: 'CANNOT FAIL OVER', code: 'protection-fence-none' });
});
