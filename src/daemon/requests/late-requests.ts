/** Proposes a request again for a unit that may still have been starting when `init` or `add service` chose one. */
import { type ClientRequest, isProvisional } from '../../core/network/client-request.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { Log } from '../../ports/log.ts';
import { unitRequestsSchema } from '../../protocol/requests.ts';
import type { ServicePrograms } from './programs.ts';
import { addressesOf, type Service, servicesOf } from './services.ts';
import type { RequestSetting } from './setting.ts';

export interface LateParts {
  readonly node: () => NodeState;
  readonly nowMs: () => number;
  readonly setting: Pick<RequestSetting, 'current' | 'awaited' | 'change'>;
  readonly programs: Pick<ServicePrograms, 'survey'>;
  readonly log: Log;
}

interface Search {
  attempts: number;
  dueMs: number;
  /** The proposal of the previous attempt. */
  url?: string | undefined;
}

/** Together they last 10 minutes. The attempts are few, because each may put malformed requests into the unit's log. */
const pausesMs = [10, 10, 10, 15, 15, 30, 30, 60, 60, 120, 240].map((seconds) => seconds * 1000);

export class LateRequests {
  readonly #parts: LateParts;
  #searches = new Map<string, Search>();
  #isBusy = false;

  constructor(parts: LateParts) {
    this.#parts = parts;
  }

  /** Returns the time after which it must run again. */
  update(): number | undefined {
    const nowMs = this.#parts.nowMs();
    const fresh = (): Search => ({ attempts: 0, dueMs: nowMs + pausesMs[0]! });
    const here = this.#parts.setting.awaited.filter((unit) => this.#running(unit));
    this.#searches = new Map(here.map((unit) => [unit, this.#searches.get(unit) ?? fresh()]));
    const [next] = [...this.#searches].sort(([, left], [, right]) => left.dueMs - right.dueMs);
    if (next === undefined) return undefined;
    const [unit, search] = next;
    if (search.dueMs <= nowMs && !this.#isBusy) {
      this.#isBusy = true;
      void this.#attempt(unit, search).finally(() => (this.#isBusy = false));
    }
    return Math.max(0, search.dueMs - nowMs);
  }

  #running(unit: string): Service | undefined {
    return servicesOf(this.#parts.node()).find((one) => one.unit === unit && one.group.ownership === 'running');
  }

  async #propose(unit: string): Promise<ClientRequest | undefined> {
    const { node, programs } = this.#parts;
    const addresses = addressesOf(node(), this.#running(unit)!).flatMap(({ address, isHere }) =>
      isHere ? address : [],
    );
    const found = await programs.survey({ services: [{ unit, addresses }], proposes: true }).catch(() => undefined);
    return found?.ok ? found.value.services?.[0]?.proposal : undefined;
  }

  async #attempt(unit: string, search: Search): Promise<void> {
    const { setting, nowMs, log } = this.#parts;
    const proposal = await this.#propose(unit);
    const isRepeated = proposal?.url === search.url;
    search.attempts += 1;
    const pauseMs = pausesMs[search.attempts];
    Object.assign(search, { url: proposal?.url, dueMs: nowMs() + (pauseMs ?? pausesMs[0]!) });
    const requests = setting.current();
    // An administrator may have chosen a request meanwhile.
    if (!setting.awaited.includes(unit) || !this.#running(unit)) return;
    const others = requests.filter((one) => one.unit !== unit);
    // A port that was open only for a moment must not become a request, whose failure would restart the unit.
    const isNewPort = others.length === requests.length && isRepeated;
    const isHttp = (request?: ClientRequest): boolean => request?.url.startsWith('http') === true;
    const isNewProtocol = isHttp(proposal) && !isHttp(requests.find((one) => one.unit === unit));
    const isBetter = !isProvisional(proposal) || isNewPort || isNewProtocol;
    const awaited = setting.awaited.filter((one) => one !== unit || pauseMs !== undefined);
    const isImproved = proposal !== undefined && isBetter && others.length < unitRequestsSchema.maxItems;
    if (!isImproved && pauseMs !== undefined) return;
    const changed = await setting.change(isImproved ? [...others, { unit, ...proposal }] : requests, awaited);
    if (!changed.ok) search.dueMs = nowMs() + pausesMs.at(-1)!;
    else if (isImproved) log.write('notice', { code: 'request-improved', fields: { unit, url: proposal.url } });
  }
}
