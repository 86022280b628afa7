/**
 * Records in the run directory that the agent host is under a lease order. The successor of a killed host then knows
 * that it must not feed the watchdog for the resources that it inherits. The end of the lease is not recorded, so a
 * renewal writes nothing.
 */
import { existsSync, rmSync } from 'node:fs';
import type { JSONSchema } from 'json-schema-to-ts';
import { jsonParser } from '../../core/base/json.ts';
import type { HostLease } from '../../core/lease/host-lease.ts';
import { hostLeaseSchema } from '../../io/agent-host/host-schemas.ts';
import { readPlainFile, replacePlainFile } from '../../io/files/plain-file.ts';

const parseLease = jsonParser<JSONSchema, HostLease>(hostLeaseSchema);
const maximumBytes = 1 << 20;
const strictest: HostLease = { untilUs: 0, limitsAddresses: false, exemptGroups: [] };

/** A damaged record still shows that there was an order. */
export function readLeaseRecord(path: string): HostLease | undefined {
  if (!existsSync(path)) return undefined;
  try {
    const lease = parseLease(readPlainFile(path, maximumBytes)?.toString() ?? '');
    return lease.ok ? lease.value : strictest;
  } catch {
    return strictest;
  }
}

/** Returns the function that records an order. A failed write is repeated with the next order, and reported once. */
export function createLeaseRecord(
  path: string,
  failed: (reason: string) => void,
): (lease: HostLease | undefined) => void {
  let written: string | undefined;
  let hasFailed = false;
  return (lease) => {
    const text = lease === undefined ? '' : JSON.stringify({ ...lease, untilUs: 0 });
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
