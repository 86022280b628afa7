/**
 * Builds the nested `  * item` lists of Pacemaker's text output. The terse form, which `crm_simulate` uses when it
 * prints scores, has no headings and no bullets.
 */
import { escapeLine } from '../../../core/base/control-characters.ts';
export class Outline {
  readonly #terse: boolean;
  #depth = 0;
  #text = '';

  constructor(terse = false) {
    this.#terse = terse;
  }

  /** Writes a heading, and then the items that `fill` adds, one level deeper. */
  list(title: string, fill: () => void): void {
    if (!this.#terse) this.item(`${title}:`);
    this.deeper(fill);
  }

  /** Nests the items that `fill` adds under the previous item. */
  deeper(fill: () => void): void {
    this.#depth += 1;
    fill();
    this.#depth -= 1;
  }

  item(text: string): void {
    const bullet = this.#depth === 0 || this.#terse ? '' : `${'  '.repeat(this.#depth)}* `;
    this.#text += `${bullet}${escapeLine(text)}\n`;
  }

  /** Writes a line such as `Online: [ node1 node2 ]`, unless there are no names. */
  names(label: string, names: readonly string[]): void {
    if (names.length > 0) this.item(`${label === '' ? '' : `${label}: `}[ ${names.join(' ')} ]`);
  }

  blank(): void {
    this.#text += '\n';
  }

  get terse(): boolean {
    return this.#terse;
  }

  text(): string {
    return this.#text;
  }
}
