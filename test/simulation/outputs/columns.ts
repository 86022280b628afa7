/**
 * The columns of the table in agreement.test.ts. Each reads one output on one node, as its user would, and says what it
 * must show in a situation. A new output needs only an entry in `columns`.
 */
import type { Finding } from '../../../src/cli/crm/doctor/checked-configuration.ts';
import { steadyMs } from '../../../src/daemon/alerts/verdict-watcher.ts';
import { statusFor } from '../../../src/protocol/public-view.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { gangliaMetrics } from '../../../src/serve/ganglia.ts';
import { metricFamilies } from '../../../src/serve/metrics.ts';
import { type PageResponse, pages } from '../../../src/serve/pages.ts';
import type { NodeName } from '../../compatibility/differential/story.ts';
import { ask } from '../../compatibility/differential/virtual/boundaries.ts';
import { crm, pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import type { Site } from './site.ts';
import type { Situation } from './situations.ts';

interface Column {
  read(site: Site, node: NodeName, situation: Situation): Promise<unknown>;
  expected(situation: Situation, node: NodeName): unknown;
  /** What it shows on a node whose daemon does not run. It is absent if there is no output then. */
  readonly withoutDaemon?: unknown;
}

/** Returns the status as `pairbeat serve` gets it, which runs without privileges. */
async function publicStatus({ pair }: Site, node: NodeName): Promise<StatusReport | undefined> {
  const answer = await ask(pair.machines[node].runDir, 'status', {});
  return answer.ok ? statusFor({ isOperator: false }, answer.value as StatusReport) : undefined;
}

export async function get(site: Site, node: NodeName, path: string): Promise<PageResponse> {
  const { pathname, searchParams } = new URL(path, 'http://node');
  return pages[pathname]!({ status: await publicStatus(site, node), seconds: 0, query: searchParams });
}

/** Returns whether the text has the name that the situation asks for. Haresources mode names only whole lines. */
const namesCulprit = (text: string, site: Site, { names }: Situation): boolean =>
  names === undefined || text.includes(site.mode === 'crm' ? names : site.group);

export const columns: Readonly<Record<string, Column>> = {
  'pairbeat status': {
    async read({ pair }, node) {
      const { code, out } = await pairbeat(pair, node, 'status');
      return { code, begins: /^[A-Z]*/.exec(out)![0] };
    },
    expected: ({ state, hasFencing = true, isProtected = hasFencing }) =>
      ({
        ok: { code: 0, begins: isProtected ? 'PROTECTED' : 'UNPROTECTED' },
        degraded: { code: 190, begins: 'DEGRADED' },
        down: { code: 7, begins: 'DOWN' },
      })[state],
    withoutDaemon: { code: 102, begins: '' },
  },
  'the first two lines of pairbeat status': {
    async read({ pair }, node) {
      const lines = (await pairbeat(pair, node, 'status')).out.split('\n', 2).join('\n');
      return { service: / Service: +(.*)/.exec(lines)?.[1], failover: / Failover: (.*)/.exec(lines)?.[1] };
    },
    expected({ state, canFailOver, primary, service, hasFencing = true, isProtected = hasFencing }) {
      const running = service ?? `running on ${primary}`;
      const possible = isProtected ? 'possible, and safe from a split brain' : 'possible, but risks a split brain';
      return {
        service: state === 'down' ? 'a resource is not serving' : running,
        failover: canFailOver ? possible : 'the loss of a node might not be survived',
      };
    },
  },
  'pairbeat status --json': {
    async read({ pair }, node) {
      const { cluster, condition, protection } = JSON.parse((await pairbeat(pair, node, 'status', '--json')).out);
      const { state, canFailOver } = cluster.verdict;
      return { state, canFailOver, condition: condition.state, isProtected: protection.state === 'PROTECTED' };
    },
    expected: ({ state, canFailOver, hasFencing = true, isProtected = hasFencing }) => ({
      ...{ state, canFailOver, condition: state === 'ok' ? 'healthy' : state },
      isProtected: canFailOver && isProtected,
    }),
  },
  'check-health': {
    async read(site, node, situation) {
      const { code, out } = await pairbeat(site.pair, node, 'check-health');
      const isNamed = !site.pair.isUp(node) || namesCulprit(out, site, situation);
      return [code, /^CLUSTER (\w+): .*\n$/.exec(out)?.[1], ...(isNamed ? [] : [out])];
    },
    expected: ({ state }) => ({ ok: [0, 'OK'], degraded: [1, 'WARNING'], down: [2, 'CRITICAL'] })[state],
    withoutDaemon: [2, 'CRITICAL'],
  },
  '/health': {
    async read(site, node) {
      const { code, body } = await get(site, node, '/health');
      const { state, canFailOver } = JSON.parse(body);
      return { code, state, canFailOver };
    },
    expected: ({ state, canFailOver }) => ({ code: state === 'down' ? 503 : 200, state, canFailOver }),
    withoutDaemon: { code: 503, state: 'down', canFailOver: false },
  },
  '/primary': {
    read: async (site, node) => (await get(site, node, '/primary')).code,
    expected: ({ primary }, node) => (node === primary ? 200 : 503),
    withoutDaemon: 503,
  },
  '/metrics': {
    async read(site, node) {
      const { body } = await get(site, node, '/metrics');
      return {
        up: /^pairbeat_up 1$/m.test(body),
        states: [...body.matchAll(/^pairbeat_health\{state="(\w+)"\} 1$/gm)].map(([, state]) => state),
        canFailOver: /^pairbeat_can_fail_over 1$/m.test(body),
        aResourceIsDown: /^pairbeat_resource_serving\{.*\} 0$/m.test(body),
        aResourceCannotFailOver: /^pairbeat_resource_can_fail_over\{.*\} 0$/m.test(body),
      };
    },
    expected: ({ state, canFailOver }) => ({
      ...{ up: true, states: [state], canFailOver },
      ...{ aResourceIsDown: state === 'down', aResourceCannotFailOver: !canFailOver },
    }),
    withoutDaemon: {
      up: false,
      states: [],
      canFailOver: false,
      aResourceIsDown: false,
      aResourceCannotFailOver: false,
    },
  },
  gmetric: {
    read: async (site, node) =>
      gangliaMetrics(metricFamilies(await publicStatus(site, node), 0))
        .filter(({ name, value }) => /^pairbeat_(up|health|can_fail_over)/.test(name) && value === 1)
        .map(({ name }) => name),
    expected: ({ state, canFailOver }) => [
      ...['pairbeat_up', `pairbeat_health_${state}`],
      ...(canFailOver ? ['pairbeat_can_fail_over'] : []),
    ],
    withoutDaemon: [],
  },
  'crm doctor': {
    async read(site, node, situation) {
      const { code, out } = await crm(site.pair, node, ['--json', 'doctor']);
      const { findings } = JSON.parse(out) as { findings: Finding[] };
      // The doctor also judges the configuration, which a healthy cluster may have weaknesses in.
      const current = findings.filter(({ id, about }) => about === 'now' || id === 'no-failover');
      const isNamed = namesCulprit(JSON.stringify(current), site, situation);
      return {
        warns: current.length > 0,
        fails: code !== 0 && current.some(({ severity }) => severity === 'error'),
        isNamed,
      };
    },
    expected: ({ state, canFailOver }) => ({ warns: state !== 'ok', fails: !canFailOver, isNamed: true }),
  },
  'the last alert': {
    async read(site, node, situation) {
      // An alert is sent only when a condition has lasted.
      await site.pair.pass(steadyMs);
      const last = site.pair.services.get(node)!.alerts.findLast((alert) => alert.kind === 'verdict');
      const { state = 'ok', canFailOver = true, text = '' } = last ?? {};
      return { state, canFailOver, isNamed: namesCulprit(text, site, situation) };
    },
    expected: ({ state, canFailOver }) => ({ state, canFailOver, isNamed: true }),
  },
  'systemctl status': {
    read: async ({ pair }, node) => pair.services.get(node)!.statusLine().split(':')[0],
    expected: ({ state }) => state.toUpperCase(),
  },
};
