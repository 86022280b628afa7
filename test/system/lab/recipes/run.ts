/**
 * The entry point of `npm test -- recipes [PART OF A NAME ...]`, which runs docs/recipes on lab hosts and prints
 * what clients see.
 */
import { currentLabMode, enterLab, labAvailability } from '../../../../src/demo/lab/enter.ts';
import { countLine, type LabCount, runLabTests, skipLabTests } from '../runner.ts';
import { crmServiceTests } from './crm-services.lab.test.ts';
import { drbdTests } from './drbd.lab.test.ts';
import { mariadbTests } from './mariadb.lab.test.ts';
import { fetchPafAgent, pafTest } from './paf.lab.test.ts';
import { postgresqlTests } from './postgresql.lab.test.ts';
import { recipeTests } from './recipes.lab.test.ts';
import { redisTests } from './redis.lab.test.ts';

const wanted = process.argv.slice(2);
const tests = [
  ...recipeTests,
  ...crmServiceTests,
  ...drbdTests,
  ...postgresqlTests,
  pafTest,
  ...mariadbTests,
  ...redisTests,
].filter(({ name }) => wanted.length === 0 || wanted.some((part) => name.includes(part)));

if (tests.length === 0) {
  console.error(`no recipe has ${wanted.map((part) => `"${part}"`).join(' or ')} in its name`);
  process.exit(1);
}
const availability = currentLabMode() === undefined ? labAvailability() : undefined;
if (availability?.available === false) finish(skipLabTests(tests, availability.reason));
if (currentLabMode() === undefined && tests.includes(pafTest)) fetchPafAgent();
await enterLab(import.meta.url, async () => finish(await runLabTests(tests)));

function finish(count: LabCount): never {
  console.log(countLine(count));
  process.exit(count.failed === 0 ? 0 : 1);
}
