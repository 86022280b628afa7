/** What the stories of `task-services group` share: a second web server, and the checks of a unit's state. */
import assert from 'node:assert/strict';
import { get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AnyHost } from '../../hosts/any-host.ts';
import { waitUntil } from '../../hosts/commands.ts';
import type { Host } from '../../hosts/host.ts';
import type { Site } from '../../hosts/site.ts';
import type { Story } from '../../hosts/steps.ts';
import { pairbeat, removePair, systemctl, until } from '../../units/pair.ts';
import { countSteps, hasEnded, pressCtrlC } from '../interrupt.ts';
import { activeHost, addStrip, initPair, isServed, serviceAddress } from '../pair.ts';

export type Stories = Readonly<Record<string, (site: Site) => Story>>;

export const shopUrl = `http://${serviceAddress}:8080/`;
const atBoot = '[Install]\nWantedBy=multi-user.target\n';
const files = {
  '/etc/shop.conf': 'pid /run/shop.pid; daemon off; events {} http { server { listen 8080; return 200 "shop"; } }\n',
  '/etc/systemd/system/shop.service': `[Service]\nExecStart=/usr/sbin/nginx -c /etc/shop.conf\nRestart=always\n${atBoot}`,
  '/etc/systemd/system/worker.service': `[Service]\nExecStart=/bin/sleep infinity\n${atBoot}`,
  '/etc/systemd/system/broken.service': `[Service]\nExecStart=/bin/sh -c 'sleep 1; echo no licence; exit 1'\nRestart=always\n${atBoot}`,
  '/etc/systemd/system/api.socket': '[Socket]\nListenStream=8004\n[Install]\nWantedBy=sockets.target\n',
  '/etc/systemd/system/api.service': '[Service]\nExecStart=/bin/sleep infinity\n',
};

export async function resetHosts(site: Site): Promise<void> {
  await site.both((host) => host.powerOn());
  if (site.hosts.some((host) => host.read('/etc/ha.d/ha.cf') !== '')) await removePair(site);
  await site.both(async (host) => {
    for (const [path, text] of Object.entries(files)) host.write(path, text);
    await systemctl(host, 'daemon-reload');
    await systemctl(host, 'disable', '--now', 'shop', 'worker', 'api.socket');
    await host.syncSetUp();
  });
}

/** Sets up only what is missing. Afterwards node1 is the active host. */
export async function ensurePair(site: Site, fencing: 'fenced' | 'any' = 'fenced'): Promise<void> {
  const [node1, node2] = site.hosts;
  if (node1.read('/root/.ssh/id_ed25519') === '') await initPair(site);
  else if (node1.read('/etc/ha.d/ha.cf') === '') {
    await systemctl(node2, 'start', 'ssh');
    const options = ['--address', serviceAddress, '--service', 'nginx', '--deadtime', '5', '--no-drill', '--yes'];
    await pairbeat(node1, 'init', 'node2', ...options);
    await systemctl(node2, 'stop', 'ssh');
  }
  await isServed();
  if (fencing === 'fenced' && !(await configuration(node1)).includes('fence_strip')) await addStrip(site);
  if (activeHost(site) !== node1) await pairbeat(node1, 'move');
  await until('node1 is active', () => node1.hasAddress(serviceAddress));
}

const begunStep = (host: Host): number => JSON.parse(host.read('/var/lib/heartbeat/procedure.json') || '{}').begun ?? 0;

/** Interrupts one run again and again, which saves a setup for each step. A short step may pass before the signal. */
export async function pressCtrlCThroughout(host: Host, words: readonly string[]): Promise<void> {
  const count = await countSteps(host, words);
  for (let step = 1; step <= count; step = Math.max(step + 1, begunStep(host))) {
    const { code, stdout, stderr } = await pressCtrlC(host, words, step);
    console.log(`  Ctrl-C at step ${step} of ${count}: exit code ${code}`);
    if (code === 0) return;
    assert.match(stderr, /interrupted/i, stdout + stderr);
  }
  await pairbeat(host, ...words);
}

/** Cuts the power whenever the run, which each boot resumes, has begun another step. */
export async function cutPowerThroughout(host: Host, words: readonly string[]): Promise<void> {
  const command = host.run(['pairbeat', ...words]);
  await waitUntil('the task has begun', 60_000, () => begunStep(host) > 0, 10);
  for (let step = begunStep(host); step > 0;) {
    const cut = step;
    console.log(`  power cut at step ${cut}`);
    await reboot(host);
    // If the host boots slowly, its peer fences it, and its disk shows no record for a moment.
    const hasContinued = async (): Promise<boolean> => {
      step = begunStep(host);
      return step === 0 ? hasEnded(host) : step !== cut;
    };
    await waitUntil(`step ${cut} has ended`, 180_000, hasContinued, 10);
  }
  await command;
}

export async function task(host: Host, ...words: string[]): Promise<string> {
  const { code, stdout, stderr } = await host.run(['pairbeat', ...words, '--yes']);
  if (process.env['MANUAL_TRANSCRIPT'] === '1') console.log(`# pairbeat ${words.join(' ')}\n${stdout}${stderr}`);
  assert.equal(code, 0, stdout + stderr);
  return stdout.replace(/\s+/g, ' ');
}

export async function isRefused(host: Host, words: readonly string[], code: string): Promise<Record<string, string>> {
  const { stdout } = await host.run(['pairbeat', ...words, '--yes', '--json']);
  const { problem } = JSON.parse(stdout);
  assert.equal(problem?.code, code, stdout);
  return problem.fields;
}

export const configuration = (host: AnyHost): Promise<string> => host.must(['crm', 'configure', 'show']);
export const passiveHost = (site: Site): Host => site.peerOf(activeHost(site));

export const property = async (host: Host, unit: string, name: string): Promise<string> =>
  (await systemctl(host, 'show', `--property=${name}`, '--value', unit)).trim();

/** Returns a text such as `active enabled`. */
export const stateOf = async (host: Host, unit: string): Promise<string> =>
  `${await property(host, unit, 'ActiveState')} ${await property(host, unit, 'UnitFileState')}`;

export const becomes = (host: Host, unit: string, state: string): Promise<unknown> =>
  until(`${unit} is ${state} on ${host.name}`, async () => (await stateOf(host, unit)) === state);

export const isGuarded = (host: Host, unit: string): boolean =>
  host.read(`/etc/systemd/system/${unit}.service.d/zz-only-the-cluster-starts-this-unit.conf`) !== '';

const answers = (url: string): Promise<boolean> =>
  new Promise((resolve) => {
    get(url, { agent: false, signal: AbortSignal.timeout(20_000) }, (response) =>
      resolve(response.resume().statusCode === 200),
    ).on('error', () => resolve(false));
  });

/** A client must get every answer during `work`, and the unit must keep its process. */
export async function uninterrupted(
  host: Host,
  unit: string,
  url: string,
  work: () => Promise<unknown>,
): Promise<void> {
  const before = await property(host, unit, 'InvocationID');
  let [isDone, lost] = [false, 0];
  const client = (async () => {
    for (; !isDone; await sleep(50)) if (!(await answers(url))) lost += 1;
  })();
  await work().finally(() => {
    isDone = true;
  });
  await client;
  assert.equal(lost, 0, `requests to ${url} were lost`);
  assert.equal(await property(host, unit, 'InvocationID'), before, `${unit} was restarted`);
}

export const withSiteUp = (site: Site, work: () => Promise<unknown>): Promise<void> =>
  uninterrupted(activeHost(site), 'nginx', `http://${serviceAddress}/`, work);

export async function reboot(host: AnyHost): Promise<void> {
  await host.powerOff();
  await host.powerOn();
}
