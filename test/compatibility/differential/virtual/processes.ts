/**
 * The daemon's two helper processes, inside this one. The planner is the real one. The agent host is its real executor,
 * inventory and enforcement of the lease, without a guardian. Messages to both are encoded and parsed as on a pipe, and take virtual time.
 */
import { createWatchdog } from '../../../../src/agent-host/guardian/watchdog.ts';
import { createInventory } from '../../../../src/agent-host/inventory/inventory.ts';
import { LeaseEnforcer } from '../../../../src/agent-host/lease/lease-enforcer.ts';
import { createExecutor } from '../../../../src/agent-host/runners/executor.ts';
import { encodeLine, type MessageToHost } from '../../../../src/io/agent-host/host-messages.ts';
import { parseMessageToHost } from '../../../../src/io/agent-host/host-schemas.ts';
import type { BuiltInRunner } from '../../../../src/io/agents/built-in/runner.ts';
import type { HostSettings } from '../../../../src/io/agents/host-settings.ts';
import { parseFromPlanner, parseToPlanner } from '../../../../src/io/planner/message-schemas.ts';
import { encodePlannerLine, type FromPlanner, type ToPlanner } from '../../../../src/io/planner/messages.ts';
import { PlannerProcess } from '../../../../src/planner/planner-process.ts';
import type { AgentHost, AgentHostHandlers, FenceCall, GuardianSettings } from '../../../../src/ports/agents.ts';
import type { Clock } from '../../../../src/ports/clock.ts';
import type { PlainFiles } from '../../../../src/ports/plain-files.ts';
import type { Planner, PlannerHandlers } from '../../../../src/ports/planner.ts';
import { nothingHeld } from '../../../unit/daemon/fake-daemon.ts';
import type { Vary } from './pace.ts';
import type { VirtualWatchdog } from './watchdog.ts';

/** Runs a task later, unless the service has ended by then. */
export type After = (ms: number, task: () => void) => void;

const plannerPipeMs = 5;
const hostPipeMs = 1;
const fenceMs = 500;
const noAnswer = 'no answer';

export function valueIn<Value>(result: { ok: true; value: Value } | { ok: false; problem: unknown }): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

export function virtualPlanner(
  files: PlainFiles,
  node: string,
  peer: string,
  runDir: string,
  after: After,
  vary: Vary,
): Planner {
  // One delay for all messages keeps them in order.
  const delayMs = vary(plannerPipeMs);
  let handlers: PlannerHandlers;
  let opened: Promise<void>;
  const receive = (message: FromPlanner): void => {
    if (message.type === 'configured') handlers.configured(message.configured);
    else if (message.type === 'problem') handlers.problem(message.problem);
    else if (message.type === 'toPeer') handlers.toPeer(Buffer.from(message.body, 'base64'));
    else if (message.type === 'assessed') handlers.assessed(message.id, message.outlook);
    else if (message.type === 'settled') handlers.attributesSettled(message.ids);
    else if (message.type === 'planned') handlers.planned(message.plan);
    else if (message.type === 'requestSituation') {
      const situation = handlers.situation();
      send({ type: 'situation', id: message.id, ...(situation === undefined ? {} : { situation }) });
    }
  };
  const planner = new PlannerProcess(files, { node, peer }, (message) => {
    const line = encodePlannerLine(message);
    after(delayMs, () => receive(valueIn(parseFromPlanner(line))));
  });
  const send = (message: ToPlanner): void => {
    const line = encodePlannerLine(message);
    after(delayMs, () => void opened.then(() => planner.handle(valueIn(parseToPlanner(line)))));
  };
  return {
    open(given) {
      handlers = given;
      opened = planner.open();
      send({ type: 'serve', runDir, access: { rules: [], builtIn: [], ownerUid: 0 } });
    },
    requestPlan: (question) => send({ type: 'ask', question }),
    requestOutlook: (question, isTwoNode) => send({ type: 'assess', question, isTwoNode }),
    reload: () => send({ type: 'reload' }),
    setPairState: (pair) => send({ type: 'pair', pair }),
    setPendingAttributes: (attributes) => send({ type: 'pendingAttributes', attributes }),
    fromPeer: (body) => send({ type: 'fromPeer', body: Buffer.from(body).toString('base64') }),
    close: () => undefined,
  };
}

/** The fence device, which switches the peer's power. */
export interface Strip {
  fence(action: FenceCall['action']): void;
  isOn(): boolean;
  /** A device that does not answer fails its checks, and fences nothing. */
  answers(): boolean;
}

/** No story uses a built-in agent. */
const noBuiltInAgents = { serves: () => false, isAddress: () => false } as unknown as BuiltInRunner;

export interface HostSurroundings {
  readonly strip: Strip;
  readonly watchdog: VirtualWatchdog;
  /** The agent host is from a release that knows no leases. */
  hasOldHost?: boolean;
}

export function virtualAgentHost(
  first: HostSettings,
  clock: Clock,
  machine: HostSurroundings,
  after: After,
): AgentHost {
  const { strip } = machine;
  const ignored = (): void => undefined;
  let sent = first;
  let settings = first;
  let handlers: AgentHostHandlers;
  let guardianSettings: GuardianSettings;
  const inventory = createInventory({ append: () => undefined }, []);
  const builtIn = noBuiltInAgents;
  const executor = createExecutor({
    clock,
    inventory,
    builtIn,
    tokenPrefix: 'virtual',
    settings: () => settings,
    admit: (operation) => enforcer.admit(operation),
  });
  const watchdog = createWatchdog({
    ...{ clock, log: ignored, open: machine.watchdog.open },
    changed: (view) => after(hostPipeMs, () => handlers.watchdog?.(view)),
  });
  const enforcer: LeaseEnforcer = new LeaseEnforcer(
    {
      ...{ clock, watchdog },
      timers: {
        after(delayUs, run) {
          let isCancelled = false;
          after(delayUs / 1000, () => isCancelled || run());
          return () => {
            isCancelled = true;
          };
        },
      },
      addresses: { apply: (_lease, done) => done(), areLimited: () => true },
      activeGroups: () => [...inventory.entries().map(({ group }) => group), ...executor.changingGroups()],
      report: (enforcement) => after(hostPipeMs, () => handlers.enforcement?.(enforcement)),
    },
    { hasResources: false, isInventoryLost: false },
  );
  const receive = (message: MessageToHost): void => {
    if (message.type === 'settings') settings = message.settings;
    else if (message.type === 'lease') enforcer.order(message.lease);
    else if (message.type === 'resetByWatchdog') watchdog.stopFeeding('watchdog-reset-requested');
    else if (message.type === 'keep') for (const operation of message.operations) inventory.keep(operation);
    else if (message.type === 'rename') inventory.rename(message.renamed);
    else if (message.type === 'order') inventory.reorder(message.group, message.resources);
    else if (message.type === 'run')
      executor.submit(message.operation, (result) => after(hostPipeMs, () => handlers.result(result)));
  };
  const send = (message: MessageToHost): void => {
    const line = encodeLine(message);
    after(hostPipeMs, () => receive(valueIn(parseMessageToHost(line))));
  };
  const unexpected = (): never => {
    throw new Error('The virtual agent host has neither addresses nor DRBD.');
  };
  return {
    async connect(given, givenHandlers) {
      [guardianSettings, handlers] = [given, givenHandlers];
      watchdog.configureFromNextKeepalive(settings.watchdog);
      return nothingHeld;
    },
    reconfigure({ guardianSettings: _, ...changes }) {
      sent = { ...sent, ...changes };
      send({ type: 'settings', guardianSettings, settings: sent });
    },
    run: (operation) => send({ type: 'run', operation }),
    keep: (operations) => send({ type: 'keep', operations }),
    rename: (renamed) => send({ type: 'rename', renamed }),
    reorder: (group, resources) => send({ type: 'order', group, resources: resources.map(({ written }) => written) }),
    fence: ({ attempt, action }) =>
      after(fenceMs, () => {
        if (!strip.answers())
          return handlers.fenced?.({ attempt, outcome: 'failed', verified: false, detail: noAnswer });
        strip.fence(action);
        handlers.fenced?.({ attempt, outcome: 'confirmed', verified: true, detail: '' });
      }),
    probeFenceDevice: ({ device, power }) =>
      after(fenceMs, () => {
        if (!strip.answers()) return handlers.fenceDeviceProbed?.({ device, ok: false, detail: noAnswer });
        const state = power ? ({ power: strip.isOn() ? 'on' : 'off' } as const) : {};
        handlers.fenceDeviceProbed?.({ device, ok: true, detail: '', ...state });
      }),
    releaseAddresses: (operations) => void (operations.length === 0 || unexpected()),
    outdate: unexpected,
    runHook: ignored,
    endFence: ignored,
    setRespawnPrograms: ignored,
    retryRespawnPrograms: ignored,
    setGuardianCredentials: ignored,
    resetByWatchdog: () => send({ type: 'resetByWatchdog' }),
    setLease: (lease) => void (machine.hasOldHost || send({ type: 'lease', ...(lease && { lease }) })),
    keepaliveSent: () => enforcer.keepaliveSent(),
    dismiss: () => enforcer.daemonLeft(),
  };
}
