/**
 * The `cl_status clientstatus` queries that await the peer's reply, as part of `NodeState`. client-queries.ts sends
 * them, to learn whether a Heartbeat client such as ipfail runs on the peer.
 */
export interface ClientQueries {
  nextId: number;
  /** The waiting control requests, by the ID that was sent in the query. */
  readonly waiting: Map<string, { readonly requestId: number; readonly askedUs: number }>;
}

export const createClientQueries = (): ClientQueries => ({ nextId: 1, waiting: new Map() });
