/**
 * Maps resource types to built-in agents, which are called as functions instead of being run as scripts. The address
 * agents always serve their types, and Heartbeat's three names for the address agent all select IPaddr. The other
 * agents are fallbacks. The provider `pacemaker` has fallbacks of its own, because its `Dummy` and `Stateful` differ
 * from those of the provider `heartbeat`.
 */
import { CLUSTERIP } from './CLUSTERIP.ts';
import type { BuiltInAgent } from './context.ts';
import { Delay } from './Delay.ts';
import { Dummy } from './Dummy.ts';
import { drbddisk } from './drbddisk.ts';
import { http } from './http.ts';
import { IPaddr } from './IPaddr.ts';
import { IPsrcaddr } from './IPsrcaddr.ts';
import { MailTo } from './MailTo.ts';
import { PostgreSQL } from './PostgreSQL.ts';
import { attribute } from './pacemaker/attribute.ts';
import { Dummy as pacemakerDummy } from './pacemaker/Dummy.ts';
import { HealthCPU } from './pacemaker/HealthCPU.ts';
import { ping } from './pacemaker/ping.ts';
import { Stateful as pacemakerStateful } from './pacemaker/Stateful.ts';
import { pingd } from './pingd.ts';
import { portblock } from './portblock.ts';
import { process } from './process.ts';
import { Route } from './Route.ts';
import { SendArp } from './SendArp.ts';
import { Stateful } from './Stateful.ts';
import { Volume } from './Volume.ts';

/** The agents that are used even if a script or stock agent of that name is installed. */
const agents: Readonly<Record<string, BuiltInAgent>> = {
  IPaddr,
  IPaddr2: IPaddr,
  IPv6addr: IPaddr,
  IPsrcaddr,
  CLUSTERIP,
};

/** The agents that are used only if no script or stock agent of that name is installed. */
const fallbacks: Readonly<Record<string, BuiltInAgent>> = {
  Delay,
  drbddisk,
  Dummy,
  http,
  MailTo,
  pingd,
  portblock,
  process,
  Route,
  SendArp,
  Stateful,
};

export function builtInAgent(type: string): BuiltInAgent | undefined {
  return Object.hasOwn(agents, type) ? agents[type] : undefined;
}

export function fallbackAgent(type: string): BuiltInAgent | undefined {
  return Object.hasOwn(fallbacks, type) ? fallbacks[type] : undefined;
}

export const builtInAgentTypes: readonly string[] = Object.keys(agents);
export const fallbackAgentTypes: readonly string[] = Object.keys(fallbacks);

const agentsByProvider = new Map<string, Readonly<Record<string, BuiltInAgent>>>([
  ['heartbeat', { ...agents, ...fallbacks }],
  ['pacemaker', { attribute, Dummy: pacemakerDummy, HealthCPU, ping, Stateful: pacemakerStateful }],
  ['pairbeat', { ...agents, ...fallbacks, PostgreSQL, Volume }],
]);

/** The OCF providers that have built-in agents. */
export const builtInProviders: readonly string[] = [...agentsByProvider.keys()];

export const typesOfProvider = (provider: string): readonly string[] =>
  Object.keys(agentsByProvider.get(provider) ?? {});

/** Returns the built-in agent for `ocf:PROVIDER:TYPE`. The caller checks whether an installed one takes precedence. */
export function agentOfProvider(provider: string, type: string): BuiltInAgent | undefined {
  const provided = agentsByProvider.get(provider) ?? {};
  return Object.hasOwn(provided, type) ? provided[type] : undefined;
}
