/**
 * The entry point of `npm test -- hostile [--minutes M] [PART OF A NAME ...]`. It runs the hostile lab tests and their
 * long forms: every flood with every authentication method, every misbehaving agent and client, and every kind of
 * unwritable disk. It repeats them for the given minutes, or runs them once.
 */
import { labCommand, positiveNumber, runLabProgram } from '../program.ts';
import { hostileAgentTests, longHostileAgentTests } from './agents.lab.test.ts';
import { exhaustionTests, longExhaustionTests } from './exhaustion.lab.test.ts';
import { floodTests, longFloodTests } from './flood.lab.test.ts';
import { longSocketTests, socketTests } from './sockets.lab.test.ts';
import { stateTests } from './state.lab.test.ts';

const command = labCommand('hostile')
  .option('--minutes <number>', 'repeat all tests until this time has passed', positiveNumber)
  .option('--timing', 'also require punctual keepalives during the floods, which needs a quiet machine')
  .parse();
const { minutes = 0, timing = false } = command.opts<{ readonly minutes?: number; readonly timing?: true }>();
const tests = [
  ...floodTests,
  ...longFloodTests(timing),
  ...socketTests,
  ...longSocketTests,
  ...hostileAgentTests,
  ...longHostileAgentTests,
  ...exhaustionTests,
  ...stateTests,
  ...longExhaustionTests,
];

await runLabProgram(import.meta.url, command, tests, { forMs: minutes * 60_000 });
