/**
 * Defines how the verdict of the checks (docs/configure/checks.md) appears in the CIB's status section, as transient
 * node attributes whose value is the cause in words. The planner writes them (planner/checks.ts) and the scheduler reads
 * them, so every tool that runs the scheduler on the live CIB gets the same placement.
 */

/** The resource must not run on that node. */
export const checkBanAttribute = (resource: string): string => `#kept-off-${resource}`;

/** The same, but an administrator's move ends it. */
export const holdAttribute = (resource: string): string => checkBanAttribute(`held:${resource}`);

export const banCauseIn = (attributes: ReadonlyMap<string, string>, resource: string): string | undefined =>
  attributes.get(checkBanAttribute(resource)) ?? attributes.get(holdAttribute(resource));

/** The resource stays on that node although a check fails there, because the other is no better. */
export const checkStayAttribute = (resource: string): string => `#kept-on-${resource}`;
