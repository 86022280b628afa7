/** A systemd in a temporary directory, for the code that reads and starts PostgreSQL's units. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Systemd } from '../../src/postgresql/units/systemctl.ts';
import { temporaryDirectory } from './temporary-directory.ts';

export class FakeDatabaseUnits implements Systemd {
  readonly root: string = temporaryDirectory();
  /** The properties of each unit. By default it is loaded and inactive. */
  readonly shown: Record<string, string> = {};
  readonly jobs: string[] = [];

  async run(...args: readonly string[]): Promise<string> {
    const unit = args.at(-1) ?? '';
    if (args[0] !== 'show') this.jobs.push(`${args[0]} ${unit}`);
    return `${this.shown[unit] ?? ''}\nLoadState=loaded\nActiveState=inactive`;
  }

  create(path: string): void {
    mkdirSync(dirname(join(this.root, path)), { recursive: true });
    writeFileSync(join(this.root, path), '');
  }

  enable(unit: string, wantedBy = 'postgresql@17-main.service'): void {
    this.create(`etc/systemd/system/${wantedBy}.wants/${unit}`);
  }
}
