/** Tests what the web page's server reports: the stream of views, the peer's view, the timeline and the demo. */
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { failure, success } from '../../../../src/core/base/result.ts';
import type { HistoryEvent } from '../../../../src/core/journal/history/event.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import type { NodeView, Timeline } from '../../../../src/protocol/web-api.ts';
import { streamsMax } from '../../../../src/serve/web/event-streams.ts';
import { viewComparison } from '../../../../src/serve/web/view-comparison.ts';
import { until } from '../../../support/soon.ts';
import { healthy, timeline } from '../../cli/fixtures.ts';
import { accountsFile, ann, detailed, password, startDaemon, startSite } from './site.ts';

const ofNode2: StatusReport = {
  ...healthy,
  node: 'node2',
  nodes: healthy.nodes.map((node) => ({ ...node, self: !node.self })),
};
const alone = (status: StatusReport): StatusReport => ({
  ...status,
  nodes: status.nodes.map((node) => (node.self ? node : { ...node, status: 'dead' })),
});

describe('the stream', () => {
  it('has one subscription for all pages, and none without a page', async () => {
    const link = { link: 'eth0', loss: 0, roundTripMs: 1, recentMs: [1] };
    const daemon = await startDaemon({ linkQuality: success([link]) });
    const { browser } = await startSite({ runDir: daemon.runDir });
    expect(daemon.asked).toEqual([]);
    const streams = await Promise.all([browser.watch(), browser.watch(), browser.watch()]);
    const first = await streams[0].until(({ links }) => links.length > 0);
    expect(first.links).toEqual([link]);
    daemon.status = alone(detailed);
    for (const stream of streams) await stream.until(({ revision }) => revision !== first.revision);
    expect(daemon.watchers).toBe(1);
    for (const { response } of streams) response.destroy();
    await until(() => daemon.watchers === 0);
  });

  it('is refused beyond the limit, while /health still answers', async () => {
    const { browser } = await startSite();
    const streams = await Promise.all(Array.from({ length: streamsMax }, () => browser.watch()));
    expect(streams.map(({ response }) => response.statusCode)).toEqual(Array(streamsMax).fill(200));
    expect((await browser.ask('GET /api/events')).body.code).toBe('web-busy');
    expect((await browser.ask('GET /health')).status).toBe(200);
  });

  it('reports a daemon that hangs or stops beside its last status, and recovers', async () => {
    let isHung = true;
    const daemon = await startDaemon({
      async *watch() {
        yield success(healthy);
        while (isHung) await new Promise(() => undefined);
      },
    });
    const stream = await (await startSite({ runDir: daemon.runDir })).browser.watch();
    const silent = await until(() => stream.views.find(({ own }) => own.problem && own.status));
    expect(silent.own).toMatchObject({ status: { node: 'node1' }, problem: { code: 'web-daemon-silent' } });
    await until(() => stream.views.slice(stream.views.indexOf(silent)).find(({ own }) => !own.problem));
    isHung = false;
    await daemon.server.close();
    await stream.until(({ own }) => own.problem?.code === 'daemon-not-running');
  });

  it('works with a daemon of an earlier release', async () => {
    const daemon = await startDaemon({
      linkQuality: failure('unknown-verb'),
      async *watch(args) {
        yield Object.keys(args as object).length > 0 ? failure('invalid-arguments') : success(healthy);
        await new Promise(() => undefined);
      },
    });
    const stream = await (await startSite({ runDir: daemon.runDir })).browser.watch();
    expect((await until(() => stream.views.find(({ own }) => own.status))).links).toEqual([]);
  });

  it('drops a reader that is stuck, and goes on for the others', async () => {
    const daemon = await startDaemon();
    // The demo's part of the view is not limited by the daemon's frames, so it fills the kernel's buffers quickly.
    const view = () => ({ buttons: [], answers: [], address: 'x'.repeat(isLarge ? 8_000_000 : 1) });
    let isLarge = true;
    const demo = { view, press: async () => success(undefined), runDirs: [daemon.runDir] };
    const { browser } = await startSite({ demo, stuckMs: 300 });
    (await browser.open('GET /api/events')).on('error', () => undefined);
    await until(() => daemon.asked.some(({ verb }) => verb === 'watch'));
    await until(() => daemon.watchers === 0);
    isLarge = false;
    expect((await (await browser.watch()).until()).demo?.address).toBe('x');
  });
});

describe("the peer's view", () => {
  async function siteWithPeer(answer: RequestListener) {
    const peer = createServer(answer);
    await new Promise<void>((resolve) => peer.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void peer.close().closeAllConnections());
    const url = new URL(`http://127.0.0.1:${(peer.address() as AddressInfo).port}`);
    return (await startSite({ peer: url })).browser.watch();
  }

  it('comes from its server, and is apart when the peer cannot hear this node', async () => {
    const daemon = await startDaemon();
    daemon.status = ofNode2;
    const { browser: peer } = await startSite({ runDir: daemon.runDir });
    const stream = await (await startSite({ peer: peer.url })).browser.watch();
    expect((await stream.until((view) => view.peer?.status?.node === 'node2')).areViewsApart).toBe(false);
    daemon.status = alone(ofNode2);
    await stream.until((view) => view.areViewsApart);
  });

  it('names the cause if its server is of a release without the page', async () => {
    const stream = await siteWithPeer((_request, response) => response.writeHead(404).end());
    expect((await stream.until(({ peer }) => peer?.problem)).peer?.problem?.text).toContain('earlier release');
  });

  it.each([
    ['text', 'web-peer-unusable', '<html>'],
    ['an empty view', 'web-peer-unusable', '{"ageMs": 0}'],
    ['a malformed status', 'web-peer-unusable', JSON.stringify({ ageMs: 0, status: { ...ofNode2, groups: [null] } })],
    ['too much', 'web-peer-unusable', JSON.stringify({ ageMs: 0, status: ofNode2 }) + ' '.repeat(2_200_000)],
    ['this node', 'web-peer-wrong', JSON.stringify({ ageMs: 0, status: healthy })],
    ['nothing', 'web-peer-unreachable', undefined],
  ])('is a problem if it answers with %s', async (_what, code, body) => {
    const stream = await siteWithPeer((_request, response) => body && response.end(body));
    expect((await stream.until(({ peer }) => peer?.problem?.code === code)).areViewsApart).toBe(false);
  });

  it('is apart when a difference lasts, but not while the peer is only behind', () => {
    const viewOf = (status: StatusReport): NodeView => ({ status, ageMs: 0 });
    const moved = ofNode2.groups.map((group) => ({ ...group, holdings: { node1: 'stopped', node2: 'stopped' } }));
    const [own, same, other] = [viewOf(healthy), viewOf(ofNode2), viewOf({ ...ofNode2, groups: moved })];
    const areApart = viewComparison();
    const steps = [
      [other, 0],
      [other, 2000],
      [same, 2500],
      [other, 4000],
      [other, 7000],
    ] as const;
    expect(steps.map(([peer, nowMs]) => areApart(own, peer, nowMs))).toEqual([false, false, false, false, true]);
  });
});

describe('the timeline', () => {
  const { agoMs: _agoMs, ...failover } = timeline.failovers[0]!;
  const eventAt = (atMs: number, node = 'node1'): HistoryEvent => ({
    id: atMs,
    atMs,
    node,
    level: 'notice',
    code: 'c',
    text: 't',
  });

  async function siteWithHistory(events: HistoryEvent[]) {
    const daemon = await startDaemon({
      history: async (args) => {
        const rest = events.filter(({ atMs }) => atMs >= (args as { sinceMs: number }).sinceMs);
        rest.sort((left, right) => left.atMs - right.atMs);
        return success({ events: rest.slice(0, 200), nextMs: rest[200]?.atMs });
      },
    });
    const { browser } = await startSite({ runDir: daemon.runDir });
    const pages = () => daemon.asked.filter(({ verb }) => verb === 'history').length;
    return { read: async () => (await browser.ask<Timeline>('GET /api/timeline')).body, pages };
  }

  it('is bounded, keeps the failovers, and reads only the end again', async () => {
    const beganMs = Date.now() - 86_400_000;
    const events = Array.from({ length: 2500 }, (_, index) => eventAt(beganMs + index));
    events.push({ ...eventAt(beganMs - 1), failover }, eventAt(beganMs - 31 * 86_400_000));
    const { read, pages } = await siteWithHistory(events);
    const first = await read();
    expect([first.events.length, first.omitted, first.events[0]?.failover, pages()]).toEqual([2001, 500, failover, 13]);
    events.push(eventAt(Date.now()));
    const second = await read();
    expect([second.events.length, second.omitted, second.events.at(-1), pages()]).toEqual([
      2001,
      501,
      events.at(-1),
      14,
    ]);
  });

  it('gets the events that the peer delivers late, each once', async () => {
    const hoursAgo = (hours: number) => Date.now() - hours * 3_600_000;
    const events = [eventAt(hoursAgo(5), 'node2'), eventAt(hoursAgo(1)), eventAt(hoursAgo(0))];
    const { read } = await siteWithHistory(events);
    await read();
    events.splice(1, 0, eventAt(hoursAgo(3), 'node2'));
    expect(await read()).toEqual({ events, omitted: 0 });
  });

  it('has only the failovers without the right to details', async () => {
    const daemon = await startDaemon({ timeline: success({ ...timeline, history: [eventAt(Date.now())] }) });
    const { browser } = await startSite({ runDir: daemon.runDir, users: accountsFile([ann]) });
    const { events } = (await browser.ask<Timeline>('GET /api/timeline')).body;
    expect(events.map(({ code }) => code)).toEqual(timeline.failovers.map(() => 'history-failover'));
    expect(events.at(-1)?.failover).toEqual(failover);
  });
});

describe('many visitors', () => {
  it.each(['timeline', 'what-if?event=none'])(
    "who ask for %s leave the daemon's socket free for others",
    async (route) => {
      let [open, mostOpen] = [0, 0];
      const slowly = (value: object) => async () => {
        mostOpen = Math.max(mostOpen, ++open);
        await pause(300);
        open -= 1;
        return success(value);
      };
      const isPublic = route === 'timeline';
      const daemon = await startDaemon(isPublic ? { timeline: slowly(timeline) } : { status: slowly(healthy) });
      const { browser } = await startSite({ runDir: daemon.runDir, ...(isPublic && { users: accountsFile([ann]) }) });
      await Promise.all(Array.from({ length: 40 }, () => browser.ask(`GET /api/${route}`)));
      expect([mostOpen, daemon.server.counters()['controlRefused']]).toEqual([1, 0]);
    },
  );
});

describe('the demo', () => {
  it('shows the first node that answers, and takes buttons only from its own page', async () => {
    const [first, second] = [await startDaemon(), await startDaemon()];
    second.status = ofNode2;
    const press = vi.fn(async () => success(undefined));
    const view = () => ({ buttons: [], address: '192.0.2.1', answers: [] });
    const demo = { view, press, runDirs: [first.runDir, second.runDir], account: { user: 'demo', password } };
    const { browser } = await startSite({ demo });
    const stream = await browser.watch();
    await stream.until(({ own, peer }) => own.status?.node === 'node1' && peer?.status?.node === 'node2');
    await first.server.close();
    await stream.until(({ own, peer }) => own.status?.node === 'node2' && peer?.problem);
    expect((await browser.ask<NodeView>('GET /api/status')).body.status?.node).toBe('node2');
    for (const headers of [
      { origin: 'http://other.example' },
      { host: 'other.example', origin: 'http://other.example' },
    ])
      expect((await browser.ask('POST /api/demo', { button: 'a' }, headers)).status).toBeGreaterThan(400);
    expect((await browser.ask('POST /api/demo', { button: 'b' })).body).toEqual({});
    expect(press.mock.calls).toEqual([['b']]);
    expect(Object.keys((await browser.signIn('demo')).body)).toEqual(['user']);
  });
});
