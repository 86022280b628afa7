/** The features of the story's pair, each with the command that adds it and the checks that it works. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { checkAnswer } from '../../compatibility/contract/stories.ts';
import { run } from '../hosts/commands.ts';
import { clientAddress } from '../hosts/network.ts';
import { Database } from '../postgresql/database.ts';
import { sql } from '../postgresql/pair.ts';
import { addPostgresql } from '../tasks/database-pair.ts';
import { redfishOf } from '../tasks/fencing/devices.ts';
import { activeHost, initPair, isServed, serviceAddress } from '../tasks/pair.ts';
import { checkDissolved } from '../tasks/services/dissolve.ts';
import { isGuarded, passiveHost, shopUrl, stateOf, task } from '../tasks/services/shop.ts';
import { password, signInAtBoth } from '../tasks/web-client.ts';
import { pairbeat, starts, until } from '../units/pair.ts';
import { databaseOf, type Feature, frozenTask, type Pair, untilProtected } from './pair.ts';
import { onlyWriter, projectFile, projectUnit } from './project.ts';

const webhook: string = `http://${clientAddress}:8080/alerts`;
const siteFile: string = '/etc/nginx/conf.d/edition.conf';
let edition: number = 0;

const answerOf = async (url: string): Promise<string> =>
  (await run(['curl', '-fs', '--noproxy', '*', '-m', '2', url])).stdout;

async function servesOnce({ site }: Pair, unit: string, url: string): Promise<void> {
  await isServed(url);
  assert.equal(site.hosts.filter((host) => host.hasAddress(serviceAddress)).length, 1, 'hosts with the address');
  assert.equal(await starts(passiveHost(site), unit), false, `${unit} runs on the passive host.`);
}

export const nginx: Feature = {
  add: ({ site }) => initPair(site),
  async works(pair) {
    await servesOnce(pair, 'nginx', `http://${serviceAddress}/`);
    // The commands have written every line of the configuration.
    for (const host of pair.site.hosts)
      assert.doesNotMatch(await host.must(['cat', '/var/log/ha-log']), /\S+:\d+:\d+: warning: /);
  },
  isRemoved: ({ site }) => checkDissolved(site),
};

export const fencing: Feature = {
  add({ site: { hosts } }) {
    const login = ['--user', 'admin', '--password-file', '/root/password', '--insecure'];
    return frozenTask(
      hosts[0],
      'add fencing redfish',
      ...hosts.map((one) => `${one.name}=${redfishOf(one)}`),
      ...login,
    );
  },
  async works(pair) {
    await untilProtected(pair);
    await pair.site.both((host) => pairbeat(host, 'fence-status'));
  },
  isRemoved: ({ site }) => site.both((host) => host.must(['test', '!', '-e', '/etc/ha.d/fencing'])),
};

export const files: Feature = {
  add: ({ site }) => task(activeHost(site), 'add', 'files', '/etc/nginx'),
  /** An edit on the passive host reaches the client only if it is copied, and nginx is reloaded. */
  async works({ site }) {
    await isServed();
    const [host, wanted] = [passiveHost(site), `edition ${++edition}`];
    host.write(siteFile, `server { listen 8081; return 200 "${wanted}"; }\n`);
    // This only spares the wait for the next regular check.
    await host.run(['pairbeat', 'readiness', '--no-rehearsal']);
    const hasArrived = async (): Promise<boolean> => (await answerOf(`http://${serviceAddress}:8081/`)) === wanted;
    await until(`the client gets ${wanted}`, hasArrived).catch(async (error: Error) => {
      const { stdout, stderr } = await host.run(['pairbeat', 'files']);
      assert.fail(`${error.message}. "pairbeat files" on ${host.name} says: ${stdout}${stderr}`);
    });
  },
  isRemoved: ({ site }) => site.both((host) => assert.match(host.read(siteFile), new RegExp(`"edition ${edition}"`))),
};

export const service: Feature = {
  add: ({ site }) => task(site.hosts[0], 'add', 'service', 'shop', '--url', shopUrl),
  works: (pair) => servesOnce(pair, 'shop', shopUrl),
  async isRemoved({ site }) {
    const states = await site.both((host) => stateOf(host, 'shop'));
    assert.deepEqual(states.toSorted(), ['active enabled', 'inactive disabled']);
    assert.ok(!site.hosts.some((host) => isGuarded(host, 'shop')), 'The unit is still guarded.');
    await isServed(`http://${site.hosts[states.indexOf('active enabled')]!.address}:8080/`);
  },
};

export const compose: Feature = {
  add: async ({ site }) =>
    checkAnswer('add service FILE', await pairbeat(site.hosts[0], 'add', 'service', projectFile, '--yes', '--json')),
  works: ({ site }) =>
    until('the container runs on the active host', async () => (await onlyWriter(site)) === activeHost(site)),
  async isRemoved({ site }) {
    const inspect = ['docker', 'inspect', '--format', '{{.HostConfig.RestartPolicy.Name}}', 'wiki-writer-1'];
    assert.equal(await (await onlyWriter(site)).must(inspect), 'unless-stopped\n');
    await site.both((host) => host.must(['test', '!', '-e', projectUnit]));
  },
};

export const alert: Feature = {
  async add({ site, alerts, mails }) {
    const server = createServer(async (request, response) => {
      // A power cut may end a request early.
      const body = await text(request).catch(() => undefined);
      if (body !== undefined) alerts.push(JSON.parse(body));
      response.end();
    });
    await once(server.listen(8080, clientAddress).unref(), 'listening');
    await frozenTask(site.hosts[0], 'add alert', webhook, '--plain-http');
    await task(site.hosts[0], 'add', 'alert', ...mails.mail);
  },
  async works({ site, alerts }) {
    const before = alerts.length;
    await pairbeat(site.hosts[0], 'add', 'alert', webhook, '--plain-http', '--test', '--yes');
    const tests = alerts.slice(before).filter((one) => one.alert.kind === 'test');
    assert.deepEqual(tests.map((one) => one.reportedBy).toSorted(), ['node1', 'node2']);
  },
  isRemoved: ({ site }) =>
    site.both(async (host) => assert.equal((await host.run(['grep', '-rlF', webhook, '/etc'])).stdout, '')),
};

export const web: Feature = {
  add({ site }) {
    writeFileSync(join(site.shared, 'password'), `${password}\n`);
    return task(site.hosts[0], 'add', 'web', '--password-file', '/mnt/shared/password');
  },
  works: ({ site }) => signInAtBoth(site),
  isRemoved: ({ site }) =>
    site.both(async (host) => assert.equal(await stateOf(host, 'pairbeat-web'), 'inactive disabled')),
};

export const postgresql: Feature = {
  async add(pair) {
    await pair.site.hosts[0].must(addPostgresql);
    pair.database = new Database(pair.site, undefined);
  },
  works: (pair) => databaseOf(pair).recovers(),
  /** The former primary keeps its server, and the clients at its own address keep writing. */
  async isRemoved(pair) {
    const database = databaseOf(pair);
    const primary = pair.site.hosts.find(({ name }) => name === database.clients.acknowledged.at(-1)?.node)!;
    await database.judge(primary);
    await sql(primary, 'insert into ledger values (0)');
  },
};
