/**
 * Replays the journals of a chaos round. The core that wrote them must reach the same decisions and states, and a copy
 * of the core with one changed decision must not.
 */
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exec } from '../../../src/demo/lab/processes.ts';
import { storageDirectory } from '../../../src/demo/lab/storage.ts';
import { type ManagerKind, nodeNames, type ProtectionKind } from './configuration.ts';
import type { World } from './world.ts';

export interface ReplayedJournal {
  readonly node: string;
  readonly events: number;
  readonly decisions: number;
  readonly daemons: number;
  readonly statesCompared: number;
  /** The parts that could not be replayed. A full disk or a power cut leaves gaps, which are not differences. */
  readonly gaps: readonly string[];
  readonly divergence: unknown;
  readonly code: number;
}

export interface ChangedCore {
  readonly name: string;
  /** The nodes whose journal this core replays differently. */
  readonly refusedBy: readonly string[];
}

interface Change {
  readonly name: string;
  readonly file: string;
  readonly find: string;
  readonly replace: string;
  /** Set if the decision is made only with this kind of protection. */
  readonly onlyWith?: ProtectionKind;
  /** Set if the decision is made only in this mode, because in crm mode the planner decides before the gate. */
  readonly onlyBy?: ManagerKind;
}

const changes: readonly Change[] = [
  {
    name: 'starts what the owner has merely not started',
    file: 'core/node/ownership/gate.js',
    find: 'if (!isOwner && !isOffered(ownership))',
    replace: 'if (false && !isOwner && !isOffered(ownership))',
    onlyBy: 'haresources',
  },
  {
    name: 'does not wait for what comes before in a plan',
    file: 'core/node/crm/plan-runner.js',
    find: '!task.after.every((before) => plan.done.has(before))',
    replace: 'false',
    onlyBy: 'crm',
  },
  {
    name: 'takes over on silence although there is a fence device',
    file: 'core/node/ownership/gate.js',
    find: 'if (peer.fencingRequired && !isUnenforced)',
    replace: 'if (false)',
    onlyWith: 'fence',
    onlyBy: 'haresources',
  },
];

const product = join(import.meta.dirname, '../../..');

export async function replayJournals(world: World): Promise<ReplayedJournal[]> {
  const replayed: ReplayedJournal[] = [];
  for (const node of nodeNames) replayed.push(await replay(world, node, product));
  return replayed;
}

/** Replays with each changed core. `wasNeeded` is true if a node fell silent, so that the changed decision was made. */
export async function tryChangedCores(world: World, wasNeeded: boolean): Promise<ChangedCore[]> {
  const tried: ChangedCore[] = [];
  for (const [index, change] of changes.entries()) {
    if (change.onlyWith !== undefined && (change.onlyWith !== world.protection || !wasNeeded)) continue;
    if (change.onlyBy !== undefined && change.onlyBy !== world.manager) continue;
    const copy = build(change, storageDirectory(`changed-core-${world.lab.number}-${index}`));
    const refusedBy: string[] = [];
    for (const node of nodeNames) if ((await replay(world, node, copy)).divergence !== undefined) refusedBy.push(node);
    tried.push({ name: change.name, refusedBy });
  }
  return tried;
}

function build({ name, file, find, replace }: Change, directory: string): string {
  const copy = join(directory, 'dist');
  for (const part of ['src', 'resource-agents']) cpSync(join(product, part), join(copy, part), { recursive: true });
  cpSync(join(product, '..', 'package.json'), join(directory, 'package.json'));
  symlinkSync(join(product, '..', 'node_modules'), join(directory, 'node_modules'));
  const path = join(copy, 'src', file);
  const text = readFileSync(path, 'utf8');
  if (text.split(find).length !== 2) throw new Error(`a core that ${name}: its text must stand once in ${file}`);
  writeFileSync(
    path,
    text.replace(find, () => replace),
  );
  return copy;
}

/** Replays a node's journal. Both daemons must have exited, so that it is complete. */
async function replay(world: World, node: string, dist: string): Promise<ReplayedJournal> {
  const journal = join(world.lab.host(node).stateDirectory, 'journal');
  const args = [join(dist, 'src', 'bin', 'pairbeat.js'), 'replay', journal, '--json'];
  const { stdout, stderr } = await exec(process.execPath, args, undefined, { timeoutMs: 120_000 });
  if (stdout === '')
    throw new Error(`pairbeat replay said nothing about the journal of ${node}: ${stderr.slice(0, 500)}`);
  const answer = JSON.parse(stdout) as {
    readonly replay?: Omit<ReplayedJournal, 'node' | 'gaps' | 'code'> & {
      readonly gaps: readonly { readonly what: string }[];
    };
    readonly status: { readonly code: number; readonly message: string };
  };
  if (answer.replay === undefined)
    throw new Error(`the journal of ${node} cannot be replayed: ${answer.status.message}`);
  const { events, decisions, daemons, statesCompared, gaps, divergence } = answer.replay;
  const whats = gaps.map((gap) => gap.what);
  return { node, events, decisions, daemons, statesCompared, gaps: whats, divergence, code: answer.status.code };
}
