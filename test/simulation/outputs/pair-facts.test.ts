/** Tests the facts by which an instance manager decides that its peer can no longer be promoted. */
import '../../compatibility/differential/virtual/mocks.ts';
import { expect, it } from 'vitest';
import type { PairFacts } from '../../../src/core/agent-kit/resident.ts';
import { pairFactsOf } from '../../../src/daemon/crm/pair-facts.ts';
import type { NodeName } from '../../compatibility/differential/story.ts';
import { type Site, type SiteOptions, withSite } from './site.ts';
import { promotable } from './situations.ts';

const factsOn = ({ pair }: Site, node: NodeName): PairFacts =>
  pairFactsOf(pair.services.get(node)!.node!, 1, 'ocf:test:');

it.each<[string, SiteOptions, boolean]>([
  ['a fence device', {}, true],
  ['an enforced witness', { hasFencing: false, witness: 'etcd' }, true],
  ['an enforced qnetd', { hasFencing: false, witness: 'qnetd' }, true],
  ['a witness without watchdogs', { hasFencing: false, witness: 'etcd', hasWatchdog: false }, false],
  ['no protection', { hasFencing: false }, false],
])('tells a proven takeover from one on silence, with %s', (_name, options, isProtected) =>
  withSite('crm', { ...options, more: promotable }, async (site) => {
    await site.settle();
    const before = factsOn(site, 'node2');
    expect(before).toMatchObject({ peerIs: 'up', isProtected, hasFencing: isProtected });
    site.pair.cutPower('node1');
    await site.pair.pass(60_000);
    // The run of the instance continues, or else the replica would lose its grant in every failover.
    expect(factsOn(site, 'node2')).toMatchObject({
      generation: before.generation,
      peerIs: isProtected ? 'ended' : 'lost',
      instances: [{ ...before.instances[0], role: isProtected ? 'held' : 'unfenced' }],
    });
  }),
);

it("orders the stop of the peer's instance between its two runs", () =>
  withSite('crm', { more: promotable }, async (site) => {
    const first = factsOn(site, 'node2').instances[0]!.heldAtVersion;
    await site.crm('node standby node2');
    await site.settle();
    const stopped = factsOn(site, 'node1').instances[0]!.peerStoppedAtVersion!;
    await site.crm('node online node2');
    await site.settle();
    expect(stopped).toBeGreaterThan(first);
    expect(factsOn(site, 'node2').instances[0]!.heldAtVersion).toBeGreaterThan(stopped);
    expect(factsOn(site, 'node1').instances[0]!.peerStoppedAtVersion).toBeUndefined();
  }));
