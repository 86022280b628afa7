import type { Configuration } from '../../core/config/configuration.ts';
import { guardianMarginMs } from '../../core/config/runtime/guardian-margin.ts';
import type { Engine } from '../../core/engine.ts';
import type { GuardianIdentity } from '../../core/transport/liveness/guardian-state.ts';
import type { GuardianCredentials, GuardianSettings } from '../../ports/agents.ts';

/** `deadtimeMs`: what the peer counts by. */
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
  };
}

/** The core says for whom the guardian speaks; the key and the links of this moment go with it. */
export function guardianCredentialsOf(
  identity: GuardianIdentity,
  { engine, configuration }: { readonly engine: Engine; readonly configuration: Configuration },
): GuardianCredentials {
  const pings = configuration.pingNodes.flatMap(({ targets }) => targets.map(({ address }) => address));
  return { ...identity, authentication: engine.transport.authentication, links: configuration.links, pings };
}
