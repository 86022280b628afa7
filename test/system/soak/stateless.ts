/** Servers that keep no data, and must get no finding about data under load. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { activeHost, serviceAddress } from '../tasks/pair.ts';
import { pairbeat, statusOn, systemctl } from '../units/pair.ts';

export const serverPackages: readonly string[] = ['haproxy', 'apache2', 'gunicorn', 'logrotate'];
const units: readonly string[] = ['store', 'apache2', 'haproxy'];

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
  '/etc/systemd/system/store.service': `[Service]
User=www-data
WorkingDirectory=/srv/shop
ExecStart=/usr/bin/gunicorn --bind :8080 --workers 2 --max-requests 2000 --access-logfile access.log --pid shop.pid shop
`,
};

async function ask(path: string, body?: string): Promise<void> {
  const answer = await fetch(`http://${serviceAddress}:8083${path}`, body ? { method: 'POST', body } : {});
  assert.equal(answer.status, 200);
  await answer.arrayBuffer();
}

const namedOn = async (host: Host): Promise<string[]> =>
  (await statusOn(host)).match(/(?<=keeps data in )[^,]+/g) ?? [];

export async function installServers(host: Host): Promise<void> {
  for (const [path, text] of Object.entries(files)) host.write(path, text);
  await host.must(['install', '-d', '-o', 'www-data', '/srv/shop', '/srv/shop/orders']);
  await host.must(['a2enmod', 'proxy_http', 'cache_disk']);
  await host.must(['a2dissite', '000-default']);
}

export async function addServers({ hosts: [node1] }: Site): Promise<void> {
  const place = ['--with', 'service', '--beside'];
  for (const unit of units)
    assert.doesNotMatch(await pairbeat(node1, 'add', 'service', unit, ...place, '--yes'), /keeps\s+data/);
}

export async function useServers(site: Site, endMs: number): Promise<string> {
  const [node1] = site.hosts;
  let requests = 0;
  async function client(): Promise<void> {
    for (; performance.now() < endMs; requests += 3)
      await Promise.all([
        ask(`/${requests}`),
        ask(`/large/${requests % 50}`),
        ask('/', 'x'.repeat(50_000)),
        sleep(200),
      ]);
  }
  async function watch(): Promise<void> {
    for (let looks = 0; performance.now() < endMs; looks += 1) {
      if (looks % 20 === 1)
        await activeHost(site).must(['logrotate', '-f', '/etc/logrotate.d/nginx', '/etc/logrotate.d/apache2']);
      assert.deepEqual(await namedOn(node1), []);
      await sleep(20_000);
    }
  }
  await Promise.all([client(), watch()]);
  await node1.run(['pairbeat', 'readiness']);
  assert.deepEqual(await namedOn(node1), []);
  return `${requests} requests`;
}

/** Shows that the status can name data. The servers then leave the pair, because that finding would last. */
export async function storeFirstFile(site: Site): Promise<undefined> {
  const [node1] = site.hosts;
  await ask('/order');
  await waitUntil('the folder is named', 120_000, async () => (await namedOn(node1)).includes('/srv/shop'), 3000);
  for (const unit of units) await pairbeat(node1, 'remove', unit, '--yes');
  await site.both((host) => systemctl(host, 'stop', ...units));
}
