/** `npm test -- recipes databases [PART OF A NAME ...]`: faults of the recipes that keep data, on lab hosts. */
import { currentLabMode } from '../../../../src/demo/lab/enter.ts';
import { labCommand, runLabProgram, selectTests } from '../program.ts';
import { crmServiceTests } from './crm-services.lab.test.ts';
import { mariadbTests } from './mariadb.lab.test.ts';
import { fetchPafAgent, pafTest } from './paf.lab.test.ts';
import { postgresqlTests } from './pgsql.lab.test.ts';
import { redisTests } from './redis.lab.test.ts';

const command = labCommand('recipes databases').parse();
const tests = [...crmServiceTests, ...postgresqlTests, pafTest, ...mariadbTests, ...redisTests];

// The lab has no network.
const runsPaf = !command.opts()['list'] && selectTests(command, tests).includes(pafTest);
if (runsPaf && currentLabMode() === undefined) fetchPafAgent();
await runLabProgram(import.meta.url, command, tests);
