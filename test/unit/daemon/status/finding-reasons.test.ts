import { expect, it } from 'vitest';
import { findingReasons, verdictFindings } from '../../../../src/daemon/status/model-readiness.ts';
import { describe } from '../../../../src/messages/catalogue.ts';
import type { ReadinessFinding } from '../../../../src/protocol/readiness.ts';

function shown(finding: Omit<ReadinessFinding, 'level'>, nodes: readonly string[] = ['node1']) {
  const reports = nodes.map((node) => ({ node, checked: [], findings: [{ level: 'warning', ...finding } as const] }));
  const { problem } = findingReasons(verdictFindings([], reports), [], ['node1', 'node2'])[0]!;
  return { ...describe(problem), code: problem.code, subject: problem.fields['subject'] };
}

it('tells the administrator to correct only a finding without a remedy of its own', () => {
  expect(shown({ code: 'ready.d', text: 'The test fails' }).advice).toMatch(/^Correct that on node1\. Then run/);
  expect(shown({ code: 'files', text: 'Run "pairbeat files sync"' }).advice).toBe(
    'Then run "pairbeat readiness" to check it.',
  );
});

it('shows a finding of release 1.2.0, which has no code', () => {
  expect(shown({ text: 'It is full' })).toMatchObject({ code: 'readiness-finding', what: 'node1: It is full.' });
});

it("keeps the released code of the reason, and adds the finding's subject", () => {
  const finding = { code: 'disk', subject: '/srv', text: 'It is full' };
  expect(shown(finding)).toMatchObject({ code: 'readiness-finding', subject: '/srv' });
});

it.each([
  ['node1 has gone back', ['node1'], 'node1 has gone back.'],
  ['node2 has gone back', ['node1', 'node2'], 'node2 has gone back.'],
  ['node10 is unknown', ['node1'], 'node1: node10 is unknown.'],
])('names the node of "%s" once', (text, nodes, what) => {
  expect(shown({ code: 'files', text }, nodes).what).toBe(what);
});

it.each([
  ['a failed rehearsal', 'rehearsal', 'The connection is refused', 'comparison', 2],
  ['a failed rehearsal that names the file', 'rehearsal', 'It cannot read /etc/default/dns', 'comparison', 1],
  ['a failed rehearsal that has opened other files', 'rehearsal', 'It does not start', 'rehearsal', 1],
  ['a failed test of the configuration', 'servers', 'The test fails', 'comparison', 1],
])('shows a difference beside %s only if that leaves the cause open', (_, code, text, differsBy, count) => {
  const findings: ReadinessFinding[] = [
    { resource: 'dns', level: 'blocker', code, text },
    { resource: 'dns', level: 'warning', code: differsBy, text: 'It differs', differences: ['/etc/default/dns'] },
  ];
  const resources = [{ id: 'dns', shouldRun: true }] as never;
  expect(verdictFindings(resources, [{ node: 'node2', checked: [], findings }])).toEqual(
    findings.slice(0, count).map((finding) => ({ ...finding, node: 'node2' })),
  );
});

it("shows another check's warning beside a failed rehearsal, but not beside a failed test", () => {
  const warning = { resource: 'shop', level: 'warning', code: 'paths', text: 'It cannot write to /srv' } as const;
  const beside = (code: string): string[] => {
    const findings = [warning, { resource: 'shop', level: 'blocker', code, text: 'It fails' } as const];
    const resources = [{ id: 'shop', shouldRun: true }] as never;
    return verdictFindings(resources, [{ node: 'node2', checked: [], findings }]).map(({ text }) => text);
  };
  expect([beside('rehearsal'), beside('servers')]).toEqual([[warning.text, 'It fails'], ['It fails']]);
});
