/** Says for each group which checks (docs/configure/checks.md) are in trouble on the two nodes, for `crm explain`. */
import { readCheckReport } from '../../core/checks/report.ts';
import { standingOf, troubleText } from '../../core/checks/standing.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { GroupReport } from '../../protocol/status.ts';

/** Returns a function that gives the field for a group's key. In crm mode the planner explains checks instead. */
export function checkTroubles({ attributes, options, crm }: NodeState): (key: string) => Pick<GroupReport, 'checks'> {
  const reports = [
    [options.self, readCheckReport(attributes.own)],
    [options.peer, readCheckReport(attributes.peer)],
  ] as const;
  if (crm !== undefined || reports.every(([, report]) => report === undefined)) return () => ({});
  return (key) => {
    const troubles = reports.flatMap(([node, report]) => {
      const standing = standingOf(report, { names: [key], isDefault: true }, false);
      return standing.troubled.length === 0 ? [] : [[node, troubleText(standing, node)]];
    });
    return troubles.length === 0 ? {} : { checks: Object.fromEntries(troubles) };
  };
}
