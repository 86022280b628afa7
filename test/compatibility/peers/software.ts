/**
 * Defines how Heartbeat 3 and Pairbeat are started and queried in the mixed-pair tests. Both use the same files on the
 * host.
 */
import { appendFileSync, cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { findCommand } from '../../../src/demo/lab/enter.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { program } from '../../../src/demo/lab/pair.ts';

export type Kind = 'real' | 'pairbeat';

/** The administrator's commands of one product, as argument arrays. */
export interface Software {
  readonly daemon: readonly string[];
  readonly standby: readonly string[];
  readonly takeover: readonly string[];
  readonly clStatus: readonly string[];
}

const heartbeatDaemon = '/usr/libexec/heartbeat/heartbeat';
const heartbeatTools = '/usr/share/heartbeat';

export const software: Record<Kind, Software> = {
  real: {
    daemon: [heartbeatDaemon, '-f'],
    standby: [join(heartbeatTools, 'hb_standby')],
    takeover: [join(heartbeatTools, 'hb_takeover')],
    clStatus: ['cl_status'],
  },
  pairbeat: {
    daemon: program('heartbeat', '-f'),
    standby: program('hb_standby'),
    takeover: program('hb_takeover'),
    clStatus: program('cl_status'),
  },
};

/** Returns the reason why Heartbeat 3 cannot run here, if any. */
export function realUnavailable(): string | undefined {
  const missing = [heartbeatDaemon, join(heartbeatTools, 'hb_standby'), '/etc/ha.d/harc'].find(
    (file) => !existsSync(file),
  );
  if (missing !== undefined) return `no ${missing}: the Debian package heartbeat is not installed`;
  const agent = '/usr/lib/ocf/resource.d/heartbeat/IPaddr2';
  if (!existsSync(agent)) return `no ${agent}: the Debian package resource-agents is not installed`;
  return findCommand('cl_status') === undefined
    ? 'no cl_status: the Debian package heartbeat is incomplete'
    : undefined;
}

/**
 * Heartbeat's scripts write a message to its FIFO in three parts. A timer interrupts the reader every second, and
 * between two parts that loses the message ("Message with zero fields"). A busy machine makes this likely, so the lab
 * replaces the function with one that writes once.
 */
const atomicFifoWrite = `
ha_clustermsg() { printf '>>>\\n%s\\n<<<\\n' "$(cat)" | dd obs=4096 status=none >> "$HA_FIFO"; }
`;

/** Installs the files of the Debian package on a host: hooks, resource scripts and directories. */
export function installHeartbeatFiles(host: Host): void {
  cpSync('/etc/ha.d', host.configurationDirectory, { recursive: true });
  appendFileSync(join(host.configurationDirectory, 'shellfuncs'), atomicFifoWrite);
  cpSync('/var/lib/heartbeat', host.stateDirectory, { recursive: true });
}

/** Creates the directories in /run that systemd-tmpfiles makes at boot for the Debian packages. */
export async function prepareRun(host: Host): Promise<void> {
  await host.exec(['mkdir', '-p', '/run/heartbeat', '/run/resource-agents']);
}
