/** The entry point of the bundle in which a mutant of the configuration store is tested (mutants.ts). */
export { runRound } from './round.ts';
export { everyStep } from './steps.ts';
