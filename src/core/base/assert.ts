/**
 * Assertions for the core's invariants. They stay on in production: a violation ends the daemon, the separate process
 * that runs the agents releases this node's resources, and the peer takes over. That is invariant S19 (defined failure)
 * in docs/internals/invariants.md. Use them for programming errors only; invalid user input is a `Result` (result.ts).
 */
export class BrokenInvariant extends Error {
  override readonly name = 'BrokenInvariant';
}

export function assert(condition: unknown, invariant: string): asserts condition {
  if (!condition) throw new BrokenInvariant(invariant);
}

/** Marks the default branch of an exhaustive switch. */
export function unreachable(value: never, where: string): never {
  throw new BrokenInvariant(`${where}: impossible value ${JSON.stringify(value)}`);
}
