/** Tests that the checks of the mixed-pair tests can fail. */
import { describe, expect, it } from 'vitest';
import { isAboutItself, merged, ofEitherSide, unknownComplaints } from './log-judge.ts';
import { complaints, parseLog, templateOf } from './log-lines.ts';
import { overlaps, type ServicePeriod, spellsOf } from './services.ts';

const log = `Nov 25 13:24:12 node1 heartbeat: [16]: WARN: Initial dead time [6000 ms] may be too small!
Nov 25 13:24:12 node1 heartbeat: [16]: info: Link node2:eth1 up.
2026/11/25_13:24:22  ResourceManager(default)[234]:    ERROR: Return code 1 from /etc/ha.d//resource.d/httpd
2026/11/25_13:24:22  ip-request-resp(default)[215]:    received ip-request-resp 192.168.1.100/24/eth0 OK yes
Nov 25 13:24:22 node1 heartbeat: [16]: WARN: MSG[3] : [(1)srcuuid=0x55d0(36 27)]
Nov 25 13:24:22 node1 heartbeat: [16]: WARN: Gmain_timeout_dispatch: Dispatch function for send local status took too long to execute: 90 ms (> 50 ms) (GSource: 0x55)
Nov 25 13:24:22 node1 heartbeat: [16]: WARN: G_CH_prepare_int: working on write child took 120 ms (> 100 ms)
Nov  5 03:04:12 node1 heartbeat: [16]: CRIT: Cluster node node2 returning after partition.
`;

describe('the log of a Heartbeat 3 node', () => {
  it('has warnings in lines of the daemon and of its scripts', () => {
    expect(complaints(parseLog(log)).map(templateOf)).toEqual([
      'WARN: Initial dead time [NUMBER ms] may be too small!',
      'ERROR: Return code NUMBER from /etc/ha.d//resource.d/SERVICE',
      'WARN: MSG: a packet, dumped',
      'CRIT: Cluster node NODE returning after partition.',
    ]);
  });

  it('may warn about its own scripts, which a busy machine delays', () => {
    const text = "Ignored standby message 'done' from node2 in state 0";
    expect([isAboutItself('node2', text), isAboutItself('node1', text)]).toEqual([true, false]);
  });

  it('has the same template whatever the names and numbers are', () => {
    const template = (text: string) => templateOf({ level: 'WARN', text });
    expect(template('3 lost packet(s) for [node1] [17:21]')).toBe(template('1 lost packet(s) for [node2] [5:7]'));
    expect(template('node node1: is dead')).not.toBe(template('node node1: is alive'));
  });
});

describe('the comparison with the warnings between two Heartbeat 3 nodes', () => {
  const known = { node1: { 'WARN: late': 2 }, node2: {} };

  it('accepts known warnings', () => {
    expect(unknownComplaints({ node1: { 'WARN: late': 3 }, node2: {} }, known)).toEqual([]);
  });

  it('rejects a new warning, a warning of the other node, and a flood', () => {
    expect(unknownComplaints({ node1: { 'ERROR: new': 1 }, node2: { 'WARN: late': 1 } }, known)).toHaveLength(2);
    expect(unknownComplaints({ node1: { 'WARN: late': 50 } }, known)).toHaveLength(1);
    expect(unknownComplaints({ node1: { 'WARN: late': 1 } }, undefined)).toHaveLength(1);
  });

  it("allows either node's warnings where chance decides which node logs them", () => {
    expect(unknownComplaints({ node2: { 'WARN: late': 1 } }, ofEitherSide(known))).toEqual([]);
    expect(unknownComplaints({ node2: { 'ERROR: new': 1 } }, ofEitherSide(known))).toHaveLength(1);
  });

  it('keeps the highest count of several recordings', () => {
    expect(merged(known, { node1: { 'WARN: late': 1, 'WARN: other': 1 } })).toEqual({
      node1: { 'WARN: late': 2, 'WARN: other': 1 },
      node2: {},
    });
  });
});

describe('services that ran on both hosts', () => {
  const period = (host: string, fromUs: number, toUs: number, service = 'httpd'): ServicePeriod => ({
    host,
    service,
    fromUs,
    toUs,
  });

  it('are found', () => {
    expect(overlaps([period('node1', 0, 500_000)], [period('node2', 400_000, 900_000)])).toEqual([
      'httpd ran on node1 and node2 for 100 ms',
    ]);
  });

  it('count as running until a stop, a power cut or the present', () => {
    const at = (atUs: number, action: string) => ({ atUs, service: 'httpd', action });
    const actions = [at(10, 'start'), at(20, 'stop-failed'), at(30, 'stop'), at(40, 'start'), at(70, 'start')];
    expect(spellsOf('node1', actions, [60], 90).map(({ fromUs, toUs }) => [fromUs, toUs])).toEqual([
      [10, 30],
      [40, 60],
      [70, 90],
    ]);
  });

  it("exclude different services, and overlaps within the clock's resolution", () => {
    expect(overlaps([period('node1', 0, 500_000)], [period('node2', 0, 900_000, 'ftpd')])).toEqual([]);
    expect(overlaps([period('node1', 0, 500_000)], [period('node2', 490_000, 900_000)])).toEqual([]);
  });
});
