import { describe, expect, it } from 'vitest';
import { parseDrbdState } from '../../../../src/core/volume/drbd-state.ts';
import { drbdReport } from '../../../../src/core/volume/report.ts';
import { hasEveryWrite, repairFor } from '../../../../src/core/volume/rules.ts';
import { drbdText, parametersOf, settingsFault, settingsOf } from '../../../../src/core/volume/settings.ts';
import { drbdState, volumeParameters } from '../../../support/drbd-states.ts';

const resynchronizing = `version: 8.4.11 (api:1/proto:86-101)
 0: cs:Unconfigured

10: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate A r-----
    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0

100: cs:SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate C r-----
    ns:0 nr:40960 dw:40960 dr:0 al:8 bm:0 lo:0 pe:2 ua:0 ap:0 ep:1 wo:f oos:221140
\t[==>.................] sync'ed: 17.2% (221140/262100)K
`;

describe('the report', () => {
  const owner = { volume: 'data', hasDiverged: false };

  it('takes each device from its own lines', () => {
    const reports = [0, 1, 10, 100]
      .map((minor) => parseDrbdState(resynchronizing, minor))
      .map((state) => state && drbdReport(state, owner));
    expect(reports).toMatchObject([
      { state: 'failed' },
      undefined,
      { state: 'asynchronous', role: 'primary' },
      { state: 'catching-up', role: 'replica', progressPercent: 17, lagBytes: 221_140 * 1024 },
    ]);
  });

  it.each([
    ['Connected Primary/Secondary UpToDate/UpToDate', 'synchronous', /^$/],
    ['WFConnection Primary/Unknown UpToDate/Outdated', 'disconnected', /replication link/],
    ['WFConnection Secondary/Unknown Consistent/DUnknown', 'waiting', /pairbeat volume promote data/],
    ['StandAlone Secondary/Unknown Inconsistent/DUnknown', 'waiting', /Inconsistent\/DUnknown\.$/],
    ['StandAlone Secondary/Unknown Diskless/DUnknown', 'failed', /pairbeat volume replace-disk data/],
    ['Connected Primary/Secondary UpToDate/Diskless', 'disconnected', /no working disk/],
  ])('of %s is %s', (words, state, detail) => {
    expect(drbdReport(drbdState(words), owner).state).toBe(state);
    expect(drbdReport(drbdState(words), owner).detail ?? '').toMatch(detail);
    expect(drbdReport(drbdState(words), undefined).detail ?? '').not.toContain('pairbeat volume');
  });

  it('advises discarding only the diverged copy that does not serve', () => {
    const detailOf = (words: string) => drbdReport(drbdState(words), { ...owner, hasDiverged: true }).detail;
    expect(detailOf('StandAlone Secondary/Unknown Outdated/Outdated')).toContain('volume discard data');
    expect(detailOf('StandAlone Primary/Unknown UpToDate/Outdated')).not.toContain('discard');
  });
});

it.each([
  ['Connected Secondary/Primary UpToDate/UpToDate', false, true],
  ['WFConnection Secondary/Unknown UpToDate/DUnknown', true, true],
  ['WFConnection Secondary/Unknown UpToDate/DUnknown', false, false],
  ['WFConnection Secondary/Unknown UpToDate/Outdated', false, true],
  ['WFConnection Secondary/Unknown UpToDate/Inconsistent', false, true],
  ['WFConnection Secondary/Unknown Consistent/DUnknown', true, false],
  ['WFConnection Secondary/Unknown Outdated/DUnknown', true, false],
  ['SyncTarget Secondary/Primary Inconsistent/UpToDate', true, false],
  ['Connected Secondary/Secondary Diskless/UpToDate', true, false],
])('%s, with a grant: %s, has every write: %s', (words, hasGrant, expected) => {
  expect(hasEveryWrite(drbdState(words), hasGrant)).toBe(expected);
});

it.each([
  ['reconnects by itself', 'StandAlone Primary/Unknown UpToDate/Outdated', 0, 'connect'],
  [
    'keeps the copy of a secondary whose primary may have died',
    'WFConnection Secondary/Unknown UpToDate/DUnknown',
    2000,
    undefined,
  ],
  [
    'outdates a copy that has diverged from the serving one',
    'StandAlone Secondary/Unknown UpToDate/Outdated',
    2000,
    'outdate',
  ],
  ['does not connect without a disk', 'StandAlone Secondary/Unknown Diskless/DUnknown', 2000, undefined],
  [
    'stops waiting for a connection when its disk fails',
    'WFConnection Primary/Unknown Diskless/Outdated',
    0,
    'disconnect',
  ],
  ['keeps the connection from which it serves', 'Connected Primary/Secondary Diskless/UpToDate', 1000, undefined],
  ['lets the primary record that it is alone', 'Connected Secondary/Primary Diskless/UpToDate', 2000, 'disconnect'],
  ['does not copy from a peer that may be stale', 'StandAlone Secondary/Unknown Inconsistent/DUnknown', 0, undefined],
  ['copies from a peer with every write', 'StandAlone Secondary/Unknown Inconsistent/DUnknown', 1000, 'connect'],
])('a node %s', (_, words, peerScore, expected) => {
  expect(repairFor(drbdState(words), peerScore)).toBe(expected);
});

describe('the settings', () => {
  const settings = settingsOf(volumeParameters);

  it('survive the CIB', () => {
    expect([settingsFault(settings), parametersOf(settings)]).toEqual([undefined, volumeParameters]);
  });

  it.each([
    { directory: '/srv/../etc' },
    { directory: '/' },
    { minor: '' },
    { minor: '1.5' },
    { port: '7790.5' },
    { secret: `${'a'.repeat(20)}"; }` },
    { disks: 'node1=/dev/sdb"; node2=/dev/sdb' },
    { disks: 'node1=/dev/sdb' },
    { hosts: 'node1=10.9.9.1 node3=10.9.9.2' },
    { hosts: 'node1=10.9.9.1 node2' },
  ])('refuse %o', (change) => {
    expect(settingsFault(settingsOf({ ...volumeParameters, ...change }))).toContain(Object.keys(change)[0]);
  });

  it('give DRBD the host name, an IPv6 address and a quoted handler, and never discard a copy', () => {
    const handlers = { 'fence-peer': ["/opt/it's here/node"], 'split-brain': ['touch'] };
    const hosts = { node1: 'fd00::1', node2: 'fd00::2' };
    const text = drbdText({ ...settings, hosts }, { node: 'node1', hostname: 'Node1.example.com', handlers });
    expect(text).toContain('on Node1.example.com { disk "/dev/sdb"; address ipv6 [fd00::1]:7790; }');
    expect(text).toContain(`fence-peer "'/opt/it'\\\\''s here/node'";`);
    expect(text).toContain('fencing resource-and-stonith;');
    expect(text.match(/after-sb-\w+ \S+/g)?.map((line) => line.split(' ')[1])).toEqual(Array(3).fill('disconnect;'));
  });
});
