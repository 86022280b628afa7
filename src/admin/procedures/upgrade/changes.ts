/** Tells what this release does differently for this pair. The changes took effect with the packages. */
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import { modelOf } from '../../../protocol/model-of-status.ts';
import type { StatusReport } from '../../../protocol/status.ts';

function generalChanges(status: StatusReport): string[] {
  const has = (feature: string): boolean =>
    modelOf(status).resources.some(({ agent }) => traitsOf(agent).feature === feature);
  const changes = [
    [true, 'A host no longer suspends or hibernates while Pairbeat runs.'],
    [
      status.unitGuard?.units.length,
      'A managed unit and its containers are stopped where the cluster does not run them, unless you have turned the unit guard off. needrestart no longer restarts such a unit.',
    ],
    [
      status.unitGuard?.units.length,
      'Checks and rehearsals no longer run a program as root if another user can change it.',
    ],
    [
      status.requests,
      "Before a failing request causes a restart or a move, the unit's clients are dropped for a test.",
    ],
    [
      status.fencing,
      'A fence agent is used only after it has reported the running peer as on. A fencing starts no guest that was off, and a takeover waits while a hypervisor reports a lock or saved memory.',
    ],
    [
      has('volume'),
      'A volume that holds more than a database is mounted with sync, which slows small writes. If its writer calls fsync, run "crm resource param ID set sync no" after this command. A volume also gets nosuid, nodev and noexec from the file system around it.',
    ],
    [
      has('postgresql'),
      'A planned move is refused while it would empty an unlogged table whose loss you have not accepted.',
    ],
  ] as const;
  return changes.flatMap(([applies, text]) => (applies ? text : []));
}

/** `restarts` are the nodes that the command will restart. Without any, it names only the units that stay. */
export function changesFor(status: StatusReport, restarts: readonly string[]): string[] {
  const staying = modelOf(status).resources.flatMap(({ id, data }) => {
    if (data?.node === undefined) return [];
    const pause = restarts.includes(data.node)
      ? ` It is stopped while ${data.node} restarts, and its group then moves back.`
      : '';
    return `${id} no longer fails over, because only ${data.node} has its current data in ${data.folder}.${pause} "pairbeat status" shows your choices.`;
  });
  return [...staying, ...(restarts.length > 0 ? generalChanges(status) : [])];
}
