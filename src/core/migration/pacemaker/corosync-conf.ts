/**
 * Parses corosync.conf of Corosync 1 to 3 for `pairbeat import pacemaker`. The file consists of nested sections,
 * `name { ... }`, with one `key: value` per line. A line that begins with `#` is a comment.
 */
import { failure, type Result, success } from '../../base/result.ts';

export interface Setting {
  readonly key: string;
  readonly value: string;
  readonly line: number;
}

export interface Section {
  readonly name: string;
  readonly settings: Setting[];
  readonly sections: Section[];
}

const depthMax = 16;

/** Returns the file as a section without a name. Fails with `corosync-malformed`, which never quotes the file. */
export function parseCorosyncConf(text: string): Result<Section> {
  const root: Section = { name: '', settings: [], sections: [] };
  const open = [{ section: root, line: 0 }];
  for (const [index, written] of text.split('\n').entries()) {
    const line = index + 1;
    const malformed = (fault: string): Result<never> => failure('corosync-malformed', { line, fault });
    // Invisible characters come from pasting. Corosync knows no comment after a value, but people write them.
    const visible = written.replace(/[\u200b-\u200d\u2060\ufeff]/g, '').replace(/(^|\s)#.*/s, '');
    for (const part of visible.split(/(?<=[{}])|(?=})/).map((piece) => piece.trim())) {
      const { section } = open.at(-1)!;
      if (part === '') continue;
      if (part === '}') {
        if (open.length === 1) return malformed('this } closes no section');
        open.pop();
      } else if (part.endsWith('{')) {
        const name = part.slice(0, -1).trim().toLowerCase();
        if (!/^[\w.-]+$/.test(name)) return malformed('a section begins with its name and {, on one line');
        if (open.length > depthMax) return malformed('the sections are nested too deeply');
        const child = { name, settings: [], sections: [] };
        section.sections.push(child);
        open.push({ section: child, line });
      } else {
        const [, key, value = ''] = /^([\w.-]+)\s*:(.*)$/s.exec(part) ?? [];
        if (key === undefined) return malformed('"name: value" was expected');
        section.settings.push({ key: key.toLowerCase(), value: unquoted(value.trim()), line });
      }
    }
  }
  const { section, line } = open.at(-1)!;
  if (section === root) return success(root);
  return failure('corosync-malformed', { line, fault: `the section ${section.name} is not closed` });
}

/** Removes straight or typographic quotes around a value. */
export const unquoted = (value: string): string => value.replace(/^["'“„‘](.*)["'”“’]$/s, '$1');

/** Returns the sections at a path such as `nodelist.node`. */
export function sectionsAt(section: Section, path: string): Section[] {
  let found = [section];
  for (const name of path.split('.').filter((part) => part !== ''))
    found = found.flatMap(({ sections }) => sections.filter((child) => child.name === name));
  return found;
}

/** Returns the setting at a path such as `totem.token`. The last one wins. */
export function settingAt(section: Section, path: string): Setting | undefined {
  const dot = path.lastIndexOf('.');
  const settings = sectionsAt(section, path.slice(0, Math.max(dot, 0))).flatMap((found) => found.settings);
  return settings.findLast(({ key }) => key === path.slice(dot + 1));
}

export const valueAt = (section: Section, path: string): string | undefined =>
  settingAt(section, path)?.value || undefined;

export const isOn = (value: string | undefined): boolean => /^(1|on|yes|true)$/i.test(value ?? '');

/** Returns every setting below a section, with its path as the key. */
export function allSettings({ settings, sections }: Section, prefix = ''): Setting[] {
  return [
    ...settings.map((setting) => ({ ...setting, key: `${prefix}${setting.key}` })),
    ...sections.flatMap((child) => allSettings(child, `${prefix}${child.name}.`)),
  ];
}
