/**
 * Builds what the daemon sends to the guardian. The guardian is the part of the agent host that releases this node's
 * resources if the daemon dies or hangs, shortly before the peer would take them over.
 */
import type { Configuration } from '../../core/config/configuration.ts';
import { guardianMarginMs } from '../../core/config/runtime/guardian-margin.ts';
import type { Engine } from '../../core/engine.ts';
import type { GuardianIdentity } from '../../core/transport/liveness/guardian-state.ts';
import { isInContainer } from '../../messages/in-container.ts';
import type { GuardianCredentials, GuardianSettings } from '../../ports/agents.ts';

/**
 * Returns the guardian's deadline and priority. `deadtimeMs` is the deadtime that the peer currently applies to this
 * node. The guardian acts `marginMs` before that deadtime ends. A configured margin of 0 selects the default, which is
 * a tenth of the deadtime within fixed limits.
 */
export function guardianSettingsOf(
  configuration: Configuration,
  deadtimeMs = configuration.timing.deadtimeMs,
): GuardianSettings {
  const { guardianMarginMs: configured } = configuration.tuning;
  return {
    deadtimeMs,
    marginMs: configured > 0 ? configured : guardianMarginMs(deadtimeMs),
    realtime: configuration.realtime.enabled,
    realtimePriority: configuration.realtime.priority,
    ...(isInContainer() ? { limitsAddresses: true } : {}),
  };
}

/**
 * Returns what the guardian needs to send signed reports to the peer: this node's identity, and the current keys and
 * links. The keys come from the transport, the daemon's state machine for packets. The addresses of the ping nodes are
 * not for the reports: the agent host passes them on to its built-in agents.
 */
export function guardianCredentialsOf(
  identity: GuardianIdentity,
  { engine, configuration }: { readonly engine: Engine; readonly configuration: Configuration },
): GuardianCredentials {
  const pings = configuration.pingNodes.flatMap(({ targets }) => targets.map(({ address }) => address));
  return { ...identity, authentication: engine.transport.authentication, links: configuration.links, pings };
}
