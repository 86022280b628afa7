import { describe, expect, it } from 'vitest';
import { parseDrbdState } from '../../../../src/core/volume/drbd-state.ts';
import { drbdReport, heldWrites } from '../../../../src/core/volume/report.ts';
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
  const peer = { name: 'node2', isUp: true };
  const sickness = { kind: 'hungDisk', stage: 'sick', cause: 'the disk of data does not answer' } as const;

  it('takes each device from its own lines', () => {
    const reports = [0, 1, 10, 100]
      .map((minor) => parseDrbdState(resynchronizing, minor))
      .map((state) => state && drbdReport(state, owner, peer));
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
    expect(drbdReport(drbdState(words), owner, peer).state).toBe(state);
    expect(drbdReport(drbdState(words), owner, peer).detail ?? '').toMatch(detail);
    expect(drbdReport(drbdState(words), undefined, peer).detail ?? '').not.toContain('pairbeat volume');
  });

  it('gives the reason why a disk is not attached, and advises no replacement for a disk that is there', () => {
    const diskless = drbdState('StandAlone Secondary/Unknown Diskless/DUnknown');
    const detailOf = (attachFailure?: string) => drbdReport(diskless, { ...owner, attachFailure }, peer).detail;
    expect(detailOf('drbdadm is not installed.')).toBe(
      'Its disk is there, but DRBD cannot attach it: drbdadm is not installed.',
    );
    expect(detailOf('')).toMatch(/not found.* If it is lost for good, run "pairbeat volume replace-disk/);
    expect(detailOf()).toMatch(/If the disk works, run "pairbeat standby".* If it is broken, run/);
  });

  it('advises no forced promotion beside a current copy, and blames no link beside a sick peer', () => {
    const outdated = drbdState('WFConnection Secondary/Unknown Outdated/DUnknown');
    expect(drbdReport(outdated, owner, { ...peer, hasCurrentCopy: true }).detail).not.toContain('volume promote');
    expect(drbdReport(outdated, owner, { ...peer, isInStandby: true }).detail).toMatch(
      /DUnknown. The other copy is stopped, because node2 is in standby. Run "pairbeat online node2".$/,
    );
    const alone = drbdState('WFConnection Primary/Unknown UpToDate/Outdated');
    expect(drbdReport(alone, owner, { ...peer, sickness }).detail).toMatch(
      /Outdated. On node2, the disk of data does not/,
    );
  });

  it.each([
    ['Connected Primary/Secondary UpToDate/UpToDate pe:1', { sickness }, /on node2, the disk of data does not answer/],
    ['Connected Primary/Secondary UpToDate/UpToDate pe:1', {}, /node2 does not acknowledge them/],
    ['Connected Primary/Secondary UpToDate/UpToDate suspended', {}, /drbdadm resume-io/],
    ['WFConnection Primary/Unknown UpToDate/DUnknown suspended', { isUp: false }, /confirm-off node2/],
    ['WFConnection Primary/Unknown UpToDate/DUnknown suspended', { sickness }, /on node2, the disk/],
    ['WFConnection Primary/Unknown UpToDate/DUnknown suspended', {}, /fence handler/],
  ])('calls the held writes of %s an outage after 8 s, beside the peer %j', (words, change, cause) => {
    const foundAt = (ms: number) => heldWrites({ sinceMs: 0, state: drbdState(words) }, { ...peer, ...change }, ms);
    expect([foundAt(7999), foundAt(8000)]).toEqual([[], [{ level: 'outage', text: expect.stringMatching(cause) }]]);
  });

  it('advises discarding only the diverged copy that does not serve', () => {
    const detailOf = (words: string) => drbdReport(drbdState(words), { ...owner, hasDiverged: true }, peer).detail;
    expect(detailOf('StandAlone Secondary/Unknown Outdated/Outdated')).toContain('volume discard data');
    expect(detailOf('StandAlone Primary/Unknown UpToDate/Outdated')).not.toContain('discard');
  });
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
