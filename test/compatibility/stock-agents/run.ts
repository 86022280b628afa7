/**
 * The entry point of `npm test -- agents [PART OF A NAME ...]`. It parses the meta-data of every agent in Debian's
 * resource-agents and pacemaker-resource-agents, runs many of them, and runs `ocf-tester` on the built-in agents. With
 * AGENTS=required, a skip is a failure.
 */
import { existsSync } from 'node:fs';
import { currentLabMode, enterLab, labAvailability } from '../../../src/demo/lab/enter.ts';
import { countLine, type LabCount, runLabTests, skipLabTests } from '../../system/lab/runner.ts';
import { ownAgentTests } from './built-in.ts';
import { stockAgentTests } from './conformance.ts';

const wanted = process.argv.slice(2);
const options = { requiredBy: 'AGENTS' };
const tests = [...stockAgentTests, ...ownAgentTests].filter(
  ({ name }) => wanted.length === 0 || wanted.some((part) => name.includes(part)),
);
if (tests.length === 0) {
  console.error(`no test has ${wanted.map((part) => `"${part}"`).join(' or ')} in its name`);
  process.exit(1);
}
const missing = ['heartbeat', 'pacemaker'].find((provider) => !existsSync(`/usr/lib/ocf/resource.d/${provider}/Dummy`));
if (missing !== undefined) finish(skipLabTests(tests, `no agents of ocf:${missing}`, options));
const availability = currentLabMode() === undefined ? labAvailability() : undefined;
if (availability?.available === false) finish(skipLabTests(tests, availability.reason, options));
await enterLab(import.meta.url, async () => finish(await runLabTests(tests, options)));

function finish(count: LabCount): never {
  console.log(countLine(count));
  process.exit(count.failed === 0 ? 0 : 1);
}
