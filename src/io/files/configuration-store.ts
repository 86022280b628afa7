/**
 * Runs the configuration store, which keeps the versions of the CIB in step on both nodes, on a real disk. The planner
 * uses it. This file loads the stored versions, feeds events to the pure state machine in `src/core/cib/store`, and
 * performs its effects in order. The caller supplies the peer's messages, membership changes and the time.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. A version is identified by its
 * SHA-256 digest, and a candidate is a CIB that is proposed as the next version.
 */
import { createHash } from 'node:crypto';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { allFiles } from '../../core/cib/store/file-layout.ts';
import {
  candidateFromVersion,
  fileOfVersion,
  type KnownVersion,
  readVersion,
  versionsOf,
} from '../../core/cib/store/history.ts';
import { createLoader, type FileContent, type Loaded } from '../../core/cib/store/load.ts';
import type { StoreMessage } from '../../core/cib/store/messages.ts';
import { fileBytesMax } from '../../core/cib/store/parts.ts';
import type {
  Candidate,
  Committed,
  StoreEffect,
  StoreEvent,
  StoreOptions,
  StoreState,
} from '../../core/cib/store/state.ts';
import { createStore, dueUs, stepStore } from '../../core/cib/store/store.ts';
import type { Digest, Sha256, VersionFile } from '../../core/cib/store/version-file.ts';
import type { PlainFiles } from '../../ports/plain-files.ts';
import { withinMs } from '../system/within.ts';

const writeMs = 15_000;
export const nodeSha256: Sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex');

export interface StoreHooks {
  /** Returns the time in microseconds, on the clock that `dueUs` refers to. */
  readonly nowUs: () => number;
  readonly send: (message: StoreMessage) => void;
  /**
   * Called when another version is active. The type is `changed` if the version is on the local disk. It is `unwritten`
   * if only the peer has stored it so far, and `changed` follows later.
   */
  readonly onChanged: (effect: StoreEffect & { readonly type: 'changed' | 'unwritten' }) => void;
  readonly onProblem: (problem: Problem) => void;
  /** Called after each event with the time at which the next `tick` is due, or infinity. */
  readonly wakeUpAt?: (dueUs: number) => void;
}

export interface ConfigurationStore {
  readonly state: StoreState;
  /** Resolves when the candidate has been committed or finally refused. */
  commit(candidate: Candidate): Promise<Result<Committed>>;
  /**
   * Commits the content of a stored version as a new version. That is an earlier one, or a lost one, which was set
   * aside when both nodes had changed the CIB separately.
   */
  commitAgain(digest: Digest, author: Pick<Candidate, 'who' | 'when' | 'tool'>): Promise<Result<Committed>>;
  versions(): readonly KnownVersion[];
  read(digest: Digest): Promise<Result<VersionFile>>;
  /** Handles any event other than a commit, such as a message of the peer, a membership change or a tick. */
  handle(event: StoreEvent): void;
  dueUs(): number;
}

export async function openConfigurationStore(
  files: PlainFiles,
  options: Omit<StoreOptions, 'sha256'>,
  hooks: StoreHooks,
): Promise<Result<ConfigurationStore>> {
  const loaded = await loadVersions(files);
  return loaded.ok ? success(runStore(files, { ...options, sha256: nodeSha256 }, loaded.value, hooks)) : loaded;
}

/**
 * Reads all version files, whose names are a fixed set (`allFiles`). An I/O error makes a file count as damaged. Any
 * other error, such as a wrong owner, fails the whole load.
 */
export async function loadVersions(files: PlainFiles): Promise<Result<Loaded>> {
  const loader = createLoader(nodeSha256);
  for (const name of allFiles) {
    const read = await files.read(name, fileBytesMax);
    if (!read.ok && read.problem.code !== 'disk-failed') return read;
    loader.add(name, read.ok ? contentOf(read.value) : 'unreadable');
  }
  // A crashed process may have left renames that are not on disk yet. What was read must be durable before it is used.
  const synced = await files.sync();
  return synced.ok ? success(loader.finish()) : synced;
}

function contentOf(bytes: Uint8Array | undefined): FileContent {
  if (bytes === undefined) return 'missing';
  return bytes.length > fileBytesMax ? 'unreadable' : bytes;
}

function runStore(files: PlainFiles, options: StoreOptions, loaded: Loaded, hooks: StoreHooks): ConfigurationStore {
  const { state, effects } = createStore(options, loaded);
  const answers = new Map<number, (result: Result<Committed>) => void>();
  let lastId = 0;
  let writing: Promise<Result<void>> | undefined;

  const handle = (event: StoreEvent): void => {
    performEffects(stepStore(state, event, hooks.nowUs()));
    hooks.wakeUpAt?.(dueUs(state));
  };

  function performEffects(list: readonly StoreEffect[]): void {
    for (const effect of list) {
      switch (effect.type) {
        case 'replace':
          void afterWriting(effect.id, () => files.replace(effect.name, effect.bytes));
          break;
        case 'remove':
          void afterWriting(effect.id, () => files.remove(effect.name));
          break;
        case 'read':
          void afterReading(effect.digest, files.read(effect.name, fileBytesMax));
          break;
        case 'send':
          hooks.send(effect.message);
          break;
        case 'answer':
          answers.get(effect.id)?.(effect.result);
          answers.delete(effect.id);
          break;
        case 'changed':
        case 'unwritten':
          hooks.onChanged(effect);
          break;
        case 'report':
          hooks.onProblem(effect.problem);
          break;
      }
    }
  }

  /** A hung write counts as failed, so that the store goes on from memory. So does every other one until it has ended. */
  async function afterWriting(id: number, write: () => Promise<Result<void>>): Promise<void> {
    const unchanged = writing !== undefined;
    writing ??= write().finally(() => {
      writing = undefined;
    });
    const result = await (unchanged ? undefined : withinMs(writeMs, writing));
    handle({ type: 'written', id, result: result ?? failure('disk-failed', { error: 'a write hangs', unchanged }) });
  }

  async function afterReading(digest: Digest, read: Promise<Result<Uint8Array | undefined>>): Promise<void> {
    const bytes = await read;
    handle({ type: 'read', digest, bytes: bytes.ok ? bytes.value : undefined });
  }

  const commit = (candidate: Candidate): Promise<Result<Committed>> => {
    const id = ++lastId;
    return new Promise((resolve) => {
      answers.set(id, resolve);
      handle({ type: 'commit', id, candidate });
    });
  };

  const read = async (digest: Digest): Promise<Result<VersionFile>> => {
    const name = fileOfVersion(state, digest);
    if (name === undefined) return failure('configuration-version-unknown', { version: digest });
    const bytes = await files.read(name, fileBytesMax);
    if (!bytes.ok) return bytes;
    const file = bytes.value === undefined ? undefined : readVersion(bytes.value, digest, options.sha256);
    // `used` would name the version that is used instead. There is none here, so the message leaves that part out.
    return file === undefined ? failure('configuration-version-damaged', { file: name, used: '' }) : success(file);
  };

  // Creating the store has produced effects too. They can be performed only now that the functions above exist.
  performEffects(effects);
  return {
    state,
    handle,
    commit,
    commitAgain: async (digest, author) => {
      const file = await read(digest);
      if (!file.ok) return file;
      const candidate = candidateFromVersion(file.value, state, author);
      // There is no candidate if the stored document cannot be decoded as text.
      return candidate === undefined ? failure('configuration-without-root') : commit(candidate);
    },
    versions: () => versionsOf(state),
    read,
    dueUs: () => dueUs(state),
  };
}
