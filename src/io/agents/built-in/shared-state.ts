/**
 * The state that all operations of built-in agents share within one process: queues that serialize their work, the set
 * of held resources, and values that agents keep between operations. `runner.ts` exposes it to the agents through their
 * `AgentContext`.
 *
 * A built-in agent is Pairbeat's own implementation of an agent such as IPaddr2. A resource is held from its start
 * until its stop begins.
 */
import type { AgentContext } from '../../../../resource-agents/context.ts';
import type { InventoryEntry, Operation } from '../../../ports/agents.ts';
import { inventoryKey } from '../inventory-key.ts';
import { type AgentLookupSettings, builtInAgentFor, parametersOf } from './lookup.ts';

type Resource = Pick<Operation, 'group' | 'resource'>;

export interface SharedAgentState {
  /**
   * Runs work under the one lock that all agents share. `withLock` has a separate lock for each name. The shared lock
   * protects address changes, because the kernel can remove one address together with another.
   */
  readonly exclusive: AgentContext['exclusive'];
  readonly withLock: AgentContext['withLock'];
  /**
   * The resources whose stop has begun, by `inventoryKey`. They no longer count as held, so that a late background task
   * does not restore them. `runner.ts` adds a key at a stop, and removes it at the next start.
   */
  readonly released: Set<string>;
  isHeld(operation: Resource): boolean;
  /** Returns the parameters of each held resource of this type. */
  heldParametersOfType(type: string): Readonly<Record<string, string>>[];
  /** Returns the value that is kept under a name, and creates it on first use. */
  readonly memory: AgentContext['memory'];
  /** The cleanups that agents have registered for the exit of this process, by name. */
  readonly exitTasks: Map<string, () => Promise<void>>;
}

export function createSharedAgentState(system: {
  lookupSettings(): AgentLookupSettings;
  /** Returns the resources that have been started and not stopped. If absent, nothing is held. */
  entries?(): readonly InventoryEntry[];
}): SharedAgentState {
  const released = new Set<string>();
  const namedQueues = new Map<string, AgentContext['exclusive']>();
  const remembered = new Map<string, object>();
  const held = (): readonly InventoryEntry[] =>
    (system.entries?.() ?? []).filter((entry) => !released.has(inventoryKey(entry)));
  return {
    exclusive: createSerialQueue(),
    withLock(name, work) {
      const queue = namedQueues.get(name) ?? createSerialQueue();
      namedQueues.set(name, queue);
      return queue(work);
    },
    released,
    isHeld: (operation) => held().some((entry) => inventoryKey(entry) === inventoryKey(operation)),
    heldParametersOfType: (type) =>
      held().flatMap(({ resource }) => {
        // A resource is left out if no built-in agent runs it, or if its parameters cannot be read.
        const agent = resource.type === type ? builtInAgentFor(resource, system.lookupSettings()) : undefined;
        const parameters = agent === undefined ? undefined : parametersOf(resource, agent, system.lookupSettings());
        return parameters?.ok === true ? [parameters.value] : [];
      }),
    memory<Value extends object>(name: string, create: () => Value): Value {
      const known = remembered.get(name) ?? create();
      remembered.set(name, known);
      return known as Value;
    },
    exitTasks: new Map(),
  };
}

/**
 * Returns a function that runs tasks one after another, in the order of submission. A failed task does not block the
 * next.
 */
export function createSerialQueue(): AgentContext['exclusive'] {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const result = last.then(work, work);
    last = result.catch(() => undefined);
    return result;
  };
}
