/** Converts between the IDs of this host's users and groups and their names, which are the same on both hosts. */
import type { Stats } from 'node:fs';
import type { Access } from '../../core/kept-files/entries.ts';
import { findGroupId, findUserId, findUserName } from '../system/users.ts';
import { Obstacle } from './walk.ts';

const files = { user: '/etc/passwd', group: '/etc/group' } as const;

export class Owners {
  readonly #names = new Map<string, string>();
  readonly #ids = new Map<string, number | undefined>();

  accessOf({ uid, gid, mode }: Stats): Access {
    return { owner: this.#nameOf('user', uid), group: this.#nameOf('group', gid), mode: mode & 0o7777 };
  }

  idsOf({ owner, group }: Access, path: string): [uid: number, gid: number] {
    return [this.#idOf('user', owner, path), this.#idOf('group', group, path)];
  }

  #nameOf(kind: keyof typeof files, id: number): string {
    // Both files have the ID in their third field.
    const name = this.#names.get(`${kind} ${id}`) ?? findUserName(id, files[kind]) ?? String(id);
    this.#names.set(`${kind} ${id}`, name);
    return name;
  }

  /** A number that has a name here would give the file to an unrelated user. */
  #idOf(kind: keyof typeof files, name: string, path: string): number {
    const id = this.#ids.get(`${kind} ${name}`) ?? (kind === 'user' ? findUserId(name) : findGroupId(name));
    if (id === undefined || this.#nameOf(kind, id) !== name)
      throw new Obstacle('kept-files-owner-missing', { path, kind, name });
    this.#ids.set(`${kind} ${name}`, id);
    return id;
  }
}
