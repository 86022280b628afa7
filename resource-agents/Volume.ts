/** The built-in agent of a replicated folder. It runs DRBD on both nodes, and mounts the file system on the promoted one. */
import { settingsFault, settingsOf } from '../src/core/volume/settings.ts';
import type { AgentContext, AgentResult } from './context.ts';
import { defineAgent } from './define-agent.ts';
import { demote, monitor, promote, reload, start, stop } from './volume/actions.ts';
import { Instance } from './volume/instance.ts';

/** The lock keeps a monitor from finding a primary that a promotion has not mounted yet. */
const locked =
  (action: (instance: Instance) => Promise<AgentResult>) =>
  (values: Readonly<Record<string, string>>, context: AgentContext): Promise<AgentResult> =>
    context.withLock(`volume ${values['minor']}`, () => action(new Instance(settingsOf(values), context)));

export const Volume = defineAgent({
  name: 'Volume',
  summary: 'A folder that DRBD replicates synchronously',
  description:
    "Runs the kernel's DRBD 8.4 on both nodes, and mounts its ext4 file system on the promoted one. It promotes only a copy that has every acknowledged write. It works only in crm mode, as a promotable clone, and needs a fence device or a witness with watchdogs. `pairbeat add volume` sets it up.",
  parameters: {
    directory: { description: 'The mount point.', required: true },
    minor: { description: 'The number of the device /dev/drbdMINOR.', type: 'integer', required: true },
    port: { description: 'The TCP port of the replication.', type: 'integer', required: true },
    uuid: { description: 'The UUID of the file system.', required: true },
    secret: { description: 'The secret with which the nodes authenticate each other.', required: true },
    disks: {
      description: 'The block devices, as in "node1=/dev/vg0/data node2=/dev/vg0/data".',
      required: true,
      reloadable: true,
    },
    hosts: {
      description: 'The addresses for replication, as in "node1=10.0.0.1 node2=10.0.0.2".',
      required: true,
      reloadable: true,
    },
    sync: {
      description: "Whether each write waits for both disks. The default is yes, unless the folder is a database's.",
      type: 'boolean',
      reloadable: true,
    },
    encrypted: {
      description: 'Whether IPsec encrypts the replication. Without it, the status reports a link that is not private.',
      type: 'boolean',
      reloadable: true,
    },
    options: { description: 'Any of nosuid, nodev and noexec, or defaults. The default is those of the mount point.' },
  },
  argumentNames: [],
  check: (values) => settingsFault(settingsOf(values)),
  stopsWithInvalidParameters: true,
  timeoutSeconds: { start: 120, stop: 120, monitor: 60, promote: 120, demote: 120 },
  start: locked(start),
  stop: locked(stop),
  monitor: locked(monitor),
  extraActions: { promote: locked(promote), demote: locked(demote), 'reload-agent': locked(reload) },
});
