/** MariaDB and nginx with their data in one folder, as they are before `pairbeat add volume`. */
import type { KernelHost } from '../../hosts/kernels/host.ts';
import type { KernelSite } from '../../hosts/kernels/site.ts';
import { basePackages } from '../pair.ts';

export const volumePackages: readonly string[] = [
  ...basePackages,
  ...['drbd-utils', 'rsync', 'acl', 'attr', 'lvm2', 'psmisc', 'e2fsprogs', 'mariadb-server', 'postgresql'],
];

export const folder: string = '/var/lib/mysql';
export const filesFolder: string = `${folder}/.web/files`;
const incomingFolder: string = `${folder}/.web/incoming`;
export const oldFolder: string = `${folder}/.web/old`;

const settings: Readonly<Record<string, string>> = {
  '/etc/nginx/nginx.conf': `user root;
pid /run/nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path ${incomingFolder};
  server { listen 80; root ${filesFolder}; dav_methods PUT; location = / { return 200; } }
}
`,
  '/etc/mysql/mariadb.conf.d/90-pair.cnf':
    '[mariadbd]\nbind-address = 0.0.0.0\nskip-name-resolve\nskip-ssl\nmax-connect-errors = 1000000\ninnodb-log-file-size = 16M\n[client]\nskip-ssl\n',
  // Debian's checks after each start cost many processes.
  '/etc/systemd/system/mariadb.service.d/quick.conf': '[Service]\nExecStartPost=\n',
};

const schema: string = `create database shop; create table shop.ledger (number int primary key);
create table shop.old as select seq from shop.seq_1_to_1000;
create user client; grant insert on shop.ledger to client`;

const makeOldFiles: string = `mkdir ${oldFolder}; cd ${oldFolder}
head -c 3000000 /dev/urandom >photo; ln photo same; ln -s photo link
chown www-data:adm photo; chmod 2750 .; setfacl -m u:nobody:r photo; setfacl -d -m g:adm:rx .; setfattr -n user.origin -v camera photo
setfattr -n trusted.seal -v root photo`;

export const sqlOn = (host: KernelHost, statements: string): Promise<string> =>
  host.must(['mariadb', '-Ne', statements]);

/** Describes the data from before the volume, with owners, ACLs and extended attributes. */
export function oldDataOn(host: KernelHost): Promise<string> {
  const describe = `cd ${oldFolder}; stat -c '%N %U:%G %a %h' . *; sha256sum photo; getfattr -d -m - -e hex . photo`;
  return host.must(['sh', '-ec', `${describe}; mariadb -Ne 'checksum table shop.old'`]);
}

/** Only node1 gets the data. The database of node2 refuses the client. */
export async function prepareServices(site: KernelSite): Promise<void> {
  const [node1] = site.hosts;
  await site.both(async (host) => {
    for (const [path, text] of Object.entries(settings)) await host.write(path, text);
    await host.must(['mkdir', '-p', filesFolder, incomingFolder]);
  });
  await node1.must(['sh', '-ec', makeOldFiles]);
  await node1.must(['systemctl', 'start', 'mariadb', 'nginx']);
  await sqlOn(node1, schema);
}
