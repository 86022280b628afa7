/** Connects the examination of this host, and the setting of `pairbeat health-failover`, to the running daemon. */

import type { Engine } from '../../core/engine.ts';
import { type Course, nextCourse } from '../../core/health/course.ts';
import { reliefAttribute, sicknessAttribute, sicknessOf, volumesAttribute } from '../../core/health/report.ts';
import { hasNewlyUnclearMonitor } from '../../core/node/groups/unclear-monitor.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Disk } from '../../ports/disk.ts';
import type { HostProbe, VolumeExchange } from '../../ports/host-probes.ts';
import type { Log } from '../../ports/log.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import type { Activity } from '../activity.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { guardedReport } from '../reporting-guard.ts';
import { sickHostProblem } from '../status/model-sickness.ts';
import { type FailoverSetting, failoverSetting } from './failover-setting.ts';
import { ProbeLoop } from './probe-loop.ts';
import { ReliefDecision } from './relief.ts';

export interface HostWatchParts {
  readonly engine: Pick<Engine, 'node'>;
  readonly channel: PeerChannel;
  readonly activity: Activity;
  readonly disk: Disk;
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly log: Log;
  readonly probes: (volumes: VolumeExchange) => readonly HostProbe[];
  /** Returns the status that the daemon would give in this state. */
  readonly modelOf: (node: NodeState) => ClusterModel | undefined;
}

const followMs = 500;

export class HostWatch {
  readonly #parts: HostWatchParts;
  readonly setting: FailoverSetting;
  readonly #relief: ReliefDecision;
  #loops: readonly ProbeLoop[] = [];
  #course: Course = {};
  /** The cause that was last logged for each node. The log of a sick host may be lost, so its peer logs it too. */
  readonly #logged = new Map<string, unknown>();
  /** It is defined between `begin` and `close`. */
  #stop: (() => void) | undefined;

  constructor(parts: HostWatchParts) {
    this.#parts = parts;
    this.#relief = new ReliefDecision(parts.modelOf);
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
    const { clock, engine } = this.#parts;
    const nowMs = clock.nowUs() / 1000;
    this.#course = this.#relief.endHoldIfNeeded(nextCourse(this.#course, observed, nowMs), engine.node, nowMs);
    const { sickness } = this.#course;
    this.#publish(sicknessAttribute, sickness && JSON.stringify(sickness));
  }

  #follow(): number | undefined {
    const { engine, clock } = this.#parts;
    const { node } = engine;
    const nowMs = clock.nowUs() / 1000;
    this.setting.update();
    for (const name of [node.options.self, node.options.peer]) this.#logChange(name);
    const own = this.#course.sickness;
    const relief = this.#relief.update(node, nowMs);
    const stays = own?.stage === 'sick' && this.#relief.hasFollowedService(own, nowMs);
    this.#publish(reliefAttribute, stays ? 'stay' : relief);
    const isPeerSick = sicknessOf(node.attributes.peerHidden)?.stage === 'sick';
    if (isPeerSick || hasNewlyUnclearMonitor(node)) for (const loop of this.#loops) loop.hurry();
    return isPeerSick || stays || relief !== undefined ? followMs : undefined;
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
