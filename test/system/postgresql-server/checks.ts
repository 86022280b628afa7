/** Runs the manager's checks on real servers, one round at a time. */
import { appendFileSync } from 'node:fs';
import { expect } from 'vitest';
import type { Check } from '../../../src/postgresql/findings/check.ts';
import { createChecks } from '../../../src/postgresql/findings/checks.ts';
import { unwrap } from '../../../src/postgresql/server/outcome.ts';
import { soon } from '../../support/soon.ts';
import { createPrimary, Node, never, patienceMs } from './servers.ts';

const checksOf = new WeakMap<Node, readonly Check[]>();

/** Returns the findings, one in each line. */
export async function check(node: Node, peer: Node = node): Promise<string> {
  if (!checksOf.has(node)) checksOf.set(node, createChecks());
  const { upstream } = node.request(peer);
  const context = { server: node, seen: await node.observe(patienceMs), upstream, isManaged: true, signal: never };
  const lines = [];
  for (const one of checksOf.get(node)!)
    for (const { level, text } of await one.run(context)) lines.push(`${level}: ${text}`);
  return lines.join('\n');
}

export const configure = (node: Node, ...lines: string[]): void =>
  appendFileSync(node.installation.config, `${lines.join('\n')}\n`);

export async function alterSystem(node: Node, setting: string): Promise<void> {
  await node.sql(`ALTER SYSTEM SET ${setting}`);
  const before = await node.sql('SELECT pg_conf_load_time(), pg_reload_conf() AS reloaded');
  await soon(async () => expect(await node.sql('SELECT pg_conf_load_time()')).not.toBe(before));
}

/** Returns a primary and its synchronous replica, both with these lines in postgresql.conf. */
export async function pairWith(version: number, ...lines: string[]): Promise<[Node, Node]> {
  const [first, second] = [await createPrimary(version), await Node.create(version)];
  await first.shutDown();
  for (const node of [first, second]) configure(node, ...lines);
  await first.becomePrimary();
  await joinSynchronously(second, first);
  return [first, second];
}

export async function joinSynchronously(replica: Node, primary: Node): Promise<string> {
  const method = await replica.join(primary);
  unwrap(await primary.requireSynchronous(never));
  return method;
}
