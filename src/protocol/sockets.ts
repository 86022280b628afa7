/**
 * Defines the daemon's three control sockets in the run directory, one for each class of rights: read, operate and
 * admin. File mode and group are the access control, so the kernel decides who may connect. Each socket serves the
 * verbs of its own class and of the lower classes.
 */
import type { RightsClass } from './verbs.ts';

export interface ControlSocket {
  readonly rights: RightsClass;
  readonly name: string;
  readonly mode: number;
  /** If this group exists, its members may connect too. */
  readonly group?: string;
}

/** The Unix group for operators without root access, as in Heartbeat and Pacemaker. */
export const operatorGroup = 'haclient';

export const controlSockets = {
  read: { rights: 'read', name: 'status.sock', mode: 0o666 },
  operate: { rights: 'operate', name: 'oper.sock', mode: 0o660, group: operatorGroup },
  admin: { rights: 'admin', name: 'admin.sock', mode: 0o600 },
} as const satisfies Record<RightsClass, ControlSocket>;

const rank: Readonly<Record<RightsClass, number>> = { read: 0, operate: 1, admin: 2 };

export function mayUse(socket: RightsClass, verb: RightsClass): boolean {
  return rank[socket] >= rank[verb];
}
