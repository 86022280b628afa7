/**
 * The invariant checker of the configuration store's simulation.
 *
 * It judges two stores from outside: by their answers, by the files on their disks, and by what a power failure would
 * leave of those files. It knows the format of a version file, but nothing of the store's logic.
 */

import type { Result } from '../../../src/core/base/result.ts';
import { currentFile, isLostFile } from '../../../src/core/cib/store/file-layout.ts';
import type { Loaded } from '../../../src/core/cib/store/load.ts';
import type { Committed, StoreEffect } from '../../../src/core/cib/store/state.ts';
import { compareVersions, type Version, versionText } from '../../../src/core/cib/store/version.ts';
import type { PrecedenceFacts, VersionEntry } from '../../../src/core/cib/store/version-file.ts';
import { nodeSha256 } from '../../../src/io/files/configuration-store.ts';
import type { StoreNode, StoreWorld } from './node.ts';

export interface Violation {
  readonly rule: string;
  readonly text: string;
}

/** A version whose commit was answered with success. */
interface Confirmed {
  readonly digest: string;
  readonly version: Version;
  readonly token: string;
  readonly nodes: readonly StoreNode[];
}

interface Asked {
  readonly node: StoreNode;
  readonly token: string;
  readonly parent: string;
  readonly precedence: PrecedenceFacts;
  /** How often the node had met its peer by then, or undefined if the peer was a member. */
  readonly aloneAfter: number | undefined;
  readonly incarnation: number;
}

/** The number of newer versions after which an old one may have left the ring of 64. */
const newerThatPushOut = 60;

export class StoreChecker {
  readonly objections: Violation[] = [];
  readonly #world: StoreWorld;
  readonly #asked = new Map<number, Asked>();
  readonly #confirmed: Confirmed[] = [];
  readonly #refused = new Set<string>();
  readonly #digests = new Map<string, string>();
  readonly #highest = new Map<StoreNode, Version>();
  /** The node that should win the settlement that a node has begun. */
  readonly #judged = new Map<StoreNode, StoreNode | undefined>();
  /** The write jobs of the settlements that have been judged. After a failed one, the next is judged afresh. */
  readonly #judgedJobs = new WeakSet<object>();
  /** The digest of each node's last current version. */
  readonly #current = new Map<StoreNode, string>();
  /** The names of the files that the disk has corrupted, and the digests of the versions in them. */
  readonly #rotted = new Map<StoreNode, Set<string>>();
  #ids = 0;

  constructor(world: StoreWorld) {
    this.#world = world;
  }

  object(rule: string, text: string): void {
    this.objections.push({ rule, text: `${(this.#world.nowUs / 1e6).toFixed(6)} ${text}` });
  }

  /** Records a commit request. Only its document contains the token. */
  asks(node: StoreNode, token: string, parent: string): number {
    this.#ids += 1;
    this.#asked.set(this.#ids, {
      node,
      token,
      parent,
      precedence: node.precedence,
      aloneAfter: aloneAfter(node),
      incarnation: node.incarnation,
    });
    return this.#ids;
  }

  isConfirmed(token: string): boolean {
    return this.#confirmed.some((each) => each.token === token);
  }

  get answered(): number {
    return this.#confirmed.length;
  }

  /** Records a corrupted file. Its version may be lost once it is no longer current. */
  rotted(node: StoreNode, name: string, digest: string): void {
    this.#rotted.set(node, (this.#rotted.get(node) ?? new Set()).add(name).add(digest));
  }

  died(node: StoreNode): void {
    this.#judged.delete(node);
    for (const [id, asked] of this.#asked)
      if (asked.node === node && asked.incarnation === node.incarnation) this.#asked.delete(id);
  }

  started(node: StoreNode, loaded: Loaded): void {
    const highest = this.#highest.get(node);
    const { current, condition } = loaded;
    if (highest !== undefined && current === undefined)
      return this.object('never empty', `${node.name} had ${versionText(highest)} and starts ${condition}`);
    if (current === undefined) return;
    this.#isCurrent(node, current.entry, current.document);
    this.#everythingReadable(node);
  }

  effect(node: StoreNode, effect: StoreEffect): void {
    if (effect.type === 'changed') {
      const entry = node.state!.current!.entry;
      this.#follows(node, entry);
      this.#isCurrent(node, entry, effect.document);
      this.#isSure(node, effect.digest, 'current');
      if (entry.settled !== undefined) this.#settled(node, entry);
    } else if (effect.type === 'unwritten') this.#isSure(this.#world.peerOf(node), effect.digest, 'active on its peer');
    else if (effect.type === 'answer') this.#answered(effect.id, effect.result);
    else if (effect.type === 'report') this.#world.count(`report ${effect.problem.code}`);
  }

  /** Runs the final checks, after all faults have ended and the nodes have had time to converge. */
  ended(): void {
    const [first, second] = this.#world.nodes;
    for (const node of [first, second]) {
      const { state } = node;
      if (state === undefined) return this.object('comes to rest', `${node.name} does not run`);
      if ((state.job ?? state.unacknowledged ?? state.unwritten) !== undefined || state.waiting.length > 0)
        this.object('comes to rest', `${node.name} still has work`);
      if (state.current !== undefined) this.#everythingReadable(node);
      this.#plainFile(node);
    }
    for (const { node, token } of this.#asked.values())
      this.object('comes to rest', `${token} on ${node.name} was never answered`);
    const digests = [first, second].map(({ state }) => state?.current?.entry.digest);
    if (digests[0] !== digests[1]) this.object('comes to rest', `the nodes still differ: ${digests.join(' ')}`);
  }

  #answered(id: number, result: Result<Committed>): void {
    const asked = this.#asked.get(id);
    if (asked === undefined) return this.object('one answer', `answer ${id} was not asked for`);
    this.#asked.delete(id);
    const { node, token } = asked;
    if (!result.ok) {
      const { code } = result.problem;
      this.#world.count(`answer ${code}`);
      if (code !== 'configuration-outcome-unknown' && code !== 'configuration-superseded') this.#refused.add(token);
      return;
    }
    const { where, digest, version } = result.value;
    this.#world.count(
      { both: 'committed on both', here: 'committed here only', peer: 'committed on the peer only' }[where],
    );
    const nodes = where === 'both' ? this.#world.nodes : [where === 'here' ? node : this.#world.peerOf(node)];
    this.#confirmed.push({ digest, version, token, nodes });
    for (const each of nodes) this.#isSure(each, digest, `answered (${where})`);
    const entry = node.versions('sure').get(digest)?.entry;
    if (entry !== undefined) this.#isAsAsked(entry, asked);
  }

  /** Checks that a version has the requested parent, and the precedence facts of a node that committed alone. */
  #isAsAsked(entry: VersionEntry, { node, parent, precedence, aloneAfter: before }: Asked): void {
    if (entry.parent !== parent) this.object('based on the current one', `${versionText(entry.version)} is not`);
    // A fact may have changed while the write was in progress.
    const quorum = precedence.quorum && node.precedence.quorum;
    const fenced = precedence.fenced && node.precedence.fenced;
    const isAlone = before !== undefined && before === aloneAfter(node);
    if (isAlone && (entry.alone === undefined || entry.alone.quorum < quorum || entry.alone.fenced < fenced))
      this.object('S13 facts', `${versionText(entry.version)} does not say what spoke for ${node.name}`);
  }

  /** S12 (durable commits): the version would survive a power failure now. */
  #isSure(node: StoreNode, digest: string, what: string): void {
    if (!node.versions('sure').has(digest) && this.#rotted.get(node)?.has(digest) !== true)
      this.object('S12 durable', `${digest.slice(0, 8)} is ${what} and not sure on the disk of ${node.name}`);
  }

  /** S11 (versions grow). Also checks that a refused commit does not reappear. */
  #isCurrent(node: StoreNode, { version, digest }: VersionEntry, document: Uint8Array): void {
    const text = versionText(version);
    const known = this.#digests.get(text);
    if (known !== undefined && known !== digest) this.object('S11 one digest', `${text} is two configurations`);
    this.#digests.set(text, digest);
    const highest = this.#highest.get(node);
    if (highest !== undefined && compareVersions(version, highest) < 0)
      this.object('S11 only grows', `${node.name} goes back from ${versionText(highest)} to ${text}`);
    this.#highest.set(node, version);
    if (nodeSha256(document) !== digest) this.object('S14 whole', `${text} on ${node.name} is not what it was`);
    this.#current.set(node, digest);
    const token = tokenIn(document);
    if (this.#refused.has(token)) this.object('refused stays refused', `${token} is current on ${node.name}`);
    this.#plainFile(node);
  }

  /**
   * S13 (no silent merge): the previous current version is an ancestor of the new one, by its entry or by the peer's
   * files.
   */
  #follows(node: StoreNode, { parent, settled }: VersionEntry): void {
    const before = this.#current.get(node);
    if (before === undefined || before === parent || before === settled?.winner || before === settled?.lost) return;
    if (this.#rotted.size === 0 && !knownTo(this.#world.peerOf(node).versions()).has(before))
      this.object('S13 in silence', `${before.slice(0, 8)} is overwritten on ${node.name}`);
  }

  /**
   * S12 (durable commits): no confirmed version is lost, and each stored one has the committed content.
   */
  #everythingReadable(node: StoreNode): void {
    const versions = node.versions();
    const newest = [...versions.values()].map(({ entry }) => entry.version);
    for (const { digest, version, token, nodes } of this.#confirmed) {
      if (!nodes.includes(node) || this.#rotted.get(node)?.has(digest) === true) continue;
      const file = versions.get(digest);
      if (file === undefined) {
        const newer = newest.filter((each) => compareVersions(each, version) > 0).length;
        if (newer < newerThatPushOut)
          this.object('S12 lost', `${versionText(version)} (${token}) is gone from ${node.name}`);
      } else if (tokenIn(file.document) !== token && token !== '')
        this.object('S12 content', `${versionText(version)} on ${node.name} has another content than ${token}`);
    }
  }

  /** Checks that cib.xml is a complete document, unless the disk has corrupted it. */
  #plainFile(node: StoreNode): void {
    const bytes = node.file(currentFile);
    const text = bytes === undefined ? undefined : new TextDecoder().decode(bytes);
    if (
      text !== undefined &&
      !/^<cib [^>]*>[\s\S]*<\/cib>\n/.test(text) &&
      this.#rotted.get(node)?.has(currentFile) !== true
    )
      this.object('S14 whole', `cib.xml on ${node.name} is no whole document`);
  }

  /**
   * S13 (no silent merge): the right side won, the new version is above both, and the loser is readable on this node.
   */
  #settled(node: StoreNode, entry: VersionEntry): void {
    const { settled, version } = entry;
    if (settled === undefined) return;
    this.#world.count(`settled: ${settled.reason}`);
    if (compareVersions(version, settled.winnerVersion) <= 0 || compareVersions(version, settled.lostVersion) <= 0)
      this.object('S13 above both', `${versionText(version)} is not above both sides`);
    const lost = [...node.versions('sure').values()].filter(({ entry: { digest } }) => digest === settled.lost);
    const isSpoilt = this.#world.nodes.some((each) => this.#rotted.get(each)?.has(settled.lost) === true);
    if (lost.length === 0 && !isSpoilt) this.object('S13 archived', `what lost cannot be read on ${node.name}`);
    if (entry.node === node.name) this.#rightSideWon(node, settled.winner, settled.lost);
  }

  /**
   * Computes the expected winner of a settlement independently, from the versions on both disks since the last common
   * one.
   */
  settles(node: StoreNode): void {
    const job = node.state!.job!;
    if (this.#judgedJobs.has(job)) return;
    this.#judgedJobs.add(job);
    this.#judged.delete(node);
    // The facts in a corrupted file cannot be read, so there is no expectation.
    if (this.#rotted.size > 0) return;
    const peer = this.#world.peerOf(node);
    // A failed attempt can leave its file behind. It names the winner as its parent, which makes no common history.
    const current = node.state?.current?.entry.version;
    const history = new Map([...node.versions()].filter(([, { entry }]) => !isAfter(entry.version, current)));
    const common = highestCommon(history, peer.versions());
    const strengthOf = (side: StoreNode): readonly number[] => {
      const alone = [...side.versions().values()]
        .filter(({ entry, name }) => !isLostFile(name) && isAfter(entry.version, common))
        .flatMap((file) => (file.entry.alone === undefined ? [] : [file.entry.alone]));
      return strength([...alone, side.state?.precedenceSinceSync ?? { fenced: false, quorum: false, held: 0 }]);
    };
    const [own, other] = [strengthOf(node), strengthOf(peer)];
    const first = own.findIndex((value, index) => value !== other[index]);
    this.#judged.set(node, first < 0 ? undefined : own[first]! > other[first]! ? node : peer);
  }

  #rightSideWon(node: StoreNode, winner: string, lost: string): void {
    const stronger = this.#judged.get(node);
    this.#judged.delete(node);
    if (stronger === undefined) return;
    const isOwnWinner = isIn(stronger.versions(), winner);
    this.#world.count('settlement judged by the second opinion');
    if (!isOwnWinner)
      this.object('S13 right side', `${stronger.name} had more to say for it, and ${lost.slice(0, 8)} lost`);
  }
}

/** Returns the unique token in a simulated document. */
export function tokenIn(document: Uint8Array): string {
  return /token-[a-z0-9-]+/.exec(new TextDecoder().decode(document.subarray(0, 600)))?.[0] ?? '';
}

function aloneAfter({ seesPeer, meetings }: StoreNode): number | undefined {
  return seesPeer ? undefined : meetings;
}

type Files = ReadonlyMap<string, { readonly entry: VersionEntry; readonly name: string }>;

/** Returns the newest version that the files of both nodes mention. */
function highestCommon(mine: Files, theirs: Files): Version | undefined {
  const [here, there] = [knownTo(mine, false), knownTo(theirs, false)];
  return [...mine.values(), ...theirs.values()]
    .map(({ entry }) => entry)
    .filter(({ digest }) => here.has(digest) && there.has(digest))
    .reduce<Version | undefined>((high, { version }) => (isAfter(version, high) ? version : high), undefined);
}

/**
 * Returns the digests in a node's history. The lost files are not part of it, and the losers of settlements only with
 * `withLost`.
 */
function knownTo(versions: Files, withLost = true): ReadonlySet<string> {
  const entries = [...versions.values()].filter(({ name }) => !isLostFile(name)).map(({ entry }) => entry);
  return new Set(
    entries.flatMap(({ digest, parent, settled }) => [digest, parent, (withLost ? settled?.lost : undefined) ?? '']),
  );
}

function isIn(versions: ReadonlyMap<string, unknown>, digest: string): boolean {
  return versions.has(digest);
}

function isAfter(version: Version, common: Version | undefined): boolean {
  return common === undefined || compareVersions(version, common) > 0;
}

function strength(facts: readonly PrecedenceFacts[]): readonly number[] {
  return [
    facts.some(({ fenced }) => fenced) ? 1 : 0,
    facts.some(({ quorum }) => quorum) ? 1 : 0,
    Math.max(0, ...facts.map(({ held }) => held)),
  ];
}
