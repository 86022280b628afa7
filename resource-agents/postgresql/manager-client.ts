/** Passes an action to the instance manager, and replaces a manager that has died or hangs. */
import { type ActionRequest, parseActionReply, residentRevision } from '../../src/core/agent-kit/resident.ts';
import type { AgentContext, AgentResult } from '../context.ts';
import { failed } from '../define-agent.ts';
import { marker, residentName } from './markers.ts';
import type { Values } from './parameters.ts';

/** A working manager replies within a second, even while the action continues. */
const silenceMs = 5000;
/** Node.js can take long to start on a machine that is booting. */
const launchMs = 30_000;
const launchesMax = 4;
const pollMs = 20;

export const timeoutOf = ({ timeoutMs }: AgentContext): number => timeoutMs ?? 20_000;

export const hasManager = ({ machine }: AgentContext): boolean =>
  machine.isAlive(marker(machine, 'manager').read() ?? '');

/** Several actions can run at the same time, such as the monitors of the instance and of its role. */
const sharedState = ({ memory, machine }: AgentContext) =>
  memory(machine.resident(residentName).path, () => ({ lastId: 0, launchingUntilMs: 0, dismissals: 0 }));

/** Ends the manager, and keeps the actions that are still in progress from starting another. */
export function dismissManager(context: AgentContext): Promise<boolean> {
  sharedState(context).dismissals += 1;
  return endManager(context);
}

/** Also ends a rewind or copy, which runs in the manager's process group. The server has a session of its own. */
async function endManager({ machine }: AgentContext): Promise<boolean> {
  const handle = marker(machine, 'manager').read() ?? '';
  const hasEnded = await machine.terminate(handle, 0);
  if (hasEnded && marker(machine, 'manager').read() === handle) marker(machine, 'manager').erase();
  return hasEnded;
}

export interface Patience {
  readonly limitMs: number;
  readonly mayLaunch: boolean;
}

export async function askManager(
  type: ActionRequest['type'],
  values: Values,
  context: AgentContext,
  { limitMs, mayLaunch }: Patience = { limitMs: timeoutOf(context), mayLaunch: true },
): Promise<AgentResult> {
  const { machine } = context;
  const resident = machine.resident(residentName);
  const nowMs = (): number => context.nowUs() / 1000;
  const shared = sharedState(context);
  const { dismissals } = shared;
  shared.lastId = Math.max(shared.lastId + 1, context.nowUs());
  const peerAddresses = [...context.peerAddresses()];
  const request: ActionRequest = {
    type,
    id: shared.lastId,
    timeoutMs: limitMs,
    parameters: values,
    peerAddresses,
    revision: residentRevision,
  };
  // A monitor is patient, because a new manager would have to begin a running copy again.
  const hungMs = type === 'monitor' ? Math.max(silenceMs, limitMs / 2) : silenceMs;
  const isHung = (): boolean => nowMs() >= Math.max(heardMs + hungMs, shared.launchingUntilMs);
  const endMs = nowMs() + limitMs;
  let heardMs = nowMs();
  let launches = 0;
  while (nowMs() < endMs && shared.dismissals === dismissals) {
    if (!hasManager(context) || isHung()) {
      if (!mayLaunch || launches === launchesMax) break;
      // The program's files are incomplete for a moment during an upgrade.
      await context.sleep(1000 * launches++);
      await context.withLock(resident.path, async () => {
        if ((hasManager(context) && !isHung()) || !(await endManager(context))) return;
        if (shared.dismissals !== dismissals) return;
        shared.launchingUntilMs = nowMs() + launchMs;
        const launched = await machine.launch(resident.program(), () => undefined);
        if (launched.ok) marker(machine, 'manager').write(launched.value);
        machine.note.erase();
      });
      heardMs = nowMs();
    }
    const waitMs = Math.max(1, Math.min(silenceMs, endMs - nowMs()));
    const reply = parseActionReply(await resident.ask(JSON.stringify(request), waitMs));
    if (reply.ok) {
      const { exitCode, reason, log } = reply.value;
      for (const { level, text } of log)
        context.log(level, {
          code: 'postgresql-event',
          fields: { resource: machine.resource, text: text.replace(/\.$/, '') },
        });
      shared.launchingUntilMs = 0;
      heardMs = nowMs();
      if (exitCode !== undefined) return { exitCode, ...(reason !== undefined && { reason }) };
    }
    await context.sleep(reply.ok ? 0 : pollMs);
  }
  return failed(`The instance manager has not completed the ${type}. See ${resident.path}.log and PostgreSQL's log.`);
}
