/** `npm test -- power-cut [PACKAGE]`: a new pair with PostgreSQL loses neither a row nor a commit in power cuts. */
import assert from 'node:assert/strict';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { Database } from '../postgresql/database.ts';
import { cutAllPower } from '../postgresql/faults.ts';
import {
  addFenceDevice,
  addPostgresql,
  bothReturn,
  init,
  install,
  keepEvidence,
  packages,
  shopRunsOnce,
} from './pair.ts';

function storyOf(site: Site): Story {
  const [node1] = site.hosts;
  let database: Database;
  return {
    'the packages are installed': () => install(site),
    'init starts the service on one host': () => init(site).then(() => shopRunsOnce(site)),
    'a fence device protects the pair': () => addFenceDevice(site),
    'add postgresql gives the database a synchronous replica': async () => {
      await node1.must(addPostgresql);
      database = new Database(site, undefined);
      await database.redundant();
    },
    'a power cut of the primary loses no acknowledged row': async () => {
      const { primary } = await database.redundant();
      await database.survivesLossOf(primary);
      await shopRunsOnce(site);
    },
    'the fenced host returns as the replica': () => database.recovers(),
    'a commit survives an immediate power cut of both hosts': async () => {
      await node1.must([
        'crm',
        'configure',
        'primitive',
        'last-commit',
        'ocf:heartbeat:IPaddr2',
        'params',
        'ip=192.168.122.121',
      ]);
      await cutAllPower(site);
      await bothReturn(site);
      for (const host of site.hosts) {
        const configuration = await host.must(['crm', 'configure', 'show']);
        assert.ok(configuration.includes('last-commit'), `${host.name} has lost the commit.`);
      }
    },
    'both services return, with every acknowledged row': () => database.recovers().then(() => shopRunsOnce(site)),
  };
}

await enterHosts(import.meta.url, { packageFile: process.argv[2], packages }, async (site: Site): Promise<number> => {
  if (!(await reportStory('a new pair', storyOf(site)))) await keepEvidence(site, 'power-cut');
  return exitCode();
});
