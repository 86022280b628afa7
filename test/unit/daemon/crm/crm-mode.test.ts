/** Tests how the daemon handles the planner's answers, including late ones and those after an error. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { EngineEvent } from '../../../../src/core/engine.ts';
import type { CrmQuestion } from '../../../../src/core/node/crm-plan.ts';
import { Activity } from '../../../../src/daemon/activity.ts';
import {
  createLiveConfiguration,
  type LiveConfiguration,
} from '../../../../src/daemon/configuration/live-configuration.ts';
import { CrmMode, type CrmModeParts, withResources } from '../../../../src/daemon/crm/crm-mode.ts';
import { PendingAttributes } from '../../../../src/io/files/pending-attributes.ts';
import type { AgentHost } from '../../../../src/ports/agents.ts';
import type { Outlook } from '../../../../src/ports/outlook.ts';
import type { Configured, PendingAttribute, PlannerHandlers } from '../../../../src/ports/planner.ts';
import { TestLink } from '../../../support/peer-channel.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { baseHaCf, parse } from '../../core/config/parsing.ts';
import { engineOf } from '../fake-daemon.ts';

let handlers: PlannerHandlers;
let fed: string[];
let folder: string;
/** The values of the pending attributes in each call to the planner. */
let pendingValues: string[][];
/** For each request of an outlook, whether a lone node was said to have quorum. */
let assumedQuorum: boolean[];
let crm: CrmMode;
const resource = { id: 'web', agent: 'ocf:heartbeat:Dummy', call: 'c1', startTimeoutMs: 1000, stopTimeoutMs: 1000 };
const configured: Configured = {
  configuration: { digest: 'd1', resources: [resource], requiresFencing: false, isStartFailureFatal: true },
  fencing: { devices: [], peerCanFence: false },
  alerts: [],
  calls: { c1: { resource: 'web', class: 'ocf', provider: 'heartbeat', type: 'Dummy', parameters: {} } },
};

const crmMode = (more: Partial<CrmModeParts> = {}): CrmMode => {
  const open = (given: PlannerHandlers): void => {
    handlers = given;
  };
  const setPendingAttributes = (pending: readonly PendingAttribute[]): void =>
    void pendingValues.push(pending.map(({ value }) => value));
  const planner = {
    open,
    setPendingAttributes,
    requestPlan() {},
    requestOutlook({ id }: CrmQuestion, isTwoNode: boolean) {
      assumedQuorum.push(isTwoNode);
      handlers.assessed(id, {} as Outlook);
    },
    reload() {},
    setPairState() {},
    fromPeer() {},
    close() {},
  };
  const pending = new PendingAttributes(folder, (error) => {
    throw error;
  });
  return new CrmMode({ planner, log: { write() {} }, nowUs: () => 0, pendingAttributes: pending, ...more });
};

beforeEach(() => {
  vi.useFakeTimers();
  fed = [];
  assumedQuorum = [];
  pendingValues = [];
  folder = temporaryDirectory();
  crm = crmMode();
});
afterEach(() => {
  vi.useRealTimers();
});

function connect(live: LiveConfiguration, activity = new Activity()): void {
  const feed = ({ event }: EngineEvent): void => void fed.push(event.type);
  const reconfigure = ({ calls = {} }: Parameters<AgentHost['reconfigure']>[0]): void =>
    void fed.push(`calls ${Object.keys(calls)}`);
  crm.connect({
    activity,
    driver: { feed },
    channel: new TestLink('node1', 'node2').channel,
    live,
    host: { reconfigure },
    engine: engineOf(live.configuration),
  });
}

it('applies a configuration that arrives after the start has stopped waiting', async () => {
  const { configuration } = parse({ haCf: `${baseHaCf}crm on\n` });
  const opened = crm.open();
  await vi.advanceTimersByTimeAsync(60_000);
  await opened;
  const live = createLiveConfiguration(crm.apply(configuration!));
  handlers.configured(configured);
  expect(live.configuration.crm).toBeUndefined();
  connect(live);
  expect(fed).toEqual(['calls c1', 'reconfigure']);
  expect(live.configuration.groups.map(({ key }) => key)).toEqual(['web']);
});

it.each([true, false])(
  "uses the previous daemon's configuration until the planner answers (agent host running: %s)",
  async (isWatched) => {
    const { configuration } = parse({ haCf: `${baseHaCf}crm on\n` });
    crm = crmMode({ last: configured, hasRunningAgentHost: isWatched });
    const opened = crm.open();
    // With a running agent host, the start must not wait for the planner.
    await vi.advanceTimersByTimeAsync(isWatched ? 0 : 60_000);
    await opened;
    const live = createLiveConfiguration(crm.apply(configuration!));
    expect(live.configuration.groups.map(({ key }) => key)).toEqual(['web']);
    expect(crm.calls).toEqual(configured.calls);
    connect(live);
    handlers.configured(structuredClone(configured));
    expect(fed).toEqual([]);
    handlers.configured({ ...configured, calls: {} });
    expect(fed).toEqual(['calls c1', 'reconfigure']);
  },
);

it('passes permanent attributes to the planner, and leaves uncommitted ones to the next daemon', () => {
  void crm.open();
  expect(pendingValues).toEqual([]);
  crm.keepPermanent({ node: 'node1', name: 'db-status', value: 'OLD' });
  crm.keepPermanent({ name: 'db_REPL_INFO', set: 'replication', value: 'node1' });
  crm.keepPermanent({ node: 'node1', name: 'db-status', value: 'NEW' });
  expect(pendingValues.at(-1)).toEqual(['node1', 'NEW']);
  handlers.attributesSettled([1, 2]);
  expect(pendingValues.at(-1)).toEqual(['NEW']);
  void crmMode().open();
  expect(pendingValues.at(-1)).toEqual(['NEW']);
  handlers.attributesSettled([1]);
  void crmMode().open();
  expect(pendingValues.at(-1)).toEqual([]);
});

it('expects a lone node to have quorum despite two_node off, as soon as a reload has added a witness', async () => {
  const plain = parse({ haCf: `${baseHaCf}crm on\n` }).configuration!;
  crm = crmMode({ nowUs: () => Date.now() * 1000 });
  void crm.open();
  handlers.configured(configured);
  const live = createLiveConfiguration(crm.apply({ ...plain, tuning: { ...plain.tuning, twoNode: false } }));
  const activity = new Activity();
  connect(live, activity);
  await vi.advanceTimersByTimeAsync(10_000);
  const witness = { kind: 'qnetd', addresses: ['192.0.2.9:5403'], name: 'pair', credentialsDirectory: folder } as const;
  live.replace({ ...live.configuration, witness });
  // In the daemon, a reload is a step of the core.
  activity.noteChange();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(assumedQuorum).toEqual([false, true]);
});

it('does not retry a failed stop, because the CIB decides what follows', () => {
  const { configuration } = parse({ haCf: `${baseHaCf}crm on\n` });
  const { tuning } = withResources(configuration!, configured.configuration);
  expect([configuration!.tuning.stopRetryMax, tuning.stopRetryMax]).toEqual([10, 1]);
});

it('has the guardian leave the dependency of an unmanaged resource alone, only while that resource runs', () => {
  const stopOrder = {
    vip: { after: ['web'], timeoutMs: 1000 },
    web: { after: [], timeoutMs: 1000, dependsOn: ['vip'], isUnmanaged: true },
  } as const;
  const resources = [
    { ...resource, id: 'vip' },
    { ...resource, isUnmanaged: true },
  ] as const;
  const { configuration } = parse({ haCf: `${baseHaCf}crm on\n` });
  const live = createLiveConfiguration(
    withResources(configuration!, { ...configured.configuration, resources, stopOrder }),
  );
  const engine = engineOf(live.configuration);
  for (const group of engine.node.groups) group.ownership = 'running';
  const flags: unknown[] = [];
  const reconfigure: AgentHost['reconfigure'] = (sent) => void flags.push(sent.stopOrder?.['vip']?.isUnmanaged);
  crm.connect({
    activity: new Activity(),
    driver: { feed() {} },
    channel: new TestLink('node1', 'node2').channel,
    live,
    host: { reconfigure },
    engine,
  });
  crm.afterStep();
  expect(flags).toEqual([true]);
  engine.node.groups[1]!.ownership = 'stopped';
  crm.afterStep();
  expect(flags).toEqual([true, undefined]);
});
