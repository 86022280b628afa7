/**
 * The record of a switch in progress, on the node on which the command runs. It is written before every step, so that
 * the same command continues after an interruption, and `--back` knows what to undo. It contains the CIB and the new
 * key, so only root may read it.
 */

import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { QnetdWitness } from '../../../core/migration/pacemaker/import-pacemaker.ts';
import { makeDirectoryDurably, removeDurably } from '../../../durable/files.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { replaceFile } from '../../replace-file.ts';
import type { FileToWrite } from './machine.ts';
import type { ManagerName } from './managers.ts';

export const stepNames = ['maintenance', 'stop', 'install', 'start', 'probe', 'manage'] as const;
export type StepName = (typeof stepNames)[number];

export interface NodePlan {
  readonly name: string;
  /** The host name for ssh. This node has none. */
  readonly host?: string | undefined;
  readonly files: readonly FileToWrite[];
  /** The services of the first manager that started at boot. */
  readonly enabled: readonly string[];
}

export interface SwitchState {
  /** The manager that the user asked for. On the way back, the other one is started. */
  readonly target: ManagerName;
  readonly isGoingBack: boolean;
  /** Whether the way back began after the second manager could start. Its agents' state files are then the current ones. */
  readonly returnsAgentFiles?: boolean;
  /** The step that has begun, or is next. */
  readonly step: StepName;
  /** This node comes first. */
  readonly nodes: readonly NodePlan[];
  /** If so, the switch leaves the cluster in maintenance mode. */
  readonly wasInMaintenance: boolean;
  readonly usesSbdDisk: boolean;
  readonly witness?: QnetdWitness | undefined;
  /** The last CIB of the first manager, with its status. */
  readonly snapshot: string;
}

export const statePath = `${defaultDirectories.stateDir}/switch.json`;

const parseState: JsonParser<SwitchState> = jsonParser({
  type: 'object',
  required: ['target', 'isGoingBack', 'step', 'nodes', 'wasInMaintenance', 'usesSbdDisk', 'snapshot'],
  properties: {
    target: { enum: ['Pacemaker', 'Pairbeat'] },
    step: { enum: stepNames },
    snapshot: { type: 'string' },
    nodes: {
      type: 'array',
      minItems: 2,
      maxItems: 2,
      items: { type: 'object', required: ['name', 'files', 'enabled'] },
    },
  },
});

export function loadState(path = statePath): Result<SwitchState | undefined> {
  try {
    const state = parseState(readFileSync(path, 'utf8'));
    if (state.ok) return state;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return success(undefined);
  }
  return failure('switch-record-unreadable', { path });
}

/** Without a state, the record is removed. */
export function saveState(state: SwitchState | undefined, path = statePath): Result<void> {
  if (state === undefined) return success(removeDurably(path));
  makeDirectoryDurably(dirname(path));
  return replaceFile(path, JSON.stringify(state), 0o600);
}
