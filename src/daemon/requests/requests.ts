/** Runs the monitor of the requests, and performs the jobs of `pairbeat request` and of the drill on either node. */

import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import type { Engine } from '../../core/engine.ts';
import { addressed, isLoopback } from '../../core/network/client-request.ts';
import { sendRequest } from '../../io/requests/send.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Disk } from '../../ports/disk.ts';
import {
  type AskAsClient,
  type ClientAnswer,
  type ClientJob,
  clientJobSchema,
  requestsCapability,
  requestsWaitMs,
  type ServiceHealth,
} from '../../protocol/requests.ts';
import type { Activity } from '../activity.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { examine } from './examine.ts';
import { LateRequests } from './late-requests.ts';
import { type MonitorParts, presentRequest, RequestMonitor } from './monitor.ts';
import { troubleIntervalMs } from './request-watch.ts';
import { addressesIn, addressesOf, servicesOf } from './services.ts';
import { type RequestSetting, requestSetting } from './setting.ts';

export interface RequestsParts extends Pick<MonitorParts, 'programs' | 'log'> {
  readonly engine: Pick<Engine, 'node'>;
  readonly channel: PeerChannel;
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly activity: Activity;
  readonly disk: Disk;
}

type Body = { readonly id: string } & ({ readonly job: ClientJob } | { readonly answer: Result<ClientAnswer> });

const parseBody: JsonParser<Body> = jsonParser({
  type: 'object',
  required: ['id'],
  properties: { id: { type: 'string' }, job: clientJobSchema, answer: { type: 'object', required: ['ok'] } },
  anyOf: [{ required: ['job'] }, { required: ['answer'] }],
});

const servicesMax = 32;
const notSent = (reason: string): Result<never> => failure('request-not-sent', { reason });

export class Requests {
  readonly #parts: RequestsParts;
  readonly setting: RequestSetting;
  readonly monitor: RequestMonitor;
  readonly #late: LateRequests;
  #stop: (() => void) | undefined;

  constructor(parts: RequestsParts) {
    this.#parts = parts;
    const { engine, channel, clock } = parts;
    const publish = (name: string, value: string | undefined): void => {
      if (this.#stop !== undefined) channel.publish(name, value);
    };
    const shared = { ...parts, publish, node: () => engine.node };
    this.setting = requestSetting(channel, parts.disk);
    channel.listen('requests', (text) => this.#receive(text));
    this.monitor = new RequestMonitor({ ...shared, nowMs: () => clock.nowUs() / 1000 });
    this.#late = new LateRequests({ ...shared, setting: this.setting, nowMs: () => clock.nowUs() / 1000 });
  }

  /** Called once the node has booted. */
  begin(): void {
    const run = (): number | undefined => {
      this.setting.update();
      const delaysMs = [this.monitor.update(this.setting.current()), this.#late.update()].flatMap((one) => one ?? []);
      return delaysMs.length === 0 ? undefined : Math.min(...delaysMs);
    };
    this.#stop = this.#parts.activity.follow({ intervalMs: troubleIntervalMs, run });
    void this.setting.load();
  }

  close(): void {
    this.#stop?.();
    this.#stop = undefined;
  }

  async ask({ node, job }: AskAsClient): Promise<Result<ClientAnswer>> {
    const { channel } = this.#parts;
    const { self, peer } = channel;
    if (node === undefined || node === self) return this.#perform(job);
    if (node !== peer || !channel.has(requestsCapability))
      return notSent(`${node} is offline, or runs an earlier release`);
    if (channel.hasSerialLink && job.kind === 'send')
      return notSent(`the pair has a serial link, so run the command on ${peer}`);
    const waitMs = job.kind === 'send' ? 8000 : requestsWaitMs;
    const answer = await channel.call<Result<ClientAnswer>>(waitMs, (id) => this.#send({ id, job }));
    return answer ?? notSent(`${peer} does not answer`);
  }

  #receive(text: string): void {
    const parsed = parseBody(text);
    if (!parsed.ok) return;
    const body = parsed.value;
    if ('answer' in body) this.#parts.channel.answered(body.id, body.answer);
    else void this.#perform(body.job).then((answer) => this.#send({ id: body.id, answer }));
  }

  async #perform(job: ClientJob): Promise<Result<ClientAnswer>> {
    const { engine, programs } = this.#parts;
    const { node } = engine;
    if (job.kind === 'send') {
      const { address } = job.request;
      if (!isLoopback(address) && !node.groups.some((group) => addressesIn(node, group).includes(address)))
        return notSent(`${address} is no address of the cluster`);
      const failed = await sendRequest(job.request, { connectMs: 500, answerMs: 5000 });
      return success(failed === undefined ? {} : { failure: failed });
    }
    if (job.kind === 'list' && job.examined !== undefined)
      return success({ health: await this.#examine(job.examined) });
    const services = servicesOf(node)
      .filter(({ group }) => job.kind === 'list' || group.ownership === 'running')
      .map((service) => ({
        ...(service.unit !== undefined && { unit: service.unit }),
        addresses: addressesOf(node, service)
          .filter(({ isHere }) => isHere || job.kind === 'list')
          .map(({ address }) => address),
      }));
    if (job.kind !== 'list')
      return programs
        .survey({ services: services.slice(0, servicesMax), proposes: job.kind === 'propose' })
        .catch((error: Error) => notSent(error.message));
    const requests = this.setting.current().map((request) => {
      const { addresses = [] } = services.find(({ unit }) => unit === request.unit) ?? {};
      return { ...request, url: addressed(request, addresses)?.url ?? request.url };
    });
    const { awaited } = this.setting;
    return success({ requests, ...(awaited.length > 0 && { awaited }) });
  }

  async #examine(keys: readonly string[]): Promise<ServiceHealth[]> {
    const { engine, programs } = this.#parts;
    const subjects = servicesOf(engine.node).flatMap((service) => {
      const { unit, group, resource } = service;
      const key = keys.find((one) => one === group.key || one === instanceOf(group.key));
      if (unit === undefined || key === undefined || group.ownership !== 'running') return [];
      const request = this.setting.current().find((one) => one.unit === unit);
      return { key, unit, type: resource.type, request: request && presentRequest(engine.node, { request, service }) };
    });
    return (await Promise.all(subjects.slice(0, servicesMax).map((subject) => examine(programs, subject)))).flat();
  }

  #send(body: Body): void {
    this.#parts.channel.send('requests', JSON.stringify(body));
  }
}
