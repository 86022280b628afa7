import { describe, expect, it } from 'vitest';
import { generateSample } from './generate.ts';
import { judge, type NodeFacts, type PairFacts, type Round } from './judge.ts';
import { line } from './layout.ts';
import type { Remark } from './remarks.ts';
import type { Step } from './sample.ts';

const lines = {
  address: line('10.0.0.1/24 label vip', 'address 10.0.0.1'),
  otherAddress: line('10.0.0.2/24 label vip', 'address 10.0.0.2'),
  route: line('default via 10.0.0.9', 'route default'),
  web: line('web', 'tracker web', 'script web'),
  db: line('db', 'tracker db', 'script db'),
};

const sample = {
  files: new Map([['keepalived.conf', Object.values(lines)]]),
  instances: [
    {
      name: 'VI',
      address: '10.0.0.1',
      subjects: ['address 10.0.0.1', 'route default', 'route fd00::/8', 'script down'],
      trackers: ['web', 'db'],
    },
  ],
  scripts: [{ name: 'down', keyword: 'notify_backup' }],
} as const;

const webFails: Step = {
  action: 'fail',
  node: 'node1',
  tracker: { kind: 'script', name: 'web', failsAtFirst: false, settlingRuns: 2 },
};
const address: NodeFacts = { 'address 10.0.0.1': { prefixlen: '24', label: 'vip' } };
const route: NodeFacts = { 'route default': { routes: 'gateway 10.0.0.9' } };
const onNode1 = (more: NodeFacts = {}, node2: NodeFacts = {}): PairFacts => ({ node1: { ...address, ...more }, node2 });
const onNode2: PairFacts = { node1: {}, node2: address };
const nowhere: PairFacts = { node1: {}, node2: {} };
const round = (keepalived: PairFacts, pairbeat: PairFacts): Round => ({ step: webFails, keepalived, pairbeat });

function remark(code: string, name: keyof typeof lines, fields: Remark['fields'] = {}): Remark {
  const place = { file: 'keepalived.conf', line: Object.keys(lines).indexOf(name) + 1 };
  return { code: `keepalived-${code}`, fields: { ...place, ...fields } };
}

function silent(rounds: Round | Round[], ...remarks: Remark[]): string[] {
  return judge(sample, remarks, [rounds].flat())
    .filter((finding) => finding.remark === undefined)
    .map(({ subject, aspect }) => `${subject}: ${aspect}`);
}

describe('the comparison with keepalived', () => {
  const otherLabel = round(onNode1(), onNode1({ 'address 10.0.0.1': { prefixlen: '24', label: 'eth0' } }));

  it('finds nothing in equal pairs', () => {
    expect(judge(sample, [], [round(onNode1(route), onNode1(route))])).toEqual([]);
  });

  it('accepts a remark that names the line and the option', () => {
    const named = remark('address-option', 'address', { option: 'label vip' });
    expect(judge(sample, [named], [otherLabel])).toMatchObject([{ aspect: 'label', remark: named }]);
  });

  it.each([
    ['line', remark('address-option', 'otherAddress', { option: 'label vip' })],
    ['file', remark('address-option', 'address', { option: 'label vip', file: 'other.conf' })],
    ['option', remark('address-option', 'address', { option: 'scope link' })],
    ['matter', remark('needless', 'address')],
  ])('accepts no remark about another %s', (_what, unrelated) => {
    expect(silent(otherLabel, unrelated)).toEqual(['address 10.0.0.1: label']);
  });

  it('accepts a route that is said to be left out, but not one that stays behind', () => {
    const leftOut = remark('route', 'route');
    expect(silent(round(onNode1(route), onNode1()), leftOut)).toEqual([]);
    expect(silent(round(onNode1(route), onNode1(route, route)), leftOut)).toEqual(['route default: presence']);
  });

  it('ignores an IPv6 route only if keepalived has left it on the backup', () => {
    const ipv6: NodeFacts = { 'route fd00::/8': { routes: 'dev eth0' } };
    expect(silent(round(onNode1(ipv6, ipv6), onNode1(ipv6)))).toEqual([]);
    expect(silent(round(onNode1(ipv6), onNode1(ipv6, ipv6)))).toEqual(['route fd00::/8: presence']);
    expect(silent(round(onNode1(ipv6), onNode1()))).toEqual(['route fd00::/8: presence']);
  });

  it('ignores a failed duplicate address detection only under keepalived', () => {
    const failed = onNode1({ 'address 10.0.0.1': { ...address['address 10.0.0.1'], dadfailed: 'true' } });
    expect(silent(round(failed, onNode1()))).toEqual([]);
    expect(silent(round(onNode1(), failed))).toEqual(['address 10.0.0.1: dadfailed']);
  });

  it("finds a difference in a script's arguments", () => {
    const calledWith = (text: string): PairFacts => onNode1({ 'script web': { arguments: text } });
    expect(silent(round(calledWith('a=1&b=2'), calledWith('a=1')))).toEqual(['script web: arguments']);
  });

  it('lets no general remark excuse a check that moves nothing', () => {
    const general = ['shell', 'fault', 'weight-idle'].map((code) => remark(code, 'web'));
    expect(silent(round(onNode2, onNode1()), ...general)).toEqual(['owner VI: node']);
  });

  it('accepts a remark about the owner only for the check that fails', () => {
    expect(silent(round(nowhere, onNode1()), remark('fault', 'web'))).toEqual([]);
    expect(silent(round(nowhere, onNode1()), remark('fault', 'db'))).toEqual(['owner VI: node']);
  });

  it('accepts another priority, but no other state, from a healthy check that only Pairbeat runs', () => {
    const told = (state: string, priority: string): PairFacts => onNode1({}, { 'script down': { state, priority } });
    const differing = round(told('BACKUP', '100'), told('FAULT', '102'));
    expect(silent(differing, remark('now-tracked', 'db'))).toEqual(['script down: state']);
  });

  it.each([nowhere, onNode1({}, address)])('never accepts an address on both nodes or on none', (pairbeat) => {
    const rounds = [round(onNode2, onNode1()), round(onNode2, pairbeat)];
    expect(silent(rounds, remark('track-file', 'web'))).toEqual(['owner VI: node']);
  });

  it('requires notify_backup on the backup, but not on a node that has gone on to be master', () => {
    const call: NodeFacts = { 'script down': { arguments: '[]' } };
    expect(silent(round(onNode1(call), onNode1()))).toEqual([]);
    expect(silent(round(onNode1({}, call), onNode1()))).toEqual(['script down: presence']);
  });

  it('draws the same sample from the same seed', () => {
    expect(generateSample(7)).toEqual(generateSample(7));
    expect(generateSample(7)).not.toEqual(generateSample(8));
  });
});
