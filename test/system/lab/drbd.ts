/**
 * A fake `drbdadm` for lab hosts. It supports primary, secondary, role, dstate and outdate, keeps its state in /run,
 * and logs every change. It replicates no data.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../../src/demo/lab/host.ts';

/** Mounts the fake over this host's /usr/local/sbin, where both Heartbeat and Pairbeat find it. */
export async function installDrbd(host: Host): Promise<void> {
  host.writeFile('bin/drbdadm', drbdadm, 0o755);
  await host.exec(['mount', '--bind', '/etc/ha.d/bin', '/usr/local/sbin']);
}

/** Sets the exit code of `drbdadm outdate` on the host. */
export function outdateEndsWith(host: Host, code: number): void {
  host.writeFile('drbdadm-code', `${code}\n`);
}

/** While DRBD takes its link for intact, `drbdadm outdate` succeeds without an effect. */
export async function setDrbdConnected(host: Host, isConnected: boolean): Promise<void> {
  await host.exec([isConnected ? 'touch' : 'rm', '/etc/ha.d/drbd-connected']);
}

/** Returns all calls, oldest first, such as `outdate data0`. */
export function drbdCalls(host: Host): string[] {
  const file = join(host.logDirectory, 'drbdadm-calls');
  return existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n').filter(Boolean) : [];
}

const drbdadm = `#!/bin/sh
state=/run/drbd-$2
role=Secondary
[ -r "$state" ] && read -r role < "$state"
[ "$1" = role ] || [ "$1" = dstate ] || echo "$@" >> /var/log/drbdadm-calls
case "$1" in
  role) echo "$role/Unknown" ;;
  dstate) if [ -e "$state.outdated" ]; then echo Outdated/DUnknown; else echo UpToDate/DUnknown; fi ;;
  primary) echo Primary > "$state" ;;
  secondary) echo Secondary > "$state" ;;
  outdate)
    if [ -e /etc/ha.d/drbd-connected ]; then exit 0; fi
    : > "$state.outdated"
    if [ -r /etc/ha.d/drbdadm-code ]; then exit "$(cat /etc/ha.d/drbdadm-code)"; fi
    if [ "$role" = Primary ]; then exit 17; fi
    ;;
  *) exit 3 ;;
esac
`;
