/**
 * Finds the resource agent of a primitive in the CIB. A primitive names its agent itself, or inherits it from a
 * resource template. The planner uses this when it prepares agent calls and fence devices.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler.
 */

import type { Cib, Primitive, Template } from '../core/cib/model.ts';

export interface AgentName {
  readonly class: string;
  readonly provider?: string;
  readonly type: string;
}

export function agentOf(primitive: Primitive, template: Template | undefined): AgentName {
  const provider = primitive.provider ?? template?.provider;
  return {
    class: primitive.class ?? template?.class ?? '',
    ...(provider === undefined ? {} : { provider }),
    type: primitive.type ?? template?.type ?? '',
  };
}

export function templateOf({ configuration }: Cib, primitive: Primitive): Template | undefined {
  return configuration.templates.find(({ id }) => id === primitive.template);
}

/** Returns a name such as `ocf:heartbeat:IPaddr2`. */
export function agentText({ class: standard, provider, type }: AgentName): string {
  return [standard, provider, type].filter((part) => part !== undefined).join(':');
}
