/** Tests what the successor of a killed agent host learns about the lease and the watchdog. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createLeaseRecord, readLeaseRecord } from '../../../../src/agent-host/lease/lease-record.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

it.each([undefined, { device: '/dev/none', timeoutSeconds: 5, keepaliveMs: 500 }])(
  'passes on the order as ended, with the watchdog %j',
  (watchdog) => {
    const path = join(temporaryDirectory(), 'lease');
    const lease = { untilUs: 9e6, limitsAddresses: true, exemptGroups: ['g'] };
    createLeaseRecord(path, () => watchdog, expect.unreachable)(lease);
    expect(readLeaseRecord(path)).toEqual({ lease: { ...lease, untilUs: 0 }, watchdog });
  },
);
