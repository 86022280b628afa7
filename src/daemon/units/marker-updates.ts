/** Makes the start markers in the run directory follow the rules of unit-resources.ts. */
import { readdirSync } from 'node:fs';
import { markerDirectory, setMarker } from '../../io/agents/start-markers.ts';
import type { StartRule } from './unit-resources.ts';

export class MarkerUpdates {
  readonly #runDir: string;
  #rules: ReadonlyMap<string, StartRule> | undefined;
  #unwanted: ReadonlySet<string> = new Set();

  constructor(runDir: string) {
    this.#runDir = runDir;
  }

  /** Touches only the markers whose rule has changed. */
  update(rules: ReadonlyMap<string, StartRule>): void {
    const former = this.#rules;
    this.#rules = rules;
    for (const [marker, rule] of rules)
      if (rule !== 'changing' && rule !== former?.get(marker)) setMarker(this.#runDir, marker, rule === 'allowed');
    for (const marker of former?.keys() ?? this.#present())
      if (!rules.has(marker)) setMarker(this.#runDir, marker, false);
  }

  /** Undoes the changes of others. An administrator's marker stays until the second call, so that the start can follow. */
  repair(): void {
    const rules = this.#rules;
    if (rules === undefined) return;
    const present = this.#present();
    for (const [marker, rule] of rules)
      if (rule === 'allowed' && !present.has(marker)) setMarker(this.#runDir, marker, true);
    const unwanted = [...present].filter((marker) => (rules.get(marker) ?? 'refused') === 'refused');
    for (const marker of unwanted) if (this.#unwanted.has(marker)) setMarker(this.#runDir, marker, false);
    this.#unwanted = new Set(unwanted.filter((marker) => !this.#unwanted.has(marker)));
  }

  #present(): Set<string> {
    try {
      return new Set(readdirSync(markerDirectory(this.#runDir)));
    } catch {
      return new Set();
    }
  }
}
