/**
 * Tests the adapter for fence agents with small fake agents: which results prove fencing, and which input an agent
 * gets.
 */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { capabilitiesIn } from '../../../../src/io/fencing/fence-agent.ts';
import { soon } from '../../../support/soon.ts';
import { agentHead, type FenceBench, openFenceBench, target } from './bench.ts';

let bench: FenceBench;
beforeEach(() => {
  bench = openFenceBench();
});
afterEach(() => bench.close());

const all = 'on off reboot status monitor';
const stillOn = { outcome: 'failed', verified: false, detail: expect.stringContaining('is still ON') };

describe('a fence agent', () => {
  test('performs a reset as off, status, result, and then on', async () => {
    bench.device('fence_a', 'ip=10.0.0.2', `${agentHead(all)}[ $action = status ] && exit 2; exit 0`);
    expect(await bench.fence('reset')).toEqual({
      attempt: 1,
      outcome: 'confirmed',
      verified: true,
      detail: '',
    });
    await soon(() =>
      expect(bench.logged).toMatchObject([{ level: 'notice', message: { code: 'fence-power-on-done' } }]),
    );
    expect(bench.lines('actions')).toEqual(['off', 'status', 'on']);
  });

  test('does not restore power after the action off', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead(all)}[ $action = status ] && exit 2; exit 0`);
    expect(await bench.fence('off')).toMatchObject({ outcome: 'confirmed', verified: true });
    expect(bench.lines('actions')).toEqual(['off', 'status']);
  });

  test('logs a failure to restore power, without changing the result', async () => {
    bench.device(
      'fence_a',
      'ip=x',
      `${agentHead(all)}[ $action = status ] && exit 2; [ $action = on ] && { echo no power >&2; exit 1; }; exit 0`,
    );
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed', verified: true });
    await soon(() =>
      expect(bench.logged).toMatchObject([
        { level: 'error', message: { code: 'fence-power-on-failed', fields: { detail: 'no power' } } },
      ]),
    );
  });

  test('fails if the status stays ON, even though off succeeded', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead(all)}exit 0`);
    expect(await bench.fence('off', 10_000)).toMatchObject(stillOn);
    expect(bench.lines('actions').filter((action) => action === 'status').length).toBeGreaterThan(1);
  });

  test('fails if the status was ON and the next query times out', async () => {
    const script = `${agentHead(all)}if [ $action = status ]; then [ -e $D/seen ] && exec sleep 60; : > $D/seen; fi; exit 0`;
    bench.device('fence_a', 'ip=x', script);
    expect(await bench.fence('off', 4000)).toMatchObject(stillOn);
  });

  test('succeeds if the status is first ON and then OFF', async () => {
    const script = `${agentHead(all)}if [ $action = status ]; then [ -e $D/seen ] && exit 2; : > $D/seen; fi; exit 0`;
    bench.device('fence_a', 'ip=x', script);
    expect(await bench.fence('off')).toMatchObject({ outcome: 'confirmed', verified: true });
  });

  test('has an unknown outcome if the status cannot be read', async () => {
    bench.device(
      'fence_a',
      'ip=x',
      `${agentHead(all)}[ $action = status ] && { echo "ERROR: login failed" >&2; exit 1; }; exit 0`,
    );
    const result = await bench.fence('reset');
    expect(result).toMatchObject({
      outcome: 'unknown',
      verified: false,
      detail: expect.stringContaining('login failed'),
    });
    expect(bench.lines('actions')).toEqual(['off', 'status']);
  });

  test('is confirmed but not verified if it has no status action', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead('on off')}exit 0`);
    expect(await bench.fence('off')).toMatchObject({ outcome: 'confirmed', verified: false });
    expect(bench.lines('actions')).toEqual(['off']);
  });

  const cyclesByDefault = `[ "$action" = metadata ] && echo '<parameter name="method"><content type="select" default="cycle"/></parameter>'\n`;

  test.each([
    ['method=cycle', all, '', 'reboot'],
    ['ip=x', all, cyclesByDefault, 'reboot'],
    ['method=onoff', all, cyclesByDefault, 'off status on'],
    ['method=cycle pcmk_reboot_action=off', all, '', 'off status'],
    ['pcmk_reboot_action=diag', all, '', 'diag'],
    ['pcmk_reboot_action=monitor', all, '', 'off status on'],
    ['ip=x', 'on off', '', 'off on'],
  ])('resets with %s and the actions "%s" (%#)', async (parameters, actions, metadata, calls) => {
    const head = agentHead(actions).replace('if [', `${metadata}if [`);
    bench.device('fence_a', parameters, `${head}[ $action = status ] && exit 2; exit 0`);
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed', verified: calls.includes('status') });
    await soon(() => expect(bench.lines('actions').join(' ')).toBe(calls));
  });

  test('verifies a reset over IPMI even with method=cycle', async () => {
    bench.device('fence_a', 'method=cycle', `${agentHead(all, 'lanplus')}[ $action = status ] && exit 2; exit 0`);
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed', verified: true });
    await soon(() => expect(bench.lines('actions')).toEqual(['off', 'status', 'on']));
  });

  test('powers off with method=cycle if that is the action', async () => {
    bench.device('fence_a', 'method=cycle', `${agentHead(all)}[ $action = status ] && exit 2; exit 0`);
    await bench.fence('off');
    expect(bench.lines('actions')).toEqual(['off', 'status']);
  });

  test.each([
    ['pcmk_off_action=monitor', 'on off'],
    ['pcmk_reboot_action=monitor', 'reboot'],
  ])('does not take the success of %s for a fencing', async (parameters, actions) => {
    bench.device('fence_a', parameters, `${agentHead(actions)}exit 0`);
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'failed' });
  });

  test('uses reboot if it has no off action, and refuses a power-off', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead('reboot status')}exit 0`);
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed', verified: false });
    expect(await bench.fence('off')).toMatchObject({ outcome: 'failed' });
    expect(bench.lines('actions')).toEqual(['reboot']);
  });

  test.each([
    ['fence_a', 'automatic=\\"1\\"'],
    ['fence_a', 'on_target=\\"1\\"'],
    ['fence_a', 'fabric_fencing=\\"1\\"'],
    ['fence_scsi', ''],
    ['fence_mpath', 'automatic=\\"0\\"'],
  ])('%s with %s fences storage, so it is only switched off, and reports no power', async (type, attribute) => {
    const head = agentHead(all).replace('name=\\"$name\\"/>', `name=\\"$name\\" ${attribute}/>`);
    bench.device(type, 'method=cycle', `${head}[ $action = status ] && exit 2; exit 0`);
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed', verified: true });
    const probe = { device: type, target, timeoutMs: 60_000 };
    expect(await bench.fencer.probe({ ...probe, switchOn: true })).toMatchObject({ ok: false });
    expect(await bench.fencer.probe({ ...probe, power: true })).toMatchObject({ ok: true, power: 'unknown' });
    expect(bench.lines('actions')).toEqual(['off', 'status', 'monitor']);
  });

  test.each([
    ['fence_ifmib', 'automatic=\\"1\\"'],
    ['fence_dummy', ''],
    ['fence_heuristics_ping', ''],
  ])(
    '%s with %s leaves the machine running, so it is never asked to act and its probe fails',
    async (type, attribute) => {
      const head = agentHead(all).replace('name=\\"$name\\"/>', `name=\\"$name\\" ${attribute}/>`);
      bench.device(type, 'ip=x', `${head}[ $action = status ] && exit 2; exit 0`);
      const detail = expect.stringContaining('no proof');
      expect(await bench.fence('reset')).toEqual({ attempt: 1, outcome: 'failed', verified: false, detail });
      expect(await bench.probe()).toEqual({ device: type, ok: false, detail });
      expect(bench.lines('actions')).toEqual([]);
    },
  );

  test.each([
    ['exit 1', 'failed', 'off: exit code 1'],
    [
      'echo "2026-01-01 10:00:00,123 ERROR: Failed: Timed out waiting to power OFF" >&2; exit 1',
      'failed',
      'Failed: Timed out waiting to power OFF',
    ],
    ['kill -9 $$', 'unknown', 'off: ended by SIGKILL'],
    ['exec sleep 100', 'unknown', 'off: timed out and was killed'],
  ])('off that ends with %j: %s', async (end, outcome, detail) => {
    bench.device('fence_a', 'ip=x', `${agentHead(all)}${end}`);
    const timeoutMs = end.includes('sleep') ? 600 : 60_000;
    expect(await bench.fence('reset', timeoutMs)).toEqual({ attempt: 1, outcome, verified: false, detail });
  });

  test('gets its parameters and the target on standard input, with old and new names unchanged', async () => {
    bench.device(
      'fence_a',
      'ipaddr=10.0.0.2 passwd=a=b pcmk_host_list=node2',
      `${agentHead(all)}echo "$#" >> $D/arguments; env >> $D/environment; [ $action = status ] && exit 2; exit 0`,
    );
    await bench.fence('off');
    const input = bench.lines('input').filter((line) => line !== 'action=metadata');
    expect(input.slice(0, 5)).toEqual(['plug=node2', 'ipaddr=10.0.0.2', 'passwd=a=b', 'nodename=node2', 'action=off']);
    expect(bench.lines('arguments')).toEqual(['0', '0']);
    expect(bench.lines('environment').join('\n')).not.toContain('a=b');
  });

  test.each([
    ['pcmk_host_map=node1:3;node2:4', 'plug', 'plug=4'],
    ['pcmk_host_map=node1:3;node2:4', 'port', 'port=4'],
    ['pcmk_host_map=node1=1,2;node2=3,4', 'plug', 'plug=3,4'],
    ['pcmk_host_map=node1:a\\;1;node2:b\\;2', 'plug', 'plug=b;2'],
    ['plug=7', 'plug', 'plug=7'],
    ['ip=x', 'ip', undefined],
  ])('outlet by %s with the parameter %s: %s', async (parameters, name, expected) => {
    bench.device('fence_a', parameters, `${agentHead(all, name)}[ $action = status ] && exit 2; exit 0`);
    await bench.fence('off');
    const outlets = bench.lines('input').filter((line) => /^(plug|port)=/.test(line));
    expect([...new Set(outlets)]).toEqual(expected === undefined ? [] : [expected]);
  });
});

describe('probing a fence agent', () => {
  test('runs monitor, and list if the agent has it', async () => {
    bench.device(
      'fence_a',
      'ip=x',
      `${agentHead('monitor list off')}[ $action = list ] && echo "1,node1
2,node2"; exit 0`,
    );
    expect(await bench.probe()).toMatchObject({ device: 'fence_a', ok: true });
    expect(bench.lines('actions')).toEqual(['monitor', 'list']);
  });

  test('fails if the list lacks the target', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead('monitor list')}[ $action = list ] && echo "1,node1"; exit 0`);
    expect(await bench.probe()).toMatchObject({ ok: false, detail: 'it does not list node2' });
  });

  test.each([
    ['pcmk_host_list=node2', 'other', true, 'monitor'],
    ['pcmk_host_map=node2:3,4', 'other', true, 'monitor'],
    ['pcmk_host_check=none', 'other', true, 'monitor'],
    ['pcmk_host_check=status', 'other', true, 'status'],
    ['pcmk_host_check=dynamic-list pcmk_host_list=node2', 'other', false, 'monitor list'],
    ['pcmk_host_check=dynamic-list pcmk_host_map=node2:3,4', '3,left\n4,right', true, 'monitor list'],
    ['pcmk_host_check=dynamic-list pcmk_host_map=node2:3,4', '3,left', false, 'monitor list'],
    ['plug=3,4', '3,left\n4,right', true, 'monitor list'],
    ['ip=x', 'node1 node2', true, 'monitor list'],
    ['ip=x', 'NOTICE: List option is not working on this device yet', true, 'monitor list'],
    ['ip=x', 'N/A', true, 'monitor list'],
  ])('with %s and the list %j is ok: %s, after %s', async (parameters, list, ok, actions) => {
    bench.device('fence_a', parameters, `${agentHead(`${all} list`)}[ $action = list ] && echo "${list}"; exit 0`);
    expect(await bench.probe()).toMatchObject({ ok });
    expect(bench.lines('actions').join(' ')).toBe(actions);
  });

  test('ignores an empty list', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead('monitor list')}exit 0`);
    expect(await bench.probe()).toMatchObject({ ok: true });
  });

  test('runs status if there is no monitor, and accepts both ON and OFF', async () => {
    bench.device('fence_a', 'ip=x', `${agentHead('on off status')}exit 2`);
    expect(await bench.probe()).toMatchObject({ ok: true });
    bench.device('fence_b', 'ip=x', `${agentHead('on off status')}echo "ERROR: Unable to connect" >&2; exit 1`);
    expect(await bench.probe()).toMatchObject({ ok: false, detail: 'Unable to connect' });
  });
});

test('metadata', () => {
  expect(capabilitiesIn('no xml')).toBeUndefined();
  expect(capabilitiesIn('<action name="on" on_target="1" automatic="1"/><action name="off"/>')).toMatchObject({
    plug: undefined,
    fabric: true,
  });
});

describe("an agent's own timeouts", () => {
  test.each([
    ['fence_a', 'disable_timeout', 'ip=x', ['disable_timeout=true']],
    ['fence_a', 'plug', 'ip=x', []],
    ['fence_a', 'disable_timeout', 'login_timeout=3', ['login_timeout=3']],
    ['fence_a', 'disable_timeout', 'disable_timeout=false', ['disable_timeout=false']],
    ['fence_sbd', 'disable_timeout', 'devices=a login_timeout=3', ['login_timeout=3', 'disable_timeout=true']],
    ['fence_sbd', 'disable_timeout', 'devices=a power_timeout=90', ['power_timeout=90']],
    ['fence_sbd', 'plug', 'devices=a', ['power_timeout=86400']],
  ])('%s that declares %s and has %s gets %j', async (type, declared, parameters, expected) => {
    bench.device(type, parameters, agentHead('off', declared));
    await bench.fence('off');
    expect(bench.lines('input').filter((line) => line.includes('_timeout='))).toEqual(expected);
  });
});

describe('fence_sbd', () => {
  test.each([
    [0, 'confirmed'],
    [1, 'failed'],
  ])('writes again if it finds a message in the slot, and exit code %i of that is %s', async (code, outcome) => {
    const script = `${agentHead(all)}case $action in off) echo 'Success: Already OFF';; status) exit 2;; *) exit ${code};; esac`;
    bench.device('fence_sbd', 'devices=a,b,c method=onoff pcmk_reboot_action=off', script);
    expect(await bench.fence('off')).toMatchObject({ outcome });
    expect(bench.lines('actions')).toEqual(['off', 'reboot']);
    expect(bench.lines('input').findLast((line) => line.startsWith('method='))).toBe('method=cycle');
  });

  test('succeeds although a failed disk makes its status fail', async () => {
    bench.device('fence_sbd', 'devices=a,b,c', `${agentHead(all)}[ $action = off ]`);
    expect(await bench.fence('off')).toMatchObject({ outcome: 'confirmed', verified: false });
  });
});

test.each(['lrm://', '******'])('a device with the password %s fails a test that needs no login', async (password) => {
  const part = bench.device('fence_a', `password=${password}`, `${agentHead(all)}exit 0`);
  const failed = { ok: false, detail: expect.stringContaining('password holds a placeholder') };
  expect(await bench.probe()).toMatchObject(failed);
  const other = bench.device('fence_b', 'ip=x', `${agentHead(all)}exit 0`);
  bench.use({ ...other, parts: [other, part] });
  expect(await bench.probe()).toMatchObject(failed);
});
