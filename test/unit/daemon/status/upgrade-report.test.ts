import { expect, it } from 'vitest';
import { statusText } from '../../../../src/cli/pairbeat/status/status-text.ts';
import type { NodeState } from '../../../../src/core/node/state.ts';
import { upgradeReport } from '../../../../src/daemon/status/upgrade-report.ts';
import { messageAttribute } from '../../../../src/protocol/postgresql.ts';
import { healthy } from '../../cli/fixtures.ts';
import { parse } from '../../core/config/parsing.ts';

const chosenOff = { '#host-failover': '1 off stored', '#host-requests': '{"serial":1,"requests":[]}' };
const inputsWith = (isChosen: boolean, units = ['nginx.service']) => ({
  unitGuard: { isOn: false, isChosen, units },
  rehearsal: { isOn: false, isChosen, passedMs: {} },
});

function report(own: object, peers: object, inputs: object, { hasUnit = true, product = 'pairbeat' } = {}) {
  const published = (more: object) => new Map(Object.entries({ '#host-build': 'b1', ...more }));
  const resources = hasUnit ? [{ type: 'systemd', args: ['nginx'], written: 'systemd::nginx' }] : [];
  const node = {
    options: { self: 'node1', peer: 'node2' },
    peer: { presence: 'up', product },
    attributes: { hidden: published(own), peerHidden: published(peers) },
    groups: [{ key: 'db', configuration: { resources } }],
  };
  return upgradeReport(node as unknown as NodeState, inputs).upgrade!;
}

it('names the command and all that is missing in one note, which the terminal shows once', () => {
  const upgrade = report({}, { '#host-build': 'b1 outdated' }, inputsWith(false));
  expect(upgrade.note).toBe(
    'Run "pairbeat upgrade" to renew the agent host on node2, and to turn on the unit guard, health failover, request monitoring, and the automatic rehearsal.',
  );
  const text = statusText({ columns: 200 } as never, { ...healthy, upgrade, healthFailover: { isOn: false } });
  expect(text.match(/.*pairbeat (upgrade|health-failover).*/g)).toEqual([upgrade.note]);
});

it('has no note about settings that were turned off, also if only the peer has read them yet', () => {
  const nothing = { builds: { node1: 'b1', node2: 'b1' }, outdated: [], lacks: [] };
  expect([report(chosenOff, {}, inputsWith(true)), report({}, chosenOff, inputsWith(true))]).toEqual([
    nothing,
    nothing,
  ]);
});

it('has no note for a pair without a unit that lacks only features for units', () => {
  const { lacks, note } = report({ '#host-failover': '1 on stored' }, {}, inputsWith(false, []), { hasUnit: false });
  expect([lacks, note]).toEqual([['guard'], undefined]);
});

it('names the encryption if either node has found a plain volume on a shared link', () => {
  const readiness = [{ findings: [] }, { findings: [{ code: 'plain-volume' }] }];
  expect(report(chosenOff, {}, { ...inputsWith(true), readiness }).note).toContain('the encryption of volumes');
});

it('is the only place where the status names an open page and a plain volume', () => {
  const findings = ['open-page', 'plain-volume', 'web'].map(
    (code) => ({ level: 'note', code, text: `<${code}>` }) as const,
  );
  const readiness = [{ node: 'node1', checked: [{ what: 'units' }], findings }];
  const upgrade = report(chosenOff, {}, { ...inputsWith(true), readiness });
  const text = statusText({ columns: 300 } as never, { ...healthy, upgrade, readiness });
  expect(text.match(/<.*>/g)).toEqual(['<web>']);
  expect(text).toMatch(/turn on the sign-in .*, and the encryption of volumes on a shared network\.\n$/);
});

it('has no note while the peer runs Heartbeat', () => {
  expect(report({}, {}, inputsWith(false), { product: 'heartbeat' }).note).toBeUndefined();
});

it('counts an instance manager of release 1.1.0 that has outlived its agent host', () => {
  expect(report({ [messageAttribute('db')]: '{}' }, {}, inputsWith(true)).outdated).toEqual(['node1']);
});

it('names an open witness', () => {
  const configuration = { alerting: {}, witness: { addresses: ['nas:5403'] } };
  expect(report(chosenOff, {}, { isWitnessOpen: true, configuration }).note).toBe(
    'Others can vote at the witness nas:5403. Run "pairbeat upgrade" to turn on authentication at the witness.',
  );
});

it.each([
  [1, 1, ['encryption']],
  [2, 1, ['encryption']],
  [2, 2, []],
])('lacks encryption while a node only signs (keys %i and %i)', (sendIndex, signsWith, lacks) => {
  const keys = ['sha256', 'aes256gcm'].map((method, at) => ({ index: at + 1, method }));
  const transport = { authentication: { sendIndex, keys }, peer: { signsWith } };
  expect(report(chosenOff, {}, { transport }).lacks).toEqual(lacks);
});

it.each([
  ['alert_smtp relay', ['mail']],
  ['alert_smtp 127.0.0.1:2525', []],
  ['alert_smtp relay\nalert_smtp_tls verify', []],
  ['alert_smtp relay\nalert_smtp_tls opportunistic', []],
])('lacks verified mail with %j: %j', (lines, lacks) => {
  const { configuration } = parse({ pairbeatConf: `alert_mail ops@example.com\n${lines}\n` });
  expect(report(chosenOff, {}, { configuration }).lacks).toEqual(lacks);
});

it.each([
  ['{"revision":1}', true],
  ['{"revision":1,"isPlain":true}', true],
  ['{"revision":1,"isPlain":false}', false],
])("lacks TLS for PostgreSQL if the peer's manager reports %s: %s", (message, isLacking) => {
  const { lacks } = report(chosenOff, { [messageAttribute('db')]: message }, inputsWith(true));
  expect(lacks.includes('database')).toBe(isLacking);
});

it('lacks the check of the mounts while a node has a Compose unit of an earlier release', () => {
  const readiness = [{ findings: [] }, { findings: [{ code: 'exempt-project' }] }];
  expect(report(chosenOff, {}, { readiness }).lacks).toEqual(['mounts']);
});
