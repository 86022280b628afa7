/** The recipes with volumes, typed from their pages. The image has their packages already. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../../support/project-root.ts';
import type { KernelHost } from '../../hosts/kernels/host.ts';
import type { KernelSite } from '../../hosts/kernels/site.ts';
import type { Story } from '../../hosts/steps.ts';
import { codeOf } from '../../recipes/page.ts';
import { serviceAddress } from '../pair.ts';
import { settled, shell, until } from './pair.ts';

/** Returns a function that types the page's code that begins with `start`. A logical volume stands for the page's disk. */
function pageOf(folder: string): (host: KernelHost, start: string) => Promise<string> {
  const codes = codeOf(readFileSync(join(projectRoot, 'docs/recipes', folder, 'README.md'), 'utf8'));
  return (host, start) => {
    const code = codes.find((one) => one.startsWith(start)) ?? assert.fail(`${folder} lacks "${start}".`);
    return shell(host, code.replaceAll('/dev/vdb', `/dev/vg0/${folder}`).replace(/^pairbeat add .*/gm, '$& --yes'));
  };
}

function mariadb(site: KernelSite): Story {
  const type = pageOf('mariadb-volume');
  const remotely = ['mariadb', `--host=${serviceAddress}`, '--user=client', '--password=secret', '-Ne'];
  return {
    'a database with rows moves onto a volume': async () => {
      const [active] = await settled(site);
      await site.both((host) => host.must(['lvcreate', '--size=256M', '--name=mariadb-volume', 'vg0']));
      await active.must(['systemctl', 'start', 'mariadb']);
      const rows = 'create database shop; create table shop.ledger as select 1 as number';
      await active.must(['mariadb', '-e', `${rows}; grant all on shop.* to client identified by 'secret'`]);
      await site.both((host) => type(host, 'printf'));
      await type(active, 'pairbeat add service');
      await site.both((host) => host.must(['sync']));
    },
    'the mount has sync only while the folder holds more than the database': async () => {
      const [active] = await settled(site);
      const hasSync = async (): Promise<boolean> =>
        / \/var\/lib\/mysql ext4 \S*,sync\b/.test(await active.read('/proc/mounts'));
      await until('sync is off', async () => !(await hasSync()));
      await active.must(['mkdir', '/var/lib/mysql/uploads']);
      await until('sync is on', hasSync);
      await active.must(['rmdir', '/var/lib/mysql/uploads']);
      await until('sync is off again', async () => !(await hasSync()));
    },
    'the old row and a new one survive a power cut': async () => {
      const [active, passive] = await settled(site);
      await passive.must([...remotely, 'insert into shop.ledger values (2)']);
      await active.powerOff();
      await until('the peer has both rows', async () => {
        return (await passive.run([...remotely, 'select number from shop.ledger'])).stdout === '1\n2\n';
      });
    },
  };
}

/** It holds one open file and its lock, and notes each line that the server has acknowledged. */
const nfsWriter = `use Fcntl qw(:DEFAULT :flock);
sysopen(F, '/mnt/ledger', O_WRONLY | O_CREAT | O_SYNC) && flock(F, LOCK_EX) or die $!;
open(N, '>', '/run/acknowledged') or die $!;
for ($n = 1; !-e '/run/stop'; $n++) { syswrite(F, "$n\\n") or die "write: $!"; syswrite(N, "$n\\n"); select(undef, undef, undef, 0.2) }
close(F) or die "close: $!"`;

function nfs(site: KernelSite): Story {
  const type = pageOf('nfs');
  return {
    'a folder with files is exported from a volume': async () => {
      const [active] = await settled(site);
      await site.both((host) => host.must(['lvcreate', '--size=64M', '--name=nfs', 'vg0']));
      await active.write('/srv/nfs/share/old', 'from before\n');
      // The server maps the client's root to nobody.
      await active.must(['chown', 'nobody', '/srv/nfs/share']);
      await site.both((host) => type(host, 'mkdir -p'));
      await type(active, 'pairbeat add service');
      await site.both((host) => host.must(['sync']));
    },
    'a client keeps its open, locked file through a move and a power cut': async () => {
      const client = await site.bootThirdHost();
      const [active, passive] = await settled(site);
      await type(client, 'mount -t nfs');
      assert.equal(await client.must(['cat', '/mnt/old']), 'from before\n');
      const writing = client.run(['perl', '-e', nfsWriter]);
      const count = async (): Promise<number> => (await client.read('/run/acknowledged')).split('\n').length;
      for (const event of [
        async () => {},
        () => active.must(['pairbeat', 'move']),
        () => settled(site).then(() => passive.powerOff()),
      ]) {
        await event();
        const before = await count();
        const ended = await Promise.race([
          until('the client writes', async () => (await count()) > before + 5),
          writing,
        ]);
        assert.equal(ended, undefined);
      }
      await client.write('/run/stop', '');
      assert.deepEqual(await writing, { code: 0, stdout: '', stderr: '' });
      assert.equal(await active.read('/srv/nfs/share/ledger'), await client.read('/run/acknowledged'));
      await client.must(['umount', '/mnt']);
      await client.powerOff();
    },
  };
}

/** The keys are the folders of the recipes. */
export const volumeRecipes = { nfs, 'mariadb-volume': mariadb };
