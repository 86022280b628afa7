/** Waits on the virtual pair: each ends in time, or names a command that ends it. */
import '../../compatibility/differential/virtual/mocks.ts';
import { describe, expect, it } from 'vitest';
import { runHandover } from '../../../src/cli/heartbeat/handover.ts';
import { crm, pairbeat, runOn } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from '../../compatibility/differential/virtual/pair.ts';

const timing = 'keepalive 500ms\ndeadtime 30000ms\ninitdead 60000ms\ncrm respawn';

async function shell(pair: VirtualPair, ...lines: string[]): Promise<void> {
  for (const line of lines) {
    expect(await crm(pair, 'node1', ['-F', ...line.split(' ')]), line).toMatchObject({ code: 0 });
    await pair.pass(1000);
  }
}

const standby = (pair: VirtualPair) =>
  runOn(pair, 'node1', (terminal) => runHandover('hb_standby', ['--wait'], terminal));

/** The group `site` of `disk` and `web` runs on node1. */
function withSite(use: (pair: VirtualPair) => Promise<void>): Promise<void> {
  return withVirtualPair({ timing, haresources: '' }, async (pair) => {
    await pair.start(...nodeNames);
    await pair.pass(3000);
    const lines = [
      'property stonith-enabled=false',
      'primitive disk ocf:test:Recorder',
      'primitive web ocf:test:Recorder',
      'group site disk web',
      'location home site 500: node1',
    ];
    expect(await crm(pair, 'node1', ['-F', 'configure'], `${lines.join('\n')}\n`)).toMatchObject({ code: 0 });
    await pair.pass(2000);
    expect(pair.machines.node1.running.has('web')).toBe(true);
    await use(pair);
  });
}

describe('hb_standby --wait in crm mode', { timeout: 120_000 }, () => {
  it.each([
    ['resource unmanage web', 'web depends on it'],
    ['maintenance on', 'crm maintenance off'],
  ])('fails with the reason after "crm %s"', (line, reason) =>
    withSite(async (pair) => {
      await shell(pair, line);
      expect(await standby(pair)).toMatchObject({ code: 1, error: expect.stringContaining(reason) });
    }),
  );

  it('fails after a failed stop', () =>
    withSite(async (pair) => {
      pair.fail('node1', 'web', 'stop');
      expect(await standby(pair)).toMatchObject({ code: 1, error: expect.stringContaining('do not leave node1') });
    }));
});

describe('the first command in the status of a lone node starts the service', { timeout: 120_000 }, () => {
  const whileStopped = (line: string): string[] => ['node standby node1', line, 'node online node1'];
  it.each(
    [
      ['node standby node1'],
      ['node standby node1 reboot'],
      ['resource ban site node1'],
      whileStopped('maintenance on'),
      whileStopped('node maintenance node1'),
      whileStopped('resource unmanage site'),
      whileStopped('resource maintenance site on'),
    ].map((lines) => [lines]),
  )('after %j', (lines) =>
    withSite(async (pair) => {
      await pair.stop('node2');
      await shell(pair, ...lines);
      expect(pair.machines.node1.running.has('web')).toBe(false);
      const { out } = await pairbeat(pair, 'node1', 'status');
      const [, program, command = ''] = /run "(crm|pairbeat) ([^"]+)"/i.exec(out) ?? [];
      await (program === 'crm'
        ? crm(pair, 'node1', command.split(' '))
        : pairbeat(pair, 'node1', ...command.split(' ')));
      await pair.pass(3000);
      expect(pair.machines.node1.running.has('web'), out).toBe(true);
    }),
  );
});

it('a restart that gets its own node fenced ends on the peer long before the deadtime', { timeout: 120_000 }, () =>
  withSite(async (pair) => {
    await shell(
      pair,
      'configure primitive pdu stonith:fence_strip params pcmk_host_list=node1,node2',
      'configure property stonith-enabled=true',
    );
    pair.fail('node1', 'web', 'stop');
    await crm(pair, 'node1', ['resource', 'restart', 'web']);
    expect([...pair.fenced]).toEqual(['node1']);
    await pair.pass(2000);
    expect(pair.machines.node2.running.has('web'), pair.log).toBe(true);
  }),
);

it('advises the end of maintenance if the active node is lost during it', { timeout: 120_000 }, () =>
  withSite(async (pair) => {
    await shell(
      pair,
      'configure primitive pdu stonith:fence_strip params pcmk_host_list=node1,node2',
      'configure property stonith-enabled=true',
      'maintenance on',
    );
    pair.cutPower('node1');
    await pair.pass(32_000);
    const text = (await pairbeat(pair, 'node2', 'status')).out.replace(/\s+/g, ' ');
    expect(text).toContain('If it has failed, end the maintenance');
    const [, command = ''] = /When you are done: "pairbeat ([^"]+)"/.exec(text) ?? [];
    await pairbeat(pair, 'node2', ...command.split(' '));
    await pair.pass(20_000);
    expect([...pair.fenced]).toEqual(['node1']);
    expect(pair.machines.node2.running.has('web'), pair.log).toBe(true);
  }),
);

it.each([
  ['DOWN', 'has lost its power', (pair: VirtualPair) => pair.cutPower('node1'), 'a resource is not serving'],
  ['DEGRADED', 'has stopped only its daemon', (pair: VirtualPair) => pair.stop('node1'), 'not known to be running'],
])('reports an unmanaged resource as %s if its node %s', { timeout: 120_000 }, (severity, _, leave, answer) =>
  withSite(async (pair) => {
    await shell(pair, 'maintenance on');
    await leave(pair);
    await pair.pass(32_000);
    const text = (await pairbeat(pair, 'node2', 'status')).out.replace(/\s+/g, ' ');
    expect(text).toMatch(new RegExp(`^${severity}: Service: ${answer}.* - [^:]*was unmanaged when node1 went away`));
  }),
);
