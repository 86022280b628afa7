/** The entry point of `npm test -- witness`, which runs all lab tests of the witness, several pairs at a time. */
import { labCommand, positiveNumber, runLabProgram } from '../program.ts';
import { witnessTests } from './witness.lab.test.ts';

const command = labCommand('witness', 4)
  .description('Plays failures on pairs with a real witness. LAB_ROUNDS sets the number of rounds of each.')
  .option('--deadtime <ms>', 'the deadtime, from which the length of a round follows', positiveNumber, 2000)
  .parse();

await runLabProgram(import.meta.url, command, witnessTests(command.opts<{ deadtime: number }>().deadtime));
