/** Decides which values of a recorded answer this checkout must give, and with which of the documented options. */
import type { Answer } from '../caller.ts';
import type { Release } from '../releases.ts';
import { valuesOf } from './values.ts';

/** The settings in CHANGELOG.md that keep an earlier behaviour. */
export interface Adaptation {
  readonly serveOptions?: readonly string[];
  /** This is appended to the request. */
  readonly suffix?: string;
}

export function adaptationFor(release: Release, key: string): Adaptation {
  if (release !== '0373321f') return {};
  if (key.endsWith('/metrics')) return { serveOptions: ['--metric-labels', '0.1'] };
  return key.endsWith('?group=db') ? { suffix: '&instance=any' } : {};
}

type Change = readonly [release: Release, key: RegExp, value: RegExp];

/** The recorded values that no longer hold. Where two releases disagree, the other one's value is still required. */
export const changes: readonly Change[] = [
  // These names were unknown, and gave 503 on both nodes.
  ['0373321f', /group=(httpd|dbs|web)$/, /^outcome=503|^\.primary=false|^\.groups=\[\]/],
  // A resource that was stopped on purpose left a load balancer without a server.
  ['0373321f', /^edited: GET \/primary$/, /^outcome=503|^\.primary=false/],
  ['0373321f', /^edited: .*GET \/primary$/, /^\.groups\[\]="job"/],
  // A promoted instance was counted and listed twice.
  ['0373321f', /GET \/primary$/, /^\.groups\[\]="db#promoted"/],
  ['0373321f', /check-health/, /'groups_here'=\d;;;0;5/],
  // This was the limit of haresources mode, which does not apply in crm mode.
  ['0373321f', /metrics/, /_migration_threshold\{.*resource="(vip|www|job|db|db#promoted)"\} 3/],
  // A pair that could not fail over was reported as healthy.
  [
    '0373321f',
    /^(standby|maintenance): (pairbeat|crm doctor)/,
    /^(outcome|\.status\.code)=0|^\.condition\.|^\.protection\.state/,
  ],
  ['0373321f', /^(standby|maintenance): GET \/health/, /^\.(state|reasons)=/],
  ['0373321f', /^(standby|maintenance): GET \/metrics/, /^pairbeat_protection|status="(standby|maintenance)"/],
  // As in Pacemaker, a missing section gives 105.
  ['0373321f', /cibadmin -Q -o tags/, /./],
  // 1.0.0 had lost these two features of 0373321f.
  ['1.0.0', /group=db%23promoted$/, /^outcome=503|^\.primary=false|^\.groups=\[\]/],
  ['1.0.0', /crm .*resource param job/, /^outcome=/],
  // The sentence now also names the encryption of the heartbeats.
  ['1.3.0', /pairbeat status --json$/, /^\.upgrade\.note=/],
];

/** Returns the values of the recorded answer that `present` lacks. Additions pass. */
export function missingValues(release: Release, key: string, recorded: Answer, present: Answer): string[] {
  const excused = changes.filter(([of, keys]) => of === release && keys.test(key));
  const values = new Set(valuesOf(present));
  return valuesOf(recorded).filter(
    (value) => !values.has(value) && !excused.some(([, , pattern]) => pattern.test(value)),
  );
}
