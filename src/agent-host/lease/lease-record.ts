/**
 * Records in the run directory that the agent host is under a lease order. The successor of a killed host then knows
 * that it must not feed the watchdog for the resources that it inherits, and with which settings the device is running.
 * The end of the lease is not recorded, so a renewal writes nothing.
 */
import { existsSync, rmSync } from 'node:fs';
import type { JSONSchema } from 'json-schema-to-ts';
import { jsonParser } from '../../core/base/json.ts';
import type { WatchdogSettings } from '../../core/config/runtime/watchdog.ts';
import type { HostLease } from '../../core/lease/host-lease.ts';
import { hostLeaseSchema } from '../../io/agent-host/host-schemas.ts';
import { readPlainFile, replacePlainFile } from '../../io/files/plain-file.ts';
import type { Inheritance } from './lease-enforcer.ts';

const watchdogSchema: JSONSchema = {
  type: 'object',
  properties: { device: { type: 'string' }, timeoutSeconds: { type: 'number' }, keepaliveMs: { type: 'number' } },
  required: ['device', 'timeoutSeconds', 'keepaliveMs'],
};
const parseRecord = jsonParser<JSONSchema, HostLease & { readonly watchdog?: WatchdogSettings }>({
  allOf: [hostLeaseSchema, { type: 'object', properties: { watchdog: watchdogSchema } }],
});
const maximumBytes = 1 << 20;
const strictest: HostLease = { untilUs: 0, limitsAddresses: false, exemptGroups: [] };

/** A damaged record still shows that there was an order. */
export function readLeaseRecord(path: string): Pick<Inheritance, 'lease' | 'watchdog'> {
  if (!existsSync(path)) return {};
  try {
    const record = parseRecord(readPlainFile(path, maximumBytes)?.toString() ?? '');
    if (!record.ok) return { lease: strictest };
    const { watchdog, ...lease } = record.value;
    return { lease, watchdog };
  } catch {
    return { lease: strictest };
  }
}

/** Returns the function that records an order. A failed write is repeated with the next order, and reported once. */
export function createLeaseRecord(
  path: string,
  armedWatchdog: () => WatchdogSettings | undefined,
  failed: (reason: string) => void,
): (lease: HostLease | undefined) => void {
  let written: string | undefined;
  let hasFailed = false;
  return (lease) => {
    const text = lease === undefined ? '' : JSON.stringify({ ...lease, untilUs: 0, watchdog: armedWatchdog() });
    if (text === written) return;
    try {
      if (lease === undefined) rmSync(path, { force: true });
      else replacePlainFile(path, text, 0o600);
      written = text;
      hasFailed = false;
    } catch (error) {
      if (!hasFailed) failed(String(error));
      hasFailed = true;
    }
  };
}
