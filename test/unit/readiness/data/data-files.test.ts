import { symlinkSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { choicesText, outermost } from '../../../../src/readiness/data/choices.ts';
import { isData, mountedData, withFolder } from '../../../../src/readiness/data/data-files.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

it.each([
  '/var/lib/misc/dnsmasq.leases',
  '/var/lib/mosquitto/mosquitto.db',
  '/var/lib/samba/private/passdb.tdb',
  '/var/spool/postfix/deferred/4/4F1A2',
  '/var/mail/office',
  '/home/office/Maildir/new/1767.M1P2.node1',
  '/var/www/shop/uploads/2027/01/logo.png',
  '/srv/blog/catalog/templates/page.html',
  '/opt/notes/db.sqlite3-wal',
  '/var/lib/docker/volumes/wiki_db/_data/',
  '/var/lib/cachet/uploads/logo.png',
  '/var/lib/redis-cache/nodes.conf',
  '/var/lib/temp/readings.csv',
  '/var/cache/shop/orders.sqlite',
  '/opt/kafka/logs/orders-0/00000000000000000000.log',
  '/opt/kafka/logs/orders-0/leader-epoch-checkpoint',
  '/srv/ledger/000003.log',
])('counts %s as data', (file) => expect(isData(file)).toBe(true));

it.each([
  '/var/log/nginx/access.log',
  '/var/log/wtmp',
  '/opt/shop/logs/2027-01-03.json',
  '/opt/shop/error.log.1',
  '/var/cache/apache2/mod_cache_disk/a/b.data',
  '/data/nginx/proxy_cache/c/29/b7f5',
  '/srv/shop/__pycache__/app.cpython-313.pyc',
  '/var/lib/nginx/proxy_temp/1/0000000001',
  '/var/lib/php/sessions/sess_4711',
  '/opt/shop/logs/20270103.log',
  '/var/lib/postfix/smtp_scache.db',
  '/var/spool/postfix/pid/inet.smtp',
  '/var/cache/samba/smbprofile.tdb',
  '/tmp/upload',
  '/run/shop/state',
  '/var/lib/shop/shop.pid',
  '/var/lib/shop/LOCK',
  '/var/lib/postfix/prng_exch',
  '/var/lib/unbound/root.key.711-0-55d0',
  '/var/lib/containers/storage/db.sql',
  'socket:[4711]',
])('does not count %s', (file) => expect(isData(file)).toBe(false));

it.each([
  ['/var/lib/samba/private/passdb.tdb', '/var/lib/samba'],
  ['/var/lib/private/notes/db', '/var/lib/private/notes'],
  ['/var/lib/containers/storage/volumes/db/_data/a/b', '/var/lib/containers/storage/volumes/db/_data'],
  ['/absent/shop/db', '/absent/shop'],
  ['/etc/shop.state', '/etc/shop.state'],
  ['/var/lib/shop.db', '/var/lib/shop.db'],
])('names for %s the folder %s', (file, folder) => expect(withFolder(file).folder).toBe(folder));

it("counts a container's mount of a folder or file behind a link, and none of settings, logs or devices", () => {
  const link = `${temporaryDirectory()}/data`;
  symlinkSync('/var/lib', link);
  const sources = [link, '/var/lib/dpkg/status', '/etc/passwd', '/var/log', '/dev/null', '/absent'];
  expect(sources.flatMap(mountedData).map(({ folder }) => folder)).toEqual(['/var/lib', '/var/lib/dpkg/status']);
});

it('counts an SQLite file whatever its name', () => {
  // The detour hides that the folder is a volatile one.
  const file = `/usr/..${temporaryDirectory()}/store.cache`;
  const countsWith = (text: string): boolean => {
    writeFileSync(file, text);
    return isData(file);
  };
  expect(['SQLite format 3\0', '<html>'].map(countsWith)).toEqual([true, false]);
});

it('names a folder once, and none that lies in another', () => {
  const folders = ['/srv/a/b', '/srv/a', '/srv/ab', '/srv/a'].map((folder) => ({ folder }));
  expect(outermost(folders)).toEqual([{ folder: '/srv/a' }, { folder: '/srv/ab' }]);
});

const isLocal = () => true;

it('offers a copy only where "add files" allows one', () => {
  expect(choicesText('shop.service', '/srv/shop', isLocal)).toMatch(
    /add volume \/srv\/shop .*add files \/srv\/shop".*--always \/srv\/shop"/,
  );
  expect(choicesText('mariadb.service', '/var/lib/mysql', isLocal)).not.toContain('add files');
});

it("puts no service's odd name into a command", () => {
  const text = choicesText('shop.service', '/srv/a;reboot\n', isLocal);
  expect(text.match(/"pairbeat [^"]*"/g)?.join()).not.toContain('reboot');
  expect(text).not.toContain('\n');
});

it.each([
  [`/var/lib/docker/volumes/${'3f'.repeat(32)}/_data`, 'a named volume'],
  ['/var/lib/dpkg/status', 'a folder of its own'],
  ['/tmp/wiki/data', 'a folder whose parents only root can change'],
])('advises no volume at %s, which "add volume" refuses', (folder, place) => {
  expect(choicesText('shop.service', folder, isLocal)).toContain(`Move it into ${place} and`);
  expect(choicesText('shop.service', folder, isLocal)).not.toContain('--device');
});
