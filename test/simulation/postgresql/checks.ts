/** Judges a run by the WAL on the disks and the answers that the client has received. It uses no rule of the product. */
import type { SimulatedNode } from './node.ts';
import { contains, type WalRecord } from './server.ts';
import type { World } from './world.ts';

type Check = 'lost write' | 'false claim' | 'one writer' | 'strict' | 'recovery' | 'stability' | 'no exception';

export class Violation extends Error {
  readonly check: Check;

  constructor(check: Check, text: string) {
    super(text);
    this.check = check;
  }
}

export class Checks {
  readonly #world: World;
  #isForced = false;
  /** The last acknowledged write. A copy that has it also has all earlier ones. */
  last: WalRecord | undefined;
  writes = 0;
  violation: Violation | undefined;
  /** The nodes whose data an administrator has replaced since the pair was last redundant. */
  readonly replaced = new Set<SimulatedNode>();

  constructor(world: World) {
    this.#world = world;
  }

  /** The primary, if its commits wait for a replica that can take over, and both nodes report that. */
  get redundantPrimary(): SimulatedNode | undefined {
    return this.#world.nodes.find(
      (node) =>
        node.server.state === 'primary' &&
        node.server.commitsWait &&
        node.peer.score === '100' &&
        node.score === '1000' &&
        node.peer.server.isStreaming &&
        [node, node.peer].every(({ report }) => report.state === 'synchronous'),
    );
  }

  promoted(node: SimulatedNode): void {
    this.#requireComplete(node, 'lost write', 'is promoted');
  }

  demoted({ name, server }: SimulatedNode): void {
    if (server.state === 'primary') this.#violate('one writer', `${name} is writable after its demotion.`);
  }

  acknowledged(node: SimulatedNode, write: WalRecord): void {
    const { name, server, peer } = node;
    if (peer.server.state === 'primary' && (!peer.server.commitsWait || peer.markers.has('promoted')))
      this.#violate('one writer', `${name} acknowledges a write while ${peer.name} serves too.`);
    this.#requireComplete(node, 'lost write', 'acknowledges a write');
    // The guarantee excludes the writes between an ALTER SYSTEM and its repair.
    if (server.isOverridden && !server.commitsWait) return;
    if (node.isStrict && server.setting === 'free' && node.markers.has('promoted'))
      this.#violate('strict', `${name} acknowledges a write without its replica.`);
    this.last = write;
    this.writes += 1;
    this.checkClaims();
  }

  /** Finds a state from which a crash would lose a write, without waiting for that crash. */
  checkClaims(): void {
    for (const node of this.#world.nodes) {
      if (this.#isForced || this.replaced.has(node) || contains(node.server.data, this.last)) continue;
      const { markers, daemon, facts, durableRecord: record, peer } = node;
      if (markers.get('grant')?.startsWith(`${daemon.generation}.${facts.heldAtVersion}.`))
        this.#requireComplete(node, 'false claim', 'holds a grant');
      if (record?.standing === 'alone') this.#requireComplete(node, 'false claim', 'has the record alone');
      if (record?.standing === 'replica' && record.period !== undefined && record.period === peer.durableRecord?.period)
        this.#requireComplete(node, 'false claim', "has its peer's period");
    }
  }

  /** A forced promotion gives up the earlier writes. Returns the function to call if the command is refused. */
  acceptLoss(): () => void {
    const [last, wasForced] = [this.last, this.#isForced];
    this.last = undefined;
    this.#isForced = true;
    return () => {
      this.last ??= last;
      this.#isForced = wasForced;
    };
  }

  async within(seconds: number, what: string, isMet: () => boolean): Promise<void> {
    if (!(await this.#world.until(seconds, isMet)))
      throw new Violation('recovery', `Not within ${seconds} s: ${what}.`);
  }

  async throughout(seconds: number, what: string, holds: () => boolean): Promise<void> {
    if (await this.#world.until(seconds, () => !holds()))
      throw new Violation('stability', `Not for ${seconds} s: ${what}.`);
  }

  /** Waits until the pair has been redundant for a few seconds and has acknowledged writes. Returns the primary. */
  async recovers(seconds: number): Promise<SimulatedNode> {
    const endMs = this.#world.time.nowMs + 1000 * seconds;
    for (let steadySeconds = 0; steadySeconds < 4;) {
      const { writes } = this;
      await this.#world.pass(1);
      steadySeconds = this.redundantPrimary !== undefined && this.writes > writes ? steadySeconds + 1 : 0;
      if (steadySeconds === 0 && this.#world.time.nowMs > endMs)
        throw new Violation('recovery', `The pair is not redundant after ${seconds} s.`);
    }
    this.replaced.clear();
    this.#isForced = false;
    return this.redundantPrimary!;
  }

  #requireComplete({ name, server }: SimulatedNode, check: Check, event: string): void {
    if (contains(server.data, this.last)) return;
    const { position, timeline } = this.last!;
    this.#violate(check, `${name} ${event}, but lacks the acknowledged record ${position} of timeline ${timeline}.`);
  }

  /** It does not throw, because the caller may be the manager. */
  #violate(check: Check, text: string): void {
    this.violation ??= new Violation(check, text);
  }
}
