/**
 * The settings of pairbeat.conf as typed values, which the daemon reads as `Configuration.tuning`.
 *
 * Most of them are derived from the directive table (`directives/tuning.ts`). An entry with `setting: 'conflictCheck'`
 * and a boolean shape yields the property `conflictCheck: boolean`, and `passedTo: ['agentHost']` forwards it to the
 * process that runs the agents, at startup and at every reload. So a new setting needs no change in this file.
 */
import { tuningDirectives } from './directives/tuning.ts';
import type { Directive, SettingUser, Shape } from './directives.ts';
import type { MonitoringOptions } from './resources/monitoring.ts';
import { printTime } from './syntax/values.ts';

/** The table entries that name a `setting`. */
type SettingDirective = Extract<(typeof tuningDirectives)[number], { readonly setting: string }>;

/** The type of a parsed value for each kind of shape. Times are milliseconds. */
interface ValueTypes<Entry extends Shape> {
  time: number;
  integer: number;
  boolean: boolean;
  choice: Entry extends { readonly choices: readonly (infer Choice)[] } ? Choice : never;
  word: string;
}

/** An object type with one property for each of the given table entries. */
type SettingsOf<Entry extends SettingDirective> = {
  readonly [Each in Entry as Each['setting']]: ValueTypes<Each['shape']>[Each['shape']['kind']];
};

/** The settings that come straight from a table entry. */
export type TableSettings = SettingsOf<SettingDirective>;

export interface Tuning extends TableSettings {
  /**
   * Crm mode: a delay from the CIB that this node always waits before it fences, whichever node runs more resources.
   */
  readonly fenceFixedDelayMs?: number | undefined;
  /**
   * `zero`: `pairbeat status` exits with 0 whenever the daemon answers. Absent: the exit code reflects the condition of
   * the pair.
   */
  readonly statusExitCode?: 'zero';
  /** The value of `replaced_uuids`, in lower case. */
  readonly replacedUuids?: string;
  readonly monitoring: MonitoringOptions;
}

/** The table entries among `Entry` whose `passedTo` includes `User`. */
type PassedTo<User extends SettingUser, Entry = SettingDirective> = Entry extends SettingDirective & {
  readonly passedTo: readonly (infer Users)[];
}
  ? User extends Users
    ? Entry
    : never
  : never;

/** The settings that the table passes to `User`. */
export type TuningFor<User extends SettingUser> = SettingsOf<PassedTo<User>>;

/** The table entries that name a `setting`, in the order of the table. */
export const settingDirectives: readonly (Directive & { readonly setting: keyof TableSettings })[] =
  tuningDirectives.filter((directive) => 'setting' in directive);

/** Returns the settings that the table passes to `user`. Settings that `tuning` lacks are left out. */
export function tuningFor<User extends SettingUser>(user: User, tuning: TableSettings): TuningFor<User>;
export function tuningFor<User extends SettingUser>(
  user: User,
  tuning: Partial<TableSettings>,
): Partial<TuningFor<User>>;
export function tuningFor(user: SettingUser, tuning: Partial<TableSettings>): Partial<TableSettings> {
  return pickSettings(tuning, ({ passedTo }) => passedTo?.includes(user) === true);
}

/** Returns the settings that a reload cannot change. */
export function restartOnlySettings(tuning: TableSettings): Partial<TableSettings> {
  return pickSettings(tuning, ({ needsRestart }) => needsRestart === true);
}

function pickSettings(
  tuning: Partial<TableSettings>,
  isWanted: (directive: Directive) => boolean,
): Partial<TableSettings> {
  const wanted = settingDirectives.filter(
    (directive) => isWanted(directive) && tuning[directive.setting] !== undefined,
  );
  return Object.fromEntries(wanted.map(({ setting }) => [setting, tuning[setting]]));
}

/** Returns the line of pairbeat.conf that sets a directive to `value`, such as `conflict_check on`. */
export function settingLine({ name, shape }: Directive, value: string | number | boolean): string {
  if (typeof value === 'boolean') return `${name} ${value ? 'on' : 'off'}`;
  if (shape.kind !== 'time') return `${name} ${value}`;
  return `${name} ${shape.auto === true && value === 0 ? 'auto' : printTime(Number(value))}`;
}
