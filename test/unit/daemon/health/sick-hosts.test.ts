/** Tests on the virtual pair what a sick host causes, with the real core, planner and status. Only the probes are fake. */
import '../../../compatibility/differential/virtual/mocks.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Symptom } from '../../../../src/core/health/report.ts';
import type { HostProbe } from '../../../../src/ports/host-probes.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import { crm, pairbeat } from '../../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from '../../../compatibility/differential/virtual/pair.ts';

type Name = 'node1' | 'node2';

class FakeProbe implements HostProbe {
  readonly intervalMs = 4000;
  kind: Symptom['kind'] | undefined;
  isBusy = false;
  hasProgressed = (): boolean => this.isBusy;
  overdue = (): Symptom | undefined => this.kind && { kind: this.kind, cause: `it has ${this.kind}` };

  async run(): Promise<Symptom | undefined> {
    while (this.kind === 'hungDisk') await new Promise((resolve) => setTimeout(resolve, 200));
    return this.overdue();
  }
}

const probeOf = (pair: VirtualPair, node: Name): FakeProbe => pair.machines[node].probes![0] as FakeProbe;
const holders = (pair: VirtualPair): string => nodeNames.filter((node) => pair.machines[node].running.size > 0).join();
const outcome = (pair: VirtualPair): string => `runs on ${holders(pair)}, fenced: ${[...pair.fenced, ...pair.reset]}`;
const untouched = 'runs on node1, fenced: ';
const moved = 'runs on node2, fenced: ';
const fenced = 'runs on node2, fenced: node1';

/** Sets the symptom of a host, and lets time pass while the resource must never run twice. */
async function endure(pair: VirtualPair, node: Name, kind: Symptom['kind'] | undefined, seconds: number) {
  probeOf(pair, node).kind = kind;
  expect(await pair.within(seconds * 1000, () => holders(pair).includes(','))).toBe(false);
  return outcome(pair);
}

async function relapse(pair: VirtualPair, node: Name, wellSeconds: number): Promise<void> {
  await endure(pair, node, 'failedDisk', 30);
  await endure(pair, node, undefined, 60);
  await endure(pair, node, 'failedDisk', 30);
  await endure(pair, node, undefined, wellSeconds);
}

const statusOn = async (pair: VirtualPair, node: Name): Promise<StatusReport> =>
  JSON.parse((await pairbeat(pair, node, 'status', '--json')).out);

async function must(pair: VirtualPair, ...argv: string[]): Promise<void> {
  expect(await pairbeat(pair, 'node2', ...argv)).toMatchObject({ code: 0 });
}

describe.each(['crm', 'haresources'] as const)('%s mode', { timeout: 120_000 }, (mode) => {
  /** The resource prefers node1, and by default returns there by itself. */
  function withPair(
    protection: 'device' | 'watchdog' | 'witness' | 'witness and one device' | 'none',
    use: (pair: VirtualPair) => Promise<void>,
    returns = true,
    timers = ['keepalive 1', 'deadtime 5'],
  ) {
    const lines = [...timers, 'initdead 10', ...(mode === 'crm' ? ['crm respawn'] : [])];
    const [hasDevice, isOneWay] = [protection.endsWith('device'), protection.endsWith('one device')];
    if (hasDevice && mode !== 'crm') lines.push(`stonith_host ${isOneWay ? 'node2' : '*'} fence_strip delay=0`);
    if (protection === 'watchdog') lines.push('watchdog /dev/watchdog');
    const texts = {
      timing: lines.join('\n'),
      haresources: mode === 'crm' ? '' : 'node1 OCF::Recorder::web\n',
      autoFailback: returns ? 'on' : 'off',
      pairbeatConf: /watchdog|witness/.test(protection)
        ? 'witness etcd https://127.0.0.9:2379 name=shop\n'
        : 'monitor_interval 5\n',
    };
    return withVirtualPair(texts, async (pair) => {
      for (const node of nodeNames) pair.machines[node].probes = [new FakeProbe()];
      await pair.start(...nodeNames);
      await pair.pass(3000);
      if (mode === 'crm') {
        const file = join(pair.machines.node1.runDir, 'start.crm');
        const device = `primitive pdu stonith:fence_strip params pcmk_host_list="${isOneWay ? 'node1' : 'node1 node2'}"`;
        const web = 'primitive web ocf:test:Recorder op monitor interval=5s timeout=20s op stop timeout=120s';
        const fencing = hasDevice ? device : `property stonith-enabled=${protection === 'watchdog'}`;
        writeFileSync(
          file,
          `${fencing}\n${web} meta resource-stickiness=${returns ? 0 : 1000}\nlocation home web 500: node1\n`,
        );
        await crm(pair, 'node1', ['-F', 'configure', 'load', 'update', file]);
      }
      await must(pair, 'health-failover');
      expect(await endure(pair, 'node1', undefined, 12)).toBe(untouched);
      pair.log = '';
      await use(pair);
    });
  }

  const hang = (pair: VirtualPair, action: string, node = 'node1'): void => {
    const fault = {
      kind: 'fault',
      node: node as Name,
      resource: 'web',
      action,
      result: 'hang',
      repeat: 'always',
    } as const;
    pair.shared.faults.set(`${node}.web.${action}`, fault);
  };

  it.each(['hungDisk', 'deadUnit', 'processes', 'memory'] as const)('fences a host with %s without a stop', (kind) =>
    withPair('device', async (pair) => expect(await endure(pair, 'node1', kind, 36)).toBe(fenced)),
  );

  it('lets the watchdog reset a host if there is no device', () =>
    withPair('watchdog', async (pair) => expect(await endure(pair, 'node1', 'hungDisk', 70)).toBe(fenced)));

  const splitAfter = async (pair: VirtualPair, kind: Symptom['kind']): Promise<string> => {
    expect(await endure(pair, 'node1', kind, 7)).toBe(untouched);
    pair.cutDevices.add('eth0').add('eth1');
    return endure(pair, 'node1', kind, 70);
  };

  it('a split moves the service from a disk that has just failed', () =>
    withPair('watchdog', async (pair) => expect(await splitAfter(pair, 'failedDisk')).toBe(moved)));

  it('a split does that with a short deadtime too', () =>
    withPair('watchdog', async (pair) => expect(await splitAfter(pair, 'failedDisk')).toBe(moved), true, [
      'keepalive 100ms',
      'deadtime 500ms',
    ]));

  it.each([
    ['failedDisk', moved],
    ['hungDisk', untouched],
  ] as const)('while the witness is away, only a host that can stop is left: %s', (kind, expected) =>
    withPair('watchdog', async (pair) => {
      for (const node of nodeNames) pair.witness.cutOff.add(node);
      await pair.pass(15_000);
      expect(await endure(pair, 'node1', kind, 60)).toBe(expected);
    }),
  );

  it('does not fence a failed disk if the peer would then get no vote', () =>
    withPair('witness and one device', async (pair) => {
      for (const node of nodeNames) pair.witness.cutOff.add(node);
      await pair.pass(15_000);
      hang(pair, 'stop');
      expect(await endure(pair, 'node1', 'failedDisk', 80)).toBe(untouched);
    }));

  it('a split leaves the service on a failed disk if only that host reaches the witness', () =>
    withPair('watchdog', async (pair) => {
      pair.witness.cutOff.add('node2');
      await pair.pass(15_000);
      expect(await splitAfter(pair, 'failedDisk')).toBe(untouched);
    }));

  it('a split leaves the service on a sick host whose stop nothing would enforce', () =>
    withPair('witness', async (pair) => {
      hang(pair, 'stop');
      await endure(pair, 'node1', 'processes', 40);
      expect(await splitAfter(pair, 'processes')).toBe(untouched);
    }));

  if (mode === 'crm')
    it('a split leaves the service on a failed disk if the peer could run only a clone', () =>
      withPair('watchdog', async (pair) => {
        const clone = ['-F configure primitive side ocf:test:Recorder', '-F configure clone sides side'];
        for (const line of [...clone, 'resource ban web node2']) await crm(pair, 'node1', line.split(' '));
        await pair.pass(10_000);
        probeOf(pair, 'node1').kind = 'failedDisk';
        await pair.pass(7000);
        pair.cutDevices.add('eth0').add('eth1');
        await pair.pass(70_000);
        expect([...pair.machines.node1.running.keys()].sort()).toEqual(['side', 'web']);
      }));

  it('a split leaves the service on a host that is only briefly short of memory', () =>
    withPair('watchdog', async (pair) => expect(await splitAfter(pair, 'memory')).toBe(untouched)));

  it('a split leaves the service on a failed disk if health-failover is off', () =>
    withPair('watchdog', async (pair) => {
      await must(pair, 'health-failover', '--off');
      expect(await splitAfter(pair, 'failedDisk')).toBe(untouched);
    }));

  if (mode === 'crm')
    it.each(['node standby node2', 'resource ban web node2'])(
      'a split leaves the service on a failed disk after %s',
      (line) =>
        withPair('watchdog', async (pair) => {
          await crm(pair, 'node1', line.split(' '));
          expect(await splitAfter(pair, 'failedDisk')).toBe(untouched);
        }),
    );

  it('gives a fenced host nothing back at once, and waits longer after a second fencing', () =>
    withPair('device', async (pair) => {
      for (const later of ['node1', 'node2']) {
        expect(await endure(pair, 'node1', 'hungDisk', 80)).toBe(fenced);
        await pair.start('node1');
        expect(await endure(pair, 'node1', undefined, 35)).toBe(fenced);
        await pair.pass(25_000);
        expect(holders(pair)).toBe(later);
      }
      await must(pair, 'move', 'node1');
      expect(holders(pair)).toBe('node1');
    }));

  it.each([
    ['shutdown', 'device', 34],
    ['shutdown', 'watchdog', 68],
    ['standby', 'device', 34],
  ] as const)('fences a host whose %s hangs on its disk (%s)', (order, protection, seconds) =>
    withPair(protection, async (pair) => {
      hang(pair, 'stop');
      await endure(pair, 'node1', 'hungDisk', 2);
      void (order === 'shutdown' ? pair.stop('node1') : pairbeat(pair, 'node1', 'standby'));
      expect(await endure(pair, 'node1', 'hungDisk', seconds)).toBe(fenced);
    }),
  );

  it('retries a device that has failed', () =>
    withPair('device', async (pair) => {
      pair.fenceDevicesAnswer = false;
      expect(await endure(pair, 'node1', 'hungDisk', 40)).toBe(untouched);
      pair.fenceDevicesAnswer = true;
      expect(await endure(pair, 'node1', 'hungDisk', 70)).toBe(fenced);
    }));

  it.each(['device', 'none'] as const)('leaves a failed disk by a stop, and returns late after a relapse (%s)', (how) =>
    withPair(how, async (pair) => {
      expect(await endure(pair, 'node1', 'failedDisk', 45)).toBe(moved);
      if (mode === 'crm') expect(pair.services.get('node1')!.coordinator()).toBe('node2');
      expect(await endure(pair, 'node1', undefined, 35)).toBe(moved);
      expect(await endure(pair, 'node1', undefined, 25)).toBe(untouched);
      expect(await endure(pair, 'node1', 'failedDisk', 30)).toBe(moved);
      expect(await endure(pair, 'node1', undefined, 90)).toBe(moved);
    }),
  );

  it.each([
    ['failedDisk', 'none', moved],
    ['hungDisk', 'device', fenced],
  ] as const)(
    'takes over at once from a peer with %s, although its own relapse has just ended',
    (kind, how, expected) =>
      withPair(how, async (pair) => {
        await relapse(pair, 'node2', 1);
        expect(await endure(pair, 'node1', kind, 30)).toBe(expected);
      }),
  );

  it.each([
    ['a sickness of the peer that ends within the first 45 s', 5, 'failedDisk', 18],
    ['a silent systemd on the peer', 60, 'systemd', 40],
  ] as const)('keeps the hold after a relapse in spite of %s', (_, wellSeconds, kind, seconds) =>
    withPair('device', async (pair) => {
      await relapse(pair, 'node1', wellSeconds);
      await endure(pair, 'node2', kind, seconds);
      expect(await endure(pair, 'node2', undefined, 120)).toBe(moved);
    }),
  );

  it('keeps the hold after a relapse if the sick peer can neither stop its services nor be fenced', () =>
    withPair('none', async (pair) => {
      await relapse(pair, 'node1', 60);
      expect(await endure(pair, 'node2', 'processes', 30)).toBe(moved);
      expect(await endure(pair, 'node2', undefined, 60)).toBe(moved);
    }));

  it('keeps the hold after a relapse if the peer is frozen in maintenance mode', () =>
    withPair('device', async (pair) => {
      await relapse(pair, 'node1', 60);
      await must(pair, 'maintenance', 'on');
      await endure(pair, 'node2', 'hungDisk', 30);
      await endure(pair, 'node2', undefined, 10);
      await must(pair, 'maintenance', 'off');
      expect(await endure(pair, 'node2', undefined, 60)).toBe(moved);
    }));

  it('waits 45 s after a stall that it shared with the peer during its hold', () =>
    withPair('device', async (pair) => {
      await relapse(pair, 'node2', 60);
      await endure(pair, 'node1', 'hungDisk', 6);
      await endure(pair, 'node2', 'hungDisk', 18);
      expect(await endure(pair, 'node2', undefined, 40)).toBe(untouched);
      expect(await endure(pair, 'node2', undefined, 25)).toBe(fenced);
    }));

  it.each([
    ['failedDisk', 'none'],
    ['memory', 'none'],
    ['hungDisk', 'device'],
  ] as const)('moves a service twice at once, and then after 10 and 20 minutes, if %s follows it', (kind, how) =>
    withPair(how, async (pair) => {
      const minutes: number[] = [];
      let place = 'node1';
      for (let second = 0; second < 2100; second += 5) {
        for (const node of nodeNames) probeOf(pair, node).kind = holders(pair) === node ? kind : undefined;
        if (kind === 'hungDisk') hang(pair, 'monitor', place);
        // A host that booted before the takeover would start the service again itself.
        for (const node of holders(pair) === '' ? [] : nodeNames)
          if (pair.services.get(node)?.hasEnded !== false) await pair.start(node);
        await pair.pass(5000);
        if (holders(pair) === '' || holders(pair) === place) continue;
        pair.shared.faults.clear();
        place = holders(pair);
        minutes.push(second / 60);
      }
      expect(minutes.map((minute) => Math.round(minute / 5) * 5)).toEqual([0, 0, 10, 30]);
    }),
  );

  it.each([true, false])('gives the end of the pause, and that of a pending failback: %s', (returns) =>
    withPair(
      'device',
      async (pair) => {
        await endure(pair, 'node1', 'failedDisk', 25);
        await endure(pair, 'node1', undefined, 60);
        await endure(pair, returns ? 'node1' : 'node2', 'failedDisk', 25);
        await endure(pair, returns ? 'node1' : 'node2', undefined, 60);
        for (const node of nodeNames) {
          const [note] = (await statusOn(pair, node)).recoveryNotes!;
          expect(note).toMatch(/For 9 min, .* with another service from a sick host/);
          expect(note!.includes('does not fail back for 59 min')).toBe(returns);
        }
        await pair.pass(600_000);
        expect((await statusOn(pair, 'node1')).recoveryNotes).toEqual(
          returns ? [expect.stringContaining('does not fail back for 49 min')] : undefined,
        );
      },
      returns,
    ),
  );

  it('warns that the end of the pause fences a host with a hung disk', () =>
    withPair('device', async (pair) => {
      for (const node of ['node1', 'node2'] as const) {
        await endure(pair, node, 'failedDisk', 25);
        await endure(pair, node, undefined, 5);
      }
      expect(await endure(pair, 'node1', 'hungDisk', 70)).toBe(untouched);
      expect((await statusOn(pair, 'node1')).cluster?.verdict.reasons[0]?.advice).toContain('That will fence node1');
      expect(await pairbeat(pair, 'node1', 'cleanup')).toMatchObject({ code: 0 });
      expect(await endure(pair, 'node1', 'hungDisk', 10)).toBe(fenced);
    }));

  it('names the wait and the command that ends it, on both nodes', () =>
    withPair('device', async (pair) => {
      for (const node of ['node1', 'node2'] as const) {
        await endure(pair, node, 'failedDisk', 25);
        await endure(pair, node, undefined, 5);
      }
      expect((await pairbeat(pair, 'node2', 'status')).out).toMatch(/Faults have moved \S+ 2 times. For 10 min/);
      expect(await endure(pair, 'node1', 'failedDisk', 70)).toBe(untouched);
      const group = mode === 'crm' ? 'web' : 'OCF::Recorder::web';
      for (const node of nodeNames)
        expect((await statusOn(pair, node)).cluster?.verdict.reasons).toContainEqual(
          expect.objectContaining({
            text: `On node1, it has failedDisk. That affects ${group}.`,
            advice: expect.stringMatching(
              `moves in 9 min at the earliest.*"pairbeat cleanup ${group}". That may fence node1`,
            ),
            wait: { reason: 'moved-too-often', remainingMs: expect.closeTo(520_000, -5) },
          }),
        );
      await must(pair, 'cleanup', group);
      expect(await endure(pair, 'node1', 'failedDisk', 5)).toBe(moved);
    }));

  it.each([
    ['hangs', 'device', fenced],
    ['fails', 'device', fenced],
    ['hangs', 'none', untouched],
    ['fails', 'none', untouched],
  ] as const)('needs fencing if the stop %s (%s)', (stop, how, expected) =>
    withPair(how, async (pair) => {
      if (stop === 'hangs') hang(pair, 'stop');
      else pair.fail('node1', 'web', 'stop');
      expect(await endure(pair, 'node1', 'failedDisk', 40)).toBe(expected);
    }),
  );

  describe('a stop that has failed on a sick host', () => {
    const withFailedStop = (use: (pair: VirtualPair) => Promise<void>) =>
      withPair('none', async (pair) => {
        pair.fail('node1', 'web', 'stop');
        expect(await endure(pair, 'node1', 'failedDisk', 40)).toBe(untouched);
        await use(pair);
      });
    const ownershipOn = (pair: VirtualPair, node: Name) => pair.services.get(node)!.node!.groups[0]!.ownership;

    it('is repeated when the host has recovered', () =>
      withFailedStop(async (pair) => {
        pair.shared.faults.clear();
        expect(await endure(pair, 'node1', 'failedDisk', 20)).toBe(untouched);
        await endure(pair, 'node1', undefined, 15);
        expect(nodeNames.map((node) => ownershipOn(pair, node)).sort()).toEqual(['running', 'stopped']);
      }));

    it('is not repeated in a split, in which the peer may have been told that it has ended', () =>
      withFailedStop(async (pair) => {
        pair.cutDevices.add('eth0').add('eth1');
        await pair.pass(15_000);
        pair.shared.faults.clear();
        pair.machines.node1.running.clear();
        await must(pair, 'cleanup');
        expect(await endure(pair, 'node1', undefined, 90)).toBe(moved);
      }));

    it('is not repeated if a peer that had left has returned behind cut links', () =>
      withFailedStop(async (pair) => {
        await pair.stop('node2');
        pair.cutDevices.add('eth0').add('eth1');
        await pair.start('node2');
        await pair.pass(25_000);
        pair.shared.faults.clear();
        pair.machines.node1.running.clear();
        await must(pair, 'cleanup');
        await pair.pass(5000);
        expect(await endure(pair, 'node1', undefined, 60)).toBe(moved);
      }));

    it('is repeated when a silent peer returns long after the recovery', () =>
      withFailedStop(async (pair) => {
        pair.cutPower('node2');
        await pair.pass(15_000);
        pair.shared.faults.clear();
        await endure(pair, 'node1', undefined, 90);
        await pair.start('node2');
        await endure(pair, 'node1', undefined, 15);
        expect(nodeNames.map((node) => ownershipOn(pair, node)).sort()).toEqual(['running', 'stopped']);
      }));

    it('is repeated only once', () =>
      withFailedStop(async (pair) => {
        await endure(pair, 'node1', undefined, 25);
        pair.shared.faults.clear();
        expect([await endure(pair, 'node1', undefined, 90), ownershipOn(pair, 'node1')]).toEqual([
          untouched,
          'stopFailed',
        ]);
      }));

    it.each([['health-failover', '--off'], ...(mode === 'crm' ? [['maintenance', 'on']] : [])])(
      'is not repeated after "%s %s"',
      (...argv) =>
        withFailedStop(async (pair) => {
          pair.shared.faults.clear();
          expect(await pairbeat(pair, 'node1', ...argv)).toMatchObject({ code: 0 });
          expect([await endure(pair, 'node1', undefined, 30), ownershipOn(pair, 'node1')]).toEqual([
            untouched,
            'stopFailed',
          ]);
        }),
    );
  });

  it('only reports until the command, which the reason names', () =>
    withPair('device', async (pair) => {
      await must(pair, 'health-failover', '--off');
      expect(await endure(pair, 'node1', 'hungDisk', 60)).toBe(untouched);
      for (const node of nodeNames)
        expect((await statusOn(pair, node)).cluster?.verdict.reasons).toMatchObject([
          {
            state: 'down',
            text: expect.stringContaining('On node1, it has hungDisk.'),
            advice: expect.stringContaining('health-failover'),
          },
          { code: 'survival-sick-host' },
        ]);
      await must(pair, 'health-failover');
      expect(await endure(pair, 'node1', 'hungDisk', 15)).toBe(fenced);
    }));

  it('cannot fail over to a sick passive host, which still takes over after a crash and stays when alone', () =>
    withPair('device', async (pair) => {
      expect(await endure(pair, 'node2', 'failedDisk', 45)).toBe(untouched);
      for (const node of nodeNames)
        expect(await statusOn(pair, node)).toMatchObject({
          protection: { state: 'CANNOT FAIL OVER' },
          cluster: { verdict: { reasons: [{ state: 'degraded', code: 'host-sick' }] } },
        });
      pair.cutPower('node1');
      await endure(pair, 'node2', 'failedDisk', 60);
      expect(holders(pair)).toBe('node2');
    }));

  it.each([['standby', 'node2'], mode === 'crm' ? ['maintenance', 'on'] : ['unmanage', 'OCF::Recorder::web']])(
    'does nothing after "%s %s"',
    (...argv) =>
      withPair('device', async (pair) => {
        expect(await pairbeat(pair, 'node1', ...argv)).toMatchObject({ code: 0 });
        expect(await endure(pair, 'node1', 'hungDisk', 60)).toBe(untouched);
      }),
  );

  it('leaves a service alone that runs beside a silent systemd', () =>
    withPair('device', async (pair) => {
      expect(await endure(pair, 'node1', 'systemd', 60)).toBe(untouched);
      expect((await statusOn(pair, 'node2')).cluster?.verdict.state).toBe('degraded');
    }));

  it('ignores a disk that answers late, or completes other writes', () =>
    withPair('device', async (pair) => {
      for (let round = 0; round < 4; round += 1) {
        await endure(pair, 'node1', 'hungDisk', 17);
        await endure(pair, 'node1', undefined, 0.4);
      }
      probeOf(pair, 'node1').isBusy = true;
      expect(await endure(pair, 'node1', 'hungDisk', 60)).toBe(untouched);
      expect(pair.log).toBe('');
    }));

  it.each([
    [[], 20, 130],
    [['--off'], 2, 60],
  ])('restarts nothing in a stall of both hosts that begins and ends apart %j', (flags, apart, seconds) =>
    withPair('device', async (pair) => {
      await must(pair, 'health-failover', ...flags);
      hang(pair, 'monitor');
      await endure(pair, 'node1', 'hungDisk', apart);
      await endure(pair, 'node2', 'hungDisk', 30);
      pair.fail('node1', 'web', 'monitor');
      await endure(pair, 'node2', 'hungDisk', seconds);
      expect((await statusOn(pair, 'node2')).cluster?.verdict.reasons).toMatchObject([
        { text: expect.stringContaining('On node1 and node2, it has hungDisk.') },
        { code: 'survival-sick-host' },
      ]);
      await endure(pair, 'node2', undefined, 30);
      await endure(pair, 'node1', undefined, 3);
      pair.shared.faults.clear();
      expect(await endure(pair, 'node1', undefined, 60)).toBe(untouched);
      expect(pair.log).not.toMatch(/has failed|restart|stopp/i);
    }),
  );

  it('waits after a common stall that has made only one host sick, but not for ever', () =>
    withPair('device', async (pair) => {
      await endure(pair, 'node1', 'hungDisk', 6);
      await endure(pair, 'node2', 'hungDisk', 18);
      expect(await endure(pair, 'node2', undefined, 30)).toBe(untouched);
      expect(await endure(pair, 'node2', undefined, 35)).toBe(fenced);
    }));

  if (mode === 'crm')
    it('keeps the hold in spite of a forgotten move, which a new one ends', () =>
      withPair('device', async (pair) => {
        await crm(pair, 'node1', ['configure', 'location', 'cli-prefer-web', 'web', 'role=Started', 'inf:', 'node1']);
        await endure(pair, 'node1', 'failedDisk', 25);
        expect(await endure(pair, 'node1', undefined, 20)).toBe(moved);
        await must(pair, 'move', 'node1');
        expect(holders(pair)).toBe('node1');
      }));

  if (mode === 'crm')
    it('ends the hold for a new location with a finite score', () =>
      withPair('device', async (pair) => {
        await endure(pair, 'node1', 'failedDisk', 25);
        expect(await endure(pair, 'node1', undefined, 20)).toBe(moved);
        await crm(pair, 'node1', ['configure', 'location', 'back', 'web', '900000:', 'node1']);
        await pair.pass(3000);
        expect(holders(pair)).toBe('node1');
      }));

  if (mode === 'crm')
    it.each([
      ['a date', () => `date gt ${new Date(Date.now() + 40_000).toISOString().slice(0, 19)}Z`],
      ['an attribute', () => 'data-status eq LATEST'],
    ])('keeps the hold when %s makes an old rule apply', (_, rule) =>
      withPair('device', async (pair) => {
        const added = await crm(pair, 'node1', ['configure', ...`location old web rule 100: ${rule()}`.split(' ')]);
        expect(added).toMatchObject({ code: 0 });
        await endure(pair, 'node1', 'failedDisk', 25);
        expect(await endure(pair, 'node1', undefined, 20)).toBe(moved);
        await crm(pair, 'node1', ['node', 'attribute', 'node1', 'set', 'data-status', 'LATEST']);
        expect(await endure(pair, 'node1', undefined, 3)).toBe(moved);
      }),
    );

  if (mode === 'crm')
    it('keeps the hold when a group with an old location gets a member', () =>
      withPair('device', async (pair) => {
        await crm(pair, 'node1', ['-F', 'configure', 'group', 'shop', 'web']);
        await crm(pair, 'node1', ['configure', 'location', 'first', 'shop', '1:', 'node1']);
        await endure(pair, 'node1', 'failedDisk', 25);
        expect(await endure(pair, 'node1', undefined, 20)).toBe(moved);
        const file = join(pair.machines.node1.runDir, 'member.crm');
        writeFileSync(file, 'primitive mail ocf:test:Recorder\ngroup shop web mail\n');
        expect(await crm(pair, 'node1', ['-F', 'configure', 'load', 'update', file])).toMatchObject({ code: 0 });
        await pair.pass(3000);
        expect([holders(pair), pair.machines.node2.running.size]).toEqual(['node2', 2]);
      }));

  if (mode === 'crm')
    it.each([
      ['hungDisk', 'runs on node2, fenced: node1'],
      ['failedDisk', 'runs on node1,node2, fenced: '],
    ] as const)(
      'takes the service from a host with %s, although another resource may run only there',
      (kind, expected) =>
        withPair('device', async (pair) => {
          const file = join(pair.machines.node1.runDir, 'tape.crm');
          writeFileSync(file, 'primitive tape ocf:test:Recorder\nlocation drive tape -inf: node2\n');
          await crm(pair, 'node1', ['-F', 'configure', 'load', 'update', file]);
          expect(await endure(pair, 'node1', undefined, 5)).toBe(untouched);
          probeOf(pair, 'node1').kind = kind;
          await pair.pass(60_000);
          expect(outcome(pair)).toBe(expected);
          expect(nodeNames.filter((node) => pair.machines[node].running.has('web'))).toEqual(['node2']);
        }),
    );

  if (mode === 'haresources')
    it.each([
      [[], 1],
      [['--off'], 0],
    ])('reports a monitor that stays unknown, and restarts its service once %j', (flags, restarts) =>
      withPair('device', async (pair) => {
        await must(pair, 'health-failover', ...flags);
        hang(pair, 'monitor');
        await pair.pass(100_000);
        for (const node of nodeNames)
          expect((await statusOn(pair, node)).cluster?.verdict.reasons).toMatchObject([
            { text: expect.stringContaining('no clear result') },
          ]);
        await pair.pass(350_000);
        expect(pair.services.get('node1')!.node!.groups[0]!.monitor.restarts).toBe(restarts);
      }),
    );
});
