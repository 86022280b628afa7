/**
 * Takes abandoned temporary changes out of the configuration in use while their revert cannot be committed, as on full
 * disks. Nodes with different configurations start nothing, so a planner with a peer asks that peer to do it first.
 */
import type { Cib } from '../core/cib/model.ts';
import { type CibChange, revertChanges } from '../core/cib/revert/revert-changes.ts';
import { activeVersion } from '../core/cib/store/state.ts';
import type { TemporaryChange } from '../core/cib/store/version-file.ts';
import { messageOf, textOf } from '../core/transport/codec/message.ts';
import { decodeNetstring, encodeNetstringBody } from '../core/transport/codec/netstring.ts';
import type { ConfigurationStore } from '../io/files/configuration-store.ts';
import { loadChange } from './rollback-document.ts';

/** Both messages list changes in the field `ids`. Release 1.0.0 does not reply. */
const requestType = 'pbignore';
const replyType = 'pbignored';

export interface IgnoredChangesOptions {
  readonly store: Pick<ConfigurationStore, 'state' | 'read'>;
  readonly open: () => readonly TemporaryChange[];
  readonly send: (body: Uint8Array) => void;
  readonly added: (change: TemporaryChange) => void;
}

export class IgnoredChanges {
  readonly #options: IgnoredChangesOptions;
  readonly #changes = new Map<string, CibChange>();

  constructor(options: IgnoredChangesOptions) {
    this.#options = options;
  }

  has(id: string): boolean {
    return this.#changes.has(id);
  }

  /** Returns the active version, given as `cib`, without the ignored changes. */
  apply(cib: Cib): Cib {
    const open = this.#options.open();
    for (const id of this.#changes.keys()) if (!open.some((change) => change.id === id)) this.#changes.delete(id);
    return open.reduceRight((current, { id, kept = [] }) => {
      const change = this.#changes.get(id);
      const reverted = change && revertChanges(current, [{ ...change, kept }]);
      return reverted?.ok ? reverted.value : current;
    }, cib);
  }

  async add(ids: readonly string[]): Promise<void> {
    const { store, open, added } = this.#options;
    const active = activeVersion(store.state);
    if (active === undefined) return;
    for (const change of open().filter(({ id }) => ids.includes(id) && !this.has(id))) {
      const loaded = await loadChange(store, active, change);
      if (!loaded.ok || this.has(change.id)) continue;
      this.#changes.set(change.id, loaded.value);
      added(change);
    }
  }

  /** The caller repeats this, because a message may be lost, or the peer's planner may restart. */
  askPeer(ids: readonly string[]): void {
    this.#send(requestType, ids);
  }

  async receive(body: Uint8Array): Promise<void> {
    if (this.#options.open().length === 0) return;
    const decoded = decodeNetstring(body, body.length);
    const type = decoded.ok ? textOf(decoded.value, 't') : undefined;
    if (!decoded.ok || (type !== requestType && type !== replyType)) return;
    await this.add((textOf(decoded.value, 'ids') ?? '').split(' '));
    if (type === requestType) this.#send(replyType, [...this.#changes.keys()]);
  }

  #send(type: string, ids: readonly string[]): void {
    this.#options.send(encodeNetstringBody(messageOf(type, { ids: ids.join(' ') })));
  }
}
