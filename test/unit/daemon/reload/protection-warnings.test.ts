/** Tests the warnings about files that lower the protection, and what `pairbeat check` promises for them. */
import { expect, it } from 'vitest';
import { summarize } from '../../../../src/cli/common/check/check-summary.ts';
import { configuredProtection } from '../../../../src/core/config/check/protection.ts';
import type { Configuration } from '../../../../src/core/config/configuration.ts';
import { createLease } from '../../../../src/core/lease/state.ts';
import {
  checkReloadKeepsProtection,
  warnOfLowerProtection,
} from '../../../../src/daemon/reload/protection-warnings.ts';
import { describeWithAdvice } from '../../../../src/messages/catalogue.ts';
import { baseHaCf, parse } from '../../core/config/parsing.ts';

/** `parts` names what the pair has besides an address. */
function pairWith(parts: string): Configuration {
  const text = (part: string, content: string): string => (parts.includes(part) ? content : '');
  return parse({
    haCf: `${baseHaCf}${text('watchdog', 'watchdog /dev/watchdog\n')}${text('device', 'stonith_host * fence_apc ip=strip\n')}`,
    haresources: `node1 192.168.1.100${text('service', ' apache')}\n`,
    pairbeatConf: text('witness', 'witness etcd https://10.9.9.9 name=web\n'),
  }).configuration!;
}

it.each([
  ['reload', 'witness', 'witness service', /^This change lowers .* from PROTECTED to UNPROTECTED: .*watchdog/],
  ['dryRun', 'witness', '', /^This change would lower .* to UNPROTECTED/],
  ['reload', 'device', '', /^This change lowers .* to UNPROTECTED: no fence device/],
  ['reload', 'witness watchdog service', 'witness service', /^At the next restart .* to UNPROTECTED/],
  ['restart', 'witness watchdog service', 'witness service', /^This change lowers .* to UNPROTECTED/],
  ['reload', 'witness', 'witness watchdog service', /^This change lowers .* to UNPROTECTED/],
  ['restart', 'watchdog', '', /no watchdog resets/],
  ['reload', 'witness device', 'device', /no witness picks/],
  ['reload', 'witness device', 'witness', /no longer both fence/],
  ['reload', 'witness device', 'witness device service', /depends on the fence device/],
  ['restart', 'witness', 'witness watchdog service', undefined],
  ['reload', '', 'service', undefined],
  ['reload', 'service', 'witness service', undefined],
] as const)('a %s from "%s" to "%s"', (request, before, after, expected) => {
  const logged: string[] = [];
  const parts = { engine: { lease: createLease() }, log: { write: (level: string) => void logged.push(level) } };
  const { warnings } = warnOfLowerProtection(parts, request, pairWith(before), pairWith(after));
  expect(warnings).toEqual(expected && [expect.stringMatching(expected)]);
  expect(logged).toEqual(expected === undefined || request === 'dryRun' ? [] : ['warning']);
});

it.each([
  ['witness', true, 'PROTECTED', /^at most/],
  ['witness service', true, 'CANNOT FAIL OVER', /^not assured/],
  ['witness service device', true, 'PROTECTED', /once the peer is fenced$/],
  ['witness service device', false, 'UNPROTECTED', /^at most/],
  ['', true, 'CANNOT FAIL OVER', /^not assured/],
  ['device', false, 'UNPROTECTED', /of silence; at boot/],
])('the check of "%s" with stonith-enabled=%s says %s', (parts, requiresFencing, state, takeover) => {
  const crm = { digest: '', resources: [], requiresFencing, isStartFailureFatal: true };
  const configuration: Configuration = { ...pairWith(parts), resourceManager: 'crm', crm };
  const protection = configuredProtection(configuration, true);
  expect(protection.state).toBe(state);
  expect(/^takeover +(.*)$/m.exec(summarize(configuration, protection, 200))?.[1]).toMatch(takeover);
});

it.each([
  ['witness watchdog', 'watchdog', '"witness"'],
  ['witness watchdog', 'witness', '"watchdog"'],
  ['device', '', '"stonith_host" or "stonith"'],
  ['witness watchdog', 'device', undefined],
  ['witness watchdog device', 'witness watchdog', undefined],
  ['witness', '', undefined],
])('judges a reload from "%s" to "%s" beside a volume', (before, after, line) => {
  const resources = [{ written: 'data', kind: 'call', type: 'ocf:pairbeat:Volume', args: [] }];
  const withVolume = (parts: string) => ({ ...pairWith(parts), groups: [{ key: 'data:0', resources }] }) as never;
  const engine = { lease: createLease() };
  const kept = checkReloadKeepsProtection(engine, withVolume(before), withVolume(after));
  expect(kept.ok || describeWithAdvice(kept.problem)).toEqual(line ? expect.stringContaining(`a line ${line}.`) : true);
  expect(checkReloadKeepsProtection(engine, pairWith(before), pairWith(after)).ok).toBe(true);
});
