/**
 * Prints the timeline of one simulated failure, when `pairbeat prove` replays a single seed. It shows the failure, the
 * log lines of both nodes, and every change in where a group is available, each with the seconds since the failure.
 */
import { describeLine } from '../messages/catalogue.ts';
import type { Checker } from '../simulator/checkers/checker.ts';
import type { World } from '../simulator/world/world.ts';
import { labelOf } from './crm-model.ts';
import type { Services } from './measure.ts';
import { withRealNodeNames } from './node-names.ts';
import type { UserPair } from './user-pair.ts';

export class Timeline {
  readonly #world: World;
  readonly #pair: UserPair;
  readonly #print: (line: string) => void;
  #beganUs: number | undefined;
  #services: Services | undefined;
  readonly #serving = new Map<string, string>();

  constructor(world: World, pair: UserPair, print: (line: string) => void) {
    this.#world = world;
    this.#pair = pair;
    this.#print = print;
    // The simulator calls `effect` for everything that a daemon does, and `stepped` after each event.
    const observer: Checker = {
      effect: (_world, { machine }, effect) => {
        if (effect.type !== 'log' || effect.level === 'debug') return;
        this.#printLine(this.#pair.names[machine.index]!, describeLine(withRealNodeNames(pair, effect.message)));
      },
      stepped: () => this.#printChanges(),
    };
    world.addChecker(observer);
  }

  begin(description: string, services: Services): void {
    this.#services = services;
    this.#beganUs = this.#world.nowUs;
    this.#printChanges();
    this.#printLine('', `FAILURE: ${description}`);
  }

  end(): void {
    this.#printChanges();
  }

  #printChanges(): void {
    if (this.#services === undefined) return;
    const world = this.#world;
    const { keys, serves } = this.#services;
    for (const key of keys) {
      const nodes = world.machines.flatMap((machine) =>
        // A machine serves a group if clients can reach it, and all the group's resources really run there.
        serves(world, machine, key) ? [this.#pair.names[machine.index]!] : [],
      );
      const state = nodes.length === 0 ? 'is unavailable' : `runs on ${nodes.join(' AND ')}`;
      if (this.#serving.get(key) === state) continue;
      this.#serving.set(key, state);
      this.#printLine('', `${labelOf(key)} ${state}`);
    }
  }

  #printLine(node: string, text: string): void {
    if (this.#beganUs === undefined) return;
    const seconds = ((this.#world.nowUs - this.#beganUs) / 1e6).toFixed(1);
    this.#print(`${seconds.padStart(8)} s  ${node === '' ? '' : `${node}: `}${text}`);
  }
}
