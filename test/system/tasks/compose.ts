/** `npm test -- task-services compose`: a Compose project with restart policies, under `pairbeat init` on hosts with Debian's Docker. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { pairbeat, statusOn, systemctl, until } from '../units/pair.ts';
import {
  addStrip,
  basePackages,
  dockerPackages,
  initPair,
  isProtected,
  isServed,
  printState,
  serviceAddress,
} from './pair.ts';

const packages = [...basePackages, ...dockerPackages, 'busybox-static'];
const file = '/srv/wiki/compose.yaml';
const url = `http://${serviceAddress}:8080/`;

const files = {
  // A host may not raise its limits, and its own disk is an overlay, which cannot carry another.
  '/etc/docker/daemon.json':
    '{"storage-driver":"vfs","default-ulimits":{"nofile":{"Name":"nofile","Hard":1024,"Soft":1024}}}',
  '/srv/image/www/index.html': 'wiki\n',
  '/srv/image/serve': 'trap "exit 0" TERM\n/busybox httpd -f -p 80 -h /www &\nwait\n',
  '/srv/image/write':
    'trap "exit 0" TERM\necho "started $(/busybox date +%s)"\nwhile :; do /busybox cat /host >>/shared/writers; /busybox sleep 0.1; done\n',
  '/srv/wiki/.env': 'PORT=8080\n',
  '/srv/wiki/compose.override.yaml': `services:\n  web:\n    ports: ["\${PORT}:80"]\n`,
  [file]: `x-image: &image {image: "wiki:1", pull_policy: never}
services:
  migrate: {<<: *image, command: [/busybox, "true"]}
  # No registry can be reached.
  web: {<<: *image, command: [/busybox, sh, /serve], restart: always, pull_policy: always}
  writer:
    <<: *image
    command: [/busybox, sh, /write]
    volumes: ["/mnt/shared:/shared", "/etc/hostname:/host:ro", "pages:/pages"]
    deploy: {restart_policy: {condition: any}}
volumes: {pages: {}}
`,
};

const docker = (host: Host, ...words: string[]): Promise<string> => host.must(['docker', ...words]);
const runningOn = async (host: Host): Promise<string[]> =>
  ((await docker(host, 'ps', '--format', '{{.Names}}')).match(/\S+/g) ?? []).sort();
const inspect = async (host: Host, format: string): Promise<string> =>
  (await docker(host, 'inspect', '--format', format, 'wiki-web-1')).trim();

function storyOn(site: Site): Story {
  const [node1, node2] = site.hosts;
  /** Two copies would write in turns. */
  const writers = (): string[] =>
    readFileSync(join(site.shared, 'writers'), 'utf8')
      .match(/node\d/g)!
      .filter((name, at, all) => name !== all[at - 1]);
  async function servesAlone(host: Host, expectedWriters: readonly string[]): Promise<void> {
    await until(`${host.name} writes`, () => writers().at(-1) === host.name);
    await isServed(url);
    await isProtected(host);
    assert.deepEqual(await runningOn(host), ['wiki-web-1', 'wiki-writer-1']);
    assert.deepEqual(await runningOn(site.peerOf(host)), []);
    assert.deepEqual(writers(), expectedWriters);
  }
  return {
    'init takes over a project that has run on both hosts': async () => {
      for (const host of site.hosts) for (const [path, text] of Object.entries(files)) host.write(path, text);
      await node1.must(['sh', '-ec', 'cp /usr/bin/busybox /srv/image; tar -C /srv/image -cf /mnt/shared/image.tar .']);
      await site.both(async (host) => {
        await systemctl(host, 'enable', '--now', 'containerd', 'docker');
        await docker(host, 'import', '/mnt/shared/image.tar', 'wiki:1');
        await docker(host, 'compose', '--project-directory', '/srv/wiki', 'up', '--detach', '--pull=never');
      });
      await initPair(site, '--service', file);
      await isServed(url);
      assert.match(await pairbeat(node1, 'request'), /compose-wiki.*:8080/);
      assert.equal(node1.read(file), files[file]);
    },
    'the status names its volume as data': async () => {
      const folder = '/var/lib/docker/volumes/wiki_pages/_data';
      await until('the volume is named', async () => (await statusOn(node2)).includes(`keeps data in ${folder},`));
      await pairbeat(node1, 'readiness', 'accept', '--always', folder);
      await addStrip(site);
      await until('the finding has ended', async () => (await statusOn(node2)).startsWith('PROTECTED'));
      await node1.must(['truncate', '--size=0', '/mnt/shared/writers']);
      await until('the writer writes', () => readFileSync(join(site.shared, 'writers')).length > 0);
      await servesAlone(node1, ['node1']);
    },
    'a restart of the engine starts nothing on the passive host': async () => {
      await systemctl(node2, 'restart', 'docker');
      await servesAlone(node1, ['node1']);
    },
    'a start by hand on the passive host is stopped': async () => {
      await docker(node2, 'compose', '--project-directory', '/srv/wiki', 'up', '--detach', '--pull=never', 'web');
      await until('the copy has stopped', async () => (await runningOn(node2)).length === 0);
      await servesAlone(node1, ['node1']);
    },
    'in maintenance, one container can be stopped by hand': async () => {
      await pairbeat(node1, 'maintenance', 'on');
      await docker(node1, 'stop', 'wiki-web-1');
      await node1.run(['pairbeat', 'readiness']);
      await docker(node1, 'start', 'wiki-web-1');
      await pairbeat(node1, 'maintenance', 'off');
      await servesAlone(node1, ['node1']);
      assert.doesNotMatch(await node1.must(['journalctl', '--unit=compose-wiki']), /has failed/);
    },
    'the project moves': async () => {
      await pairbeat(node1, 'move', 'service', 'node2');
      await servesAlone(node2, ['node1', 'node2']);
    },
    'a killed container is started again, and the advised command still shows its output': async () => {
      const output = await docker(node2, 'logs', '--tail=1', 'wiki-writer-1');
      assert.match(output, /^started \d+/);
      await docker(node2, 'kill', 'wiki-writer-1');
      await until('the writer runs', async () => (await runningOn(node2)).includes('wiki-writer-1'));
      const log = await node2.must(['journalctl', '--unit=compose-wiki']);
      const advised = /"(docker compose .*)" shows the output/.exec(log)?.[1] ?? assert.fail(log);
      assert.ok((await node2.must(advised.split(' '))).includes(output), 'The output of the failed run is gone.');
      await pairbeat(node2, 'cleanup');
      await servesAlone(node2, ['node1', 'node2']);
    },
    'a stop that cannot run does not end': async () => {
      const program = '/usr/lib/pairbeat/dist/bin/compose-unit.js';
      await node2.must(['mv', program, `${program}.away`]);
      await systemctl(node2, 'stop', '--no-block', 'compose-wiki');
      const attempts = async (): Promise<number> =>
        (await node2.must(['journalctl', '--unit=compose-wiki'])).split('Cannot find module').length - 1;
      await until('the stop is repeated', async () => (await attempts()) >= 3);
      assert.equal((await node2.run(['systemctl', 'is-active', 'compose-wiki'])).stdout.trim(), 'deactivating');
      await node2.must(['mv', `${program}.away`, program]);
      await until(
        'the unit runs again',
        async () => (await node2.run(['systemctl', 'is-active', 'compose-wiki'])).code === 0,
      );
      await pairbeat(node2, 'cleanup');
      await servesAlone(node2, ['node1', 'node2']);
    },
    'the old host returns from a power cut without its containers': async () => {
      await node1.must(['crm', 'configure', 'property', 'stonith-action=off']);
      await site.syncSetUp();
      await node2.powerOff();
      await until('node1 writes', () => writers().at(-1) === 'node1');
      await isServed(url);
      await node2.powerOn();
      await systemctl(node2, 'start', 'docker');
      await servesAlone(node1, ['node1', 'node2', 'node1']);
    },
    'the status names a missing image': async () => {
      await docker(node2, 'image', 'rm', '--force', 'wiki:1');
      await node1.run(['pairbeat', 'readiness']);
      assert.match(await statusOn(node1), /CANNOT FAIL OVER.*image wiki:1 is missing/);
    },
    'remove leaves the containers running, with their restart policies': async () => {
      const startedAt = await inspect(node1, '{{.State.StartedAt}}');
      await pairbeat(node1, 'remove', 'compose-wiki', '--yes');
      assert.equal(await inspect(node1, '{{.State.Status}} {{.State.StartedAt}}'), `running ${startedAt}`);
      assert.equal(await inspect(node1, '{{.HostConfig.RestartPolicy.Name}}'), 'always');
      assert.equal(await inspect(node2, '{{.State.Status}} {{.HostConfig.RestartPolicy.Name}}'), 'exited no');
      for (const host of site.hosts) assert.equal(host.read('/etc/systemd/system/compose-wiki.service'), '');
    },
  };
}

/** Each unit leaves its containers running at its stop, or leaves their start at boot to Docker. */
const ownUnits = {
  blog: 'Type=oneshot\nRemainAfterExit=yes\nWorkingDirectory=/srv/blog\nExecStart=docker compose up -d',
  feed: 'Type=oneshot\nRemainAfterExit=yes\nExecStartPre=-docker rm -f feed\nExecStart=docker run -d --name feed --restart unless-stopped wiki:1 /busybox sh /serve',
  mail: 'ExecStart=docker start -a mail\nExecStop=docker stop mail',
};

function ownUnitsStoryOn(site: Site): Story {
  const [node1, node2] = site.hosts;
  const blog = (host: Host, ...words: string[]) =>
    docker(host, 'compose', '--project-directory', '/srv/blog', ...words);
  const runs = (host: Host, ...names: string[]) =>
    until(`${host.name} runs ${names}`, async () => `${await runningOn(host)}` === `${[...names, 'other']}`);
  const all = ['blog-web-1', 'feed', 'mail'];
  const startOfOther = (): Promise<string> => docker(node2, 'inspect', '--format', '{{.State.StartedAt}}', 'other');
  return {
    'add service stops the containers that ran on the passive host': async () => {
      await docker(node1, 'rm', '--force', 'wiki-web-1', 'wiki-writer-1');
      await docker(node2, 'import', '/mnt/shared/image.tar', 'wiki:1');
      await site.both(async (host) => {
        const service = '{image: "wiki:1", command: [/busybox, sh, /serve], restart: always}';
        host.write('/srv/blog/compose.yaml', `services:\n  web: ${service}\n`);
        for (const [name, text] of Object.entries(ownUnits))
          host.write(
            `/etc/systemd/system/${name}.service`,
            `[Unit]\nRequires=docker.service\nAfter=docker.service\n[Service]\n${text}\n`,
          );
        await systemctl(host, 'daemon-reload');
        for (const name of ['mail', 'other'])
          await docker(host, 'run', '-d', '--name', name, '--restart=always', 'wiki:1', '/busybox', 'sh', '/serve');
        await blog(host, 'up', '--detach');
      });
      for (const name of Object.keys(ownUnits))
        assert.doesNotMatch(await pairbeat(node1, 'add', 'service', name, '--yes'), /restart policy/);
      assert.deepEqual(await runningOn(node2), ['other']);
      await runs(node1, ...all);
    },
    'a move leaves no container behind': async () => {
      const before = await startOfOther();
      await pairbeat(node1, 'move', 'service', 'node2');
      assert.deepEqual(await runningOn(node1), ['other']);
      await runs(node2, ...all);
      assert.equal(await startOfOther(), before);
    },
    'a start by hand on the passive host lasts only as long as the maintenance': async () => {
      await pairbeat(node1, 'maintenance', 'on');
      await blog(node1, 'up', '--detach');
      await node1.run(['pairbeat', 'readiness']);
      assert.deepEqual(await runningOn(node1), ['blog-web-1', 'other']);
      await pairbeat(node1, 'maintenance', 'off');
      await runs(node1);
    },
    'no container starts after a power cut, not even one that was just recreated': async () => {
      await blog(node2, 'up', '--detach', '--force-recreate');
      const starts = (): Promise<string> => docker(node2, 'inspect', '--format', '{{.State.StartedAt}}', ...all);
      const before = await starts();
      await site.syncSetUp();
      await node2.powerOff();
      await runs(node1, ...all);
      await node2.powerOn();
      await systemctl(node2, 'start', 'docker');
      await runs(node2);
      assert.equal(await starts(), before);
    },
    'Docker starts only when its containers can be held, and then by itself': async () => {
      const folder = '/var/lib/docker/containers';
      await blog(node2, 'up', '--detach');
      await systemctl(node2, 'stop', 'docker.socket', 'docker.service');
      await node2.must(['mount', '--bind', '--read-only', folder, folder]);
      await node2.run(['systemctl', 'start', 'docker']);
      const log = await node2.must(['journalctl', '--unit=docker', '--lines=8', '--output=cat']);
      assert.match(log, /docker.service is not started.*EROFS.*tried again every/);
      assert.doesNotMatch(log.split('docker.service is not started')[1]!, /Starting up/);
      // These attempts use up the unit's start limit.
      for (let count = 0; count < 3; count++) await node2.run(['systemctl', 'start', 'docker']);
      await node2.must(['umount', folder]);
      await until('Docker runs', async () => (await node2.run(['systemctl', 'is-active', 'docker'])).code === 0);
      await runs(node2);
    },
    'after remove, Docker starts the containers only on the host that keeps them': async () => {
      await isProtected(node1);
      for (const name of Object.keys(ownUnits).toReversed()) await pairbeat(node1, 'remove', name, '--yes');
      await runs(node1, ...all);
      await until('the drop-in is gone', async () => !/Pairbeat/.test(await systemctl(node2, 'cat', 'docker')));
      await systemctl(node2, 'restart', 'docker');
      assert.deepEqual(await runningOn(node2), ['other']);
    },
  };
}

await enterHosts(import.meta.url, { packages }, async (site) => {
  const hasPassed =
    (await reportStory('compose', storyOn(site))) && (await reportStory('own units', ownUnitsStoryOn(site)));
  if (!hasPassed) await printState(site);
  return exitCode();
});
