/**
 * The type of one entry in the tables of cluster properties, meta attributes, operation options and fencing
 * attributes, and the marks that say what Pairbeat does with an entry.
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
  readonly mark: Mark;
  /** The values of an honoured option that Pairbeat does not support, and what happens instead. */
  readonly unsupportedValues?: { readonly values: readonly string[]; readonly consequence: string };
  /** The description for users. Unless the option is honoured, it gives the effect in Pacemaker. */
  readonly description: string;
}

/**
 * What Pairbeat does with an option. An honoured one has its effect, which test/unit/core/cib/honoured-options.test.ts
 * proves. One that is not needed is accepted silently. An unsupported one causes a warning (unsupported-settings.ts).
 */
export type Mark =
  { readonly kind: 'honoured' } | { readonly kind: 'not-needed'; readonly reason: string } | Unsupported;

export interface Unsupported {
  readonly kind: 'unsupported';
  /** What happens instead, in whole sentences for users. */
  readonly consequence: string;
  /** The value that asks for what Pairbeat does anyway, and so causes no warning. */
  readonly except?: string;
  /** Set if a user who relies on the option loses a protection. A commit that adds it is refused. */
  readonly isUnsafe?: true;
}

export const honoured: Mark = { kind: 'honoured' };

export const notNeeded = (reason: string): Mark => ({ kind: 'not-needed', reason });

export const unsupported = (consequence: string, more: Pick<Unsupported, 'except' | 'isUnsafe'> = {}): Mark => ({
  kind: 'unsupported',
  consequence,
  ...more,
});
