/** Keeps the caller's environment from changing the results of tests. */

export const fixedVariables = { TZ: 'UTC', LANG: 'C.UTF-8', LC_ALL: 'C.UTF-8' } as const;

/** The variables that the product, its agents or the programs that it starts would obey. */
const inherited: readonly RegExp[] = [
  /^(HA|CIB|OCF|CRM|PCMK|DRBD|SBD|ETCD|XDG|SUDO|SSH)_/,
  /^PAIRBEAT_(\w+_DIR|NODE|ALERT|LAB_USE|WEB_USER)$/,
  /^(NO_COLOR|FORCE_COLOR|NODE_DISABLE_COLORS|COLORTERM|TERM|COLUMNS|LINES|LANGUAGE)$/,
  /^(EDITOR|VISUAL|PAGER|SHELL|ENV|BASH_ENV|ZDOTDIR|CDPATH)$/,
  /^(NOTIFY_SOCKET|JOURNAL_STREAM|INVOCATION_ID|WATCHDOG_\w+|(CREDENTIALS|STATE|RUNTIME)_DIRECTORY)$/,
];

export function removeInheritedVariables(env: NodeJS.ProcessEnv): void {
  for (const name of Object.keys(env)) if (inherited.some((pattern) => pattern.test(name))) delete env[name];
}
