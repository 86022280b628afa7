/** Tests that `stonith-enabled=false` ends automatic fencing although the devices stay configured. */
import '../../compatibility/differential/virtual/mocks.ts';
import { describe, expect, it } from 'vitest';
import type { NodeName } from '../../compatibility/differential/story.ts';
import { crm, pacemakerCommand, pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import { type Site, withSite } from './site.ts';
import { split } from './situations.ts';

const disabled = { more: ['property stonith-enabled=false'] };

async function setOnNode2({ pair }: Site, ...lines: string[]): Promise<void> {
  const { code, error } = await crm(pair, 'node2', ['-F', 'configure'], `${lines.join('\n')}\ncommit\n`);
  expect(code, error).toBe(0);
  // A virtual device finishes even an attempt that was cancelled.
  await pair.pass(2000);
}

const statusOn = async ({ pair }: Site, node: NodeName): Promise<string> => (await pairbeat(pair, node, 'status')).out;

async function expectOutcome(site: Site, web: NodeName[], fenced: NodeName[] = []): Promise<void> {
  await site.settle();
  expect([site.nodesRunning('web'), [...site.pair.fenced, ...site.pair.reset]], site.pair.log).toEqual([web, fenced]);
}

describe('with stonith-enabled=false and a device', () => {
  it('the pair is UNPROTECTED and a split fences no node, until the property is true again', () =>
    withSite('crm', disabled, async (site) => {
      expect(await statusOn(site, 'node1')).toMatch(/UNPROTECTED.*stonith-enabled=false/s);
      split(site);
      await expectOutcome(site, ['node1', 'node2']);
      site.pair.cutDevices.clear();
      await expectOutcome(site, ['node1']);
      await setOnNode2(site, 'property stonith-enabled=true');
      expect(await statusOn(site, 'node1')).toMatch(/\bPROTECTED/);
      split(site);
      await expectOutcome(site, ['node1'], ['node2']);
    }));

  it.each([[[]], [['delete strip']]])('the retries of a broken device end, and the survivor takes over %j', (more) =>
    withSite('crm', {}, async (site) => {
      site.pair.fenceDevicesAnswer = false;
      site.pair.cutPower('node1');
      await expectOutcome(site, []);
      await setOnNode2(site, 'property stonith-enabled=false', ...more);
      site.pair.fenceDevicesAnswer = true;
      await expectOutcome(site, ['node2']);
    }),
  );

  it('a return to true fences the lost peer, and restarts nothing that was taken over', () =>
    withSite('crm', disabled, async (site) => {
      site.pair.cutPower('node1');
      await expectOutcome(site, ['node2']);
      site.pair.fenceDevicesAnswer = false;
      site.pair.log = '';
      await setOnNode2(site, 'property stonith-enabled=true');
      await expectOutcome(site, ['node2']);
      site.pair.fenceDevicesAnswer = true;
      await expectOutcome(site, ['node2'], ['node1']);
      expect(site.pair.log).not.toMatch(/is stopped here|Starting/);
    }));

  it('the pending fencing for a failed stop ends, and the resource stays blocked', () =>
    withSite('crm', {}, async (site) => {
      site.pair.fenceDevicesAnswer = false;
      site.pair.fail('node1', 'web', 'stop');
      await site.crm('node standby node1');
      await site.settle();
      await setOnNode2(site, 'property stonith-enabled=false');
      site.pair.fenceDevicesAnswer = true;
      await expectOutcome(site, ['node1']);
    }));

  it('on-fail=fence fences no node', () =>
    withSite(
      'crm',
      { more: [...disabled.more, 'primitive db ocf:test:Recorder op monitor interval=2s on-fail=fence'] },
      async (site) => {
        expect(site.nodesRunning('db')).toHaveLength(1);
        for (const node of site.nodesRunning('db')) site.breakResource(node, 'db');
        await expectOutcome(site, ['node1']);
      },
    ));

  it('an administrator can still order a fencing, on either node', () =>
    withSite('crm', disabled, async (site) => {
      // On its target, the command returns only if it fails.
      site.pair.fenceDevicesAnswer = false;
      await pacemakerCommand(site.pair, 'node1', 'stonith_admin', '--reboot', 'node1');
      expect(site.pair.log).toContain('node2: Fencing node1 with strip');
      site.pair.fenceDevicesAnswer = true;
      await expectOutcome(site, ['node1']);
      await pacemakerCommand(site.pair, 'node2', 'stonith_admin', '--reboot', 'node1');
      await expectOutcome(site, ['node2'], ['node1']);
    }));

  it.each([
    [true, /\bPROTECTED/],
    [false, /UNPROTECTED/],
  ])('a witness alone decides a split (watchdog: %s)', (hasWatchdog, verdict) =>
    withSite('crm', { witness: 'etcd', hasWatchdog }, async (site) => {
      await setOnNode2(site, 'property stonith-enabled=false');
      expect(await statusOn(site, 'node2')).toMatch(verdict);
      split(site);
      site.pair.witness.cutOff.add('node1');
      expect(await site.pair.within(15_000, () => site.nodesRunning('data').length > 1, 100)).toBe(false);
      await expectOutcome(site, ['node2']);
    }),
  );
});

it('status does not ask for stonith-enabled=true while the pair waits to set it itself', () =>
  withSite('crm', disabled, async (site) => {
    await setOnNode2(site, 'location half strip -inf: node2', 'property pairbeat-init: enable-fencing-when-ready=true');
    expect(await statusOn(site, 'node1')).toMatch(/UNPROTECTED.*Fencing turns on by itself/s);
  }));
