/** A status report of the daemon for tests, with the fields that `crm doctor` reads. */
import type { StatusReport } from '../../../../src/protocol/status.ts';

export interface StatusOptions {
  readonly links: readonly string[];
  readonly down?: string;
  readonly deadtimeMs?: number;
  readonly weak?: readonly string[];
}

export function statusFixture({ links, down, deadtimeMs = 2000, weak = [] }: StatusOptions): StatusReport {
  const node = { uuid: '', status: 'active', generation: 1, product: 'pairbeat' } as const;
  return {
    apiVersion: '1',
    product: { name: 'pairbeat', version: '0' },
    node: 'alpha',
    generation: 1,
    uptimeMs: 1,
    pid: 1,
    hostPid: 2,
    configuration: { directory: '/etc/ha.d', digest: '', keepaliveMs: 100, deadtimeMs, autoFailback: 'off' },
    protection: { state: 'PROTECTED', reason: '', advice: '' },
    resourceStatus: 'all',
    nodes: [
      { ...node, name: 'alpha', self: true, links: [] },
      {
        ...node,
        name: 'beta',
        self: false,
        links: links.map((device) => ({ link: `bcast/${device}`, device, up: device !== down })),
      },
    ],
    groups: [],
    weakAuthentication: weak,
    alarms: [],
    counters: {},
  };
}
