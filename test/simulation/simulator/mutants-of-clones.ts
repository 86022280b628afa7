/**
 * Hand-written mutants for clones, roles, migration and maintenance. The simulator's usual pairs have none of these
 * features, so each mutant names the test that must catch it.
 */
import type { Mutant } from './mutant-list.ts';

export const mutantsOfClones: readonly Mutant[] = [
  {
    name: 'a resource that only one node knows as a clone runs on both',
    file: 'src/core/node/ownership/gate.ts',
    find: 'sharedBy !== undefined && peer.fresh && peer.configuration === sharedBy;',
    replace: 'sharedBy !== undefined && peer.fresh;',
    test: 'test/unit/core/node/ownership/gate.test.ts',
  },
  {
    name: 'an instance is stopped while it is promoted',
    file: 'src/core/node/groups/roles.ts',
    find: 'const role = findHeldRole(state, group);',
    replace: 'const role = [].at(0) as GroupState | undefined;',
    test: 'test/unit/core/node/crm/changed-clones.test.ts',
  },
  {
    name: 'a migration begins before the target node has acknowledged it',
    file: 'src/core/node/groups/migration.ts',
    find: 'else if (peerHasAcknowledged) {',
    replace: 'else {',
    test: 'test/unit/core/node/crm/migration.test.ts',
  },
  {
    name: 'a resource that may have arrived by migration is not probed',
    file: 'src/core/node/groups/migration.ts',
    find: "if (wasArriving && !isArriving && group.ownership === 'stopped')",
    replace: "if (wasArriving && !isArriving && group.ownership === 'offered')",
    test: 'test/unit/core/node/crm/migration.test.ts',
  },
  {
    name: 'no notification follows a promotion whose plan was aborted',
    file: 'src/core/node/crm/manager.ts',
    find: '  notifyForAbortedPlan(state, crm);',
    replace: '',
    test: 'test/unit/core/node/crm/clones.test.ts',
  },
  {
    name: 'a plan ignores what depends on an action in progress',
    file: 'src/planner/postponed.ts',
    find: 'if (!reverse) link(one, then);',
    replace: '',
    test: 'test/simulation/simulator/unrelated-actions.test.ts',
  },
  {
    name: 'a postponed resource waits for the end of an unrelated plan',
    file: 'src/core/node/crm/manager.ts',
    find: 'hasSlowActionEnded(state, crm, plan) || ',
    replace: '',
    test: 'test/simulation/simulator/unrelated-actions.test.ts',
  },
  {
    name: 'a database that exits on demotion counts as failed',
    file: 'src/core/node/groups/monitor-schedule.ts',
    find: ' && group.isMonitorSuspended !== true',
    replace: '',
    test: 'test/unit/core/node/crm/clones.test.ts',
  },
  {
    name: 'shutdown-lock does not keep a resource on its node',
    file: 'src/core/node/crm/manager.ts',
    find: '  settleShutdownLocks(state, crm);',
    replace: '',
    test: 'test/unit/core/node/crm/shutdown-lock.test.ts',
  },
  {
    name: 'a leaving node stops all unplanned resources at once',
    file: 'src/core/node/crm/leave.ts',
    find: "ownership === 'running' && isNext(key)",
    replace: "ownership === 'running'",
    test: 'test/unit/core/node/crm/maintenance.test.ts',
  },
  {
    name: 'the guardian stops unmanaged resources',
    file: 'src/agent-host/guardian/left-running.ts',
    find: 'table?.[group]?.isUnmanaged === true &&',
    replace: 'table?.[group] === undefined &&',
    test: 'test/simulation/simulator/maintenance.test.ts',
  },
  {
    name: 'a lost peer is fenced in maintenance mode',
    file: 'src/core/node/fencing/maintenance.ts',
    find: 'if (options.crm?.maintenance?.isClusterWide === true) return true;',
    replace: 'if (options.crm?.maintenance?.isClusterWide === true) return false;',
    test: 'test/simulation/simulator/maintenance.test.ts',
  },
  {
    name: 'a node forgets what its peer has left running',
    file: 'src/core/node/ownership/unmanaged-at-peer.ts',
    find: 'groups.length === 0 ? undefined : {',
    replace: 'groups.length >= 0 ? undefined : {',
    test: 'test/simulation/simulator/maintenance.test.ts',
  },
  {
    name: 'a probed resource keeps running although the peer runs it under another name',
    file: 'src/core/node/groups/probe-verdict.ts',
    find: ' ?? peerHoldOfSameResource(state, group)',
    replace: '',
    test: 'test/unit/core/node/groups/renaming/rename-group.test.ts',
  },
];
