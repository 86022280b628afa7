/** The command line of `crm`: that of crmsh, and what is new here. */

export const usage = `usage: crm [options] [LEVEL] [COMMAND ...]

  -c, --cib FILE       works on FILE instead of the cluster (also: CIB_file)
  -f, --file SCRIPT    reads lines from SCRIPT, - for standard input
  -F, --force, --yes   asks nothing, and commits what agents object to
  -w, --wait           waits until the cluster has settled; ends with 124 if it does not
  -n, --dry-run        shows what would change, and changes nothing
      --json           answers as JSON
  -h, --help   -V, --version

"crm help" lists the commands; "crm" alone asks for lines.
`;

export interface CrmOptions {
  readonly file: string | undefined;
  readonly script: string | undefined;
  readonly force: boolean;
  readonly wait: boolean;
  readonly dryRun: boolean;
  readonly json: boolean;
  readonly ask: 'help' | 'version' | undefined;
  readonly words: readonly string[];
}

/** Those that may also stand behind the command. */
const anywhere: Readonly<Record<string, 'force' | 'wait' | 'dryRun' | 'json'>> = {
  '--yes': 'force',
  '--wait': 'wait',
  '--dry-run': 'dryRun',
  '--json': 'json',
};

const flags: Readonly<Record<string, 'force' | 'wait' | 'dryRun' | 'json'>> = {
  ...anywhere,
  '-F': 'force',
  '--force': 'force',
  '-w': 'wait',
  '-n': 'dryRun',
};

/** Of crmsh; without effect here. */
const ignored = new Set(['-d', '--debug', '-R', '--regression-tests', '-q', '--quiet']);
const ignoredWithValue = new Set([
  '-D',
  '--display',
  '-H',
  '--history',
  '-o',
  '--opt',
  '--scriptdir',
  '-X',
  '--profile',
]);

export function readOptions(
  argv: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): CrmOptions | { readonly complaint: string } {
  const rest = [...argv];
  const given = { force: false, wait: false, dryRun: false, json: false };
  let file = environment['CIB_file'] || undefined;
  let script: string | undefined;
  let ask: CrmOptions['ask'];
  while (rest[0]?.startsWith('-') && rest[0] !== '-') {
    const [option = '', attached] = /^(--[\w-]+)=([\s\S]*)$/.exec(rest[0])?.slice(1) ?? [rest[0]];
    rest.shift();
    const value = (): string | undefined => attached ?? rest.shift();
    const flag = flags[option];
    if (flag !== undefined) given[flag] = true;
    else if (option === '-c' || option === '--cib') file = value();
    else if (option === '-f' || option === '--file') script = value();
    else if (option === '-h' || option === '--help') ask = 'help';
    else if (option === '-V' || option === '--version') ask = 'version';
    else if (ignoredWithValue.has(option)) value();
    else if (!ignored.has(option)) return { complaint: `unknown option ${option}` };
  }
  const words = rest.filter((word) => {
    const flag = anywhere[word];
    if (flag !== undefined) given[flag] = true;
    return flag === undefined;
  });
  return { file, script, ask, words, ...given };
}
