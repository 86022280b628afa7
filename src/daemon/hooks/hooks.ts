/**
 * Runs the administrator's hooks in /etc/ha.d/rc.d when a cluster event occurs, such as a change of a node's or a
 * link's status. The daemon selects the files and builds their environment, and the agent host runs them one at a time.
 * As in Heartbeat, the directory is read only at startup and at a reload.
 *
 * The agent host is the separate process that runs resource agents. An event has the fields of a Heartbeat message, in
 * which `t` is the type.
 */

import type { Configuration } from '../../core/config/configuration.ts';
import type { ClusterEvent } from '../../core/node/effects.ts';
import { judgeProgram } from '../../io/process/program-trust.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import type { PlannedWork } from '../alerts/planned-work.ts';
import { hookEnvironment } from './hook-environment.ts';
import { readHookList } from './hook-list.ts';

export interface HookOptions {
  readonly configuration: () => Configuration;
  readonly host: Pick<AgentHost, 'runHook'>;
  /** Returns true if the peer is not up. Hooks then get HA_DONTASK, so that they do not wait for it. */
  readonly alone: () => boolean;
  readonly work?: () => Pick<PlannedWork, 'task' | 'taskOfLoss'>;
  readonly log: Log;
}

export interface Hooks {
  onClusterEvent(event: ClusterEvent): void;
  /** Reads the list of hooks again. */
  reload(): void;
}

/** The messages by which the nodes exchange attributes, which may be secrets. They are no events for hooks. */
const internalTypes = /^pbattr/;

/** The timeout of a hook. A hook that hangs delays the others for this long. */
export const hookTimeoutMs = 60_000;

export function createHooks(options: HookOptions): Hooks {
  let list = readHookList(options.configuration().directory);
  logProblems();

  function logProblems(): void {
    for (const problem of list.problems) options.log.write('warning', problem);
  }

  return {
    onClusterEvent(event) {
      const type = event.fields['t']?.toLowerCase() ?? '';
      const files = list.files.get(type);
      if (files === undefined || internalTypes.test(type)) return;
      const configuration = options.configuration();
      // `local_giveip` is no real message type. The daemon emits it just before it stops resources to hand them to the
      // peer.
      const isGiveIp = type === 'local_giveip';
      const hookEvent = isGiveIp
        ? { ...event, fields: { ...event.fields, t: 'ip-request' } }
        : withDeviceName(event, configuration);
      const isLoss = type === 'stonith' || event.fields['st'] === 'dead';
      const planned = isLoss ? options.work?.().taskOfLoss : options.work?.().task;
      const environment = hookEnvironment(hookEvent, { configuration, alone: options.alone(), planned });
      // Heartbeat's `harc` passes the message type as the argument. It ran `local_giveip` from its `ip-request` script,
      // so that hook gets this type.
      for (const file of files.filter((each) => mayRunHook(each, options.log)))
        options.host.runHook({ file, args: [isGiveIp ? 'ip-request' : type], environment, timeoutMs: hookTimeoutMs });
    },
    reload() {
      list = readHookList(options.configuration().directory);
      logProblems();
    },
  };
}

/** Logs a refusal. The agent host decides again when the hook's turn comes, unless it is of an older release. */
export function mayRunHook(file: string, log: Log): boolean {
  const verdict = judgeProgram({ file, args: [] });
  if (verdict.kind === 'refused')
    log.write('warning', { code: 'hook-unsafe', fields: { hook: file, reason: verdict.reason } });
  return verdict.kind === 'approved';
}

/** Replaces the link ID in an event by the link's device, which is how Heartbeat names links. */
function withDeviceName(event: ClusterEvent, { links }: Configuration): ClusterEvent {
  // Only a change of a link's status has `ifname`. It holds an ID such as `bcast/eth0`, whose device is `eth0`.
  const id = event.fields['ifname'];
  const link = links.find((candidate) => candidate.id === id);
  return link === undefined ? event : { ...event, fields: { ...event.fields, ifname: link.device } };
}
