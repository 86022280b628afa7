/** Browser tests of what the page shows: a healthy pair, a failover, a split, and a server or daemon that is gone. */
import { expectEqual } from '../../../src/demo/lab/expect.ts';
import { program } from '../../../src/demo/lab/pair.ts';
import { seedAddress } from '../../../src/demo/lab/seed.ts';
import { holdStart, runsOn } from './cluster.ts';
import type { Visit } from './visit.ts';
import { startWebServer, urlOf } from './web-server.ts';
import type { Story } from './web-test.ts';

export const nodeCard = (name: string): string => `#topology article[aria-label="${name}"]`;

export const healthyVerdict = /The pair is serving,? and can fail over/;

export async function seesHealthy(visit: Visit): Promise<void> {
  await visit.sees('h1', healthyVerdict);
  await visit.sees(nodeCard('node1'), seedAddress);
  await visit.seesResource('shop', 'node1', 'running');
  await visit.seesResource('shop', 'node2', 'stopped');
}

const healthy: Story = {
  name: 'a healthy pair shows its links, reasons and what-if answers, and offers no action',
  async run({ start, open, examine }) {
    const { node1 } = await start();
    const visit = await open((await startWebServer(node1)).url);
    await seesHealthy(visit);
    await visit.sees('#verdict', /as node1 saw it/);
    for (const device of ['eth0', 'eth1']) await visit.sees('#topology .link', new RegExp(`${device} up.*% loss`));
    await visit.sees(nodeCard('node2'), /Fence device/);
    await examine(visit, 'healthy');

    await visit.openWhy('shop');
    await visit.sees('tr.why', 'Survives the loss of node1');
    await visit.sees('tr.why p', 'node1');
    for (const node of ['node1', 'node2']) await visit.sees('tr.why .reasons li', node);
    for (const [label, command] of [
      ['eth1 is cut', 'link-down'],
      ['All links are cut', 'split'],
    ] as const) {
      await visit.button(label, '#what-if').click();
      await visit.sees('#what-if .command', `crm what-if ${command}`);
    }
    await visit.page.getByLabel('A resource fails').selectOption({ index: 1 });
    await visit.sees('#what-if .command', 'crm what-if fail');
    await visit.button('node1 fails', '#what-if').click();
    await visit.sees('#what-if .command', 'crm what-if node-down node1');
    await visit.sees('#what-if pre', 'node2');
    await examine(visit, 'why-and-what-if');
    await seesHealthy(visit);

    expectEqual(await visit.button(/…$/).count(), 0, 'buttons for actions');
    await visit.button('Read-only').click();
    await visit.sees('dialog', '--actions');
    await examine(visit, 'read-only');
  },
};

const replication: Story = {
  name: "an agent's report shows the state and the lag of its replication",
  async run({ start, open, examine }) {
    const { node1, node2 } = await start();
    const visit = await open((await startWebServer(node2)).url);
    await seesHealthy(visit);
    const report = 'state=catching-up lag-bytes=2048 detail=The <b>replica</b> is behind.';
    await node1.exec(program('attrd_updater', '--private', '-n', 'pairbeat-replication-shop', '-U', report));
    await visit.sees('#resources', 'Replication: catching up, lag 2.0 KiB');
    await visit.sees('#verdict', 'The <b>replica</b> is behind.');
    await examine(visit, 'replication');
  },
};

const failover: Story = {
  name: 'a failover shows while it is under way, and then as a dead node and a waterfall',
  async run({ start, open, examine }) {
    const cluster = await start({ deadtimeMs: 4000 });
    const { node1, node2 } = cluster;
    const lost = await open((await startWebServer(node1, '--peer', urlOf(node2))).url);
    const visit = await open((await startWebServer(node2, '--peer', urlOf(node1))).url);
    for (const each of [lost, visit]) await seesHealthy(each);
    lost.allowErrors(/net::ERR_/);
    const finishStart = holdStart(node2);
    node1.crash();
    await visit.seesResource('shop', 'node2', 'starting');
    await visit.sees('h1', 'not serving');
    await examine(visit, 'failover-under-way');

    finishStart();
    await runsOn(cluster, 'node2');
    await visit.seesResource('shop', 'node2', 'running');
    await visit.sees('h1', 'cannot fail over');
    await visit.sees(nodeCard('node1'), /offline.*Fenced/);
    await visit.sees(nodeCard('node2'), seedAddress);
    await examine(visit, 'dead-node');
    await visit.openWaterfall(/silence of node1/);
    for (const phase of ['detect', 'fence', 'start'])
      await visit.sees('.waterfall dl > div', new RegExp(`${phase}\\d`));
    expectEqual(await visit.page.locator('.waterfall dt:text-is("stop")').count(), 0, 'phases that took no time');
    await examine(visit, 'waterfall');
    // The page of the dead node must not keep its green verdict.
    await lost.sees('main.stale h1', 'unknown');
  },
};

const split: Story = {
  name: 'in a split, the pages of both nodes show both views',
  async run({ start, open, examine }) {
    const { node1, node2 } = await start({ hasFencing: false, deadtimeMs: 4000 });
    const visits = {
      node1: await open((await startWebServer(node1, '--peer', urlOf(node2))).url),
      node2: await open((await startWebServer(node2, '--peer', urlOf(node1))).url),
    };
    for (const visit of Object.values(visits)) await visit.seesResource('shop', 'node1', 'running');
    node2.isolate(false);
    for (const [name, visit] of Object.entries(visits)) {
      await visit.sees('#verdict', `as ${name} saw it`);
      await visit.sees('#both-views [aria-label="The view of node1"]', /node1online.*shop.*node2offline/);
      await visit.sees('#both-views [aria-label="The view of node2"]', /node1offline.*node2online.*shop/);
      await visit.sees('#topology .link', 'eth1 down');
      await examine(visit, `split-from-${name}`);
    }
    node2.isolate(true);
    for (const visit of Object.values(visits)) await visit.page.locator('#both-views').waitFor({ state: 'detached' });
  },
};

const gone: Story = {
  name: 'a page greys out while its server or daemon is gone, and recovers',
  async run({ start, open, examine }) {
    const { pair, node2 } = await start();
    const server = await startWebServer(node2);
    const visit = await open(server.url);
    await seesHealthy(visit);
    visit.allowErrors(/net::ERR_/);
    server.freeze();
    await visit.sees('main.stale h1', 'The server does not answer');
    server.resume();
    await visit.sees('main:not(.stale) h1', healthyVerdict);
    await visit.answered();

    await server.kill();
    await visit.sees('main.stale h1', 'The server does not answer');
    await examine(visit, 'server-gone');
    await startWebServer(node2);
    await visit.sees('main:not(.stale) h1', healthyVerdict);

    visit.allowErrors(/status of 50\d/);
    await pair.stop(node2);
    await visit.sees('h1', 'The daemon does not answer');
    await examine(visit, 'daemon-gone');
    await pair.start(node2);
    await seesHealthy(visit);
    // The answers that failed meanwhile are asked for again.
    await visit.sees('#timeline .events');
  },
};

export const stateStories: readonly Story[] = [healthy, replication, failover, split, gone];
