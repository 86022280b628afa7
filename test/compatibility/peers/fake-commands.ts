/**
 * Fakes of `systemctl` and `npm` for the commands of a manual page, because a lab host has no service manager or
 * network. They act on the host as the real commands would, from the real unit files.
 */
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../../src/demo/lab/host.ts';
import { program } from '../../../src/demo/lab/pair.ts';
import { cleanEnvironment } from '../../../src/demo/lab/processes.ts';

/** The compiled program is one folder deeper than its source. */
const project = join(import.meta.dirname, '../../../..');

const programs = ['heartbeat', 'pairbeat', 'cl_status', 'hb_standby', 'hb_takeover'];

const unitDirectory = '/etc/systemd/system';

/** Installs the fakes on a running host, and returns the administrator's environment. */
export async function installFakeCommands(host: Host): Promise<Record<string, string>> {
  const bin = join(host.storage, 'bin');
  const modules = join(host.storage, 'node_modules');
  for (const directory of [bin, modules]) mkdirSync(directory, { recursive: true });
  symlinkSync(project, join(modules, 'pairbeat'));
  const script = (name: string, text: string) => writeFileSync(join(bin, name), text, { mode: 0o755 });
  script('systemctl', systemctl);
  script('npm', npm(bin, modules));
  if (!existsSync(unitDirectory)) throw new Error(`there is no ${unitDirectory} to be covered`);
  await host.exec(['mount', '-t', 'tmpfs', 'pairbeat-lab', unitDirectory]);
  return { PATH: `${bin}:${cleanEnvironment['PATH']}` };
}

/** A fake npm. `install -g` puts this project's programs in the PATH, and `root -g` prints the package's place. */
function npm(bin: string, modules: string): string {
  const links = programs.map((name) => {
    const line = program(name).join(' ');
    return `printf '#!/bin/sh\\nexec ${line} "$@"\\n' > ${bin}/${name}; chmod 755 ${bin}/${name}`;
  });
  return `#!/bin/sh
case "$1 $2" in
  'install -g')
${links.map((line) => `    ${line}`).join('\n')}
    ;;
  'uninstall -g') rm -f ${programs.map((name) => `${bin}/${name}`).join(' ')} ;;
  'root -g') echo ${modules} ;;
  *) echo "npm: not here: $*" >&2; exit 1 ;;
esac
`;
}

/** A fake systemctl with start and stop. For Type=notify, it waits until the daemon answers. */
const systemctl = `#!/bin/sh
unit=${unitDirectory}/heartbeat.service
[ -e $unit ] || unit=/lib/systemd/system/heartbeat.service
value() { sed -n "s/^$1=//p" $unit | head -n 1; }
start() {
  mkdir -p /run/heartbeat /run/resource-agents
  setsid $(value ExecStart) < /dev/null >> /var/log/heartbeat.service.out 2>&1 &
  echo $! > /run/lab-main-pid
  [ "$(value Type)" = notify ] || return 0
  tries=0
  until cl_status hbstatus > /dev/null 2>&1; do
    tries=$((tries + 1))
    [ $tries -lt 300 ] || exit 1
    sleep 0.1
  done
}
stop() {
  read -r pid < /run/lab-main-pid
  if [ -n "$(value ExecStop)" ]; then $(value ExecStop) > /dev/null 2>&1; else kill -TERM "$pid"; fi
  while kill -0 "$pid" 2> /dev/null; do sleep 0.1; done
}
case "$*" in
  daemon-reload | 'enable heartbeat' | 'disable heartbeat') ;;
  'start heartbeat' | 'enable --now heartbeat') start ;;
  'stop heartbeat' | 'disable --now heartbeat') stop ;;
  *) echo "systemctl: not here: $*" >&2; exit 1 ;;
esac
`;
