/**
 * Tracks which node has each resource since when, and the periods in which both have it. It is pure, and the chaos
 * watcher feeds it with the kernel's reports.
 *
 * A node has a resource for as long as its kernel has the address or the process. A suspended process or machine still
 * counts. Only a power loss ends everything on a node.
 */
export interface OwnershipPeriod {
  readonly resource: string;
  readonly node: string;
  readonly fromUs: number;
  /** The end of the period. It is absent while the period lasts. */
  readonly toUs?: number;
}

export interface OverlapPeriod {
  readonly resource: string;
  readonly nodes: readonly string[];
  readonly fromUs: number;
  readonly toUs: number;
  /** The part of the overlap in which no owner was suspended, according to the watcher's polls. */
  readonly awakeMs: number;
}

type Open = { fromUs: number; nodes: string[]; awakeUs: number };

/** The limit on stored periods. It exceeds what a round can have, and the oldest are dropped. */
const spellsMax = 50_000;

export class Ownerships {
  private readonly held = new Map<string, Map<string, { fromUs: number; count: number }>>();
  private readonly open = new Map<string, Open>();
  private readonly spells: OwnershipPeriod[] = [];
  private readonly overlaps: OverlapPeriod[] = [];

  /** Adds one instance (an address on a device, or a process) on a node. */
  begin(resource: string, node: string, atUs: number): void {
    const holders = this.holders(resource);
    const known = holders.get(node);
    if (known !== undefined) {
      known.count += 1;
      return;
    }
    holders.set(node, { fromUs: atUs, count: 1 });
    if (holders.size < 2) return;
    const open = this.open.get(resource);
    if (open === undefined) this.open.set(resource, { fromUs: atUs, nodes: [...holders.keys()].sort(), awakeUs: 0 });
    else open.nodes = [...new Set([...open.nodes, node])].sort();
  }

  end(resource: string, node: string, atUs: number): void {
    const holders = this.holders(resource);
    const known = holders.get(node);
    if (known === undefined) return;
    known.count -= 1;
    if (known.count > 0) return;
    holders.delete(node);
    this.spells.push({ resource, node, fromUs: known.fromUs, toUs: atUs });
    if (this.spells.length > spellsMax) this.spells.shift();
    if (holders.size < 2) this.close(resource, atUs);
  }

  /** Ends everything on a node that has lost power. */
  endAll(node: string, atUs: number): void {
    for (const [resource, holders] of this.held) {
      const known = holders.get(node);
      if (known === undefined) continue;
      known.count = 1;
      this.end(resource, node, atUs);
    }
  }

  /** Returns the current overlaps. A poll that finds no owner suspended reports that with `addAwake`. */
  openOverlaps(): readonly { readonly resource: string; readonly nodes: readonly string[] }[] {
    return [...this.open.keys()].map((resource) => ({ resource, nodes: [...this.holders(resource).keys()] }));
  }

  addAwake(resource: string, durationUs: number): void {
    const open = this.open.get(resource);
    if (open !== undefined) open.awakeUs += durationUs;
  }

  nodesOf(resource: string): string[] {
    return [...this.holders(resource).keys()].sort();
  }

  /** Returns the ended periods, and then the current ones. */
  holdingSpells(): OwnershipPeriod[] {
    const lasting = [...this.held].flatMap(([resource, holders]) =>
      [...holders].map(([node, { fromUs }]) => ({ resource, node, fromUs })),
    );
    return [...this.spells, ...lasting];
  }

  overlapSpells(nowUs: number): OverlapPeriod[] {
    const lasting = [...this.open].map(([resource, open]) => overlapOf(resource, open, nowUs));
    return [...this.overlaps, ...lasting];
  }

  private close(resource: string, atUs: number): void {
    const open = this.open.get(resource);
    if (open === undefined) return;
    this.open.delete(resource);
    this.overlaps.push(overlapOf(resource, open, atUs));
    if (this.overlaps.length > spellsMax) this.overlaps.shift();
  }

  private holders(resource: string): Map<string, { fromUs: number; count: number }> {
    let holders = this.held.get(resource);
    if (holders === undefined) {
      holders = new Map();
      this.held.set(resource, holders);
    }
    return holders;
  }
}

function overlapOf(resource: string, open: Open, toUs: number): OverlapPeriod {
  const awakeMs = Math.min(open.awakeUs, toUs - open.fromUs) / 1000;
  return { resource, nodes: open.nodes, fromUs: open.fromUs, toUs, awakeMs };
}
