/**
 * Tests the rules for all fence devices: one action at a time, attempts before probes, no leftover processes, and no
 * secrets in the output.
 */
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { nodeName } from '../../../../src/core/base/types.ts';
import { type FenceDevice, readParameters } from '../../../../src/core/config/fencing/fence-device.ts';
import { createFenceDispatcher } from '../../../../src/io/agent-host/fence-dispatcher.ts';
import { summarizeDeviceOutput } from '../../../../src/io/fencing/device-output.ts';
import { fenceMarker } from '../../../../src/io/fencing/fence-run.ts';
import { reapFencing } from '../../../../src/io/fencing/fencer.ts';
import { missingFenceProgram } from '../../../../src/io/fencing/find-device.ts';
import type { FenceResult } from '../../../../src/ports/agents.ts';
import { soon } from '../../../support/soon.ts';
import { showsVariable } from '../agent-host/real-harness.ts';
import { agentHead, type FenceBench, openFenceBench, target } from './bench.ts';

let bench: FenceBench;
beforeEach(() => {
  bench = openFenceBench();
});
afterEach(() => bench.close());

const all = 'on off reboot status monitor';

describe('the fencer', () => {
  test('preempts a probe for an attempt', async () => {
    bench.device(
      'fence_a',
      'ip=x',
      `${agentHead(all)}case $action in monitor) exec sleep 100 ;; status) exit 2 ;; esac`,
    );
    const probe = bench.probe(60_000);
    await soon(() => expect(bench.lines('actions')).toEqual(['monitor']));
    expect(await bench.fence('off')).toMatchObject({ outcome: 'confirmed' });
    expect(await probe).toBeUndefined();
  });

  test('lets the test of a device finish when the daemon stalls', async () => {
    const wait = 'until [ -e $D/go ]; do sleep 0.02; done';
    bench.device('fence_a', 'ip=x', `${agentHead(all)}case $action in monitor) ${wait} ;; esac`);
    const probe = bench.probe(60_000);
    await soon(() => expect(bench.lines('actions')).toEqual(['monitor']));
    bench.fencer.endAllButDeviceTests();
    writeFileSync(join(bench.directory, 'go'), '');
    expect(await probe).toMatchObject({ ok: true });
  });

  test('answers all probes that arrive while a slow device is busy with one more call, under the last timeout', async () => {
    const wait = 'until [ -e $D/go ]; do sleep 0.02; done';
    bench.device('fence_a', 'ip=x', `${agentHead(all)}case $action in monitor) ${wait} ;; esac`);
    const first = bench.probe();
    await soon(() => expect(bench.lines('actions')).toEqual(['monitor']));
    const later = [bench.probe(0), ...Array.from({ length: 20 }, () => bench.probe())];
    writeFileSync(join(bench.directory, 'go'), '');
    for (const result of await Promise.all([first, ...later])) expect(result).toMatchObject({ ok: true });
    expect(bench.lines('actions').filter((action) => action === 'monitor')).toHaveLength(2);
  });

  test('cancels an attempt when the daemon stalls', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead(all)}case $action in off) exec sleep 1000 ;; esac`);
    const attempt = bench.fence('off', 1_000_000);
    await soon(() => expect(bench.lines('actions')).toEqual(['off']));
    bench.fencer.endAllButDeviceTests();
    expect(await attempt).toMatchObject({ outcome: 'unknown' });
  });

  test('preempts any number of waiting probes, which do not count against the limit on attempts', async () => {
    bench.device(
      'fence_a',
      'ip=x',
      `${agentHead(all)}case $action in monitor) exec sleep 100 ;; status) exit 2 ;; esac`,
    );
    const probes = Array.from({ length: 8 }, () => bench.probe(60_000));
    await soon(() => expect(bench.lines('actions')).toEqual(['monitor']));
    expect(await bench.fence('off', 5000)).toMatchObject({ outcome: 'confirmed', verified: true });
    expect(bench.lines('actions')).toEqual(['monitor', 'off', 'status']);
    expect(new Set(await Promise.all(probes))).toEqual(new Set([undefined]));
  });

  test('preempts the restoring of power for an attempt', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead(all)}case $action in on) exec sleep 100 ;; status) exit 2 ;; esac`);
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed' });
    await soon(() => expect(bench.lines('actions').at(-1)).toBe('on'));
    expect(await bench.fence('off')).toMatchObject({ outcome: 'confirmed' });
    expect(bench.lines('actions')).toEqual(['off', 'status', 'on', 'off', 'status']);
  });

  test('finishes one attempt on a device before the next begins', async () => {
    bench.device(
      'fence_a',
      'ip=x',
      `${agentHead(all)}[ $action = status ] && exit 2; sleep 0.2; echo end >> $D/actions`,
    );
    const results = await Promise.all([bench.fence('off'), bench.fence('off')]);
    expect(results.map(({ outcome }) => outcome)).toEqual(['confirmed', 'confirmed']);
    expect(bench.lines('actions')).toEqual(['off', 'end', 'status', 'off', 'end', 'status']);
  });

  test('refuses attempts beyond the limit', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead(all)}[ $action = status ] && exit 2; exit 0`);
    const results = await Promise.all(Array.from({ length: 12 }, () => bench.fence('off')));
    expect(results.filter(({ outcome }) => outcome === 'failed').length).toBe(4);
    expect(results.at(-1)?.detail).toContain('too many');
  });

  test('kills the whole process group of a device that hangs, even if it ignores SIGTERM', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead(all)}trap '' TERM; sleep 1000 & echo $! > $D/child; wait; sleep 1000`);
    expect(await bench.fence('off', 300)).toMatchObject({ outcome: 'unknown' });
    const child = bench.lines('child')[0]!;
    await soon(() => expect(isAlive(child)).toBe(false));
  });

  test('truncates endless output, and reports one short line', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead(all)}head -c 3000000 /dev/zero | tr '\\0' 'x' >&2; exit 1`);
    const { outcome, detail } = await bench.fence('off');
    expect(outcome).toBe('failed');
    expect(Buffer.byteLength(detail)).toBeLessThanOrEqual(200);
  });

  test('fails with a reason for a program that is missing or writable by others', async () => {
    const attempt = { attempt: 7, device: 'nothing', action: 'off', target, timeoutMs: 1000 } as const;
    expect(await bench.fencer.fence(attempt)).toMatchObject({ attempt: 7, outcome: 'failed' });
    bench.device('fence_a', 'ip=x', 'exit 0');
    expect(missingFenceProgram('fence_a', bench.directory)).toBeUndefined();
    expect(missingFenceProgram('rhcs/a', bench.directory)).toBeUndefined();
    chmodSync(join(bench.directory, 'stonith/fence_a'), 0o777);
    expect(await bench.fence('off')).toMatchObject({
      outcome: 'failed',
      detail: expect.stringContaining('writable by other users'),
    });
    expect(missingFenceProgram('fence_a', bench.directory)).toMatchObject({ agent: true });
  });

  test.each([
    ['fence_a', 'ip=x plug=Node1', 'node1'],
    ['fence_a', 'ip=x pcmk_host_list=node1,node2 port=node1', 'node1'],
    ['fence_a', 'plug=node2 port=node1', 'node1'],
    ['fence_a', 'pcmk_host_list=node2 pcmk_host_map=NODE1:Outlet3 plug=outlet3', 'outlet3'],
    ['external/a', 'pcmk_host_map=node1:3,4;node2:4,5', '4'],
    ['fence_a', 'pcmk_host_map=node2:node1', 'node1'],
  ])(
    '%s with %s would power off this machine itself, so it is refused and not run',
    async (type, parameters, outlet) => {
      bench.device(type, parameters, `echo run >> $D/actions; ${agentHead(all)}[ $action = status ] && exit 2; exit 0`);
      const detail = `its parameters name ${outlet}, which is this machine itself: not used against node2`;
      expect(await bench.fence('off')).toEqual({ attempt: 1, outcome: 'failed', verified: false, detail });
      expect(await bench.probe()).toEqual({ device: type, ok: false, detail });
      expect(bench.lines('actions')).toEqual([]);
    },
  );

  const hangsWhile = (what: string): string =>
    `${agentHead(all)}[ $action = ${what} ] && { echo begun >> $D/hangs; exec sleep 100; }; [ $action = status ] && exit 2; exit 0`;

  test('cancels all attempts: kills the running one, and does not run the waiting ones', async () => {
    bench.device('fence_a', 'ip=x', hangsWhile('off'));
    const attempts = [bench.fence('off', 5000), bench.fence('off', 5000)];
    await soon(() => expect(bench.lines('hangs')).toEqual(['begun']));
    const probe = bench.probe(5000);
    bench.fencer.endAll();
    expect((await Promise.all(attempts)).map(({ outcome }) => outcome)).toEqual(['unknown', 'unknown']);
    expect(await probe).toBeUndefined();
    expect(bench.lines('actions')).toEqual(['off']);
  });

  test.each(['off', 'status'])(
    'restores power if a reset is cancelled during its %s, because the target may be off',
    async (during) => {
      bench.device('fence_a', 'ip=x', hangsWhile(during));
      const attempt = bench.fence('reset', 5000);
      await soon(() => expect(bench.lines('hangs')).toEqual(['begun']));
      bench.fencer.endAll();
      expect(await attempt).toMatchObject({ outcome: 'unknown' });
      await soon(() => expect(bench.lines('actions').at(-1)).toBe('on'));
      await soon(() => expect(bench.logged.map(({ message }) => message.code)).toEqual(['fence-left-on']));
    },
  );

  test('restores power again if the device performs a cancelled power-off late', async () => {
    bench.device(
      'fence_a',
      'ip=x',
      `${agentHead(all)}case $action in off) echo begun > $D/hangs; sleep 100 ;;
 on) rm -f $D/gone ;; status) [ -e $D/gone ] && exit 2; exit 0 ;; esac`,
    );
    void bench.fence('reset');
    await soon(() => expect(bench.lines('hangs')).toEqual(['begun']));
    bench.fencer.end(1);
    const codes = (): string[] => bench.logged.map(({ message }) => message.code);
    await soon(() => expect(codes()).toEqual(['fence-left-on']));
    // The power-off takes effect only now, after power was restored for the first time.
    bench.note('gone');
    await soon(() => expect(codes()).toEqual(['fence-left-on', 'fence-power-on-done']));
  });

  test('finishes restoring power after the daemon that requested the attempt is gone', async () => {
    bench.device(
      'fence_a',
      'ip=x',
      `${agentHead(all)}case $action in on) sleep 0.3; echo on >> $D/given ;; status) exit 2 ;; esac`,
    );
    await bench.fence('reset');
    await soon(() => expect(bench.lines('actions').at(-1)).toBe('on'));
    bench.fencer.endAll();
    await soon(() => expect(bench.lines('given')).toEqual(['on']));
  });

  test('leaves no process of a leftover program that forks while it is being killed', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead(all)}while :; do (sleep 0.001; :) & done`);
    const attempt = bench.fence('off', 60_000);
    await soon(() => expect(bench.lines('actions')).toEqual(['off']));
    const killed = reapFencing(bench.directory);
    expect(killed.length).toBeGreaterThan(0);
    expect(await attempt).toMatchObject({ outcome: 'unknown' });
    // A killed process is still listed until it has been scheduled and has exited.
    expect(reapFencing(bench.directory).filter((pid) => !killed.includes(pid))).toEqual([]);
  });

  test('kills a child that shows no marker, as during an exec, together with its fence program', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead(all)}env -i /bin/sleep 1000 & echo $! > $D/pid; wait`);
    const attempt = bench.fence('off', 60_000);
    const child = await soon(() => {
      const pid = Number(bench.lines('pid')[0]);
      expect(readFileSync(`/proc/${pid}/comm`, 'latin1')).toBe('sleep\n');
      return pid;
    });
    expect(reapFencing(bench.directory)).toContain(child);
    expect(await attempt).toMatchObject({ outcome: 'unknown' });
  });

  test('finds the programs of a dead host by their marker, and kills them', async () => {
    bench.device(
      'fence_a',
      'ip=x',
      `${agentHead(all)}env | grep ${fenceMarker} > $D/mark; echo $$ > $D/pid; exec sleep 1000`,
    );
    const attempt = bench.fence('off', 60_000);
    await soon(() => expect(bench.lines('mark')).toEqual([`${fenceMarker}=${bench.directory}`]));
    // The number of processes with the marker varies until `env` and `grep` have exited and the shell has become
    // `sleep`.
    await soon(() => {
      const pid = Number(bench.lines('pid')[0]);
      expect(readFileSync(`/proc/${pid}/comm`, 'latin1')).toBe('sleep\n');
      expect(showsVariable(pid, fenceMarker)).toBe(true);
    });
    expect(reapFencing(`${bench.directory} other`)).toEqual([]);
    expect(reapFencing(bench.directory).length).toBe(1);
    expect(await attempt).toMatchObject({ outcome: 'unknown' });
  });
});

describe('the fence dispatcher in the daemon', () => {
  const call = { device: 'a', action: 'off', target, timeoutMs: 100 } as const;
  const done = (attempt: number): FenceResult => ({ attempt, outcome: 'confirmed', verified: true, detail: '' });

  test('sends attempts to the host, and reports them once as unknown if the host is lost', () => {
    const sent: object[] = [];
    const fenced: FenceResult[] = [];
    const calls = createFenceDispatcher({
      connection: () => ({ send: (message) => void sent.push(message), canQueryPower: () => true }),
      localFencer: {
        fence: () => Promise.reject(new Error('not here')),
        end: () => undefined,
        probe: () => Promise.resolve(undefined),
      },
      fenced: (result) => void fenced.push(result),
      probed: () => undefined,
    });
    calls.fence({ attempt: 1, ...call });
    calls.fence({ attempt: 2, ...call });
    expect(sent.length).toBe(2);
    calls.answered(done(1));
    calls.hostLost('the agent host ended');
    calls.answered(done(2));
    expect(fenced).toEqual([
      done(1),
      { attempt: 2, outcome: 'unknown', verified: false, detail: 'the agent host ended' },
    ]);
  });

  test('queries the power state itself if the host is of an older release', async () => {
    const sent: object[] = [];
    const reported: (string | undefined)[] = [];
    const calls = createFenceDispatcher({
      connection: () => ({ send: (message) => void sent.push(message), canQueryPower: () => false }),
      localFencer: {
        fence: () => Promise.reject(new Error('not here')),
        end: () => undefined,
        probe: ({ device }) => Promise.resolve({ device, ok: true, detail: '', power: 'on' }),
      },
      fenced: () => undefined,
      probed: ({ power }) => void reported.push(power),
    });
    calls.probe({ device: 'a', target, timeoutMs: 100, power: true });
    await soon(() => expect(reported).toEqual(['on']));
    expect(sent).toEqual([]);
  });

  test('runs the attempt itself without a host, and is not affected by a host that is lost meanwhile', async () => {
    const fenced: FenceResult[] = [];
    const calls = createFenceDispatcher({
      connection: () => undefined,
      localFencer: {
        fence: ({ attempt }) => Promise.resolve(done(attempt)),
        end: () => undefined,
        probe: () => Promise.resolve(undefined),
      },
      fenced: (result) => void fenced.push(result),
      probed: () => undefined,
    });
    calls.fence({ attempt: 3, ...call });
    calls.hostLost('the agent host ended');
    await soon(() => expect(fenced).toEqual([done(3)]));
  });
});

describe('the reported lines of device output', () => {
  const device = (parameterText: string): FenceDevice => ({
    name: 'd',
    type: 'd',
    kind: 'plugin',
    parameters: readParameters(parameterText.split(' ')),
    pair: { self: nodeName('node1'), peer: target },
  });

  test.each([
    ['ip=1.2.3.4 passwd=hunter2', '', 'login as admin with hunter2 failed', 'login as admin with ****** failed'],
    [
      'node2 1.2.3.4 admin hunter2 lan',
      '',
      'ipmitool -H 1.2.3.4 -U admin -P hunter2 lan',
      'ipmitool -H 1.2.3.4 -U ****** -P ****** ******',
    ],
    ['Node2 fe80::1 1234', '', 'Node2 at fe80::1 refused 1234', 'Node2 at fe80::1 refused ******'],
    ['node2 1.2.3.4 cafe', '', 'login failed: cafe', 'login failed: ******'],
    ['node2 1.2.3.4 public', '', 'community public refused', 'community ****** refused'],
    ['node2 1.2.3.4 1.2.3', '', 'refused 1.2.3', 'refused ******'],
    ['a=b', 'Status: ON', '', 'Status: ON'],
    [
      'a=b',
      'done',
      'DeprecationWarning: pipes\n2026-01-01 10:00:00,001 ERROR: Unable to connect\n  import pipes',
      'Unable to connect',
    ],
    [
      'a=b',
      'Success: Powered OFF',
      "/usr/sbin/fence_x:94: SyntaxWarning: invalid escape sequence '\\('\n  re.search('Failed \\(.*')\n            ^^^^^^^^",
      'Success: Powered OFF',
    ],
    [
      'a=b',
      '',
      'Failed: Unable to log in\n/usr/lib/x.py:2: CryptographyDeprecationWarning: TripleDES error-prone\n  "cipher": x,\nperl: warning: Setting locale failed.',
      'Failed: Unable to log in',
    ],
    [
      'a=b',
      '',
      'no answer of the board at /usr/sbin/fence_x line 12.',
      'no answer of the board at /usr/sbin/fence_x line 12.',
    ],
    ['a=b', '', '\u001b[31mred\u0007', '[31mred'],
    ['a=b', '', '', ''],
  ])('%s: %j %j', (parameters, output, errorOutput, expected) => {
    expect(summarizeDeviceOutput(device(parameters), output, errorOutput)).toBe(expected);
  });

  test('are at most 200 bytes, also with multi-byte characters', () => {
    const parameterText = summarizeDeviceOutput(device('a=b'), 'ü'.repeat(500), '');
    expect(Buffer.byteLength(parameterText)).toBeLessThanOrEqual(200);
    expect(parameterText).toMatch(/^ü+\.\.\.$/);
  });
});

function isAlive(pid: string): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'latin1').includes(') Z ');
  } catch {
    return false;
  }
}
