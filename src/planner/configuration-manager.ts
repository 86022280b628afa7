/**
 * Runs the configuration store (`core/cib/store`) inside the planner. It connects the store to the disk, the peer and
 * the rollback timer, and reports each configuration that becomes active.
 *
 * It also imports a `cib.xml` that an administrator has placed in the directory, at startup and on a reload. The import
 * is an ordinary commit, so it can be undone. An invalid file changes nothing, and is kept.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. The store keeps numbered versions
 * on the disks of both nodes. A foreign file is a `cib.xml` that the store did not write; the store hands its contents
 * over as `rejected`. The key is weak if authkeys is too insecure for accepting a configuration from the peer.
 */

import { setTimeout as delay } from 'node:timers/promises';
import { failure, type Problem, type Result, success } from '../core/base/result.ts';
import type { Cib } from '../core/cib/model.ts';
import { currentFile, rejectedFile } from '../core/cib/store/file-layout.ts';
import { fileBytesMax } from '../core/cib/store/parts.ts';
import {
  activeDigest,
  activeVersion,
  type Candidate,
  type Committed,
  type StoreState,
} from '../core/cib/store/state.ts';
import { versionText } from '../core/cib/store/version.ts';
import { decodeVersionFile, hasEntry, type TemporaryChange } from '../core/cib/store/version-file.ts';
import { type ConfigurationStore, nodeSha256, openConfigurationStore } from '../io/files/configuration-store.ts';
import type { PlainFiles } from '../ports/plain-files.ts';
import type { PairState } from '../ports/planner.ts';
import { AbandonedChanges } from './abandoned-changes.ts';
import { committedText, readDocument } from './configuration-file.ts';
import { IgnoredChanges } from './ignored-changes.ts';
import { OpenChanges } from './open-changes.ts';
import { PeerStore } from './peer-store.ts';
import { RollbackTimer } from './rollback-timer.ts';
import { readPlacedFile } from './submitted-document.ts';

export interface ConfigurationHooks {
  /** Is called with each configuration that becomes active. */
  readonly changed: (cib: Cib) => void;
  readonly problem: (problem: Problem) => void;
  /** Is called with the log line for each commit that was requested on this node and has succeeded. */
  readonly committed?: (line: Problem) => void;
  /** Returns whether the peer has left or has been fenced. Without this hook, no temporary change is reverted. */
  readonly isPeerGone?: (store: StoreState) => Promise<boolean>;
  /** Sends a message to the peer's store. */
  readonly send: (body: Uint8Array) => void;
}

export interface NodeNames {
  readonly node: string;
  /** The peer's name, if it is known. */
  readonly peer?: string;
}

/**
 * Stores both node names for tools that commit while the cluster is stopped. The names decide which version numbers
 * each node uses.
 */
const namesFile = 'nodes.json';

const pollMs = 5;

/** The store's problems about a foreign file. They are not reported if the import succeeds. */
const foreignFileCodes: ReadonlySet<string> = new Set(['configuration-foreign', 'configuration-file-changed']);

/** The store's problems whose messages need the names of the nodes. */
const peerProblemCodes: ReadonlySet<string> = new Set([
  'configuration-committed-here',
  'configuration-committed-at-peer',
  'configuration-peer-refuses',
  'configuration-unwritten',
]);

export class ConfigurationManager {
  readonly #files: PlainFiles;
  readonly #hooks: ConfigurationHooks;
  #store: ConfigurationStore | undefined;
  #peer: PeerStore | undefined;
  #rollbackTimer: RollbackTimer | undefined;
  #abandonedChanges: AbandonedChanges | undefined;
  #ignoredChanges: IgnoredChanges | undefined;
  readonly #openChanges = new OpenChanges();
  /** Sends the store a `tick` at the time for which it has asked, because the store has no timers of its own. */
  #timer: NodeJS.Timeout | undefined;
  #names: NodeNames | undefined;

  constructor(files: PlainFiles, hooks: ConfigurationHooks) {
    this.#files = withForeignFileBackup(files);
    this.#hooks = hooks;
  }

  /** The store. Undefined until it has been opened, or if the directory cannot be used. */
  get store(): ConfigurationStore | undefined {
    return this.#store;
  }

  /** The time until an unconfirmed commit is rolled back. */
  get confirmationLeftMs(): number {
    return this.#rollbackTimer?.leftMs ?? 0;
  }

  async open(names: NodeNames): Promise<void> {
    const { node, peer } = await this.#resolveNames(names);
    this.#names = peer === undefined ? { node } : { node, peer };
    // The node whose name sorts first `leads`: it creates all versions while both are connected. Apart, one uses even
    // numbers and the other odd ones (`parity`), so that their versions cannot collide.
    const leads = peer === undefined || node < peer;
    // Problems found while opening are held back, because a successful import makes some of them obsolete.
    const found: Problem[] = [];
    let isOpening = true;
    const opened = await openConfigurationStore(
      this.#files,
      { node, parity: leads ? 0 : 1 },
      {
        nowUs,
        send: (message) => this.#peer?.send(message),
        onChanged: ({ document }) => {
          if (this.#store !== undefined) this.#openChanges.noteVersion(this.#store.state);
          this.#activate(document);
          this.#rollbackTimer?.update();
          this.#abandonedChanges?.update();
        },
        onProblem: (problem) =>
          isOpening ? void found.push(problem) : this.#hooks.problem(this.#withNodeNames(problem)),
        wakeUpAt: (dueUs) => this.#wakeUpAt(dueUs),
      },
    );
    if (!opened.ok) return this.#hooks.problem(opened.problem);
    this.#store = opened.value;
    this.#openChanges.noteVersion(opened.value.state);
    this.#peer = new PeerStore(opened.value, leads, this.#hooks.send);
    this.#rollbackTimer = new RollbackTimer({
      store: opened.value,
      commit: (candidate) => this.commit(candidate),
      problem: this.#hooks.problem,
      leads,
      now: () => new Date().toISOString(),
    });
    // `condition` is what the store found on disk: valid versions (`loaded`), nothing (`empty`), only a foreign file,
    // or only damaged files (`unreadable`).
    const { condition, current, rejected } = opened.value.state;
    if (current !== undefined) await this.#activateOrFallBack(current.document);
    // This may report an alarm, which must follow the configuration: the daemon starts with the first message.
    this.#rollbackTimer.update();
    this.#watchTemporaryChanges(opened.value);
    // A file that the store wrote and that fails its checksum is not imported, because corruption cannot be told from a
    // manual edit. `hasEntry` recognizes such a file by the comment with version data that the store appends.
    const isForeignFile = rejected !== undefined && (condition === 'foreign' || !hasEntry(rejected));
    const isImported = isForeignFile && (await this.#importFile(rejected));
    isOpening = false;
    for (const problem of found) if (!isImported || !foreignFileCodes.has(problem.code)) this.#hooks.problem(problem);
    if (condition === 'empty') this.#hooks.problem({ code: 'crm-configuration-missing', fields: {} });
  }

  #watchTemporaryChanges(store: ConfigurationStore): void {
    const { isPeerGone, problem, send } = this.#hooks;
    if (isPeerGone === undefined) return;
    const open = (): readonly TemporaryChange[] => this.temporaryChanges;
    const added = ({ node }: TemporaryChange): void => {
      const active = activeVersion(store.state);
      if (active !== undefined) this.#activate(active.document);
      problem({ code: 'temporary-change-ignored', fields: { node } });
    };
    this.#ignoredChanges = new IgnoredChanges({ store, open, send, added });
    this.#abandonedChanges = new AbandonedChanges({
      store,
      open,
      ignored: this.#ignoredChanges,
      commit: (candidate) => this.commit(candidate),
      isPeerGone: () => isPeerGone(store.state),
      problem,
    });
    this.#abandonedChanges.update();
  }

  get temporaryChanges(): readonly TemporaryChange[] {
    return this.#store === undefined ? [] : this.#openChanges.list(this.#store.state);
  }

  /** Returns the active version, given as `stored`, as the cluster uses it. */
  inUse(stored: Cib): Cib {
    return this.#ignoredChanges?.apply(stored) ?? stored;
  }

  renewTemporaryChange(id: string): void {
    this.#abandonedChanges?.renew(id);
  }

  /** Saves the names if the peer's is known. Otherwise it returns the saved ones, if there are any. */
  async #resolveNames(names: NodeNames): Promise<NodeNames> {
    const read = await this.#files.read(namesFile, 1000);
    const written = read.ok && read.value !== undefined ? new TextDecoder().decode(read.value) : '';
    if (names.peer === undefined) return parseNames(written) ?? names;
    const text = `${JSON.stringify(names)}\n`;
    if (text !== written) await this.#files.replace(namesFile, new TextEncoder().encode(text));
    return names;
  }

  /** Reads `cib.xml` again, and imports it if it is not a stored version. */
  async reload(): Promise<void> {
    const read = await this.#files.read(currentFile, fileBytesMax);
    if (!read.ok) return this.#hooks.problem(read.problem);
    const { current } = this.#store?.state ?? {};
    if (read.value === undefined) {
      if (current === undefined) this.#hooks.problem({ code: 'crm-configuration-missing', fields: {} });
      return;
    }
    const file = decodeVersionFile(read.value, nodeSha256);
    if (file !== undefined && file.entry.digest === current?.entry.digest) return;
    if (file !== undefined && this.#store?.versions().some(({ entry }) => entry.digest === file.entry.digest)) {
      // The file may be old because a full disk prevented writing the current version. That is no reason to roll back.
      const fields = { found: versionText(file.entry.version), used: versionText(current?.entry.version) };
      return this.#hooks.problem({ code: 'configuration-file-older', fields });
    }
    await this.#importFile(file?.document ?? read.value);
  }

  /** Passes on the daemon's view of the peer. */
  setPeerStatus(status: PairState): void {
    this.#peer?.setPeerStatus(status);
  }

  fromPeer(body: Uint8Array): void {
    this.#peer?.receive(body);
    if (this.#store?.state.peer.isMember) void this.#ignoredChanges?.receive(body);
  }

  /**
   * Commits a new version. It is refused if the peer is up and would reject it because of a weak key: the nodes would
   * then have different configurations, and start nothing. A commit that confirms or rolls back an earlier `commit
   * --confirm` (`resolvesUnconfirmed`) is always allowed.
   */
  async commit(candidate: Candidate): Promise<Result<Committed>> {
    const isRefused = candidate.resolvesUnconfirmed !== true && this.#peer?.absence === 'weak-key';
    return isRefused ? failure('configuration-weak-key') : this.#commit(candidate);
  }

  async #commit(candidate: Candidate): Promise<Result<Committed>> {
    const store = this.#store;
    if (store === undefined) return failure('configuration-unreadable');
    await new Promise<void>((resolve) =>
      this.#peer === undefined ? resolve() : this.#peer.whenHandshakeEnds(resolve),
    );
    const committed = await store.commit(candidate);
    if (committed.ok) {
      this.#openChanges.noteCommit(store.state, candidate, committed.value);
      this.#abandonedChanges?.update();
      const fields = { version: versionText(committed.value.version), who: candidate.who, tool: candidate.tool };
      this.#hooks.committed?.({ code: 'configuration-committed', fields });
    }
    const notice = committed.ok ? committed.value.notice : undefined;
    if (!committed.ok || notice === undefined) return committed;
    // The store knows only that it committed without its peer. Replace `alone` by the actual reason (`absence`): the
    // peer is no member, the key is weak, or the peer's planner does not reply.
    const absence = notice.fields['why'] === 'alone' ? { why: this.#peer?.absence ?? 'alone' } : {};
    const fields = { ...notice.fields, ...absence };
    return success({ ...committed.value, notice: this.#withNodeNames({ ...notice, fields }) });
  }

  /** Adds the node names to a problem, because the store does not know the peer's name. */
  #withNodeNames({ code, fields }: Problem): Problem {
    return { code, fields: peerProblemCodes.has(code) ? { ...this.#names, ...fields } : fields };
  }

  /** Waits until the store has finished writing, so that no repair is left undone, and stops the timers. */
  async close(): Promise<void> {
    while (this.#store?.state.job !== undefined) await delay(pollMs);
    clearTimeout(this.#timer);
    this.#rollbackTimer?.close();
    this.#abandonedChanges?.close();
  }

  async #importFile(bytes: Uint8Array): Promise<boolean> {
    const store = this.#store;
    const read = readPlacedFile(bytes, store && activeVersion(store.state)?.document);
    if (store === undefined || !read.ok) {
      if (!read.ok) this.#hooks.problem(read.problem);
      return false;
    }
    const committed = await this.#commit({
      document: committedText(read.value),
      parent: activeDigest(store.state),
      who: 'root',
      when: '',
      tool: currentFile,
      // `adopts` allows replacing a foreign file. With `keepsVersion`, a first version keeps the file's own number, so
      // that both nodes make the same version from the same file.
      adopts: true,
      keepsVersion: true,
    });
    if (committed.ok) return true;
    this.#hooks.problem(committed.problem);
    if (committed.problem.code === 'configuration-masked-secret') return false;
    // If there is no other configuration, the file is used even though it could not be stored, for example on a full
    // disk.
    if (activeVersion(store.state) === undefined) this.#hooks.changed(read.value);
    return false;
  }

  #activate(document: Uint8Array): boolean {
    const read = readDocument(document);
    if (read.ok) this.#hooks.changed(this.inUse(read.value));
    else this.#hooks.problem(read.problem);
    return read.ok;
  }

  /** Activates `document`, or if that is invalid, the latest valid earlier version. */
  async #activateOrFallBack(document: Uint8Array): Promise<void> {
    const store = this.#store;
    if (this.#activate(document) || store === undefined) return;
    for (const { entry, place } of store.versions()) {
      // This skips the current version, and `lost` ones, which the peer's version replaced after a partition.
      if (place !== 'earlier') continue;
      const file = await store.read(entry.digest);
      const read = file.ok ? readDocument(file.value.document) : file;
      if (!read.ok) continue;
      this.#hooks.changed(read.value);
      return this.#hooks.problem({ code: 'configuration-earlier-used', fields: { used: versionText(entry.version) } });
    }
  }

  #wakeUpAt(dueUs: number): void {
    clearTimeout(this.#timer);
    if (!Number.isFinite(dueUs)) return;
    const waitMs = Math.max(1, Math.ceil((dueUs - nowUs()) / 1000));
    this.#timer = setTimeout(() => this.#store?.handle({ type: 'tick' }), waitMs);
    this.#timer.unref();
  }
}

export function parseNames(text: string): NodeNames | undefined {
  const match = /^\{"node":"([^"\\]{1,255})","peer":"([^"\\]{1,255})"\}\n$/.exec(text);
  return match === null ? undefined : { node: match[1]!, peer: match[2]! };
}

const nowUs = (): number => Math.round(performance.now() * 1000);

/** Wraps `files` so that a `cib.xml` that the store did not write is saved under another name before it is replaced. */
function withForeignFileBackup(files: PlainFiles): PlainFiles {
  return {
    ...files,
    async replace(name, bytes) {
      if (name !== currentFile) return files.replace(name, bytes);
      const found = await files.read(name, fileBytesMax);
      const foreign = found.ok ? found.value : undefined;
      if (foreign !== undefined && decodeVersionFile(foreign, nodeSha256) === undefined) {
        const kept = await files.replace(rejectedFile, foreign);
        if (!kept.ok) return kept;
      }
      return files.replace(name, bytes);
    },
  };
}
