/**
 * Keeps what the status says about the witness beyond the state of the lease machine (core/lease): the alarm for each
 * node that cannot reach it, the expiry of the certificate, and why nothing enforces this node's lease. The agent host
 * is the separate process that runs resource agents, and enforces the lease.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Problem } from '../../core/base/result.ts';
import { usPerMs } from '../../core/base/types.ts';
import { expiryWarningDays } from '../../core/config/check/witness.ts';
import { doubtCodes } from '../../core/config/messages/watchdog-doubts.ts';
import type { WitnessConfiguration } from '../../core/config/runtime/witness.ts';
import type { Engine } from '../../core/engine.ts';
import { certificateExpiry } from '../../io/witness/qnetd/credentials.ts';
import type { WatchdogReport } from '../../protocol/supervision-report.ts';
import type { DaemonAlarm } from '../daemon-alarms.ts';

export interface WitnessWatchParts {
  readonly engine: Pick<Engine, 'node' | 'lease'>;
  readonly witness?: () => WitnessConfiguration | undefined;
  readonly watchdog?: () => WatchdogReport | undefined;
  readonly nowUs: () => number;
}

export interface WitnessTroubles {
  /** Those of both nodes. */
  readonly alarms: readonly DaemonAlarm[];
  /** The faults of this node that do not keep it from taking over yet. */
  readonly warnings: readonly Problem[];
  readonly whyUnenforced: Problem | undefined;
  readonly certificateExpiry: Date | undefined;
}

const certificateCheckMs = 10_000;
const msPerDay = 86_400_000;
/** The agent host needs a moment to report its enforcement after a start or a reload. */
const enforcementGraceMs = 3000;
/** The other causes are a choice of configuration, or have an alarm of their own. */
const enforcementFaults: ReadonlySet<string> = new Set([
  'unenforced-old-host',
  'unenforced-lifetimes',
  doubtCodes.untested,
  doubtCodes['no-magic-close'],
]);

export class WitnessWatch {
  readonly #parts: WitnessWatchParts;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;
  #certificate: { readonly content: Buffer; readonly expiry: Date | undefined } | undefined;
  #peerLostSinceUs: number | undefined;
  #faultSinceUs: number | undefined;

  constructor(parts: WitnessWatchParts) {
    this.#parts = parts;
  }

  begin(): void {
    void this.#checkCertificate();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  /** The ages count from the first call that found the cause. The exchange with the peer calls this soon after each change. */
  troubles(): WitnessTroubles {
    const whyUnenforced = this.#whyUnenforced();
    const nowUs = this.#parts.nowUs();
    const fault = whyUnenforced !== undefined && enforcementFaults.has(whyUnenforced.code) ? [whyUnenforced] : [];
    this.#faultSinceUs = fault.length === 0 ? undefined : (this.#faultSinceUs ?? nowUs);
    const isLasting = nowUs - (this.#faultSinceUs ?? nowUs) >= enforcementGraceMs * usPerMs;
    const expiry = this.#parts.witness?.() && this.#certificate?.expiry;
    const warnings = [...(isLasting ? fault : []), ...this.#expiryWarning(expiry)];
    return { alarms: this.#alarms(nowUs), warnings, whyUnenforced, certificateExpiry: expiry };
  }

  #alarms(nowUs: number): DaemonAlarm[] {
    const { node, lease } = this.#parts.engine;
    const hasPeerLostIt = node.peer.presence === 'up' && lease.exchange.received?.flags.includes('noWitness') === true;
    this.#peerLostSinceUs = hasPeerLostIt ? (this.#peerLostSinceUs ?? nowUs) : undefined;
    const alarmOf = (name: string, sinceUs: number | undefined): DaemonAlarm[] =>
      sinceUs === undefined ? [] : [{ problem: { code: 'witness-lost', fields: { node: name } }, sinceUs }];
    const { self, peer } = node.options;
    return [...alarmOf(self, lease.witness.problem?.sinceUs), ...alarmOf(peer, this.#peerLostSinceUs)];
  }

  #whyUnenforced(): Problem | undefined {
    const { node, lease } = this.#parts.engine;
    if (lease.exchange.terms?.enforcement.kind !== 'none') return undefined;
    const fields = { node: node.options.self };
    const { state, doubt } = this.#parts.watchdog?.() ?? {};
    const wantsLifetimes = lease.host.lease?.limitsAddresses === true;
    if (state === undefined && !wantsLifetimes) return { code: 'unenforced-no-watchdog', fields };
    // Every agent host that knows leases answers the first order with a report.
    if (lease.host.kind !== 'reported') return { code: 'unenforced-old-host', fields };
    if (state === undefined) return { code: 'unenforced-lifetimes', fields };
    if (doubt !== undefined) return { code: doubtCodes[doubt], fields };
    return { code: 'unenforced-watchdog', fields: { ...fields, state } };
  }

  #expiryWarning(expiry: Date | undefined): Problem[] {
    if (expiry === undefined) return [];
    const leftMs = expiry.getTime() - Date.now();
    if (leftMs > expiryWarningDays * msPerDay) return [];
    const { self: node } = this.#parts.engine.node.options;
    const fields = { node, tense: leftMs < 0 ? 'past' : 'future', date: expiry.toISOString().slice(0, 10) };
    return [{ code: 'witness-certificate-ends', fields }];
  }

  /** The files are read without blocking and parsed only after a change, because this process sends the keepalives. */
  async #checkCertificate(): Promise<void> {
    const directory = this.#parts.witness?.()?.credentialsDirectory;
    if (directory !== undefined) {
      const read = (name: string): Promise<Buffer> => readFile(join(directory, name)).catch(() => Buffer.alloc(0));
      const [cert, ca] = await Promise.all([read('cert.pem'), read('ca.pem')]);
      const content = Buffer.concat([cert, ca]);
      if (!this.#certificate?.content.equals(content))
        this.#certificate = { content, expiry: certificateExpiry(cert, ca) };
    }
    if (!this.#isClosed) this.#timer = setTimeout(() => void this.#checkCertificate(), certificateCheckMs).unref();
  }
}
