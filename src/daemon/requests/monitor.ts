/**
 * Connects the watches of the requests to the node. An outage becomes a finding of the unit's resource, and a restart a
 * failure of its next monitor. A move becomes a failing check, because a check never stops a group.
 */
import { type CheckEntry, checkAttribute } from '../../core/checks/report.ts';
import { crmResource } from '../../core/config/crm-configuration.ts';
import { findingsAttribute, formatFindings, startingAttribute } from '../../core/findings/report.ts';
import { sicknessOf } from '../../core/health/report.ts';
import { type AddressedRequest, addressed, isLoopback, type UnitRequest } from '../../core/network/client-request.ts';
import { isUnmanaged } from '../../core/node/groups/maintenance.ts';
import { reportingNameOf } from '../../core/node/groups/replication-reports.ts';
import type { NodeState } from '../../core/node/state.ts';
import { isProxyAlive, sendRequest } from '../../io/requests/send.ts';
import type { Operation, OperationResult } from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import type { Outline } from '../../ports/outlook.ts';
import type { ClusterModel, ClusterResource } from '../../protocol/cluster-model.ts';
import type { ServicePrograms } from './programs.ts';
import { interruptedWith, isReady, mayRestart } from './recovery-limits.ts';
import { type PeerView, RequestWatch } from './request-watch.ts';
import { addressesOf, type Service, servicesOf, unitOf } from './services.ts';

export interface MonitorParts {
  readonly node: () => NodeState;
  readonly model: () => ClusterModel | undefined;
  readonly crm?: { readonly outline: Outline | undefined };
  readonly nowMs: () => number;
  readonly programs: ServicePrograms;
  /** Sets or deletes a private attribute. */
  readonly publish: (name: string, value: string | undefined) => void;
  readonly setChecks: (checks: ReadonlyMap<string, CheckEntry> | undefined) => void;
  readonly log: Log;
}

interface Watched {
  readonly request: UnitRequest;
  readonly watch: RequestWatch;
  service: Service;
  /** What the log last reported. */
  outage?: string | undefined;
  monitorId?: number;
  hungStopId?: number | undefined;
}

const timeouts = { connectMs: 30_000, answerMs: 30_000 } as const;
/** systemd would wait 90 s for a hung service. */
const hungStopMs = 7000;
const retryCheckMs = 30_000;

const checkName = (unit: string): string =>
  `request-${unit.replace(/\.service$/, '').replace(/[^\w.-]/g, '_')}`.slice(0, 100);
const viewAttribute = (unit: string): string => `#host-${checkName(unit)}`;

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
    const checks = new Map<string, CheckEntry>();
    const delaysMs: number[] = [];
    let hasPeerGivenUp = false;
    for (const [unit, watched] of this.#watched) {
      const { watch, service } = watched;
      const request = presentRequest(node, watched);
      if (request === undefined) watch.rest(parseView(node.attributes.peerHidden.get(viewAttribute(unit))));
      else delaysMs.push(watch.serve(request));
      attributes.set(findingsAttribute(reportingNameOf(service.resource)), request && this.#finding(watched, request));
      attributes.set(startingAttribute(reportingNameOf(service.resource)), watch.isStarting ? 'true' : undefined);
      const isAwaited = node.attributes.peer.has(checkAttribute(checkName(unit)));
      hasPeerGivenUp ||= isAwaited;
      attributes.set(viewAttribute(unit), isAwaited ? formatView(watch.view) : undefined);
      const { givenUp } = watch;
      if (givenUp === undefined) continue;
      delaysMs.push(retryCheckMs);
      // A reason raises an alarm, which would repeat the finding of the node that runs the unit.
      const reason = `${givenUp.cause}, so ${unit} was moved away. Repair it, and run "pairbeat cleanup"`;
      const alarm = request === undefined && !givenUp.isShared ? { reason } : {};
      checks.set(checkName(unit), { state: 'failing', weight: 0, groups: [service.group.key], ...alarm });
    }
    for (const name of new Set([...this.#attributes.keys(), ...attributes.keys()]))
      this.#parts.publish(name, attributes.get(name));
    this.#attributes = attributes;
    // A group moves only to a node that publishes its checks, even if it has none.
    this.#parts.setChecks(checks.size > 0 || hasPeerGivenUp ? checks : undefined);
    return delaysMs.length === 0 ? undefined : Math.min(...delaysMs);
  }

  cleanup(name: string | undefined): void {
    for (const { watch, service } of this.#watched.values()) {
      const { key } = service.group;
      const names = [key, ...(crmResource(this.#parts.node().options.crm, key)?.within ?? [])];
      if (name === undefined || [...names, key.split('/')[0]].includes(name)) watch.cleanup();
    }
  }

  beforeOperation({ id, action, resource }: Operation): void {
    const watched = this.#watched.size === 0 ? undefined : this.#watched.get(unitOf(resource) ?? '');
    if (watched === undefined) return;
    if (action === 'status') watched.monitorId = id;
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

  /** Turns the `running` of a unit that needs a restart into a failure. */
  amend(result: OperationResult): OperationResult {
    for (const watched of this.#watched.values()) {
      if (watched.hungStopId === result.id) watched.hungStopId = undefined;
      if (watched.monitorId === result.id && result.outcome === 'running' && watched.watch.wantsRestart)
        return {
          ...result,
          outcome: 'failed',
          exitCode: 1,
          reason: watched.outage?.replace('The', 'the') ?? 'its request fails',
        };
    }
    return result;
  }

  #finding(watched: Watched, { url }: AddressedRequest): string | undefined {
    const cause = watched.watch.isStarting ? undefined : watched.watch.failingFor();
    const outage = cause && `The request ${url} fails: ${cause}`;
    const fields = { unit: watched.request.unit, url, cause: cause ?? '' };
    if (outage !== watched.outage)
      this.#parts.log.write(outage ? 'error' : 'notice', { code: outage ? 'request-fails' : 'request-passes', fields });
    watched.outage = outage;
    const text = `${outage}. The cluster restarts or moves the service if that can help. If the service has changed on purpose, run "pairbeat request add ${fields.unit}"`;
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
    const { node, nowMs, model, programs, log } = this.#parts;
    const members = (): ClusterResource[] => interruptedWith(model(), this.#watched.get(unit)?.service.group.key);
    return new RequestWatch({
      nowMs,
      isProxyAlive,
      send: (request) => sendRequest(request, timeouts),
      sample: (threadsMax) => programs.sample(unit, threadsMax),
      async tryWithoutClients(request) {
        const outcome = await programs.tryWithoutClients(unit, request);
        if (outcome === 'passes') log.write('warning', { code: 'request-held', fields: { unit } });
        return outcome;
      },
      isHostSick: () => (sicknessOf(node().attributes.hidden)?.stage ?? 'recovering') !== 'recovering',
      mayRestart: () => mayRestart(members(), node().options.self, this.#parts.crm?.outline),
      mayMove: () => isReady(members(), node().options.peer),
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

const formatView = (view: PeerView): string => ('cause' in view ? `${view.kind} ${view.cause}` : view.kind);

function parseView(text = ''): PeerView {
  const [kind, ...words] = text.split(' ');
  if (kind === 'failing' || kind === 'givenUp') return { kind, cause: words.join(' ') };
  return { kind: kind === 'passing' ? kind : 'absent' };
}
