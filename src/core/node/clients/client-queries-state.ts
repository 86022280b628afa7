/** Questions for helpers of the other node, as plain data (client-queries.ts). */
export interface ClientQueries {
  nextId: number;
  /** The number in the message to the request that waits for the answer. */
  readonly waiting: Map<string, { readonly requestId: number; readonly askedUs: number }>;
}

export const createClientQueries = (): ClientQueries => ({ nextId: 1, waiting: new Map() });
