/** docs/recipes/podman, with real podman and the stock agent. */
import assert from 'node:assert/strict';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import type { Page } from './page.ts';
import {
  activeHost,
  address,
  expectNoWarnings,
  handOver,
  healthy,
  installHaresources,
  type Mode,
  timeoutMs,
} from './pair.ts';
import type { Recipe } from './recipe.ts';

export const podman = (mode: Mode): Recipe => ({
  folder: 'podman',
  mode,
  packages: ['podman', 'crun', 'resource-agents', 'busybox-static', 'curl'],
  steps: (site, page) => steps(site, page, mode),
});

/** Makes the image of a web server whose page names the host. */
async function importImage(host: Host): Promise<void> {
  // The test hosts may not raise their limits, and have no pids controller.
  host.write(
    '/etc/containers/containers.conf',
    '[containers]\ndefault_ulimits=["nofile=1024:1024","nproc=4096:4096"]\npids_limit=0\n',
  );
  // Their disk is an overlay, which cannot carry another.
  host.write(
    '/etc/containers/storage.conf',
    '[storage]\ndriver="vfs"\nrunroot="/run/containers/storage"\ngraphroot="/var/lib/containers/vfs"\n',
  );
  host.write('/root/image/index.html', host.name);
  host.write('/root/image/serve', "#!/bin/sh\ntrap 'exit 0' TERM\n/bin/httpd -f -h / &\nwait\n", 0o755);
  for (const name of ['sh', 'true', 'httpd'])
    await host.must(['install', '-D', '/usr/bin/busybox', `/root/image/bin/${name}`]);
  await host.must(['tar', '-C', '/root/image', '-cf', '/root/image.tar', '.']);
  await host.must(['podman', 'import', '--change', 'CMD ["/serve"]', '/root/image.tar', 'localhost/shop:1']);
}

const containersOn = (host: Host): Promise<string> => host.must(['podman', 'ps', '--quiet']);

function served(host: Host): Promise<void> {
  const answers = async (): Promise<boolean> => {
    const response = fetch(`http://${address}/`, { signal: AbortSignal.timeout(3000) });
    return (await response.then((page) => page.text()).catch(() => '')) === host.name;
  };
  return waitUntil(`the container on ${host.name} answers`, timeoutMs, answers);
}

function steps(site: Site, page: Page, mode: Mode): Story {
  let [first, second] = site.hosts;
  return {
    'the container runs on one node': async () => {
      await site.both(importImage);
      await (mode === 'crm' ? page.type(first, 'crm configure load') : installHaresources(site, page));
      first = await activeHost(site);
      second = site.peerOf(first);
      await served(first);
      await expectNoWarnings(site, mode);
      assert.equal(await containersOn(second), '');
    },
    'a killed container is replaced': async () => {
      const killed = await containersOn(first);
      await page.type(first, 'podman kill');
      await waitUntil(
        'a new container runs',
        timeoutMs,
        async () => !['', killed].includes(await containersOn(first)),
        1000,
      );
      await served(first);
      assert.equal(await containersOn(second), '');
    },
    'the peer serves after a power cut': async () => {
      await first.powerOff();
      await served(second);
    },
    'the node returns without its container, and can take it back': async () => {
      await first.powerOn();
      await healthy(first);
      assert.equal(await containersOn(first), '');
      await handOver(second);
      await served(first);
      assert.equal(await containersOn(second), '');
    },
  };
}
