/** A page of the manual that starts from the pair of `pairbeat init`, and so needs no copied files or replaced addresses. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import type { AnyHost } from '../hosts/any-host.ts';
import { assertNoWarning, codeOf } from './page.ts';

export class InitPage {
  readonly #name: string;
  readonly #codes: readonly string[];

  /** `path` is relative to docs. With a heading, only that section counts. */
  constructor(path: string, heading?: string) {
    const text = readFileSync(join(projectRoot, 'docs', path), 'utf8');
    const section = text.split(/^## /m).find((one) => one.startsWith(`${heading}\n`));
    this.#name = heading === undefined ? path : `"${heading}" in ${path}`;
    this.#codes = codeOf(heading === undefined ? text : (section ?? ''));
  }

  /** Returns the first code that begins with `start`. */
  code(start: string): string {
    return (
      this.#codes.find((code) => code.trimStart().startsWith(start)) ??
      assert.fail(`${this.#name} has no code that begins with "${start}".`)
    );
  }

  /** Returns a command that runs that code. It answers yes, because the test has no terminal. */
  command(start: string): string[] {
    const code = this.code(start).replace(/^pairbeat (add \w+|remove|drill)\b/gm, '$& --yes');
    return ['bash', '-c', `set -eo pipefail; cd /; exec 2>&1\n${code}`];
  }

  /** Types that code, which must succeed without a warning. */
  async type(host: AnyHost, start: string): Promise<string> {
    const output = await host.must(this.command(start));
    assertNoWarning(this.code(start), output);
    return output;
  }
}
