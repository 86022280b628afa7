/**
 * What a sandbox must do, as scripts with the commands of `outside.sh`. The kernel's settings, modules and clock belong
 * to the machine, so a script only asks whether it has the right to change them.
 */

export interface Case {
  readonly script: string;
  readonly expected: string;
}

const prints = (expected: string, script: string): Case => ({ script, expected });
const stops = (script: string): Case => prints('stopped reached', script);
const hostNetwork = `'{"network":"host"}'`;
const withSystemd = `'{"network":"host","hasSystemd":true}'`;
const capabilities = `'grep -E "^Cap(Eff|Bnd)" /proc/self/status | cut -f2 | uniq'`;
const [addKey, requestKey, keyctl] = process.arch === 'arm64' ? [217, 218, 219] : [248, 249, 250];

const changesVanish = (folder: string, before = ''): Case =>
  prints(
    'old new old 0 changed deleted',
    `${before}
     mkdir -p ${folder}/files; cd ${folder}/files; echo old | tee changed >deleted
     inside 'cd ${folder}/files; cat changed; echo new >changed; chown 65534 changed; rm deleted; touch new; cat changed'
     cat changed; stat -c %u changed; ls`,
  );

const isEmpty = (folder: string, before: string, options = ''): Case =>
  prints('new data', `${before}; inside 'touch ${folder}/new; ls ${folder}' ${options}; ls ${folder}`);

/** The call names only the session keyring (-3), which the script has created. */
const keyringCall = (args: string): Case =>
  stops(
    `echo 'my @call = (${args}); exit(syscall(shift @call, @call) < 0)' >call.pl
     export -f attempt
     perl -e 'my @key = ("user", "test", "old");
       syscall(${keyctl}, 1, 0) > 0 && syscall(${addKey}, @key, 3, -3) > 0 or die; exec @ARGV' bash -c 'attempt "perl call.pl"'`,
  );

const endsWith = (expected: string, action: string, before = '', options = ''): Case =>
  prints(expected, `${before}\nstart ${options}; ${action}; wait $caller; eventually no_sleeper`);

const bootLacks = (path: string): Case =>
  stops(`mkdir -p $(dirname ${path}); touch ${path}; attempt 'test -e ${path}' ${withSystemd}`);

export const cases = {
  'loses its changes of the root file system': changesVanish('/pairbeat-test'),
  'loses its changes of a separate file system': changesVanish('/tmp/work/srv', 'volume srv'),
  'cannot write a file that is mounted by itself': stops(
    `touch file source; mount --bind source file; attempt 'echo new >file'`,
  ),
  'keeps the options of a mount': prints(
    'ro nosuid noexec',
    `volume srv; mount -o remount,ro,nosuid,noexec srv
     inside 'findmnt -no VFS-OPTIONS /tmp/work/srv | tr , "\\n" | grep -xE "ro|nosuid|noexec"'`,
  ),
  "holds none of the host's mounts": prints('0', `volume cluster; inside 'grep -c " volume " /proc/self/mountinfo'`),
  'starts no job if the root cannot have an overlay': prints(
    'unavailable: mount(/sys/root/) fails with EINVAL',
    // The kernel stacks at most two overlays.
    `mkdir upper work root; mount -t overlay -o lowerdir=/,upperdir=upper,workdir=work second root
     for folder in dev proc run usr/local; do mount --rbind /$folder root/$folder; done
     unshare --mount sh -c 'cd root; pivot_root . mnt; exec inside "echo ran"'`,
  ),
  'adds no mount to the host': prints(
    'ran same',
    `before=$(cat /proc/1/mountinfo); inside 'echo ran'; [ "$before" = "$(cat /proc/1/mountinfo)" ] && echo same`,
  ),
  'refuses to be built without namespaces': prints(
    '{"kind":"unavailable","reason":"it has no namespaces of its own"}',
    `echo '{"job":{},"runDir":"","shown":[],"hidden":[],"writableBytes":1,"hasSystemd":false,"network":"host","logs":[]}' |
       node /usr/local/product/dist/bin/sandbox.js`,
  ),

  'shows neither a volume nor the folder beneath it': isEmpty('cluster', 'volume cluster'),
  'empties the folder of a volume that only the peer has mounted': isEmpty(
    'srv',
    'mkdir srv; touch srv/data',
    `'{"emptied":["/tmp/work/srv"]}'`,
  ),
  'hides a file system on DRBD': isEmpty('srv', 'volume srv /dev/drbd-test'),
  'hides a file system with noauto': isEmpty('srv', `volume srv; echo 'none /tmp/work/srv tmpfs noauto' >/etc/fstab`),
  'hides a second mount of a volume': isEmpty('srv', 'volume cluster; mkdir srv; mount --bind cluster srv'),
  'hides a file system of a type that is not local': isEmpty(
    'srv',
    'mkdir srv; mount -t mqueue none srv; touch srv/data',
  ),
  "hides ZFS pools other than the root's, if a resource imports one": prints(
    'own/data tank/data own/data',
    `volume own rpool/own; volume tank tank/srv
     sed -E 's#- tmpfs (rpool|tank)/#- zfs \\1/#; s#- overlay outside#- zfs rpool/root#' /proc/1/mountinfo >table
     for resources in '' '{"agent":"ocf:heartbeat:ZFS"}'; do
       sh -c 'mount --bind table /proc/$$/mountinfo; exec inside "ls own/* tank/*" "$0"' "{\\"resources\\":[$resources]}"
     done`,
  ),

  'reaches no Unix socket': stops(`listen '"/tmp/work/socket"'; attempt "$connect" ${hostNetwork}`),
  'reaches no FIFO': prints(
    'outside',
    `mkfifo fifo; exec 3<>fifo; inside 'echo inside 1<>fifo'; echo outside >&3; head -1 <&3`,
  ),
  'shares no lock': prints('free', `exec 3>lock; flock 3; inside 'flock -n lock echo free'`),
  'reaches no abstract socket': stops(`listen '"\\u0000test"'; attempt "$connect"`),
  'reaches no TCP port': stops(`listen '{ host: "127.0.0.1", port: 80 }'; attempt "$connect"`),
  "reaches a name service only with the host's network": prints(
    'stopped reached reached reached',
    `mkdir /run/nscd; listen '"/run/nscd/socket"'; attempt "$connect"; attempt "$connect" ${hostNetwork}`,
  ),
  "cannot change the host's network": stops(`attempt 'ip address replace 192.0.2.1 dev lo' ${hostNetwork}`),
  'has the service address, and no route': prints(
    '192.0.2.120',
    `inside 'ip -o -4 address | grep -o 192.0.2.120; ip -4 route'`,
  ),
  'signals no process': stops(`sleep 999 & eventually sleeper; attempt 'pkill -0 -xf "sleep 999"'`),
  'shares no message queue': stops(`ipcmk -Q >/dev/null; attempt 'ipcs -q | grep ^0x'`),
  'shares no memory in /dev/shm': stops(`touch /dev/shm/memory; attempt 'test -e /dev/shm/memory'`),
  'has its own namespace for the host name': stops(
    `attempt "test $(readlink /proc/1/ns/uts | tr -dc 0-9) = \\$(stat -Lc %i /proc/self/ns/uts)"`,
  ),
  'has its own namespace for control groups': stops(
    `attempt "test $(readlink /proc/1/ns/cgroup | tr -dc 0-9) = \\$(stat -Lc %i /proc/self/ns/cgroup)"`,
  ),
  "is not in the session of its caller's terminal": prints(
    '2',
    `start; ps -o sid= -p $caller --ppid $caller | sort -u | wc -l`,
  ),
  "has no variable of its caller, and the job's are in no command line": prints(
    '0 0',
    `OF_CALLER=1 start '{"environment":{"PASSWORD":"secret"}}'
     grep -c OF_CALLER /proc/$(sleeper)/environ /proc/$(pgrep -P $caller)/environ | grep -vc ':0$'
     ps -o args= --ppid $caller,$(pgrep -P $caller) | grep -c secret`,
  ),

  'sees no terminal of the host': prints(
    'ptmx 0 ptmx',
    `mkdir /dev/pts; mount -t devpts -o newinstance devpts /dev/pts; exec 3<>/dev/pts/ptmx
     inside 'ls /dev/pts' 3>&-; ls /dev/pts`,
  ),
  'has only harmless devices': prints(
    'fd full null ptmx pts random shm stderr stdin stdout tty urandom zero',
    `inside 'ls /dev'`,
  ),
  "cannot change a device's mode": stops(`attempt 'chmod 600 /dev/full'`),
  'creates no device': stops(`attempt 'mknod null c 1 3'`),
  'opens no device that lies among the files': stops(`mknod zero c 1 5; attempt 'head -c 1 zero'`),
  'has nodev wherever it can create files': prints(
    '/dev/pts',
    `volume cluster; mkdir /var/log/journal
     inside 'findmnt -rno TARGET,VFS-OPTIONS | grep " rw" | grep -v -e nodev -e ^/proc/ | cut -d" " -f1'`,
  ),
  'mounts nothing': stops(`attempt 'mount -t tmpfs tmpfs /tmp/work'`),
  "may write none of the kernel's settings in /proc": prints(
    'asked',
    `inside 'cd /proc; for path in sys/kernel/panic sysrq-trigger irq bus fs scsi acpi driver mtrr pressure; do
       test -w $path && echo $path; done; echo asked'`,
  ),
  "may write the settings of its own network, but not of the host's": prints(
    'reached reached stopped reached',
    `for options in {} ${hostNetwork}; do attempt 'test -w /proc/sys/net/ipv4/ip_forward' $options; done`,
  ),
  'may not write in /sys': prints('refused', `inside 'test -d /sys/kernel -a ! -w /sys/kernel && echo refused'`),
  "finds the places of the kernel's global file systems taken": prints(
    'tmpfs',
    `inside 'stat -f -c %T /sys/kernel/config /sys/kernel/debug /sys/kernel/tracing /sys/fs/bpf /proc/sys/fs/binfmt_misc | uniq'`,
  ),
  'has only the capabilities for its own files, processes and network': prints(
    '000000009004f5ff 000000009004c5ff 00000000902cc5ff',
    `for options in {} ${hostNetwork} ${withSystemd}; do inside ${capabilities} $options; done`,
  ),
  'inherits no capability': prints('000000009004f5ff', `setpriv --inh-caps=+sys_admin inside ${capabilities}`),
  'adds no key to a keyring': keyringCall(`${addKey}, "user", "test", "new", 3, -3`),
  'finds no key in a keyring': keyringCall(`${requestKey}, "user", "test", 0, 0`),
  'clears no keyring': keyringCall(`${keyctl}, 7, -3`),
  'creates no socket to the hypervisor, also beside systemd': prints(
    '97 97',
    `echo 'print socket(my $one, 40, 1, 0) ? "created" : $! + 0' >socket.pl
     inside 'perl socket.pl'; inside 'perl socket.pl' ${withSystemd}`,
  ),
  'runs a server that answers its client, under the filter of system calls': prints(
    'Seccomp: 2 served',
    `echo 'http.createServer((_, answer) => answer.end("served")).listen(80, "192.0.2.120", () =>
       http.get("http://192.0.2.120", (answer) => answer.on("end", process.exit).pipe(process.stdout)))' >server.js
     inside 'grep Seccomp: /proc/self/status; node -e "$(cat server.js)"'`,
  ),

  'boots without fstab': bootLacks('/etc/fstab'),
  "boots without the host's mount units": bootLacks('/etc/systemd/system/srv.mount'),
  "boots without the host's early services": bootLacks('/usr/lib/systemd/system/sysinit.target.wants/test.service'),
  "boots without the daemon's run directory": bootLacks('/run/pairbeat/marker'),
  'boots with the daemon masked': prints(
    '/dev/null',
    `inside 'readlink /run/systemd/system.control/heartbeat.service' ${withSystemd}`,
  ),
  "boots without generators, and its journal reads no message of the host's kernel": prints(
    'SYSTEMD_GENERATOR_PATH=/nonexistent ReadKMsg=no Audit=no',
    `inside 'xargs -0n1 </proc/1/environ | grep GENERATOR; grep -h =no /run/systemd/journald.conf.d/*' ${withSystemd}`,
  ),
  'takes CAP_SYS_ADMIN from its units, also from the commands that systemd does not limit': prints(
    'CapabilityBoundingSet=~CAP_SYS_ADMIN 0 0 1 +/bin/sh',
    `mkdir -p /etc/systemd/system; unit=/etc/systemd/system/a.service
     printf '%s\\n' 'ExecStartPre=+/bin/sh probe' 'ExecStop=@+/bin/sh name probe' 'ExecStart=/bin/sh probe' >$unit
     echo 'echo $((0x$(grep ^CapBnd /proc/self/status | cut -f2) >> 21 & 1))' >probe
     inside "grep -h ^Cap /run/systemd/system.control/service.d/*; sed 's/^[^/]*//' $unit | sh" ${withSystemd}
     grep -o '+/bin/sh' $unit | uniq`,
  ),
  'does not start if a barrier cannot be set up': prints(
    'unavailable: ELOOP',
    `rm -rf /var/log/journal; ln -s journal /var/log/journal; inside 'echo ran' | grep -oE '^unavailable:|ELOOP|ran'`,
  ),
  "gives no job to the host's systemd": prints(
    'untouched',
    `mkdir /run/systemd; touch /run/systemd/private
     echo '{"job":{},"runDir":"","shown":[],"hidden":[],"writableBytes":1,"hasSystemd":true,"network":"host","logs":[]}' |
       timeout 4 node /usr/local/product/dist/bin/sandbox.js job
     test -e systemctl-ran || echo untouched`,
  ),
  'asks systemd for a scope with limits': prints(
    'CPUWeight=20 DevicePolicy=closed IOWeight=20 MemoryMax=2097152000 MemorySwapMax=0 RuntimeMaxSec=285 TasksMax=4096',
    `inside true ${withSystemd}; grep -E 'Max|Weight|Policy' scope | sort`,
  ),

  'appends to a log that is larger than the memory': prints(
    'new new 1099511627776 1099511627776',
    `logs='access.log /var/log/test.log'; truncate -s 1T $logs
     inside "for log in $logs; do echo new >>\\$log; head -c 9 \\$log; done" '{"logs":["/tmp/work/access.log"]}'; stat -c %s $logs`,
  ),
  'writes at most a quarter of the available memory': prints(
    'full full',
    `available 200; inside 'for file in big /dev/shm/big; do head -c 51M /dev/zero >$file || echo full; done'`,
  ),
  'does not start with too little memory': prints('memory', `available 127; inside 'echo ran'`),
  'ends when it has used almost half of the available memory': prints(
    'memory',
    `available 200
     inside 'exec perl -e "push @all, q(x) x (\\$_ + 2**20) for 1 .. 120; sleep 999"' & caller=$!
     while kill -0 $caller; do available $((200 - ($(ps -o rss= -C perl) + 0) / 1024)); sleep 0.1; done`,
  ),
  "is the OOM killer's first choice": prints('1000', `inside 'cat /proc/self/oom_score_adj'`),
  'reports too little memory if its first process is killed': endsWith(
    'memory',
    'kill -KILL $(pgrep -P $(pgrep -P $caller))',
  ),
  'ends at its time limit': prints('timeout', `inside 'sleep 999' '{"timeoutMs":1}'; eventually no_sleeper`),
  'ends when the daemon starts or stops a resource': endsWith('interrupted', 'inside --takeover'),
  "ends with another user's program too": endsWith('interrupted', 'inside --takeover', '', `'{"uid":65534}'`),
  'ends when a file system that it shows is unmounted': endsWith('interrupted', 'umount srv', 'volume srv'),
  'ends when its caller asks': endsWith('interrupted', 'kill -USR2 $caller'),
  'ends when its caller is killed': prints('ended', 'start; kill -KILL $caller; eventually no_sleeper; echo ended'),
  'ends at Ctrl-Z, before its caller is continued': endsWith(
    'interrupted',
    `kill -TSTP $caller; eventually no_sleeper; eventually grep -q '^State:.T' /proc/$caller/status; kill -CONT $caller`,
  ),
} satisfies Record<string, Case>;
