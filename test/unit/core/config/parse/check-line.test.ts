/** Tests the `check`, `priority` and `notify` lines of pairbeat.conf. */

import { expect, it } from 'vitest';
import { configurationChanges } from '../../../../../src/core/config/configuration-changes.ts';
import { maskLikelySecrets } from '../../../../../src/core/config/unparsed-secrets.ts';
import { parse } from '../parsing.ts';

const haresources = 'node1 10.0.0.50/24 IPaddr2::10.0.0.51/24\n';
const read = (pairbeatConf: string) => parse({ pairbeatConf, haresources });
const findingsOf = (text: string) => read(text).findings.filter(({ file }) => file === 'pairbeat.conf');

it('reads options, and arguments with quotes', () => {
  const line = String.raw`check web interval=500ms fall=3 weight=-20 for=10.0.0.51 /bin/sh -c 'a | b # c' "\"x\\" '' d#e # note`;
  expect(findingsOf(line)).toEqual([]);
  expect(read(line).configuration?.tracking?.checks).toEqual([
    {
      name: 'web',
      subject: { file: '/bin/sh', args: ['-c', 'a | b # c', '"x\\', '', 'd#e'] },
      ...{ intervalMs: 500, timeoutMs: 500, rise: 1, fall: 3, holdMs: 5000, weight: -20, isReversed: false },
      groups: [read(line).configuration?.groups[0]?.key],
    },
  ]);
});

it('selects the lines and the priority of this node, and leaves the digest alone', () => {
  const { configuration } = read(
    `check up node=node2 interface=eth1\r\ncheck up node=NODE1 interface=eth0\r
priority 10.0.0.50 node1=150 node2=90 preempt=no\nnotify MASTER,fault name=VI_1 arguments=no /bin/true\n`,
  );
  expect(configuration?.tracking).toMatchObject({
    checks: [{ subject: { device: 'eth0' } }],
    priorities: [{ value: 150, preempts: false }],
    notifications: [{ states: ['master', 'fault'], name: 'VI_1', hasArguments: false }],
  });
  expect(configuration?.digest).toBe(read('').configuration?.digest);
});

it.each([
  ['check', 'arguments-missing'],
  ['check web', 'arguments-missing'],
  ['check /bin/true', 'check-name'],
  ['check web pidof haproxy', 'check-program-path'],
  ['check web /bin/echo "open', 'check-quote'],
  ['check web intervall=2 /bin/true', 'check-option-unknown'],
  ['check web interval=0 /bin/true', 'check-option-value'],
  ['check web fall=2 fall=3 /bin/true', 'check-option-value'],
  ['check web interface=eth0 /bin/true', 'check-option-value'],
  ['check web for=10.0.0.99 /bin/true', 'check-group-unknown'],
  ['check web node=node3 /bin/true', 'check-node-unknown'],
  ['check web /bin/ps ax | grep web', 'check-no-shell'],
  ['check web /bin/pidof web fall=2', 'check-option-late'],
  ['notify all /bin/true arguments=no', 'check-option-late'],
  ['check web /bin/true\ncheck web /bin/false', 'check-twice'],
  [Array.from({ length: 33 }, (_, n) => `check c${n} /bin/true`).join('\n'), 'check-too-many'],
  ['priority 10.0.0.50 150', 'arguments-missing'],
  ['priority 10.0.0.50 node1=256', 'check-option-value'],
  ['notify /bin/true', 'notify-states'],
  ['notify all timeout=0 /bin/true', 'check-option-value'],
])('reports case %#', (text, code) => {
  expect(findingsOf(text).map((finding) => finding.code)).toEqual([code]);
});

it('passes an argument that is quoted, or is no option of its line, without a warning', () => {
  expect(findingsOf('check web /bin/probe "timeout=2" name=web --fall=2')).toEqual([]);
});

it('shows no arguments in findings or changes, but notices that they have changed', () => {
  const findings = findingsOf('check db fall=x /usr/bin/mysqladmin -phunter2 ping');
  expect(findings).toHaveLength(1);
  expect(maskLikelySecrets('check db fall=2 /bin/x -phunter2\n')).toBe('check db fall=2 /bin/x ******\n');
  expect(JSON.stringify(findings)).not.toContain('hunter2');
  const [none, one, other] = ['', 'check db /bin/x -phunter2', 'check db /bin/x -pb'].map(
    (text) => read(text).configuration!,
  );
  expect(configurationChanges(none!, one!).map(({ line }) => line)).toEqual([
    expect.stringMatching(/^check db .* \/bin\/x \.\.\.$/),
  ]);
  expect(configurationChanges(one!, other!)).toHaveLength(1);
});
