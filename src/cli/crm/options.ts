/**
 * Parses the options of `crm`: those of crmsh, plus `--dry-run`, `--json` and `--yes`. Options come before the level
 * and the command. The remaining words are one line for the shell, and may have options of their own.
 */
import { nonEmpty, type OptionTable, optionWarnings, parseOptions } from '../common/options.ts';

const optionTable: OptionTable = [
  {
    long: 'cib',
    short: 'c',
    value: 'FILE',
    check: nonEmpty('a file'),
    help: 'work on FILE instead of the cluster (also: CIB_file)',
  },
  { long: 'file', short: 'f', value: 'SCRIPT', help: 'read commands from SCRIPT, or - for standard input' },
  { long: 'force', short: 'F', aliases: ['yes'], help: 'ask no questions, and commit even if an agent objects' },
  { long: 'wait', short: 'w', help: 'wait until the cluster has settled; exit 124 on timeout' },
  { long: 'dry-run', short: 'n', help: 'show what would change, and change nothing' },
  { long: 'json', help: 'print JSON' },
  { long: 'help', short: 'h', help: 'print this help' },
  { long: 'version', short: 'V', help: 'print the version' },
  { long: 'debug', short: 'd', noEffect: true, help: '' },
  { long: 'regression-tests', short: 'R', noEffect: true, help: '' },
  { long: 'quiet', short: 'q', noEffect: true, help: '' },
  { long: 'display', short: 'D', value: 'STYLE', noEffect: true, help: '' },
  { long: 'history', short: 'H', value: 'SOURCE', noEffect: true, help: '' },
  { long: 'opt', short: 'o', value: 'SETTING', noEffect: true, help: '' },
  { long: 'scriptdir', value: 'DIR', noEffect: true, help: '' },
  { long: 'profile', short: 'X', value: 'FILE', noEffect: true, help: '' },
];

const optionLines = optionTable
  .filter(({ noEffect }) => !noEffect)
  .map(({ short, long, aliases = [], value, help }) => {
    const letter = short === undefined ? '    ' : `-${short}, `;
    const names = [long, ...aliases].map((name) => `--${name}`).join(', ');
    return `  ${`${letter}${names} ${value ?? ''}`.padEnd(21)}${help}\n`;
  });

export const usage = `usage: crm [options] [LEVEL] [COMMAND ...]

${optionLines.join('')}
"crm help" lists the commands. "crm" alone opens a prompt.
`;

export interface CrmOptions {
  readonly file: string | undefined;
  readonly shadow: string | undefined;
  readonly script: string | undefined;
  readonly force: boolean;
  readonly wait: boolean;
  readonly dryRun: boolean;
  readonly json: boolean;
  /** Set if only the help or the version is to be printed. */
  readonly ask: 'help' | 'version' | undefined;
  readonly words: readonly string[];
}

/** The options that may also follow the command, as in `crm resource stop web --wait`. */
const trailingOptions: readonly string[] = ['--yes', '--wait', '--dry-run', '--json'];

/** Returns the options, or a usage error in `complaint`. `warn` is called for each option that has no effect. */
export function readOptions(
  argv: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
  warn: (warning: string) => void = () => undefined,
): CrmOptions | { readonly complaint: string } {
  const parsed = parseOptions(argv, optionTable, { stopsAtFirstWord: true });
  if (!parsed.ok) return { complaint: String(parsed.problem.fields['reason']) };
  const options = parsed.value;
  for (const warning of optionWarnings(optionTable, options)) warn(warning);
  const { words } = options;
  return {
    shadow: options.has('cib') ? undefined : environment['CIB_shadow'] || undefined,
    file: options.get('cib') ?? (environment['CIB_file'] || undefined),
    script: options.get('file'),
    force: options.has('force') || words.includes('--yes'),
    wait: options.has('wait') || words.includes('--wait'),
    dryRun: options.has('dry-run') || words.includes('--dry-run'),
    json: options.has('json') || words.includes('--json'),
    ask: (['help', 'version'] as const).find((name) => options.has(name)),
    words: words.filter((word) => !trailingOptions.includes(word)),
  };
}
