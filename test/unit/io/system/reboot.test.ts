/** These tests always use fake methods, because the real ones would reboot the machine. */
import { expect, it } from 'vitest';
import { rebootMachine } from '../../../../src/io/system/reboot.ts';

const ways = (system: string | 0 | undefined, namespace = 'pid:[4026531836]') => {
  const triggered: string[] = [];
  return { system: () => system, namespace: () => namespace, trigger: () => void triggered.push('b'), triggered };
};

it('only calls reboot(2) if that succeeds', () => {
  const one = ways(0);
  expect(rebootMachine(one).ok).toBe(true);
  expect(one.triggered).toEqual([]);
});

it('uses sysrq if the call is refused or unavailable', () => {
  for (const refused of ['EPERM', undefined]) {
    const one = ways(refused);
    expect(rebootMachine(one).ok).toBe(true);
    expect(one.triggered).toEqual(['b']);
  }
});

it('never reboots the machine that hosts a container', () => {
  const one = ways('EPERM', 'pid:[4026532300]');
  expect(rebootMachine(one)).toMatchObject({ problem: { code: 'reboot-failed', fields: { reason: 'EPERM' } } });
  expect(one.triggered).toEqual([]);
});

it('reports the reason if no method works', () => {
  const trigger = () => {
    throw Object.assign(new Error('no'), { code: 'EROFS' });
  };
  expect(rebootMachine({ ...ways('EPERM'), trigger })).toMatchObject({
    problem: { fields: { reason: 'EPERM, sysrq: EROFS' } },
  });
});
