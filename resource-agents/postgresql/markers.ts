/**
 * The files in the run directory that outlast an instance manager, but not a reboot. The manager writes them, and the
 * agent erases them when it stops or demotes without the manager.
 * - `pgdata` has the path of the data directory, and exists while the instance is started.
 * - `owner` has the user ID of the server. A stop needs it if `system_user` has changed, or is not a local user.
 * - `promoted` exists from a promotion to the beginning of the demotion.
 * - `grant` exists while the replica may be promoted.
 * - `manager` has the process, and is written by the agent. `crm_resource --force-check` would not find it in the note.
 */
import type { MachineTools, TextFile } from '../context.ts';

export const markerNames = ['grant', 'promoted', 'pgdata', 'owner', 'manager'] as const;
/** `uncertain` exists while the record on the disk may differ from the one that a read returns. It outlasts a stop. */
export type MarkerName = (typeof markerNames)[number] | 'uncertain';

export const residentName = 'postgresql';

export const marker = (machine: MachineTools, name: MarkerName): TextFile =>
  machine.file(`${machine.resident(residentName).path}.${name}`);
