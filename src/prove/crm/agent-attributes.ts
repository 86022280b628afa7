/**
 * Simulates the node attributes that agents set, for `pairbeat prove`: promotion scores, and the connectivity that a ping
 * resource reports. They are brought up to date whenever an action of that resource ends, as a real agent would do.
 *
 * Replication is not simulated: every running instance counts as up to date, and so gets a score.
 */
import { promotedSuffix } from '../../core/config/crm-configuration.ts';
import type { Checker } from '../../simulator/checkers/checker.ts';
import type { Daemon } from '../../simulator/world/daemon.ts';
import type { World } from '../../simulator/world/world.ts';
import type { CrmModel } from '../crm-model.ts';

type Scores = readonly [unpromoted: number, promoted: number];

/** The scores of a healthy instance, by the type of its agent. Others are taken to score like `pgsql`. */
const scoresByType: Readonly<Record<string, Scores>> = {
  pgsql: [100, 1000],
  pgsqlms: [1000, 1001],
  drbd: [10_000, 10_000],
  Stateful: [5, 10],
  Volume: [1000, 2000],
};

export const scoresOf = (agent: string): Scores => scoresByType[agent.split(':').at(-1)!] ?? scoresByType['pgsql']!;

export function agentAttributes({ pings }: CrmModel): Checker {
  /** What each daemon was last told, and the resource of each of its operations in flight. */
  const daemons = new WeakMap<Daemon, { told: Map<string, string | undefined>; keys: Map<number, string> }>();
  const stateOf = (daemon: Daemon) =>
    daemons.get(daemon) ?? daemons.set(daemon, { told: new Map(), keys: new Map() }).get(daemon)!;

  function update(world: World, daemon: Daemon, key: string): void {
    const { index } = daemon.machine;
    const { told } = stateOf(daemon);
    const runs = (name: string): boolean => world.truth.find(index, name) !== undefined;
    const set = (name: string, number: number | undefined, delayMs: number): void => {
      const value = number?.toString();
      if (told.get(name) === value) return;
      // The first value is not dampened, because after a restart the real daemon still has its predecessor's.
      const change = { name, delayMs: told.has(name) ? delayMs : 0, ...(value === undefined ? {} : { value }) };
      told.set(name, value);
      // A daemon must not get a command in the middle of its step.
      world.schedule(0, () => daemon.command({ verb: 'attribute', ...change }), 0);
    };
    for (const ping of pings)
      if (ping.key === key)
        set(
          ping.attribute,
          !runs(key) ? undefined : world.network.reachesOutside(index) ? ping.value : 0,
          ping.dampenMs,
        );
    for (const { id, roleOf, agent } of daemon.engine.node.options.crm!.resources)
      if (roleOf !== undefined && (key === id || key === roleOf))
        set(
          `master-${roleOf}`,
          runs(roleOf) ? scoresOf(agent)[runs(`${roleOf}${promotedSuffix}`) ? 1 : 0] : undefined,
          0,
        );
  }

  return {
    effect: (_world, daemon, effect) => {
      if (effect.type === 'operation') stateOf(daemon).keys.set(effect.operation.id, effect.operation.group);
    },
    stepped: (world, daemon, input) => {
      const event = input?.event;
      if (event?.type === 'boot') for (const { key } of world.setup.groups) update(world, daemon, key);
      if (event?.type !== 'operationResult') return;
      const { keys } = stateOf(daemon);
      const key = keys.get(event.result.id);
      keys.delete(event.result.id);
      if (key !== undefined) update(world, daemon, key);
    },
  };
}
