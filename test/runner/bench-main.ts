/** The entry point of `npm run bench`. */
import { Command } from 'commander';
import { benchmarks } from '../benchmarks.ts';
import { listBenchmarks } from './list.ts';
import { findBenchmark } from './selection.ts';
import { runTool } from './tool.ts';

const command: Command = new Command('npm run bench --')
  .description('Runs one benchmark. Run nothing else on the machine meanwhile.')
  .argument('[name]', 'the benchmark')
  .argument('[args...]', 'its options')
  .option('--list', 'print the table of benchmarks')
  .passThroughOptions()
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const [name, ...args] = command.args.filter((arg) => arg !== '--');

if (name === undefined || command.opts()['list']) console.log(listBenchmarks(benchmarks));
else {
  const benchmark = findBenchmark(benchmarks, name);
  if (benchmark === undefined) command.error(`There is no benchmark "${name}". "npm run bench -- --list" prints them.`);
  process.exitCode = await runTool(benchmark, args);
}
