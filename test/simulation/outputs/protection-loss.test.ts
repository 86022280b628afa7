/** Tests that a commit which lowers the protection warns of that, through every tool and on both nodes. */
import '../../compatibility/differential/virtual/mocks.ts';
import { expect, it } from 'vitest';
import type { NodeName } from '../../compatibility/differential/story.ts';
import { crm, pacemakerCommand, pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames } from '../../compatibility/differential/virtual/pair.ts';
import { primitive, type Site, withSite } from './site.ts';
import { inTurn, split } from './situations.ts';

/** Runs a command, which must succeed, and returns the state to which it says that it lowers the protection. */
async function lowersTo({ pair }: Site, node: NodeName, line: string): Promise<string | undefined> {
  const [name = '', ...words] = line.split(' ');
  const { code, error } = await (name === 'crm'
    ? crm(pair, node, words)
    : pacemakerCommand(pair, node, name, ...words));
  expect(code, `${line}: ${error}`).toBe(0);
  await pair.pass(1000);
  return /lowers the protection from [A-Z ]+ to ([A-Z ]+):/.exec(error.replace(/\s+/g, ' '))?.[1];
}

it.each(nodeNames)('warns on %s when fencing ends, and not when it returns', (node) =>
  withSite('crm', {}, async (site) => {
    const steps: readonly (readonly [line: string, state?: string])[] = [
      ['crm_attribute -n stonith-enabled -v false', 'UNPROTECTED'],
      ['crm_attribute -n stonith-enabled -v true'],
      ['crm_attribute -n stonith-timeout -v 50s'],
      ['crm resource stop strip', 'CANNOT FAIL OVER'],
      ['crm resource start strip'],
      ['crm_resource -r strip --ban -N node2', 'CANNOT FAIL OVER'],
      ['crm_resource -r strip --clear'],
      ["cibadmin --delete --xpath //primitive[@id='strip']", 'CANNOT FAIL OVER'],
      ['crm configure property stonith-enabled=false', 'UNPROTECTED'],
    ];
    for (const [line, state] of steps) expect(await lowersTo(site, node, line), line).toBe(state);
  }),
);

it.each([...nodeNames, undefined])(
  'judges the first service of a pair with a witness if %s has no watchdog',
  (lacking) =>
    withSite(
      'crm',
      {
        witness: 'etcd',
        hasFencing: false,
        prepare({ machines }) {
          if (lacking !== undefined) machines[lacking].watchdog.hasDriver = false;
        },
      },
      async (site) => {
        await site.crm('-F configure', 'delete home service web data\nproperty stonith-enabled=true\ncommit\n');
        await site.pair.pass(5000);
        expect(await lowersTo(site, 'node1', `crm -F configure ${primitive('web')}`)).toBe(
          lacking && 'CANNOT FAIL OVER',
        );
      },
    ),
);

it('the status names the unmanaged resources that outlive the lease of the peer', () =>
  withSite('crm', { witness: 'etcd', hasFencing: false, more: [primitive('other')] }, async (site) => {
    // The resource that stays managed gives node2 a reason to take the vote.
    await site.crm('resource maintenance service on');
    await site.pair.pass(3000);
    site.pair.witness.cutOff.add('node1');
    await inTurn(split)(site);
    await site.settle();
    const { fencing } = JSON.parse((await pairbeat(site.pair, 'node2', 'status', '--json')).out);
    expect(fencing.now).toMatch(/^The lease of node1 has ended.*data, web may still run there\.$/);
    expect(site.nodesRunning('web')).toEqual(['node1']);
  }));

it('the status says that a node leaves the vote to a peer that may run everything unmanaged', () =>
  withSite('crm', { witness: 'etcd', hasFencing: false }, async (site) => {
    await site.crm('maintenance on');
    await site.pair.pass(3000);
    site.pair.witness.cutOff.add('node1');
    await inTurn(split)(site);
    await crm(site.pair, 'node2', ['maintenance', 'off']);
    await site.settle();
    const { out } = await pairbeat(site.pair, 'node2', 'status');
    expect(out).toContain("node2 leaves the witness's vote to node1, because the resources are in maintenance");
    expect(out).toMatch(/these resources may still run there: data web\..*"pairbeat confirm-off node1 --yes"/);
    expect(site.nodesRunning('web')).toEqual(['node1']);
  }));
