/** Connects the examination of this host, and the setting of `pairbeat health-failover`, to the running daemon. */

import type { Engine } from '../../core/engine.ts';
import { type Course, nextCourse } from '../../core/health/course.ts';
import {
  fitnessAttribute,
  isTooSickForVote,
  rescuerAttribute,
  sicknessAttribute,
  sicknessOf,
  volumesAttribute,
} from '../../core/health/report.ts';
import { hasNewlyUnclearMonitor } from '../../core/node/groups/unclear-monitor.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Disk } from '../../ports/disk.ts';
import type { HostProbe, VolumeExchange } from '../../ports/host-probes.ts';
import type { Log } from '../../ports/log.ts';
import type { Activity } from '../activity.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { guardedReport } from '../reporting-guard.ts';
import { sickHostProblem } from '../status/model-sickness.ts';
import { type FailoverSetting, failoverSetting } from './failover-setting.ts';
import { type FitnessParts, fitnessIn, rescuesService } from './fitness.ts';
import { ProbeLoop } from './probe-loop.ts';

export interface HostWatchParts extends FitnessParts {
  readonly engine: Pick<Engine, 'node'>;
  readonly channel: PeerChannel;
  readonly activity: Activity;
  readonly disk: Disk;
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly log: Log;
  readonly probes: (volumes: VolumeExchange) => readonly HostProbe[];
}

const followMs = 500;
/** The readiness of a node can change without a step of the core. */
const fitnessMs = 5000;

export class HostWatch {
  readonly #parts: HostWatchParts;
  readonly setting: FailoverSetting;
  #wasPeerSick = false;
  #loops: readonly ProbeLoop[] = [];
  #course: Course = {};
  /** The cause that was last logged for each node. The log of a sick host may be lost, so its peer logs it too. */
  readonly #logged = new Map<string, unknown>();
  /** It is defined between `begin` and `close`. */
  #stop: (() => void) | undefined;

  constructor(parts: HostWatchParts) {
    this.#parts = parts;
    this.setting = failoverSetting(parts.channel, parts.disk);
  }

  /** Called once the node has booted. */
  begin(): void {
    const { activity, engine, probes, log } = this.#parts;
    const run = guardedReport('the health of the hosts', log, () => this.#follow());
    this.#stop = activity.follow({ intervalMs: followMs, run });
    this.#loops = probes({
      publish: (volumes) => this.#publish(volumesAttribute, volumes.join('\n') || undefined),
      ofPeer: () => engine.node.attributes.peerHidden.get(volumesAttribute)?.split('\n') ?? [],
    }).map((probe) => new ProbeLoop(probe, () => this.#examine()));
    void this.setting.load();
  }

  close(): void {
    this.#stop?.();
    this.#stop = undefined;
    for (const loop of this.#loops) loop.close();
  }

  #examine(): void {
    const observed = this.#loops.flatMap((loop) => loop.observed ?? []);
    this.#course = nextCourse(this.#course, observed, this.#parts.clock.nowUs() / 1000);
    const { sickness } = this.#course;
    this.#publish(sicknessAttribute, sickness && JSON.stringify(sickness));
  }

  #follow(): number | undefined {
    const { node } = this.#parts.engine;
    this.setting.update();
    for (const name of [node.options.self, node.options.peer]) this.#logChange(name);
    const isPeerSick = sicknessOf(node.attributes.peerHidden)?.stage === 'sick';
    // The same stall may have reached this host just now, so each probe has to answer anew before a rescue.
    if (isPeerSick && !this.#wasPeerSick) for (const loop of this.#loops) loop.repeat();
    this.#wasPeerSick = isPeerSick;
    if (isPeerSick || hasNewlyUnclearMonitor(node)) for (const loop of this.#loops) loop.hurry();
    const fitness = fitnessIn(node, this.#parts, isPeerSick || isTooSickForVote(node.attributes.peerHidden));
    const mayRescue = isPeerSick && this.#loops.every((loop) => loop.hasAnswered);
    this.#publish(fitnessAttribute, fitness && JSON.stringify(mayRescue ? fitness : { ...fitness, rescues: [] }));
    // With a short deadtime, the peer's attributes are forgotten before either node asks the witness.
    if (node.peer.presence === 'up') this.#publish(rescuerAttribute, rescuesService(node, fitness) ? 'yes' : undefined);
    if (isPeerSick) return followMs;
    return fitness === undefined ? undefined : fitnessMs;
  }

  #logChange(name: string): void {
    const { engine, log } = this.#parts;
    const problem = sickHostProblem(engine.node, name);
    if (this.#logged.get(name) === problem?.fields['cause']) return;
    this.#logged.set(name, problem?.fields['cause']);
    if (problem !== undefined) log.write('error', problem);
    else if (name === engine.node.options.self) log.write('notice', { code: 'host-recovered', fields: { node: name } });
  }

  #publish(name: string, value: string | undefined): void {
    if (this.#stop !== undefined) this.#parts.channel.publish(name, value);
  }
}
