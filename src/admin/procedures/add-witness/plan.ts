/** Decides what `pairbeat add witness` does about the watchdog, and describes the plan. */
import { doubtAdvice, doubtClauses } from '../../../core/config/messages/watchdog-doubts.ts';
import { type Enforcement, worstFailoverMs } from '../../../core/config/runtime/lease-timing.ts';
import { watchdogTimeoutSeconds } from '../../../core/config/runtime/watchdog.ts';
import { resetSeconds, softdog } from '../../../core/config/runtime/watchdog-driver.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { watchdogLink } from '../../../readiness/host/watchdog-check.ts';
import type { Summary } from '../runner/task.ts';
import { securingText } from '../witness/secure-server.ts';
import type { WitnessChoice } from '../witness/steps.ts';
import type { HostWatchdog } from './host-steps.ts';

export interface WitnessPlan {
  readonly witness: WitnessChoice;
  readonly former: WitnessChoice | undefined;
  readonly isOwnName: boolean;
  readonly qnetdLogin: string | undefined;
  readonly securesServer?: boolean;
  /** The options have named credentials, which only the command itself has. */
  readonly hasGiven: boolean;
  /** The path for ha.cf. */
  readonly watchdog: string | undefined;
  readonly restarts: boolean;
  /** `present` is the watchdog that the host's ha.cf has before the command. */
  readonly hosts: readonly (Partial<HostWatchdog> & {
    readonly node: string;
    readonly present?: StatusReport['watchdog'];
  })[];
  readonly hasOnlyAddresses: boolean;
  readonly deadtimeMs: number;
  readonly hasDevices: boolean;
  /** The pair turns `stonith-enabled` on as soon as it is protected. */
  readonly awaitsFencing: boolean;
}

/** `option` is the value of `--watchdog`. */
export function chooseDevice(option: string | undefined, status: StatusReport): string | undefined {
  if (option === undefined) return status.watchdog?.device ?? (status.hasOnlyAddresses ? undefined : watchdogLink);
  return option === 'none' ? undefined : option === 'auto' ? watchdogLink : option;
}

const devicesLine =
  'The fence devices stay in use. One that answers shortens that time. For a virtual machine, one that hangs adds up to fence_wait.';

type Host = WitnessPlan['hosts'][number];

/** The link gets another driver after a failed test, but the agent host keeps the device that it has opened. */
const awaitsReboot = ({ found, present }: Host, device?: string): boolean =>
  found !== undefined && found.doubt === undefined && present?.doubt === 'test-failed' && present.device === device;

export const rebootLines = ({ hosts, watchdog }: Pick<WitnessPlan, 'hosts' | 'watchdog'>): string[] =>
  hosts
    .filter((host) => awaitsReboot(host, watchdog))
    .map(
      ({ node }) =>
        `Reboot ${node} afterwards. Until then it keeps the watchdog that has failed its test, on which the peer does not rely.`,
    );

function hostLine({ node, found, prepared, present }: Host, device?: string): string[] {
  const { doubt } = found ?? present ?? {};
  if (doubt !== undefined)
    return [`The watchdog of ${node} ${doubtClauses[doubt]}, so the peer will not rely on it. ${doubtAdvice[doubt]}`];
  if (found === undefined) return present ? [`On ${node}, the watchdog ${present.device} stays in ha.cf.`] : [];
  const { driver, modules } = found;
  // A link that exists keeps its driver.
  const unloaded = device === watchdogLink && prepared !== device ? (found.unloaded ?? []) : [];
  if (driver.identity !== softdog.identity)
    return [`${node} uses the watchdog ${driver.identity || modules[0] || 'of an unknown driver'}.`];
  const hint = unloaded.map((name) => ` To use its hardware instead, run "modprobe ${name}" there first.`);
  return [`${node} uses softdog, which cannot reset a host whose kernel hangs.${hint.join('')}`];
}

export function describePlan({ witness, former, watchdog, hosts, deadtimeMs, ...plan }: WitnessPlan): Summary {
  const resets = hosts.flatMap(({ found, present }) => {
    if ((found ?? present)?.doubt !== undefined) return [];
    if (found) return resetSeconds(found.driver, watchdogTimeoutSeconds(deadtimeMs));
    return present?.state === 'armed' ? (present.resetSeconds ?? []) : [];
  });
  const enforcement: Enforcement = plan.hasOnlyAddresses
    ? { kind: 'lifetime' }
    : { kind: 'watchdog', timeoutMs: 1000 * Math.max(...resets) };
  const reboots = rebootLines({ hosts, watchdog });
  const isEnforced = plan.hasOnlyAddresses || (resets.length === hosts.length && reboots.length === 0);
  const failoverMs = isEnforced ? worstFailoverMs(deadtimeMs, enforcement, witness.kind === 'etcd') : undefined;
  const choice = plan.hasOnlyAddresses
    ? 'The pair has only addresses, which the kernel removes in time, so it needs no watchdog. If you will add a service, use "--watchdog auto".'
    : 'The command sets up no watchdog. Without one, only a fence device can end the services of a node that hangs.';
  const lines = [
    `The witness is ${witness.kind} at ${witness.addresses.join(', ')}, where the pair has the name ${witness.name}.`,
    ...(plan.securesServer ? [securingText] : []),
    ...hosts.flatMap((host) => hostLine(host, watchdog)),
    ...reboots,
    ...(watchdog === undefined
      ? hosts.every(({ present }) => present)
        ? []
        : [choice]
      : [
          'The watchdog resets a node that hangs, and systemd no longer uses it. "--watchdog DEVICE" chooses another one.',
        ]),
    ...(failoverMs === undefined ? [] : [failoverLine(failoverMs)]),
    ...(plan.hasDevices ? [devicesLine] : []),
    'The services keep running.',
  ];
  const drivers = Object.fromEntries(
    hosts.flatMap(({ node, found }) => (found ? [[node, found.driver.identity]] : [])),
  );
  return { lines, data: { witness, watchdog, drivers, failoverMs } };
}

export function failoverLine(ms: number, fenceWaitMs?: number): string {
  const later = fenceWaitMs ? `, or up to ${fenceWaitMs / 1000} s later while a fence device is still working` : '';
  return `With the witness, a takeover begins at most ${Math.ceil(ms / 100) / 10} s after a node fails${later}.`;
}
