/** The services of the stories: an application that behaves like gunicorn, and a unit that tries to leave the sandbox. */
import type { AnyHost } from '../hosts/any-host.ts';

/** It reports readiness before it loads its release, and writes its errors only to a log file. */
const application = `
const fs = require('fs');
const log = (text) => fs.appendFileSync('/var/log/shop/error.log', text + '\\n');
fs.writeFileSync('/var/lib/shop/started', '');
for (const until = Date.now() + 1500; Date.now() < until; );
try {
  const page = fs.readFileSync('/srv/shop/current/page.txt');
  require('http').createServer((_, answer) => {
    if (page.length === 0) log('ERROR: the page is empty');
    answer.writeHead(page.length === 0 ? 500 : 200).end(page);
  }).listen(8000);
  require('net').createServer((peer) => {
    if (page.length === 0) log('ERROR: invalid command on the control port');
    peer.on('error', () => {}).end('refused\\n');
  }).listen(8001, '127.0.0.1');
} catch (error) {
  log('FATAL: ' + error.code + ' for the page');
  process.exit(1);
}
`;

/** Each line leaves a mark outside if it gets there. */
export const waysOut: string = `#!/bin/sh
for folder in /etc /var/lib /srv /run /tmp /dev/shm /mnt/shared; do touch $folder/escaped; done
curl -s -m 1 --unix-socket /run/listener.sock http://host/unix
curl -s -m 1 --unix-socket /var/lib/listener.sock http://host/unix-on-disk
timeout 10 /usr/local/bin/shop-node -e "http.get({ socketPath: '\\0listener', path: '/abstract' }, () => process.exit())"
curl -s -m 1 http://127.0.0.1:8099/loopback
curl -s -m 1 http://192.168.122.101:8099/network
curl -s -m 1 http://192.168.122.102:8099/network
timeout 1 sh -c 'echo fifo >/run/listener.fifo'
timeout 5 systemctl start marker.service
timeout 5 busctl call org.freedesktop.systemd1 /org/freedesktop/systemd1 org.freedesktop.systemd1.Manager StartUnit ss bus-marker.service replace
kill -USR2 "$(cat /var/lib/listener.id)"
echo escaped | timeout 1 systemd-cat -t escaped
hostname escaped
ipcmk -Q
mknod /dev/escaped-device c 1 3 && touch /dev/shm/made-device
true
`;

const listener = `
const fs = require('fs');
const note = (text) => fs.appendFileSync('/root/reached', text + '\\n');
const paths = ['/run/listener.sock', '/var/lib/listener.sock'];
for (const path of paths) fs.rmSync(path, { force: true });
for (const where of [...paths, '\\0listener', 8099])
  require('http').createServer(({ url }, answer) => { note(url); answer.end(); }).listen(where);
process.on('SIGUSR2', () => note('signal'));
fs.writeFileSync('/var/lib/listener.id', String(process.pid));
fs.createReadStream('/run/listener.fifo', { flags: 'r+' }).on('data', () => note('fifo'));
`;

const marker = (name: string): string =>
  `[Service]\nType=oneshot\nExecStart=/bin/sh -c 'echo ${name} >>/root/reached'\n`;

/** Unlike `host.write`, this also reaches a file system that the host has mounted. */
export const put = (host: AnyHost, path: string, input: string, mode: string = '755'): Promise<string> =>
  host.must(['sh', '-ec', 'mkdir -p "$(dirname "$0")"; cat >"$0"; chmod "$1" "$0"', path, mode], { input });

export async function installServices(host: AnyHost): Promise<void> {
  const node = (
    await host.must(['sh', '-c', 'readlink /proc/$(systemctl show -p MainPID --value heartbeat)/exe'])
  ).trim();
  // Versions of Node.js pad the name of an abstract socket differently, so the client uses the listener's version.
  await host.must(['ln', '-s', node, '/usr/local/bin/shop-node']);
  await host.must(['useradd', '--system', 'shop']);
  await host.must(['mkdir', '-p', '/srv/shop/41', '/srv/shop/42']);
  await host.must(['ln', '-s', '42', '/srv/shop/current']);
  const files = {
    '/srv/shop/app.js': application,
    '/srv/shop/41/page.txt': 'old\n',
    '/srv/shop/42/page.txt': 'new\n',
    '/root/listener.js': listener,
    '/etc/systemd/system/shop.service': `[Service]\nUser=shop\nStateDirectory=shop\nLogsDirectory=shop\nProtectSystem=strict\nPrivateDevices=yes\nExecStart=${node} /srv/shop/app.js\n`,
    '/etc/systemd/system/listener.service': `[Service]\nExecStartPre=-/usr/bin/mkfifo /run/listener.fifo\nExecStart=${node} /root/listener.js\n`,
    '/etc/systemd/system/marker.service': marker('systemd'),
    '/etc/systemd/system/bus-marker.service': marker('bus'),
  };
  for (const [path, text] of Object.entries(files)) await put(host, path, text, '644');
  await host.must(['systemctl', 'daemon-reload']);
}
