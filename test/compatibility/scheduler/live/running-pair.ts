/**
 * Two nodes in crm mode with the real planner and fake resources, which run until they are stopped or die. Every
 * request to the planner is recorded together with the operations that followed.
 */

import type { Cib } from '../../../../src/core/cib/model.ts';
import { parseCib, printCib } from '../../../../src/core/cib/xml.ts';
import { promotedSuffix } from '../../../../src/core/config/crm-configuration.ts';
import type { Operation } from '../../../../src/core/node/agents.ts';
import { setDampenedAttribute } from '../../../../src/core/node/attributes/attributes.ts';
import { situationOf } from '../../../../src/core/node/crm/question.ts';
import type { CrmQuestion } from '../../../../src/core/node/crm-plan.ts';
import { PlanService } from '../../../../src/planner/plan-service.ts';
import { type Name, Pair } from '../../../unit/core/node/crm/pair.ts';
import type { Answer } from '../../../unit/core/node/lone-node.ts';
import { environment, nowS } from '../../../unit/planner/cluster.ts';

/** One request to the planner, and the operations until the next. */
export interface Episode {
  /** The configuration with the status section as tools read it. */
  readonly xml: string;
  /** `promote db on node1`, in their order; the last episode of a settled pair has none. */
  readonly done: readonly string[];
  /** A failure, an attribute or the configuration changed before the next request. */
  readonly isCutShort: boolean;
}

interface Asked {
  readonly question: CrmQuestion;
  readonly done: string[];
}

const names = ['node1', 'node2'] as const;
const roundsMax = 3000;
/**
 * The rounds without an event after which the pair counts as idle. With a dead resource, this exceeds every monitor
 * interval.
 */
const quietRounds = { usually: 30, withDead: 220 };
const planning = { ...environment, nameCall: (description: string) => description };

function read(text: string): Cib {
  const parsed = parseCib(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problem));
  return parsed.value.cib;
}

export class RunningPair {
  readonly #pair: Pair;
  readonly #alive: Readonly<Record<Name, Set<string>>> = { node1: new Set(), node2: new Set() };
  #asked: Asked[] = [];
  #cib: Cib;
  /** The resource and node whose next start fails. */
  #toFail = '';
  /** The resource that is stopped at once after a failed start, without a plan. */
  #toTidy = '';

  constructor(text: string) {
    this.#cib = read(text);
    this.#pair = new Pair(this.#cib);
    for (const name of names) {
      const node = this.#pair.nodes[name];
      for (const group of this.#pair.held[name]) this.#alive[name].add(group);
      node.answer = (operation) => this.#carryOut(name, operation);
      const take = node.execute.bind(node);
      node.execute = (effects) => {
        for (const effect of effects)
          if (effect.type === 'ask') this.#asked.push({ question: effect.question, done: [] });
        return take(effects);
      };
    }
  }

  /** The running resources and roles, as `[node, key]`. */
  get running(): readonly (readonly [Name, string])[] {
    return names.flatMap((name) => [...this.#alive[name]].map((key) => [name, key] as const));
  }

  die(name: Name, key: string): void {
    this.#alive[name].delete(key);
    this.#alive[name].delete(`${key}${promotedSuffix}`);
  }

  failNextStart(name: Name, key: string): void {
    this.#toFail = `${key} on ${name}`;
  }

  say(name: Name, attribute: string, value: string): void {
    setDampenedAttribute(this.#pair.nodes[name].state, attribute, value, 0);
    this.#pair.nodes[name].heard();
  }

  forgetFailures(): void {
    for (const name of names) this.#pair.nodes[name].command({ verb: 'cleanup' });
  }

  commit(text: string): void {
    this.#cib = read(text);
    for (const name of names) this.#pair.reload(name, this.#cib);
  }

  /** Runs the pair until it is idle. */
  settle(): Episode[] {
    let quiet = 0;
    for (let round = 0; quiet < (this.#isAnyDead() ? quietRounds.withDead : quietRounds.usually); round++) {
      if (round > roundsMax) throw new Error('it does not come to rest');
      const before = this.#footprint();
      this.#pair.rounds(1);
      quiet = this.#footprint() === before ? quiet + 1 : 0;
    }
    const adviser = new PlanService(this.#cib, planning);
    const episodes = this.#asked.map(({ question, done }, at): Episode => {
      const next = this.#asked[at + 1];
      return {
        xml: printCib(adviser.withStatus(this.#cib, question, nowS)),
        done,
        isCutShort: next !== undefined && situationOf(next.question) !== situationOf(question),
      };
    });
    this.#asked = this.#asked.slice(-1).map(({ question }) => ({ question, done: [] }));
    return episodes;
  }

  #isAnyDead(): boolean {
    return names.some((name) => this.#pair.held[name].some((key) => !this.#alive[name].has(key)));
  }

  #footprint(): string {
    return `${this.#asked.length} ${this.#asked.at(-1)?.done.length}`;
  }

  #carryOut(name: Name, { action, group }: Operation): Answer {
    const alive = this.#alive[name];
    if (action === 'status') return alive.has(group) ? 'running' : 'not-running';
    // These agents have no reloadable parameters, so a restart follows.
    if (action === 'reload-agent') return 'failed';
    const resource = group.replace(promotedSuffix, '');
    const isRole = resource !== group;
    const task = isRole ? { start: 'promote', stop: 'demote' }[action as 'start' | 'stop'] : action;
    const isTidying = action === 'stop' && this.#toTidy === `${group} on ${name}`;
    if (isTidying) this.#toTidy = '';
    else this.#asked.at(-1)?.done.push(`${task} ${resource} on ${name}`);
    if (action === 'start' || action === 'migrate_from') {
      const fails = this.#toFail === `${group} on ${name}`;
      if (fails) [this.#toTidy, this.#toFail] = [this.#toFail, ''];
      else alive.add(group);
      return fails ? 'failed' : 'done';
    }
    if (action === 'stop') alive.delete(group);
    return 'done';
  }
}
