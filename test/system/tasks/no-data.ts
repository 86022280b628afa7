/** `npm test -- task-no-data [--minutes N]`: servers that keep no data get no finding about data under load. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArguments } from '../../support/arguments.ts';
import { exitCode } from '../../support/results.ts';
import { waitUntil } from '../hosts/commands.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { reportSteps, type Step } from '../hosts/steps.ts';
import { pairbeat, statusOn } from '../units/pair.ts';
import { activeHost, addStrip, basePackages, initPair, isProtected, printState, serviceAddress } from './pair.ts';

const { values } = parseArguments({ options: { minutes: { type: 'string', default: '30' } } });

/** A request passes HAProxy, nginx and Apache on its way to the application. Each of them logs, buffers or caches it. */
const files: Readonly<Record<string, string>> = {
  '/etc/haproxy/haproxy.cfg': `global
  log /dev/log local0
  chroot /var/lib/haproxy
  stats socket /var/lib/haproxy/stats
  user haproxy
defaults
  mode http
  log global
  timeout connect 30s
  timeout client 60s
  timeout server 60s
listen web
  bind :8083
  server nginx 127.0.0.1:8082
`,
  '/etc/nginx/conf.d/proxy.conf': `proxy_cache_path /var/lib/nginx/cache keys_zone=pages:1m;
server { listen 8082; location / { proxy_cache pages; proxy_cache_valid 1s; proxy_pass http://127.0.0.1:8081; } }
`,
  '/etc/apache2/ports.conf':
    'Listen 8081\nCacheEnable disk /\nProxyPass / http://127.0.0.1:8080/ disablereuse=on\nServerName shop\n',
  '/srv/shop/shop.py': `import importlib, tempfile
def application(request, respond):
    with tempfile.NamedTemporaryFile() as upload:
        upload.write(request["wsgi.input"].read())
    if request["PATH_INFO"] == "/order":
        open("/srv/shop/orders/1", "w").close()
    respond("200 OK", [("Cache-Control", "max-age=1")])
    return [importlib.import_module("pages").page(request["PATH_INFO"])]
`,
  '/srv/shop/pages.py': 'def page(path): return b"x" * (500_000 if "large" in path else 100)\n',
  '/etc/systemd/system/shop.service': `[Service]
User=www-data
WorkingDirectory=/srv/shop
ExecStart=/usr/bin/gunicorn --bind :8080 --workers 2 --max-requests 2000 --access-logfile access.log --pid shop.pid shop
`,
};

function stepsOn(site: Site): Step[] {
  const [node1] = site.hosts;
  async function ask(path: string, body?: string): Promise<void> {
    const answer = await fetch(`http://${serviceAddress}:8083${path}`, body ? { method: 'POST', body } : {});
    assert.equal(answer.status, 200);
    await answer.arrayBuffer();
  }
  const named = async (): Promise<string[]> => (await statusOn(node1)).match(/(?<=keeps data in )[^,]+/g) ?? [];
  async function setUp(): Promise<undefined> {
    await site.both(async (host) => {
      for (const [path, text] of Object.entries(files)) host.write(path, text);
      await host.must(['install', '-d', '-o', 'www-data', '/srv/shop', '/srv/shop/orders']);
      await host.must(['a2enmod', 'proxy_http', 'cache_disk']);
      await host.must(['a2dissite', '000-default']);
    });
    await initPair(site, '--deadtime', '10');
    await addStrip(site);
    for (const unit of ['shop', 'apache2', 'haproxy'])
      assert.doesNotMatch(await pairbeat(node1, 'add', 'service', unit, '--beside', '--yes'), /keeps\s+data/);
    await isProtected(node1);
  }
  async function load(): Promise<string> {
    const endMs = Date.now() + Number(values.minutes) * 60_000;
    let [requests, looks] = [0, 0];
    async function client(): Promise<void> {
      for (; Date.now() < endMs; requests += 3)
        await Promise.all([
          ask(`/${requests}`),
          ask(`/large/${requests % 50}`),
          ask('/', 'x'.repeat(50_000)),
          sleep(200),
        ]);
    }
    async function watch(): Promise<void> {
      for (; Date.now() < endMs; looks += 1) {
        if (looks % 20 === 1)
          await activeHost(site).must(['logrotate', '-f', '/etc/logrotate.d/nginx', '/etc/logrotate.d/apache2']);
        assert.deepEqual(await named(), []);
        await sleep(20_000);
      }
    }
    await Promise.all([client(), watch()]);
    await node1.run(['pairbeat', 'readiness']);
    assert.deepEqual(await named(), []);
    return `${requests} requests in ${values.minutes} minutes, and ${looks} readings of the status`;
  }
  async function control(): Promise<undefined> {
    await ask('/order');
    await waitUntil('the folder is named', 120_000, async () => (await named()).includes('/srv/shop'), 3000);
  }
  return [
    ['the plans name no data of nginx, HAProxy, Apache and a stateless application', setUp],
    ['the status names none under load', load],
    ['the first file of the application is named', control],
  ];
}

const packages = [...basePackages, 'haproxy', 'apache2', 'gunicorn', 'logrotate'];
await enterHosts(import.meta.url, { packages }, async (site) => {
  if (!(await reportSteps(stepsOn(site)))) await printState(site);
  return exitCode();
});
