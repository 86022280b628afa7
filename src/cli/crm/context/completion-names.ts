/**
 * Maintains a cache of resource and node names for tab completion in bash, zsh and fish. The crm shell rewrites it
 * whenever it reads the CIB, so that the completion scripts need not start a program. Each line holds a kind and a
 * name, such as `resource web`.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Cib, ResourceDefinition } from '../../../core/cib/model.ts';
import { makeDirectoryDurably } from '../../../durable/files.ts';
import type { SystemAccess } from './system-access.ts';

export const kindsOfNames = ['resource', 'primitive', 'group', 'node', 'id'] as const;

/** The path of the cache in the syntax of bash and zsh. `completion-script.ts` has its own spelling for fish. */
export const namesFile = `\${XDG_STATE_HOME:-$HOME/.local/state}/pairbeat/crm-names`;

/** A shell expands the words that it completes, so only names without special characters are written. */
const plainName = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,199}$/;

export function writeCompletionNames({ terminal: { environment } }: SystemAccess, { configuration }: Cib): void {
  const state = environment['XDG_STATE_HOME'] || join(environment['HOME'] || '/root', '.local', 'state');
  const path = join(state, 'pairbeat', 'crm-names');
  const text = namesOf(configuration)
    .filter(([, name]) => plainName.test(name))
    .map(([kind, name]) => `${kind} ${name}\n`);
  try {
    if (readIfPresent(path) === text.join('')) return;
    makeDirectoryDurably(dirname(path), 0o700);
    writeFileSync(path, text.join(''), { mode: 0o600 });
  } catch {
    // A cache that cannot be written only makes completion less helpful.
  }
}

/** Returns a `[kind, name]` pair for each kind that a node, resource or constraint belongs to. */
export const namesOf = ({
  nodes,
  resources,
  constraints,
}: Cib['configuration']): readonly (readonly [string, string])[] => [
  ...nodes.map(({ uname }) => ['node', uname] as const),
  ...resources.flatMap(namesIn),
  ...constraints.map(({ id }) => ['id', id] as const),
];

function readIfPresent(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}

function namesIn(resource: ResourceDefinition): (readonly [string, string])[] {
  const ownNames = [['resource', resource.id] as const, ['id', resource.id] as const];
  if (resource.kind === 'primitive') return [...ownNames, ['primitive', resource.id]];
  if (resource.kind === 'group') return [...ownNames, ['group', resource.id], ...resource.members.flatMap(namesIn)];
  return resource.kind === 'clone' ? [...ownNames, ...namesIn(resource.child)] : ownNames;
}
