/** What the operations of own agents have in common in one process: their turns, what is held, and what they remember. */
import type { AgentContext } from '../../../resource-agents/context.ts';
import type { InventoryEntry, Operation } from '../../ports/agents.ts';
import { inventoryKey } from './inventory-key.ts';
import { type AgentPlaces, ownAgentFor, parametersOf } from './own-agents.ts';

type Resource = Pick<Operation, 'group' | 'resource'>;

export interface Shared {
  readonly exclusive: AgentContext['exclusive'];
  readonly inTurn: AgentContext['inTurn'];
  /** A stop has begun: whatever comes late must not bring anything of it back. */
  readonly released: Set<string>;
  isKept(operation: Resource): boolean;
  heldOf(type: string): Readonly<Record<string, string>>[];
  readonly memory: AgentContext['memory'];
  readonly lastTasks: Map<string, () => Promise<void>>;
}

export function createShared(system: { places(): AgentPlaces; entries?(): readonly InventoryEntry[] }): Shared {
  const released = new Set<string>();
  const turns = new Map<string, AgentContext['exclusive']>();
  const remembered = new Map<string, object>();
  const held = (): readonly InventoryEntry[] =>
    (system.entries?.() ?? []).filter((entry) => !released.has(inventoryKey(entry)));
  return {
    exclusive: createTurns(),
    inTurn(name, work) {
      const turn = turns.get(name) ?? createTurns();
      turns.set(name, turn);
      return turn(work);
    },
    released,
    isKept: (operation) => held().some((entry) => inventoryKey(entry) === inventoryKey(operation)),
    heldOf: (type) =>
      held().flatMap(({ resource }) => {
        const agent = resource.type === type ? ownAgentFor(resource, system.places()) : undefined;
        const parameters = agent === undefined ? undefined : parametersOf(resource, agent, system.places());
        return parameters?.ok === true ? [parameters.value] : [];
      }),
    memory<Value extends object>(name: string, create: () => Value): Value {
      const known = remembered.get(name) ?? create();
      remembered.set(name, known);
      return known as Value;
    },
    lastTasks: new Map(),
  };
}

/** One after another, in the order of asking; a failure of one does not stop the next. */
export function createTurns(): AgentContext['exclusive'] {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const turn = last.then(work, work);
    last = turn.catch(() => undefined);
    return turn;
  };
}
