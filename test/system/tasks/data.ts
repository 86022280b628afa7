/** `npm test -- task-services data [--minutes N]`: a unit stays with its local data, and nothing else counts as data. */
import assert from 'node:assert/strict';
import { parseArguments } from '../../support/arguments.ts';
import { exitCode } from '../../support/results.ts';
import { run, waitUntil } from '../hosts/commands.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { reportSteps, type Step } from '../hosts/steps.ts';
import { pairbeat, statusOn, until } from '../units/pair.ts';
import { addStrip, basePackages, initPair, printState, serviceAddress } from './pair.ts';

const { values } = parseArguments({ options: { minutes: { type: 'string', default: '1' } } });

/** It keeps one file open, and closes an upload at once. `/export` is written by a process that ends. */
const notes = `
const fs = require('fs');
fs.openSync('/var/lib/notes/notes.db', 'a');
require('http').createServer(({ url }, answer) => {
  fs.appendFileSync('/srv/notes/logs/access', url + '\\n');
  if (url === '/upload') fs.writeFileSync('/srv/notes/uploads/2027/a.png', 'picture');
  if (url === '/export') require('child_process').spawnSync('cp', ['/etc/hostname', '/srv/notes/exports/a.csv']);
  answer.end(Buffer.alloc(url === '/large' ? 4e6 : 1));
}).listen(8000);
`;
/** nginx buffers the large answers and bodies in files. */
const proxy = `proxy_cache_path /var/lib/nginx/cache keys_zone=pages:1m;
server { listen 8080; location / { proxy_cache pages; proxy_cache_valid 1s; proxy_pass http://127.0.0.1:8000; } }
`;

function stepsOn(site: Site): Step[] {
  const [node1, node2] = site.hosts;
  const ask = (path: string, ...options: string[]) =>
    run(['curl', '-fs', '--noproxy', '*', '-o', '/dev/null', ...options, `http://${serviceAddress}:8080${path}`]);
  const status = (): Promise<string> => statusOn(node2);
  const named = async (): Promise<string[]> => [...new Set((await status()).match(/(?<=keeps data in )[^,]+/g))].sort();
  const accept = (...folders: string[]) => pairbeat(node2, 'readiness', 'accept', '--always', ...folders);
  const story: Record<string, () => Promise<unknown>> = {
    async 'the plan of add service names the folder, and --yes chooses to stay'() {
      await site.both(async (host) => {
        host.write('/etc/nginx/conf.d/proxy.conf', proxy);
        host.write('/srv/notes/app.js', notes);
        host.write(
          '/etc/systemd/system/notes.service',
          '[Service]\nUser=www-data\nStateDirectory=notes\nProtectSystem=full\nExecStart=/usr/bin/node /srv/notes/app.js\n',
        );
        const folders = ['logs', 'uploads', 'uploads/2027', 'exports'].map((name) => `/srv/notes/${name}`);
        await host.must(['install', '-d', '-o', 'www-data', ...folders]);
      });
      await initPair(site, '--deadtime', '10');
      await addStrip(site);
      await pairbeat(node1, 'rehearse', '--automatic', 'off');
      const said = await pairbeat(node1, 'add', 'service', 'notes', '--yes');
      assert.match(said.replace(/\s+/g, ' '), /add volume \/var\/lib\/notes .*accept --always \/var\/lib\/notes/);
      await until('the unit cannot fail over', async () =>
        /CANNOT FAIL OVER.*keeps data in \/var\/lib\/notes/.test(await status()),
      );
    },
    async 'logs, caches and temporary files under load are no data'() {
      for (const endMs = Date.now() + Number(values.minutes) * 60_000; Date.now() < endMs;) {
        assert.equal((await ask('/large', '--limit-rate', '20M')).code, 0);
        assert.equal((await ask('/', '--data', 'x'.repeat(100_000))).code, 0);
      }
      await node1.run(['pairbeat', 'readiness']);
      assert.deepEqual(await named(), ['/var/lib/notes']);
    },
    async 'a folder that appears later is named within two minutes, also if its writer has ended'() {
      await Promise.all([ask('/upload'), ask('/export')]);
      await waitUntil('both folders are named', 120_000, async () => (await named()).length === 3, 3000);
      assert.deepEqual(await named(), ['/srv/notes/exports', '/srv/notes/uploads', '/var/lib/notes']);
    },
    async 'every planned move is refused'() {
      for (const command of [
        'pairbeat move',
        'pairbeat standby',
        'pairbeat drill --yes',
        'pairbeat patch --yes -- true',
        'hb_standby',
        'crm node standby',
      ]) {
        const { code } = await node1.run(command.split(' '));
        assert.notEqual(code, 0, command);
      }
      assert.equal((await ask('/')).code, 0);
    },
    async 'a forced patch stops the unit only for its own host'() {
      await pairbeat(node1, 'patch', '--force', '--watch', '1', '--yes', '--', 'true');
      await until('the unit answers', async () => (await ask('/upload')).code === 0);
      assert.notEqual((await node2.run(['test', '-e', '/var/lib/notes/notes.db'])).code, 0);
    },
    async 'a copy and an acceptance end the findings'() {
      await pairbeat(node1, 'add', 'files', '/srv/notes/exports', '--from', 'node1', '--yes');
      await accept('/var/lib/notes', '/srv/notes/uploads');
      await until('the pair is PROTECTED', async () => /^PROTECTED/.test(await status()));
    },
  };
  return Object.entries(story).map(([name, step]) => [name, () => step().then(() => undefined)]);
}

await enterHosts(import.meta.url, { packages: basePackages }, async (site) => {
  if (!(await reportSteps(stepsOn(site)))) await printState(site);
  return exitCode();
});
