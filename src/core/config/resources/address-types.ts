/** Names the resource types that are IP addresses, for the parser, the checks and the agent host. */

/** The resource types that the built-in address agent implements. */
export const addressTypes: readonly string[] = ['IPaddr', 'IPaddr2', 'IPv6addr'];
