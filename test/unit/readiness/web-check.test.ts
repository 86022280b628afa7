import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { makeKeyPair } from '../../../src/admin/procedures/web/certificate.ts';
import { certificateFindings, stoppedPageFindings } from '../../../src/readiness/host/web-check.ts';
import { parseProperties } from '../../../src/readiness/unit-properties.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

function noted(pem: string, listen = '0.0.0.0'): string {
  const haDir = temporaryDirectory();
  writeFileSync(join(haDir, 'web.env'), `PAIRBEAT_LISTEN=${listen}:9664\n`);
  writeFileSync(join(haDir, 'web-cert.pem'), pem);
  return certificateFindings(haDir, ['10.0.0.1', 'fd00::1'])[0]?.text ?? '';
}
const made = (names: readonly string[], ageDays = 0): string =>
  makeKeyPair(names, Date.now() - ageDays * 86_400_000).chain;

it('names the service address that the certificate lacks, and the command', () => {
  expect(noted(made(['10.0.0.1']))).toMatch(/does not cover fd00::1, .*Run "pairbeat add web"/);
  expect(noted(made(['10.0.0.1'], 900))).toMatch(/expired on .*, and does not cover fd00::1/);
});

it('is silent if the certificate has the addresses, or no client opens the page there', () => {
  expect(noted(made(['10.0.0.1', 'fd00:0::1']))).toBe('');
  expect(noted(made(['ha.example.com']))).toBe('');
  expect(noted(made(['10.0.0.7']), '10.0.0.7')).toBe('');
});

it('does not fail on a damaged certificate', () => {
  expect(noted('-----BEGIN CERTIFICATE-----\nx\n-----END CERTIFICATE-----\n')).toBe('');
});

it.each([
  ['ActiveState=inactive', 1],
  ['ActiveState=activating\nSubState=auto-restart', 1],
  ['ActiveState=inactive\nJob=12', 0],
  ['ActiveState=active', 0],
])('with %j, notes a stopped page %i times', (shown, count) => {
  expect(stoppedPageFindings(parseProperties(shown))).toHaveLength(count);
});
