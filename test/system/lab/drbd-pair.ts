/**
 * A fake two-host DRBD for the stock agent `ocf:linbit:drbd`, without the kernel module. Its `drbdadm` and `drbdsetup`
 * know whether the other host is up, and never allow two primaries. Both hosts use one device, so nothing is
 * replicated.
 */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../../src/demo/lab/host.ts';
import { storageDirectory } from '../../../src/demo/lab/storage.ts';

const root = '/usr/lib/ocf';
export const drbdAgent = `${root}/resource.d/linbit/drbd`;
/** The file that exists when the kernel module is loaded. */
const moduleFile = '/proc/drbd';

/** Installs the fake on hosts with `ownOcfDirectory`. `mountDrbd` puts the programs in the PATH after each boot. */
export function installDrbdPair(hosts: readonly Host[], device: string): void {
  const shared = storageDirectory('drbd');
  for (const host of hosts) {
    const own = join(host.storage, 'ocf');
    mkdirSync(own, { recursive: true });
    cpSync(root, own, { recursive: true });
    const agent = join(own, 'resource.d', 'linbit', 'drbd');
    writeFileSync(agent, readFileSync(drbdAgent, 'utf8').replaceAll(moduleFile, '/etc/hostname'), { mode: 0o755 });
    const state = `shared=${shared} device=${device} self=$(hostname)\n${functions}`;
    host.writeFile('bin/drbdadm', `#!/bin/bash\n${state}${drbdadm}`, 0o755);
    host.writeFile('bin/drbdsetup', `#!/bin/bash\n${state}${drbdsetup}`, 0o755);
    host.writeFile('bin/modprobe', '#!/bin/sh\nexit 0\n', 0o755);
  }
}

export async function mountDrbd(host: Host): Promise<void> {
  await host.exec(['mount', '--bind', '/etc/ha.d/bin', '/usr/local/sbin']);
}

const functions = `
pid=/run/drbd-lives.pid other=node1; [ "$self" = node1 ] && other=node2
role() { cat "$shared/$1.role" 2>/dev/null || echo Unknown; }
# A process of each host holds a lock for as long as DRBD is up there.
lives() { ! flock -n "$shared/$1.lives" true; }
`;

const drbdadm = `
case "$1" in -c) shift 2 ;; esac
case "$1" in
  --version) printf '%s\\n' DRBDADM_API_VERSION=2 DRBD_KERNEL_VERSION_CODE=0x09010d DRBD_KERNEL_VERSION=9.1.13 DRBDADM_VERSION_CODE=0x091600 DRBDADM_VERSION=9.22.0 ;;
  sh-dev) echo "$device" ;;
  new-resource)
    lives "$self" && exit 0
    echo Secondary > "$shared/$self.role"
    setsid flock --no-fork "$shared/$self.lives" sleep 1000000 < /dev/null > /dev/null 2>&1 &
    echo $! > "$pid"
    until lives "$self"; do sleep 0.01; done ;;
  down)
    rm -f "$shared/$self.role"
    [ ! -e "$pid" ] || kill "$(cat "$pid")"
    rm -f "$pid"
    while lives "$self"; do sleep 0.01; done ;;
  secondary) echo Secondary > "$shared/$self.role" ;;
  primary)
    exec 9> "$shared/primary"; flock 9
    if lives "$other" && [ "$(role "$other")" = Primary ]; then
      echo '0: State change failed: (-1) Multiple primaries not allowed by config' >&2
      exit 11
    fi
    echo Primary > "$shared/$self.role" ;;
esac
`;

const drbdsetup = `
[ "$1" = events2 ] || exit 0
if lives "$self"; then
  echo "exists resource name:r0 role:$(role "$self") suspended:no"
  connection=Connecting replication=Off disk=DUnknown role=Unknown
  lives "$other" && connection=Connected replication=Established disk=UpToDate role=$(role "$other")
  echo "exists connection name:r0 peer-node-id:1 conn-name:$other connection:$connection role:$role"
  echo "exists device name:r0 volume:0 minor:0 disk:UpToDate client:no quorum:yes"
  echo "exists peer-device name:r0 peer-node-id:1 conn-name:$other volume:0 replication:$replication peer-disk:$disk peer-client:no resync-suspended:no"
fi
echo 'exists -'
`;
