/**
 * The entry point of `npm test -- recipes [PART OF A NAME ...]`, which runs docs/recipes on lab hosts and prints
 * what clients see.
 */
import { currentLabMode } from '../../../../src/demo/lab/enter.ts';
import { labCommand, runLabProgram, selectTests } from '../program.ts';
import { crmServiceTests } from './crm-services.lab.test.ts';
import { drbdTests } from './drbd.lab.test.ts';
import { mariadbTests } from './mariadb.lab.test.ts';
import { fetchPafAgent, pafTest } from './paf.lab.test.ts';
import { postgresqlTests } from './pgsql.lab.test.ts';
import { recipeTests } from './recipes.lab.test.ts';
import { redisTests } from './redis.lab.test.ts';

const command = labCommand('recipes').parse();
const tests = [
  ...recipeTests,
  ...crmServiceTests,
  ...drbdTests,
  ...postgresqlTests,
  pafTest,
  ...mariadbTests,
  ...redisTests,
];

// The lab has no network.
const runsPaf = !command.opts()['list'] && selectTests(command, tests).includes(pafTest);
if (runsPaf && currentLabMode() === undefined) fetchPafAgent();
await runLabProgram(import.meta.url, command, tests);
