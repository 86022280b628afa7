/**
 * The type of one entry in the tables of cluster properties, meta attributes and operation options.
 *
 * The tables are the other files of this folder, and ../options.ts looks entries up. The scheduler, validation, the
 * shell's completion and the reference page all work from these entries.
 */
export interface OptionDefinition {
  /** The main name, which is written and shown. Pacemaker 2.1 and all later versions accept it. */
  readonly name: string;
  /** The name in Pacemaker 3.0, if it differs. It takes precedence if both are set. */
  readonly newName?: string;
  /** An older name. It applies only if no other name is set. */
  readonly oldName?: string;
  readonly type: 'boolean' | 'integer' | 'score' | 'duration' | 'choice' | 'percentage' | 'text';
  /** The value that applies if the option is not set. It is absent if there is no fixed default. */
  readonly default?: string;
  /** The values of a choice. `valueAliases` maps other spellings to them. */
  readonly values?: readonly string[];
  readonly valueAliases?: Readonly<Record<string, string>>;
  /** The version of Pacemaker that introduced the option, where that matters for a migration to Pacemaker. */
  readonly since?: string;
  /**
   * `informative`: the option only records a fact. `deprecated`: it should no longer be used. `gone`: Pacemaker has
   * removed it.
   */
  readonly status?: 'informative' | 'deprecated' | 'gone';
  /** Set if Pairbeat accepts the option but does nothing with it. `description` then gives its effect in Pacemaker. */
  readonly isIgnored?: true;
  /** The description for users. */
  readonly description: string;
}
