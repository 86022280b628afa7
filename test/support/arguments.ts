/** Parses the command line of a test program, with a message instead of a stack trace for `--help` and for mistakes. */
import { type ParseArgsConfig, parseArgs } from 'node:util';

/** These options take a number in every program. A mistyped one would otherwise select no test, and pass. */
const numeric = ['seed', 'seeds', 'first', 'rounds', 'packets', 'jobs', 'minutes', 'hours', 'budget-seconds'];

export function parseArguments<Config extends ParseArgsConfig>(config: Config): ReturnType<typeof parseArgs<Config>> {
  const options = Object.entries(config.options ?? {}).map(
    ([name, { type, default: value }]) =>
      `  --${name}${type === 'string' ? ' VALUE' : ''}${value ? ` (default: ${value})` : ''}`,
  );
  const usage = ['Options:', ...options].join('\n');
  if (process.argv.includes('--help')) {
    console.log(usage);
    process.exit(0);
  }
  try {
    const parsed = parseArgs(config);
    for (const [name, value] of Object.entries(parsed.values))
      if (numeric.includes(name) && !/^\d+(\.\d+)?$/.test(String(value)))
        throw new Error(`--${name} takes a number, not "${value}".`);
    return parsed;
  } catch (error) {
    console.error(`${(error as Error).message}\n${usage}`);
    process.exit(2);
  }
}
