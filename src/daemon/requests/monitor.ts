/** Connects the watches of the requests to the node. An outage becomes a finding, and a lasting one a complaint. */
import {
  findingsAttribute,
  formatFindings,
  startingAttribute,
  unansweredAttribute,
} from '../../core/findings/report.ts';
import { complaintAttribute, sicknessOf } from '../../core/health/report.ts';
import { type AddressedRequest, addressed, isLoopback, type UnitRequest } from '../../core/network/client-request.ts';
import { isUnmanaged } from '../../core/node/groups/maintenance.ts';
import { reportingNameOf } from '../../core/node/groups/replication-reports.ts';
import { awaitsConfirmation } from '../../core/node/recovery/cases.ts';
import { holdsAny } from '../../core/node/recovery/services.ts';
import type { NodeState } from '../../core/node/state.ts';
import { isProxyAlive, sendRequest } from '../../io/requests/send.ts';
import type { Operation } from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import type { ServicePrograms } from './programs.ts';
import { RequestWatch } from './request-watch.ts';
import { addressesOf, type Service, servicesOf, unitOf } from './services.ts';

export interface MonitorParts {
  readonly node: () => NodeState;
  readonly nowMs: () => number;
  readonly programs: ServicePrograms;
  /** Sets or deletes a private attribute. */
  readonly publish: (name: string, value: string | undefined) => void;
  readonly log: Log;
}

interface Watched {
  readonly request: UnitRequest;
  readonly watch: RequestWatch;
  service: Service;
  /** The outage that the log last reported. It is empty if that has ended without an answer, as by a move. */
  outage?: string | undefined;
  hungStopId?: number | undefined;
}

const timeouts = { connectMs: 30_000, answerMs: 30_000 } as const;
/** systemd would wait 90 s for a hung service. */
const hungStopMs = 7000;

export class RequestMonitor {
  readonly #parts: MonitorParts;
  readonly #watched = new Map<string, Watched>();
  #attributes = new Map<string, string | undefined>();

  constructor(parts: MonitorParts) {
    this.#parts = parts;
  }

  /** Returns the time after which it must run again. A passive node usually needs no timer. */
  update(requests: readonly UnitRequest[]): number | undefined {
    const node = this.#parts.node();
    this.#follow(requests, requests.length === 0 ? [] : servicesOf(node));
    const attributes = new Map<string, string | undefined>();
    const delaysMs: number[] = [];
    for (const watched of this.#watched.values()) {
      const { watch, service } = watched;
      const [request, name] = [presentRequest(node, watched), reportingNameOf(service.resource)];
      if (request === undefined) watch.rest(holdsAny(node, 'peer', [service.group.key]));
      else delaysMs.push(watch.serve(request));
      const finding = request && this.#finding(watched, request);
      attributes.set(unansweredAttribute(name), finding && 'true');
      attributes.set(findingsAttribute(name), finding);
      attributes.set(startingAttribute(name), watch.isStarting ? 'true' : undefined);
      const { complaint } = watch;
      const cause = `the request ${request?.url} fails: ${complaint?.cause}`;
      attributes.set(complaintAttribute(name), request && complaint && JSON.stringify({ ...complaint, cause }));
    }
    for (const name of new Set([...this.#attributes.keys(), ...attributes.keys()]))
      this.#parts.publish(name, attributes.get(name));
    this.#attributes = attributes;
    return delaysMs.length === 0 ? undefined : Math.min(...delaysMs);
  }

  beforeOperation({ id, action, resource }: Operation): void {
    const watched = this.#watched.size === 0 ? undefined : this.#watched.get(unitOf(resource) ?? '');
    if (watched === undefined) return;
    if (action === 'start') watched.watch.noteStart();
    if (action !== 'stop' || !watched.watch.noteStop()) return;
    const { unit } = watched.request;
    watched.hungStopId = id;
    this.#parts.programs.signal(unit, 'CONT');
    const kill = async (): Promise<void> => {
      // A service that is working may be saving its data.
      const isWorking = ['unknown', 'busy', 'blocked'].includes(await watched.watch.activity());
      if (isWorking || watched.hungStopId !== id) return;
      this.#parts.log.write('warning', { code: 'request-kills', fields: { unit } });
      this.#parts.programs.signal(unit, 'KILL');
    };
    setTimeout(() => void kill(), hungStopMs).unref();
  }

  afterResult(id: number): void {
    for (const watched of this.#watched.values()) if (watched.hungStopId === id) watched.hungStopId = undefined;
  }

  #finding(watched: Watched, { url }: AddressedRequest): string | undefined {
    const cause = watched.watch.isStarting ? undefined : watched.watch.failingFor();
    const outage = cause && `The request ${url} fails: ${cause}`;
    const fields = { unit: watched.request.unit, url, cause: cause ?? '' };
    const isUnanswered = watched.outage !== undefined && !watched.watch.hasPassed;
    const known = outage ?? (isUnanswered ? '' : undefined);
    if (known !== watched.outage && known !== '')
      this.#parts.log.write(outage ? 'error' : 'notice', { code: outage ? 'request-fails' : 'request-passes', fields });
    watched.outage = known;
    const hint = `. If the service has changed on purpose, run "pairbeat request add ${fields.unit}"`;
    const { stage = 'recovering' } = sicknessOf(this.#parts.node().attributes.hidden) ?? {};
    const text = `${outage}${stage === 'recovering' ? hint : ''}`;
    return outage && formatFindings([{ level: 'outage', text }]);
  }

  #follow(requests: readonly UnitRequest[], services: readonly Service[]): void {
    const former = new Map(this.#watched);
    this.#watched.clear();
    for (const request of requests) {
      const service = services.find(({ unit }) => unit === request.unit);
      if (service === undefined) continue;
      const known = former.get(request.unit);
      const isSame = known?.request.url === request.url && known.request.accepts === request.accepts;
      this.#watched.set(
        request.unit,
        isSame ? Object.assign(known, { service }) : { request, service, watch: this.#newWatch(request.unit) },
      );
    }
  }

  #newWatch(unit: string): RequestWatch {
    const { node, nowMs, programs, log } = this.#parts;
    return new RequestWatch({
      nowMs,
      isProxyAlive,
      awaitsConfirmation: () => awaitsConfirmation(node(), this.#watched.get(unit)?.service.group.key ?? ''),
      send: (request) => sendRequest(request, timeouts),
      sample: (threadsMax) => programs.sample(unit, threadsMax),
      async tryWithoutClients(request) {
        const outcome = await programs.tryWithoutClients(unit, request);
        if (outcome === 'passes') log.write('warning', { code: 'request-held', fields: { unit } });
        return outcome;
      },
    });
  }
}

/** Returns undefined unless the cluster runs both the unit and its address here. A stopped unit is its monitor's case. */
export function presentRequest(
  node: NodeState,
  { request, service }: Pick<Watched, 'request' | 'service'>,
): AddressedRequest | undefined {
  const { group, resource } = service;
  if (group.ownership !== 'running' || group.unmanaged !== undefined || isUnmanaged(node, group)) return undefined;
  if (group.monitor.watches[group.configuration.resources.indexOf(resource)]?.lastResult === 'stopped')
    return undefined;
  const addresses = addressesOf(node, service);
  const present = addressed(
    request,
    addresses.map(({ address }) => address),
  );
  const isHere = addresses.some((one) => one.isHere && one.address === present?.address);
  return isHere || isLoopback(present?.address ?? '') ? present : undefined;
}
