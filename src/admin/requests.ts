/** Chooses, tests and stores the requests of the pair's units, for `pairbeat request` and `pairbeat init`. */
import { setTimeout as delay } from 'node:timers/promises';
import { ask } from '../client/connection.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import { maskEmbeddedSecrets } from '../core/base/secret.ts';
import { addressed, isForeignHost, parseUrl, type UnitRequest } from '../core/network/client-request.ts';
import {
  type ClientAnswer,
  type ClientJob,
  requestsWaitMs,
  type StoredRequests,
  type SurveyedService,
  unitRequestsSchema,
} from '../protocol/requests.ts';

/** Without a node, this one performs the job. */
export type AskNode = (job: ClientJob, node?: string) => Promise<Result<ClientAnswer>>;

export interface Choice {
  /** The default is every running unit. */
  readonly unit?: string | undefined;
  readonly url?: string | undefined;
  /** The requests that the units passed before their start, and how long they may need to answer again. */
  readonly awaited?: readonly UnitRequest[];
  readonly waitMs?: number;
  readonly interrupted?: AbortSignal;
}

const options = { timeoutMs: 2 * requestsWaitMs };

export const nodeAsker =
  (runDir: string): AskNode =>
  (job, node) =>
    ask(runDir, 'askAsClient', { job, ...(node !== undefined && { node }) }, options);

/** `awaited` replaces the units for which the daemons look for a better request. A daemon of 1.2.0 refuses that. */
export async function storeRequests(
  runDir: string,
  requests: readonly UnitRequest[],
  awaited?: readonly string[],
): Promise<Result<StoredRequests>> {
  const stored = await ask(runDir, 'setRequests', { requests, ...(awaited && { awaited }) }, options);
  return stored.ok || awaited === undefined ? stored : storeRequests(runDir, requests);
}

export const noRequestText = (unit: string): string =>
  `${unit} has no request, so a hang goes unnoticed. If it opens a port within 10 minutes, it gets one then. Otherwise, see "pairbeat request --help".`;

export const isUnit = (unit: string | undefined, typed: string): boolean =>
  unit === typed || unit === `${typed}.service`;

export function checkUrl(url: string, addresses?: readonly string[]): Result<void> {
  const usage = (reason: string): Result<never> => failure('usage', { reason });
  if (maskEmbeddedSecrets(url) !== url) return usage('--url must contain no secret, because the status shows it.');
  const host = parseUrl(url)?.host;
  if (host === undefined)
    return usage(
      `--url takes http://HOST/PATH, https://HOST/PATH, dns://HOST/NAME, greeting://HOST:PORT or tcp://HOST:PORT, not "${url}".`,
    );
  if (addresses === undefined || !isForeignHost(host, addresses)) return success(undefined);
  return usage(`--url must name the service, but ${host} is not its address. Use ${addresses[0] ?? '127.0.0.1'}.`);
}

/** A URL belongs to the unit that listens on its port. A container's port has no such unit, so the last one gets it. */
export function requestsFor(services: readonly SurveyedService[], url: string | undefined): UnitRequest[] {
  const { port = 0, host = '' } = parseUrl(url ?? '') ?? {};
  const candidates = services.filter(({ addresses }) => !isForeignHost(host, addresses));
  const owner = candidates.find(({ ports }) => ports.includes(port)) ?? candidates.at(-1) ?? services.at(-1);
  return services.flatMap((service): UnitRequest[] => {
    const { unit, proposal } = service;
    const request = url !== undefined && service === owner ? ({ url, accepts: 'success' } as const) : proposal;
    return unit === undefined || request === undefined ? [] : [{ unit, ...request }];
  });
}

/** Returns requests that the running units have just passed. */
export async function chooseRequests(
  askNode: AskNode,
  nodes: readonly string[],
  { unit, url, awaited, waitMs = 0, interrupted }: Choice,
): Promise<Result<UnitRequest[]>> {
  const deadlineMs = performance.now() + waitMs;
  for (; ; await delay(1000)) {
    const isLast = performance.now() >= deadlineMs || interrupted?.aborted === true;
    const answers = await Promise.all(nodes.map((node) => askNode({ kind: 'propose' }, node)));
    const services = answers
      .flatMap((answer, at) =>
        ((answer.ok && answer.value.services) || []).map((one) => ({ ...one, node: nodes[at]! })),
      )
      .filter((one) => one.unit !== undefined && (unit === undefined || isUnit(one.unit, unit)));
    if (services.length === 0) return answers.find((answer) => !answer.ok) ?? success([]);
    // A clone runs on both nodes, and counts where its address is.
    const byAddresses = services.toSorted((left, right) => right.addresses.length - left.addresses.length);
    const distinct = services.filter((one) => one === byAddresses.find((other) => other.unit === one.unit));
    const requests = requestsFor(distinct, url);
    const given = requests.find(({ accepts }) => accepts === 'success');
    const tested = given && (await test(askNode, given, distinct.find((one) => one.unit === given.unit)!));
    if (tested?.ok === false && (isLast || tested.problem.fields['mayBeStarting'] !== true)) return tested;
    const isComplete =
      awaited?.every((one) => requests.some((found) => found.url === one.url && found.accepts === one.accepts)) ??
      requests.length === distinct.length;
    if (tested?.ok !== false && (isLast || isComplete)) return success(requests.slice(0, unitRequestsSchema.maxItems));
  }
}

async function test(
  askNode: AskNode,
  given: UnitRequest,
  { node, addresses }: SurveyedService & { readonly node: string },
): Promise<Result<unknown>> {
  const checked = checkUrl(given.url, addresses);
  if (!checked.ok) return checked;
  const request = addressed(given, addresses);
  if (request === undefined) return failure('request-not-sent', { reason: `no address moves with ${given.unit}` });
  const sent = await askNode({ kind: 'send', request }, node);
  if (!sent.ok || sent.value.failure === undefined) return sent;
  const { kind, cause } = sent.value.failure;
  return failure('request-url-fails', { url: given.url, node, cause, mayBeStarting: kind !== 'wrong' });
}
