/** The entry point of `npm test -- witness`, which runs all lab tests of the witness, several pairs at a time. */
import { Command } from 'commander';
import { enterLab } from '../../../../src/demo/lab/enter.ts';
import { countLine, runLabTests } from '../runner.ts';
import { witnessTests } from './witness.lab.test.ts';

const program = new Command('test:witness')
  .description('play failures on pairs with a real witness; LAB_ROUNDS sets the number of rounds of each')
  .argument('[pattern...]', 'run only the tests whose names match one of these regular expressions')
  .option('--deadtime <ms>', 'the deadtime, from which the length of a round follows', '2000')
  .option('--jobs <number>', 'the number of pairs that run at the same time', '4')
  .parse();
const options = program.opts<{ deadtime: string; jobs: string }>();
const [deadtimeMs, atOnce] = [Number(options.deadtime), Number(options.jobs)];
if (![deadtimeMs, atOnce].every((value) => Number.isInteger(value) && value > 0))
  program.error('--deadtime and --jobs must be positive whole numbers');

const patterns = program.args.map((pattern) => new RegExp(pattern));
const tests = witnessTests(deadtimeMs).filter(
  ({ name }) => patterns.length === 0 || patterns.some((pattern) => pattern.test(name)),
);
if (tests.length === 0) program.error(`no test has a name that matches ${program.args.join(' or ')}`);

await enterLab(import.meta.url, async () => {
  const count = await runLabTests(tests, { atOnce });
  console.log(countLine(count));
  return count.failed === 0 ? 0 : 1;
});
