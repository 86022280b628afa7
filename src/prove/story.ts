/** One failure told in words: what broke, what each node said and did about it, and who served. */
import { describeLine } from '../messages/catalogue.ts';
import type { Checker } from '../simulator/checkers/checker.ts';
import type { World } from '../simulator/world/world.ts';
import { serves } from './measure.ts';
import { withNames } from './names.ts';
import type { UserPair } from './user-pair.ts';

export class Story {
  readonly #world: World;
  readonly #pair: UserPair;
  readonly #tell: (line: string) => void;
  #beganUs: number | undefined;
  readonly #serving = new Map<string, string>();

  constructor(world: World, pair: UserPair, tell: (line: string) => void) {
    this.#world = world;
    this.#pair = pair;
    this.#tell = tell;
    const observer: Checker = {
      effect: (_world, { machine }, effect) => {
        if (effect.type !== 'log' || effect.level === 'debug') return;
        this.#say(this.#pair.names[machine.index]!, describeLine(withNames(pair, effect.message)));
      },
      stepped: () => this.#whoServes(),
    };
    world.addChecker(observer);
  }

  begin(words: string): void {
    this.#beganUs = this.#world.nowUs;
    this.#whoServes();
    this.#say('', `FAILURE: ${words}`);
  }

  end(): void {
    this.#whoServes();
  }

  #whoServes(): void {
    if (this.#beganUs === undefined) return;
    const world = this.#world;
    for (const { key } of world.files.groups) {
      const nodes = world.machines.flatMap((machine) =>
        serves(world, machine, key) ? [this.#pair.names[machine.index]!] : [],
      );
      const now = nodes.length === 0 ? 'serves nobody' : `runs on ${nodes.join(' AND ')}`;
      if (this.#serving.get(key) === now) continue;
      this.#serving.set(key, now);
      this.#say('', `${key} ${now}`);
    }
  }

  #say(who: string, text: string): void {
    if (this.#beganUs === undefined) return;
    const seconds = ((this.#world.nowUs - this.#beganUs) / 1e6).toFixed(1);
    this.#tell(`${seconds.padStart(8)} s  ${who === '' ? '' : `${who}: `}${text}`);
  }
}
