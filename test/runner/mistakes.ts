/** Finds mistakes in the command line of `npm test` that would otherwise run other tests than the user meant. */
import { join } from 'node:path';
import { projectRoot } from '../support/project-root.ts';
import { vitestFiles } from './vitest-files.ts';

const ownOptions = ['tier', 'resume', 'failed'];

/** `words` are the name of the suite and its arguments. */
export function findMistake(words: readonly string[]): string | undefined {
  const ofNpm = [...ownOptions, 'list', 'minutes'].find((option) => process.env[`npm_config_${option}`] !== undefined);
  if (ofNpm !== undefined) return `npm has taken --${ofNpm} as its own option. Write "npm test -- --${ofNpm}".`;
  const late = ownOptions.find((option) => words.some((word) => word.split('=')[0] === `--${option}`));
  // The simulator has a --resume of its own, which goes with --save.
  if (late !== undefined && !words.some((word) => word.startsWith('--save')))
    return `The option --${late} must stand before "${words[0]}".`;
  const matches = (word: string): boolean =>
    vitestFiles().some((file) => join(projectRoot, 'test', file).includes(join(word)));
  const firstOption = words.findIndex((word) => word.startsWith('-'));
  const paths = words
    .slice(0, firstOption < 0 ? undefined : firstOption)
    .filter((word) => /^test\/[^:]*$|\.test\.ts$/.test(word));
  const unknown = paths.find((path) => !matches(path));
  return unknown && `No test file matches "${unknown}".`;
}
