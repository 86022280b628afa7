/**
 * `npm run bench -- first-pair [outage|load]`: measures a pair with the defaults of `pairbeat init` on Debian 12 hosts.
 * `outage` compares the outage of nginx after a power cut with keepalived's. `load` counts failovers beside busy loops.
 */
import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { Argument, Command, Option } from 'commander';
import { initCommand, settledOwner, succeeds } from '../system/first-pair/checks.ts';
import { fetchPage, firstAnswerOf, serviceAddress, servingHost } from '../system/first-pair/client.ts';
import { enterNewHosts, reset, timeoutMs } from '../system/first-pair/hosts.ts';
import { waitUntil } from '../system/hosts/commands.ts';
import type { Site } from '../system/hosts/site.ts';
import { positiveNumber } from '../system/lab/program.ts';
import { summarize } from './statistics.ts';

const busyLoops: number = 4;
const restMs: number = 5000;
const requestEveryMs: number = 10;

const command: Command = new Command('npm run bench -- first-pair')
  .addArgument(new Argument('[part]', 'run only this part').choices(['outage', 'load']))
  .option('--rounds <count>', 'power cuts for each product', positiveNumber, 7)
  .option('--seconds <count>', 'how long the load lasts', positiveNumber, 600)
  .addOption(new Option('--mode <mode>', 'the mode of the pair').choices(['crm', 'haresources']).default('crm'))
  .option('--package <file>', 'a Debian package from npm run package (default: built from this checkout)')
  .parse();
const options = command.opts<{ rounds: number; seconds: number; mode: string; package?: string }>();

/** Returns how long init took, including its drill. */
async function startPairbeat(site: Site): Promise<number> {
  await reset(site);
  const beganMs = performance.now();
  await succeeds(site, [...initCommand(), '--mode', options.mode]);
  const tookMs = performance.now() - beganMs;
  await settledOwner(site);
  return tookMs;
}

/** keepalived has its default timers and priority. As is usual with it, nginx runs on both hosts all the time. */
async function startKeepalived(site: Site): Promise<void> {
  await reset(site);
  const settings = ['interface eth0', 'virtual_router_id 51', 'virtual_ipaddress {', `${serviceAddress}/24`, '}'];
  await site.both(async (host) => {
    host.write('/etc/keepalived/keepalived.conf', `vrrp_instance web {\n${settings.join('\n')}\n}\n`);
    await host.must(['systemctl', 'start', 'keepalived']);
  });
  await servingHost(site.hosts, serviceAddress);
}

/** Returns the time from the power cut to the peer's first page. */
async function outage(site: Site): Promise<number> {
  // The cut must fall at a random point between two keepalives or advertisements.
  await sleep(restMs + Math.random() * 1000);
  const owner = await servingHost(site.hosts, serviceAddress);
  const peer = site.peerOf(owner);
  if (peer.hasAddress(serviceAddress)) throw new Error('Both hosts have the address before the power cut.');
  const cutAtMs = performance.now();
  const [, answeredAtMs] = await Promise.all([owner.powerOff(), firstAnswerOf(peer, serviceAddress, requestEveryMs)]);
  return answeredAtMs - cutAtMs;
}

async function compareOutages(site: Site): Promise<void> {
  const times: Record<'init' | 'Pairbeat' | 'keepalived', number[]> = { init: [], Pairbeat: [], keepalived: [] };
  for (let round = 1; round <= options.rounds; round++) {
    times.init.push(await startPairbeat(site));
    const deadtime = /^deadtime \S+/m.exec(site.hosts[0].read('/etc/ha.d/ha.cf'))?.[0];
    times.Pairbeat.push(await outage(site));
    await startKeepalived(site);
    times.keepalived.push(await outage(site));
    const latest = Object.entries(times).map(([name, values]) => `${name} ${values.at(-1)?.toFixed(0)} ms`);
    console.log(`Round ${round}, ${deadtime}: ${latest.join(', ')}`);
  }
  console.table(Object.fromEntries(Object.entries(times).map(([name, values]) => [name, summarize(values)])));
  const ratio = summarize(times.Pairbeat).medianMs / summarize(times.keepalived).medianMs;
  console.log(`Pairbeat's median outage is ${ratio.toFixed(2)} of keepalived's.`);
}

/** Returns whether the service stayed where it was. */
async function endureLoad(site: Site): Promise<boolean> {
  await startPairbeat(site);
  const owner = await servingHost(site.hosts, serviceAddress);
  const standby = site.peerOf(owner);
  // The standby refuses an address that still answers ARP, so a false verdict may show only in its log.
  const verdicts = (): number =>
    site.hosts.flatMap(
      (host) => host.read('/var/log/ha-log').match(/has been silent for [\d.]+ m?s; its deadtime/g) ?? [],
    ).length;
  const nginxStarts = async (): Promise<string> =>
    (await site.both((host) => host.must(['systemctl', 'show', '--property=InvocationID', 'nginx']))).join();
  const [verdictsBefore, startsBefore] = [verdicts(), await nginxStarts()];
  // Each loop has a session of its own, because the kernel may share the CPU between sessions.
  const loops = Array.from({ length: busyLoops }, () =>
    spawn('sha256sum', ['/dev/zero'], { detached: true, stdio: 'ignore' }),
  );
  const counts = { requests: 0, unanswered: 0, misplaced: 0 };
  for (const endMs = performance.now() + options.seconds * 1000; performance.now() < endMs; await sleep(100)) {
    counts.requests++;
    if ((await fetchPage(serviceAddress)) !== owner.name) counts.unanswered++;
    if (standby.hasAddress(serviceAddress) || !owner.hasAddress(serviceAddress)) counts.misplaced++;
  }
  for (const loop of loops) loop.kill();
  const falseVerdicts = verdicts() - verdictsBefore;
  const hasRestarted = (await nginxStarts()) !== startsBefore;
  console.log(`After ${options.seconds} s beside ${busyLoops} busy loops:`);
  console.table({
    'A node declared its peer dead': falseVerdicts,
    'nginx was started again': hasRestarted,
    Requests: counts.requests,
    [`Requests that ${owner.name} did not answer`]: counts.unanswered,
    [`Samples in which the address was not on ${owner.name} alone`]: counts.misplaced,
  });
  await owner.powerOff();
  await waitUntil('a real failure is counted', timeoutMs, () => verdicts() > verdictsBefore + falseVerdicts);
  return falseVerdicts === 0 && counts.misplaced === 0 && !hasRestarted;
}

await enterNewHosts(import.meta.url, options.package, async (site: Site): Promise<number> => {
  const [part] = command.args;
  if (part !== 'load') await compareOutages(site);
  return part === 'outage' || (await endureLoad(site)) ? 0 : 1;
});
