/** The program of the suite `fencing`, which tests third-party fence agents in the lab. */
import { labCommand, runLabProgram } from '../lab/program.ts';
import { ipmiTests } from './ipmi.ts';

await runLabProgram(import.meta.url, labCommand('fencing').parse(), ipmiTests);
