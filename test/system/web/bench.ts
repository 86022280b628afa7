/**
 * `npm run bench -- web` measures the web page against a real pair: how soon it greys out and shows a change, how soon it is
 * usable with 300 resources, and whether ten open pages delay the daemons' keepalives. The page notes each time itself,
 * in the frame that shows the result.
 */
import { connect } from 'node:net';
import { join } from 'node:path';
import { Command, Option } from 'commander';
import type { Browser, Page } from 'playwright-core';
import { enterLab } from '../../../src/demo/lab/enter.ts';
import { eventually, expectTrue, waitTimeoutMs } from '../../../src/demo/lab/expect.ts';
import { createLab } from '../../../src/demo/lab/lab.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { punctualNodeFlags } from '../../../src/demo/lab/measuring-child.ts';
import { formatTable } from '../../../src/demo/lab/table.ts';
import { summarize } from '../../bench/statistics.ts';
import { startChromium } from './chromium.ts';
import {
  type Cluster,
  type ClusterOptions,
  crm,
  keepaliveMs,
  labOptions,
  type Mode,
  modes,
  startCluster,
} from './cluster.ts';
import { wide } from './visit.ts';
import { startWebServer } from './web-server.ts';
import { prepareLoopback } from './web-test.ts';

const options = new Command('bench:web')
  .description("the web page's delays, and its effect on keepalives")
  .addOption(new Option('--mode <mode>', 'the mode of the pair').choices(modes).default('crm'))
  .option('--runs <number>', 'runs of each measurement', Number, 7)
  .option('--resources <number>', 'resources of the large pair', Number, 300)
  .option('--seconds <number>', 'length of one run that listens to keepalives', Number, 10)
  .option('--json', 'one JSON document')
  .parse()
  .opts<{ mode: Mode; runs: number; resources: number; seconds: number; json?: boolean }>();

interface Row {
  readonly name: string;
  readonly aimMs?: number;
  readonly valuesMs: readonly number[];
}

const isStale = `document.querySelector('main.stale') !== null`;
const isLive = `document.querySelector('main:not(.stale) #resources') !== null`;

/** The agent of the many resources. In haresources mode it is an R1 script, whose first argument is its name. */
const itemAgent = `#!/bin/sh
[ $# = 2 ] && OCF_RESOURCE_INSTANCE=$1 && shift
state=/run/item-$OCF_RESOURCE_INSTANCE
case "$1" in
  meta-data) echo '<resource-agent name="Item"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
  start) : > "$state" ;;
  stop) rm -f "$state" ;;
  monitor) [ -e "$state" ] || exit 7 ;;
  status) if [ -e "$state" ]; then echo running; else echo stopped; exit 3; fi ;;
esac
`;

await enterLab(import.meta.url, async () => {
  await prepareLoopback();
  const browser = await startChromium();
  const rows = [
    ...(await withCluster({}, (cluster) => measureSmallPair(browser, cluster))),
    ...(await withCluster(manyResources(), (cluster) => measureLargePair(browser, cluster))),
  ];
  await browser.close();
  print(rows);
  return 0;
});

async function withCluster(extras: ClusterOptions, measure: (cluster: Cluster) => Promise<Row[]>): Promise<Row[]> {
  const lab = await createLab(labOptions);
  try {
    return await measure(await startCluster(lab, options.mode, extras));
  } finally {
    await lab.close();
  }
}

function manyResources(): ClusterOptions {
  const item = (id: string): string =>
    options.mode === 'haresources'
      ? `node1 item::${id}\n`
      : `<primitive id="${id}" class="ocf" provider="heartbeat" type="Item">
          <operations><op id="${id}-m" name="monitor" interval="10s" timeout="60s"/></operations></primitive>`;
  return {
    resources: Array.from({ length: options.resources }, (_, index) => item(`item${index}`)).join(''),
    prepare(host) {
      host.writeOcfAgent('Item', itemAgent);
      host.writeFile('resource.d/item', itemAgent, 0o755);
    },
  };
}

async function repeat(measure: (run: number) => Promise<number>): Promise<number[]> {
  const values: number[] = [];
  for (let run = 0; run < options.runs; run += 1) values.push(await measure(run));
  return values;
}

/** Returns the time of the first frame in which the condition holds, in milliseconds since 1970. */
function timeOf(page: Page, condition: string): Promise<number> {
  return page.evaluate(`new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error('the page never showed the awaited state')), ${waitTimeoutMs});
    const check = () => (${condition}) ? setTimeout(() => resolve(Date.now())) : requestAnimationFrame(check);
    requestAnimationFrame(check);
  })`);
}

async function openPage(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ viewport: wide });
  await page.goto(url, { waitUntil: 'commit' });
  return page;
}

async function measureSmallPair(browser: Browser, cluster: Cluster): Promise<Row[]> {
  let server = await startWebServer(cluster.node1);
  const page = await openPage(browser, server.url);
  const greyOut = (lose: () => unknown, restore: () => unknown) =>
    repeat(async (run) => {
      await timeOf(page, isLive);
      // The runs are spread over the second between two views.
      await sleep((1000 * run) / options.runs);
      const lostMs = Date.now();
      await lose();
      const greyMs = await timeOf(page, isStale);
      await restore();
      return greyMs - lostMs;
    });
  const frozen = await greyOut(server.freeze, server.resume);
  const restart = async (): Promise<void> => {
    server = await startWebServer(cluster.node1);
  };
  const killed = await greyOut(() => server.kill(), restart);
  await timeOf(page, isLive);
  const changes = await repeat((run) => timeChange(page, cluster, run % 2 === 1));
  await page.close();
  await server.kill();
  return [
    { name: 'grey after the server is killed', aimMs: 3000, valuesMs: killed },
    { name: 'grey after the server is frozen', aimMs: 3000, valuesMs: frozen },
    { name: 'a change appears', aimMs: 500, valuesMs: changes },
  ];
}

/** Counts from the last moment at which the daemon is known not to have reported the change, so it errs on the long side. */
async function timeChange(page: Page, cluster: Cluster, managed: boolean): Promise<number> {
  const shopOf = async () =>
    (await cluster.pair.status(cluster.node1))?.cluster?.resources.find(({ id }) => id === 'shop');
  const { key } = (await shopOf())!;
  const shown = timeOf(page, `(document.querySelector('#resources .tag') === null) === ${managed}`);
  let unchangedMs = Date.now();
  const command = crm(cluster, 'resource', managed ? 'manage' : 'unmanage', key);
  const isChanged = async (): Promise<boolean> => {
    const askedMs = Date.now();
    if ((await shopOf())?.managed === managed) return true;
    unchangedMs = askedMs;
    return false;
  };
  await eventually('the daemon reports the change', isChanged, Boolean, waitTimeoutMs, 10);
  const [shownMs] = await Promise.all([shown, command]);
  await sleep(1000);
  return shownMs - unchangedMs;
}

async function measureLargePair(browser: Browser, cluster: Cluster): Promise<Row[]> {
  const { pair, node1 } = cluster;
  const serving = async () =>
    (await pair.status(node1))?.cluster?.resources.filter((each) => each.servingOn.length > 0);
  const isAll = (found: readonly unknown[] = []): boolean => found.length >= options.resources + 2;
  await eventually('all resources run', serving, isAll, 5 * waitTimeoutMs, 1000);
  const { url } = await startWebServer(node1);
  const hasAllRows = `document.querySelectorAll('#resources tbody tr').length >= ${options.resources}`;
  // Each page has an empty cache, and is the server's only visitor.
  const usable = await repeat(async () => {
    const page = await openPage(browser, url);
    const tookMs = (await timeOf(page, hasAllRows)) - (await page.evaluate<number>('performance.timeOrigin'));
    await page.close();
    await sleep(1000);
    return tookMs;
  });
  const latestKeepalive = await listenToKeepalives(cluster);
  const withoutPages = await repeat(latestKeepalive);
  for (let count = 0; count < 9; count += 1) await timeOf(await openPage(browser, url), hasAllRows);
  const stopReading = readSlowly(new URL(url));
  const withPages = await repeat(latestKeepalive);
  stopReading();
  return [
    { name: `usable with ${options.resources} resources`, aimMs: 1000, valuesMs: usable },
    { name: `latest keepalive in ${options.seconds} s, no page`, valuesMs: withoutPages },
    { name: `latest keepalive in ${options.seconds} s, ten pages`, valuesMs: withPages },
  ];
}

/** Returns a measurement of one run: by how much node1's longest silence exceeds the keepalive interval. */
async function listenToKeepalives({ lab }: Cluster): Promise<() => Promise<number>> {
  const script = join(import.meta.dirname, '../../bench/arrivals-main.js');
  const listener = await lab.client.spawn(['chrt', '-r', '5', process.execPath, ...punctualNodeFlags, script]);
  await eventually('the client listens', listener.output, (text) => text.includes('ready'));
  return async () => {
    const fromMs = lab.nowUs() / 1000;
    await sleep(options.seconds * 1000);
    const arrivals = Array.from(listener.output().matchAll(/^(\S+) 192\.168\.1\.6$/gm), ([, atMs]) => Number(atMs));
    const gaps = arrivals.flatMap((atMs, index) => (index > 0 && atMs >= fromMs ? [atMs - arrivals[index - 1]!] : []));
    expectTrue(gaps.length > 0, 'the client hears keepalives');
    return Math.max(...gaps) - keepaliveMs;
  };
}

/** Acts as the tenth page, which reads 1 kB of the event stream each second, and connects again if it is dropped. */
function readSlowly({ hostname, port, host }: URL): () => void {
  const open = () => {
    const opened = connect(Number(port), hostname).pause();
    opened.on('error', () => opened.destroy());
    opened.write(`GET /api/events HTTP/1.1\r\nHost: ${host}\r\n\r\n`);
    return opened;
  };
  let socket = open();
  const timer = setInterval(() => {
    if (socket.destroyed) socket = open();
    else socket.read(1024);
  }, 1000);
  return () => {
    clearInterval(timer);
    socket.destroy();
  };
}

function print(rows: readonly Row[]): void {
  const results = rows.map((row) => ({ ...row, ...summarize(row.valuesMs) }));
  if (options.json) {
    console.log(JSON.stringify({ apiVersion: '1', mode: options.mode, rows: results }, null, 2));
    return;
  }
  const cells = results.map(({ name, medianMs, minMs, maxMs, aimMs }) =>
    [name, medianMs, minMs, maxMs, aimMs ?? ''].map(String),
  );
  console.log(`${options.mode} mode, ${options.runs} runs each, in milliseconds`);
  console.log(formatTable(['', 'median', 'min', 'max', 'aim'], cells));
}
