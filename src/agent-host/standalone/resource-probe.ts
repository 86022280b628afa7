/**
 * Queries the status of resources, and stops them, without a daemon or an agent host. The `ResourceManager` command
 * uses it. It runs the agent host's executor in the command's own process, so a result means the same as in the
 * cluster. It never starts a resource, because every start must pass the daemon's ownership gate.
 *
 * The agent host is the process that normally runs resource agents. The ownership gate is the daemon's check that the
 * peer does not run the resource.
 */

import { type GroupKey, groupKey } from '../../core/base/types.ts';
import type { GroupConfiguration, ResourceConfiguration } from '../../core/config/configuration.ts';
import { createReporter, wholeFile } from '../../core/config/findings.ts';
import { parseResource } from '../../core/config/parse/resource.ts';
import { createBuiltInRunner } from '../../io/agents/built-in/runner.ts';
import { createNetworkTools } from '../../io/netlink/network-tools.ts';
import { createClock } from '../../io/system/clock.ts';
import type { AgentAction, OperationResult } from '../../ports/agents.ts';
import { createInventory } from '../inventory/inventory.ts';
import { createExecutor, type Executor } from '../runners/executor.ts';

export interface ResourceProbe {
  status(resource: ResourceConfiguration): Promise<OperationResult>;
  stop(resource: ResourceConfiguration): Promise<OperationResult>;
}

const statusTimeoutMs = 30_000;
/**
 * The timeout of a stop. It is generous, because an administrator is waiting at a terminal and can interrupt the
 * command.
 */
const stopTimeoutMs = 600_000;

export function createResourceProbe({
  haDir,
  runDir,
}: {
  readonly haDir: string;
  readonly runDir: string;
}): ResourceProbe {
  const executor = executorFor(haDir, runDir);
  let id = 0;
  const perform = (resource: ResourceConfiguration, action: AgentAction, timeoutMs: number): Promise<OperationResult> =>
    new Promise((resolve) => {
      id += 1;
      // `index` is the resource's position in its group. Nothing is stopped in order here, so any number will do.
      executor.submit({ id, group: manualGroup, index: id, resource, action, timeoutMs }, resolve);
    });
  return {
    status: (resource) => perform(resource, 'status', statusTimeoutMs),
    stop: (resource) => perform(resource, 'stop', stopTimeoutMs),
  };
}

/**
 * Returns the resource that `text` denotes: a configured one, or else `text` parsed as a resource entry of haresources.
 * Returns undefined if it is not a valid entry.
 */
export function resourceNamed(text: string, groups: readonly GroupConfiguration[]): ResourceConfiguration | undefined {
  // `written` is the entry as it appears in haresources, such as `IPaddr::192.0.2.10/24`.
  const known = groups.flatMap(({ resources }) => resources).find(({ written }) => written === text);
  if (known !== undefined) return known;
  // The parser wants facts about the machine, which do not matter here. Its findings are discarded.
  const facts = { nodeName: '', directory: '', sha256: () => '' };
  return parseResource({ ...wholeFile('haresources'), text }, facts, createReporter());
}

/** Every operation needs a group. This made-up one stands for resources that are handled manually. */
const manualGroup: GroupKey = groupKey('byhand');

function executorFor(haDir: string, runDir: string): Executor {
  const clock = createClock();
  const settings = {
    haDir,
    initDir: '/etc/init.d',
    ocfRoot: '/usr/lib/ocf',
    // Agents keep their state files here. It is the cluster's directory, so they find what the cluster has started.
    agentStateDir: `${runDir}/agents`,
    environment: {},
    // Only a start would check whether another machine uses an address.
    conflictCheck: false,
    stopTimeoutMs,
  };
  const builtIn = createBuiltInRunner({
    net: createNetworkTools(),
    nowUs: clock.nowUs,
    haDir: () => haDir,
    conflictCheck: () => false,
    log: () => undefined,
    conflict: () => undefined,
  });
  // The executor records what it has started in an inventory. This one starts empty and is never stored.
  const inventory = createInventory({ append: () => undefined }, []);
  return createExecutor({
    clock,
    inventory,
    builtIn,
    settings: () => settings,
    // The prefix of the operation IDs that the agents' processes carry in their environment.
    tokenPrefix: `byhand-${process.pid}`,
  });
}
