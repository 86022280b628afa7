/** Decides from the agents' state files and the kernels' addresses whether the pair serves. Each function names what is missing. */
import { type Committed, clones, extraNames } from './configuration.ts';

export interface NodeView {
  readonly name: string;
  /** False for a node that is down or hangs. */
  readonly isAlive: boolean;
  readonly hasAddress: boolean;
  readonly isPromoted: boolean;
  /** The resources that run and pass their monitors, each with its parameter `revision`. */
  readonly running: ReadonlyMap<string, string>;
}

/** The node with the promoted database and the whole group. */
export function serverOf(nodes: readonly NodeView[]): NodeView | undefined {
  return nodes.find(
    ({ isAlive, hasAddress, isPromoted, running }) =>
      isAlive && hasAddress && isPromoted && ['db', 'files', 'app'].every((name) => running.has(name)),
  );
}

export function missingService(nodes: readonly NodeView[], on?: string): string | undefined {
  const server = serverOf(nodes);
  if (server === undefined) return `no node serves (${nodes.map(describeNode).join('; ')})`;
  return on === undefined || server.name === on ? undefined : `${server.name} serves instead of ${on}`;
}

/** Checks that every commit has taken effect. */
export function missingCommit(nodes: readonly NodeView[], { revision, extras }: Committed): string | undefined {
  const running = serverOf(nodes)?.running.get('app');
  if (running !== String(revision)) return `app runs with revision ${running}, but ${revision} was committed`;
  for (const name of extraNames) {
    const runs = nodes.some((node) => node.isAlive && node.running.has(name));
    if (runs !== extras.includes(name))
      return runs ? `${name} was removed, but runs` : `${name} was added, but does not run`;
  }
  return undefined;
}

export function missingHealth(nodes: readonly NodeView[], committed: Committed): string | undefined {
  const lacking = nodes.find((node) => !node.isAlive || clones.some((name) => !node.running.has(name)));
  return (
    missingService(nodes) ??
    (lacking && `a clone instance is missing (${describeNode(lacking)})`) ??
    missingCommit(nodes, committed)
  );
}

export function describeNode({ name, isAlive, hasAddress, isPromoted, running }: NodeView): string {
  const has = [...running.keys(), ...(isPromoted ? ['db#promoted'] : []), ...(hasAddress ? ['vip'] : [])];
  return isAlive ? `${name} runs ${has.join(', ') || 'nothing'}` : `${name} is down or hangs`;
}
