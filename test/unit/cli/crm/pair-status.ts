/** The status of a pair in haresources mode for tests. By default, each group prefers alpha and runs there. */
import type { Survival } from '../../../../src/protocol/cluster-model.ts';
import type { GroupReport, StatusReport } from '../../../../src/protocol/status.ts';
import { statusFixture } from './status-fixture.ts';

export type GroupOptions = Partial<GroupReport> & { readonly key: string; readonly afterLossOfAlpha?: Survival };

export function pairStatus(options: readonly GroupOptions[], links: readonly string[] = ['eth0']): StatusReport {
  const holdings = { alpha: 'running', beta: 'stopped' };
  const groups = options.map((group) => ({ owner: 'alpha', resources: [group.key], holdings, ...group }));
  const yes = { answer: 'yes' } as const;
  return {
    ...statusFixture({ links }),
    resourceManager: 'haresources',
    groups,
    cluster: {
      nodes: ['alpha', 'beta'].map((name) => ({ name, online: true, standby: false, maintenance: false })),
      resources: groups.map(({ key, afterLossOfAlpha = yes }) => ({
        id: key,
        key,
        agent: key,
        shouldRun: true,
        managed: true,
        servingOn: [],
        on: {},
        survivesLossOf: { alpha: afterLossOfAlpha, beta: yes },
      })),
      verdict: { state: 'ok', canFailOver: true, reasons: [] },
    },
  };
}
