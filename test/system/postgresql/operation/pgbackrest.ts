/** Types the commands of docs/recipes/postgresql/pgbackrest.md. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../hosts/host.ts';
import type { Site } from '../../hosts/site.ts';
import { copyRecipe, Page, type Placeholders, workFolder } from '../../recipes/page.ts';
import type { Database } from '../database.ts';

export const asPostgres: string = 'runuser -u postgres --';
const repositoryOf = (site: Site): string => join(site.shared, 'backup');

export class BackupPage extends Page {
  readonly #site: Site;
  readonly #version: number;

  constructor(site: Site, version: number = 17) {
    super(site, 'postgresql/pgbackrest.md');
    this.#site = site;
    this.#version = version;
  }

  override code(start: string, placeholders?: Placeholders): string {
    return this.#withVersion(super.code(start, placeholders));
  }

  #withVersion(text: string): string {
    return text.replace(/\b17(?=[-/ ]main)/g, String(this.#version));
  }

  async mountRepository(host: Host): Promise<void> {
    mkdirSync(repositoryOf(this.#site), { recursive: true });
    await host.must(['ln', '-s', '/mnt/shared/backup', '/mnt/backup']);
  }

  async setUp(database: Database): Promise<void> {
    const { primary, replica } = await database.redundant();
    for (const host of this.#site.hosts) {
      await this.mountRepository(host);
      await copyRecipe(host, 'postgresql');
      for (const path of ['pgbackrest.conf', 'pgbackrest-backup.timer'].map((name) => join(workFolder, name)))
        host.write(path, this.#withVersion(host.read(path)));
      await this.type(host, 'install -g');
    }
    await this.type(primary, `${asPostgres} pgbackrest --stanza=main stanza-create`);
    for (const host of [replica, primary]) {
      const node: Placeholders = { NODE: host.name };
      for (const command of ['pairbeat standby', 'pairbeat online NODE']) await this.type(host, command, node);
      await database.recovers();
    }
    await this.#site.both((host) => this.type(host, 'systemctl enable'));
    await this.#site.syncSetUp();
  }

  async archiveLastWal(primary: Host): Promise<void> {
    await this.type(primary, `${asPostgres} pgbackrest --stanza=main check`);
  }

  /** Returns the labels of the backups, oldest first. */
  async labels(host: Host): Promise<string[]> {
    return (await this.type(host, `${asPostgres} pgbackrest info`)).match(/(?<=full backup: )\S+/g) ?? [];
  }
}
