import { expect, it } from 'vitest';
import { nameOf, simulatedCases } from './cases.ts';
import { runCase } from './run-case.ts';

const cases = simulatedCases(Number.POSITIVE_INFINITY);

it.each([
  ['stops a clone unasked', 'one-way-link@passive service-restart@active crm none accident-first node1 promotable', []],
  ['does so for both nodes', 'one-way-link@active pair-restart@passive crm none accident-first node1 promotable', []],
  [
    'needs no command after both processes were killed',
    'one-way-link@active all-killed@active crm device accident-first node1 addresses',
    [],
  ],
  [
    'delays the fencing by the idle node',
    'maintenance@active split@active crm device state-first node2 promotable',
    [],
  ],
  ['keeps the vote with the serving node', 'maintenance@active split@active crm etcd state-first node2 addresses', []],
  [
    'restores addresses in order',
    'peer-stopped@passive network-restart@active crm none accident-first node2 addresses',
    [],
  ],
  ['repeats an interrupted stop', 'command-half-done@active hang@active crm etcd accident-first node2 addresses', []],
  [
    'names the command for a lost unmanaged address',
    'maintenance@active network-restart@active haresources device accident-first node2 addresses',
    ['maintenance'],
  ],
])(
  '%s: %s',
  (_, name, exceptions) => {
    const outcomes = cases.filter((each) => nameOf(each) === name).map((each) => runCase(each));
    expect(outcomes).toEqual([{ failure: undefined, exceptions: new Set(exceptions) }]);
  },
  120_000,
);
