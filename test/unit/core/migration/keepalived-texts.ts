/** Builds keepalived configurations in memory, and imports them. */
import { expect } from 'vitest';
import { success } from '../../../../src/core/base/result.ts';
import { parseConfiguration } from '../../../../src/core/config/parse-configuration.ts';
import type { MachineFacts } from '../../../../src/core/migration/keepalived/commands.ts';
import {
  type ImportedKeepalived,
  importKeepalived,
} from '../../../../src/core/migration/keepalived/import-keepalived.ts';
import type { KeepalivedFiles } from '../../../../src/core/migration/keepalived/lines.ts';
import { describeLine } from '../../../../src/messages/catalogue.ts';

export const machine: MachineFacts = {
  hostName: 'lb1',
  userExists: (name) => name === 'root' || name === 'watch',
  findProgram: (name) => (name === 'pidof' ? '/usr/bin/pidof' : undefined),
  scriptText: (path) => (path === '/opt/give-up' ? '#!/bin/sh\npidof web || systemctl stop keepalived\n' : undefined),
  whyNotRun: (path, user) => (path === '/home/watch/c' && user !== 'watch' ? 'it belongs to watch' : undefined),
  addressesOf: (device) => (device === 'eth0' ? ['10.0.0.9', '10.0.0.1'] : []),
};

export const filesOf = (main: string, text: string): KeepalivedFiles => ({
  main,
  read: () => success({ text, identity: main }),
  match: () => success([]),
});

const convert = (first: string, second?: string): ReturnType<typeof importKeepalived> =>
  importKeepalived(
    second === undefined ? [filesOf('a', first)] : [filesOf('a', first), filesOf('b', second)],
    ['lb1', 'lb2'],
    machine,
  );

/** Imports the files, and makes sure that Pairbeat knows every line of the result. */
export function imported(first: string, second?: string): ImportedKeepalived & { readonly notes: string } {
  const result = convert(first, second);
  if (!result.ok) throw new Error(describeLine(result.problem));
  const { haCf, haresources, pairbeatConf, remarks } = result.value;
  const host = { nodeName: 'lb1', directory: '/etc/ha.d', sha256: () => '' };
  const { findings } = parseConfiguration({ haCf: haCf[0], haresources, pairbeatConf }, host);
  expect(findings.filter(({ file, severity }) => file === 'pairbeat.conf' && severity === 'error')).toEqual([]);
  const notes = remarks.map(describeLine).join('\n');
  expect(notes).not.toMatch(/not given|no text for/);
  return { ...result.value, notes };
}

export function refusal(first: string, second?: string): string {
  const result = convert(first, second);
  return result.ok ? 'imported' : describeLine(result.problem);
}

export const lines = (text: string): string[] => text.split('\n').filter((line) => /^(?!#|strict_check)./.test(line));

/** The lines of `body` begin at line 4. */
export const instance = (body = '', ip = '10.0.0.9/24', name = 'WEB'): string =>
  `vrrp_instance ${name} {\n interface eth0\n virtual_ipaddress { ${ip} }\n${body}\n}\n`;
export const script = (body: string): string => `vrrp_script alive {\n${body}\n}\n`;
export const tracked = 'track_script { alive }';
