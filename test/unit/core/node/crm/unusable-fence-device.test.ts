/** A fence device that is configured but may not be used prevents a takeover, and nothing else. */
import { describe, expect, it } from 'vitest';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, Pair } from './pair.ts';

const fencing: FencingSettings = {
  devices: [],
  action: 'reset',
  timeoutMs: 5000,
  delayMs: 0,
  waitForAll: true,
  probeIntervalMs: 0,
};
const stopped = '<meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>';

describe.each<Name>(['node1', 'node2'])('with a stopped fence device, after %s has booted first', (first) => {
  function pairWith(type: string): Pair {
    const device = `<primitive id="f" class="stonith" type="${type}">${stopped}</primitive>`;
    const prefer = '<rsc_location id="l" rsc="web" node="node1" score="50"/>';
    return new Pair(cibOf(device + dummy('web'), { 'stonith-enabled': 'true' }, prefer), first, false, {
      fencing,
    }).rounds(25);
  }

  it('a resource starts, and moves at a standby', () => {
    const pair = pairWith('fence_ipmilan');
    expect(pair.held).toEqual({ node1: ['web'], node2: [] });
    pair.nodes.node1.command({ verb: 'standby', scope: 'all' });
    expect(pair.rounds(40).held).toEqual({ node1: [], node2: ['web'] });
  });

  it('a silent peer keeps its resource', () => {
    expect(pairWith('fence_ipmilan').cutPower('node1').rounds(200).held).toEqual({ node1: ['web'], node2: [] });
  });

  it('nothing starts if the device could never confirm a fencing', () => {
    expect(pairWith('external/ssh').held).toEqual({ node1: [], node2: [] });
  });
});
