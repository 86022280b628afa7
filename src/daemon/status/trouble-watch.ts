/**
 * Keeps the troubles of both nodes that the core does not know (own-troubles.ts), and exchanges them with the peer. The
 * status reads them from here.
 */

import { isDeepStrictEqual } from 'node:util';
import type { Problem } from '../../core/base/result.ts';
import { usPerMs } from '../../core/base/types.ts';
import type { Engine } from '../../core/engine.ts';
import type { AgentDirectories } from '../../io/agents/script-lookup.ts';
import type { Log } from '../../ports/log.ts';
import type { Outlook } from '../../ports/outlook.ts';
import type { EarlierFailure } from '../../protocol/status.ts';
import type { Activity } from '../activity.ts';
import type { ContactWatch } from '../contact/contact-watch.ts';
import type { EarlierFailures } from '../failures/earlier-failures.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { findMissingScripts } from './missing-scripts.ts';
import { ownTroubles } from './own-troubles.ts';
import { type NodeTrouble, PeerTroubles } from './peer-troubles.ts';
import { type WitnessTroubles, WitnessWatch, type WitnessWatchParts } from './witness-watch.ts';

export interface TroubleWatchParts extends WitnessWatchParts {
  readonly engine: Engine;
  readonly channel: PeerChannel;
  readonly alarms: () => readonly Problem[];
  readonly crm: { readonly outlook: Outlook | undefined } | undefined;
  readonly contact?: ContactWatch;
  readonly failures?: EarlierFailures;
  readonly activity: Activity;
  readonly places: AgentDirectories;
  readonly nowUs: () => number;
  readonly log: Log;
}

export interface Troubles {
  readonly own: readonly NodeTrouble[];
  readonly peer: readonly NodeTrouble[];
  readonly witness?: WitnessTroubles;
  readonly failures?: readonly EarlierFailure[];
  /** The likely reason why the nodes have not met. */
  readonly contact?: Problem | undefined;
}

const scriptCheckIntervalMs = 10_000;
/** A planner that has just started needs a moment for its first answer. */
const plannerSilenceMs = 4000;

export class TroubleWatch {
  readonly #parts: TroubleWatchParts;
  readonly #peer: PeerTroubles;
  readonly #witness: WitnessWatch;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;
  #missingScripts: ReadonlyMap<string, string> = new Map();
  #noOutlookSinceUs: number | undefined;

  constructor(parts: TroubleWatchParts) {
    this.#parts = parts;
    this.#witness = new WitnessWatch(parts);
    this.#peer = new PeerTroubles({ ...parts, own: () => this.#own() });
  }

  /** Called once the node has booted. */
  begin(): void {
    this.#peer.begin();
    this.#witness.begin();
    this.#parts.contact?.begin();
    void this.#parts.failures?.begin();
    if (this.#parts.crm === undefined) void this.#checkScripts();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#peer.close();
    this.#witness.close();
    this.#parts.contact?.close();
    this.#parts.failures?.close();
  }

  get troubles(): Troubles {
    return {
      own: this.#own(),
      peer: this.#peer.list,
      failures: this.#parts.failures?.list() ?? [],
      witness: this.#witness.troubles(),
      contact: this.#parts.contact?.cause,
    };
  }

  #own(): NodeTrouble[] {
    const { engine, alarms, crm, nowUs } = this.#parts;
    const lacksOutlook = engine.node.options.crm !== undefined && crm?.outlook === undefined;
    this.#noOutlookSinceUs = lacksOutlook ? (this.#noOutlookSinceUs ?? nowUs()) : undefined;
    const isPlannerSilent = nowUs() - (this.#noOutlookSinceUs ?? nowUs()) > plannerSilenceMs * usPerMs;
    // The lease messages already tell the peer whether this node reaches the witness.
    const own = [...alarms(), ...this.#witness.troubles().warnings];
    return ownTroubles({ engine, alarms: own, missingScripts: this.#missingScripts, isPlannerSilent });
  }

  async #checkScripts(): Promise<void> {
    const groups = this.#parts.engine.node.groups.map(({ configuration }) => configuration);
    // A directory that cannot be read leaves the last result in place, and must not end the daemon.
    const missing = await findMissingScripts(groups, this.#parts.places).catch(() => this.#missingScripts);
    if (!isDeepStrictEqual(missing, this.#missingScripts)) this.#parts.activity.noteChange();
    this.#missingScripts = missing;
    if (!this.#isClosed) this.#timer = setTimeout(() => void this.#checkScripts(), scriptCheckIntervalMs).unref();
  }
}
