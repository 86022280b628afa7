/** The arguments and answers of the verbs behind `pairbeat request` and the drill's requests. */
import {
  type AddressedRequest,
  type ClientRequest,
  type RequestFailure,
  type UnitRequest,
  urlLengthMax,
} from '../core/network/client-request.ts';

/** The entry in `pbcaps` of a node that sends requests, and the field of the messages that ask it to. */
export const requestsCapability: string = 'requests';
/** The longest wait for a survey, or for the disks of both nodes. */
export const requestsWaitMs: number = 30_000;

/** A resource that runs on the node, and that may have clients. */
export interface SurveyedService {
  /** It is absent for PostgreSQL. */
  readonly unit?: string;
  readonly addresses: readonly string[];
  readonly ports: readonly number[];
  /** One for each port that listens on one of the addresses. */
  readonly connections: readonly AddressedRequest[];
  readonly proposal?: ClientRequest;
  /** The UDP ports whose replies may come from the wrong address. */
  readonly doubtfulPorts?: readonly number[];
}

/** The present state of a unit, and the result of its request. */
export interface ServiceHealth {
  /** The key of its resource. */
  readonly key: string;
  readonly unit: string;
  /** systemd's `ActiveState`. Like `activeSince`, it is absent if systemd does not answer. */
  readonly state?: string;
  /** It changes with each restart. */
  readonly activeSince?: string;
  readonly failure?: RequestFailure;
  /** An error that the request tolerates. */
  readonly refusal?: RequestFailure;
}

/** `ports` only reads the listening sockets, and `propose` also tries protocols on them. */
export type ClientJob =
  | { readonly kind: 'ports' | 'propose' }
  /** `examined` asks for the health of these resources. Release 1.2 ignores it, but would not answer a new kind. */
  | { readonly kind: 'list'; readonly examined?: readonly string[] }
  | { readonly kind: 'send'; readonly request: AddressedRequest };

export interface AskAsClient {
  /** The default is this node. */
  readonly node?: string;
  readonly job: ClientJob;
}

/** Each job sets its own field. A request that has passed sets none. */
export interface ClientAnswer {
  readonly requests?: readonly UnitRequest[];
  /** The units for which the daemons still look for a better request. */
  readonly awaited?: readonly string[];
  readonly services?: readonly SurveyedService[];
  readonly health?: readonly ServiceHealth[];
  readonly failure?: RequestFailure;
}

export interface StoredRequests {
  readonly requests: readonly UnitRequest[];
  /** A peer that is offline or runs an earlier release adopts them later. */
  readonly isOnPeer: boolean;
}

const text = { type: 'string', maxLength: urlLengthMax } as const;
const request = { url: text, accepts: { enum: ['success', 'below500', 'proxy', 'any'] } } as const;

export const unitRequestsSchema = {
  type: 'array',
  maxItems: 12,
  items: { type: 'object', properties: { ...request, unit: text }, required: ['unit', 'url', 'accepts'] },
} as const;

export const awaitedSchema = { type: 'array', maxItems: 32, items: text } as const;

export const clientJobSchema = {
  type: 'object',
  properties: {
    kind: { enum: ['list', 'ports', 'propose', 'send'] },
    examined: { type: 'array', items: { type: 'string' } },
    request: { type: 'object', properties: { ...request, address: text }, required: ['address', 'url', 'accepts'] },
  },
  required: ['kind'],
  anyOf: [{ required: ['request'] }, { properties: { kind: { enum: ['list', 'ports', 'propose'] } } }],
} as const;

export interface SurveyOrder {
  readonly services: readonly Pick<SurveyedService, 'unit' | 'addresses'>[];
  readonly proposes: boolean;
  /** The loopback address, which receives the requests while the service address does not exist yet. */
  readonly standIn?: string;
  /** Asks for `doubtfulPorts`. */
  readonly checksReplies?: boolean;
  /** Asks only for the outcome of this request without the unit's clients. */
  readonly trial?: { readonly unit: string; readonly request: AddressedRequest };
}
