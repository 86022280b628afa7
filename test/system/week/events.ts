/** The events of a bad week. Each begins with a healthy pair, and ends when the operator has repaired what it broke. */

/** A node by its role when the event begins: the primary has the promoted database and the group. */
export type Role = 'primary' | 'secondary';

export const commits = ['add', 'change', 'remove'] as const;
export type Commit = (typeof commits)[number];
export type Action = Commit | 'standby' | 'move' | 'cleanup' | 'refresh' | 'stop' | 'restart' | 'reboot';

/** Accidents after which the node must be fenced. */
export const losses = ['power-cut', 'hang', 'split'] as const;
export type Loss = (typeof losses)[number];

export const programs = ['daemon', 'agent-host', 'planner'] as const;
export type Program = (typeof programs)[number];
export type ProcessFault = `${'kill' | 'stall'}-${Program}`;
export type Accident = ProcessFault | 'short-hang' | 'short-split' | 'pulled-cable';

export const devices = ['working', 'slow', 'unreachable', 'absent'] as const;
export type Device = (typeof devices)[number];

/** A fault that lasts through the event. None of them alone may cost the service. */
export const handicaps = ['lost-eth0', 'lost-eth1', 'pulled-eth1', 'full-disk', 'no-fragments', 'slow-agents'] as const;
export type Handicap = (typeof handicaps)[number];

export const scopes = ['cluster', 'node', 'unmanaged'] as const;
export type Scope = (typeof scopes)[number];
export type Work = 'stop' | 'restart' | 'reboot' | 'split' | 'stop-by-hand' | ProcessFault;

export type AgentAction = 'start' | 'stop' | 'promote' | 'demote';

/** `cut` separates the witness from the target only. `replace` is `witness remove` and then `witness add`. */
export const witnessFaults = ['restart', 'freeze', 'lose-state', 'cut', 'replace'] as const;
export type WitnessFault = (typeof witnessFaults)[number];

export type Happening =
  | { readonly kind: 'witness'; readonly fault: WitnessFault }
  | { readonly kind: 'action'; readonly action: Action }
  | {
      readonly kind: 'loss';
      readonly loss: Loss;
      readonly device: Device;
      /** A fault on the surviving node while it waits for the device. */
      readonly onSurvivor?: ProcessFault;
    }
  | { readonly kind: 'accident'; readonly accident: Accident; readonly lastsMs: number }
  | {
      /** The monitor of a resource fails, and one action of the recovery may fail or hang too. */
      readonly kind: 'failure';
      readonly resource: 'db' | 'cache' | 'files' | 'app';
      readonly recovery?: { readonly action: AgentAction; readonly does: 'fail' | 'hang' };
    }
  | {
      readonly kind: 'maintenance';
      readonly scope: Scope;
      readonly work: Work;
      /** Maintenance ends while the daemon is still stopped. */
      readonly endsEarly?: true;
    };

/** An operator's command that is running when an accident happens. */
export interface Overlap {
  readonly action: Commit | 'move' | 'cleanup';
  readonly typedOn: Role;
  readonly leadMs: number;
}

export type WeekEvent = Happening & {
  readonly target: Role;
  readonly handicap?: Handicap;
  readonly overlap?: Overlap;
};

/** One line for the report. `--only` matches it. */
export function describeEvent(event: WeekEvent): string {
  const { handicap, overlap } = event;
  return [
    describeHappening(event, `on the ${event.target}`),
    ...(handicap === undefined ? [] : [`with ${handicap}`]),
    ...(overlap === undefined ? [] : [`${overlap.leadMs} ms after ${overlap.action} on the ${overlap.typedOn}`]),
  ].join(', ');
}

function describeHappening(event: Happening, where: string): string {
  switch (event.kind) {
    case 'witness':
      return `witness: ${event.fault}${event.fault === 'cut' || event.fault === 'replace' ? ` ${where}` : ''}`;
    case 'action':
      return `action: ${event.action} ${where}`;
    case 'loss':
      return `loss: ${event.loss} ${where}, device ${event.device}${event.onSurvivor ? `, ${event.onSurvivor} on the survivor` : ''}`;
    case 'accident':
      return `accident: ${event.accident} ${where}${event.lastsMs > 0 ? ` for ${event.lastsMs} ms` : ''}`;
    case 'failure':
      return `failure: ${event.resource} ${where}${event.recovery ? `, then its ${event.recovery.action} ${event.recovery.does}s` : ''}`;
    case 'maintenance':
      return `maintenance (${event.scope}): ${event.work} ${where}${event.endsEarly ? ', ends early' : ''}`;
  }
}
