/**
 * The entry point of `npm test -- agents [PART OF A NAME ...]`. It parses the meta-data of every agent in Debian's
 * resource-agents and pacemaker-resource-agents, runs many of them, and runs `ocf-tester` on the built-in agents.
 */
import { labCommand, runLabProgram } from '../../system/lab/program.ts';
import { ownAgentTests } from './built-in.ts';
import { stockAgentTests } from './conformance.ts';

await runLabProgram(import.meta.url, labCommand('agents').parse(), [...stockAgentTests, ...ownAgentTests]);
