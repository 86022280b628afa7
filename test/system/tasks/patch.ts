/** `npm test -- task-patch [STORY...]`: `pairbeat patch` on a pair with a web service and a database under writing clients. */
import assert from 'node:assert/strict';
import { Argument, Command } from 'commander';
import { exitCode } from '../../support/results.ts';
import { must, type Outcome } from '../hosts/commands.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { Database } from '../postgresql/database.ts';
import { statusOn, until } from '../units/pair.ts';
import { addFenceDevice, addPostgresql, init, install, packages } from './database-pair.ts';
import { untilEnded } from './interrupt.ts';
import { activeHost, isServed, printState, serviceAddress } from './pair.ts';
import { type Flaw, installShop, publishShop } from './shop-package.ts';

const upgrade = ['--', 'sh', '-c', 'apt update && apt upgrade'];
const adding = ['--', 'sh', '-c', 'apt update && apt upgrade && uname -n >/etc/shop.d/added'];
const quickly = ['patch', '--yes', '--watch', '0'];

const installedOn = async (host: Host): Promise<number> =>
  Number(/^ii +shop +(\d+)/m.exec((await host.run(['dpkg', '--list', 'shop'])).stdout)?.[1]);
const bootOf = (host: Host): Promise<string> => host.must(['cat', '/proc/sys/kernel/random/boot_id']);
const served = (): Promise<number> =>
  isServed().then(async () => Number(await must(['curl', '-fs', '--noproxy', '*', `http://${serviceAddress}/`])));

async function patch(host: Host, ...words: string[]): Promise<Outcome> {
  const outcome = await host.run(['pairbeat', ...words]);
  if (process.env['TASKS_TRANSCRIPT'])
    console.log(`${host.name}# pairbeat ${words.join(' ')}\n${outcome.stdout}${outcome.stderr}`);
  return outcome;
}

function storiesOf(site: Site, database: Database): Record<(typeof names)[number], Story> {
  const passive = (): Host => site.peerOf(activeHost(site));
  let version = 1;
  const publish = (flaw?: Flaw): Promise<void> => publishShop(site, ++version, flaw);
  async function bothArePatched(): Promise<void> {
    await database.recovers();
    assert.deepEqual([...(await site.both(installedOn)), await served()], [version, version, version]);
  }
  async function patches(host: Host): Promise<void> {
    await publish();
    assert.equal((await patch(host, ...quickly, ...upgrade)).code, 0);
    await bothArePatched();
  }
  async function stops(flaw: Flaw, message: RegExp, ...options: string[]): Promise<void> {
    const [active, good] = [activeHost(site), await served()];
    await publish(flaw);
    const { code, stderr } = await patch(active, 'patch', '--yes', ...options, ...upgrade);
    assert.notEqual(code, 0);
    assert.match(stderr.replace(/\s+/g, ' '), message);
    await database.serves(active);
    await database.judge(active);
    assert.deepEqual([activeHost(site).name, await installedOn(active), await served()], [active.name, good, good]);
  }
  const namesPassiveHost = (): Promise<unknown> =>
    until('the status warns of the patched host', async () =>
      (await statusOn(activeHost(site))).includes(`a takeover by ${passive().name} might fail`),
    );
  async function reboots(host: Host): Promise<void> {
    const boots = await site.both(bootOf);
    await publish();
    const { stdout } = await patch(host, ...quickly, '--reboot', ...upgrade);
    assert.match(stdout, new RegExp(`Reboot ${host.name} \\.\\.\\.`));
    await untilEnded(host);
    await bothArePatched();
    assert.ok(
      (await site.both(bootOf)).every((id) => !boots.includes(id)),
      'A host has not rebooted.',
    );
  }
  return {
    good: {
      'a good package reaches both hosts, and the changed configuration file stays': async () => {
        const first = passive();
        await patches(activeHost(site));
        assert.equal(activeHost(site), first);
        for (const host of site.hosts) assert.match(host.read('/etc/shop.conf'), /administrator/);
      },
      'a second run moves nothing': async () => {
        const active = activeHost(site);
        const { stdout } = await patch(active, 'patch', '--yes', '--json', ...upgrade);
        assert.deepEqual([JSON.parse(stdout).outcome, activeHost(site).name], ['unchanged', active.name]);
      },
      'the arguments arrive unchanged': async () => {
        const words = ['$HOME', `\${HOME}`, '%n', 'a  b', '--json', ';', '"\\', '', 'é\nü'];
        const script = 'printf "[%s]" "$@" >/root/words; echo "$HOME" >>/root/words';
        assert.equal((await patch(passive(), ...quickly, 'sh', '-c', script, 'sh', ...words)).code, 0);
        for (const host of site.hosts) assert.equal(host.read('/root/words'), `[${words.join('][')}]/root\n`);
      },
      'the patch outlasts a power cut of the active host': async () => {
        const active = activeHost(site);
        await database.survivesLossOf(active);
        await bothArePatched();
      },
    },
    broken: {
      'a package that cannot be installed stops the patch': () =>
        stops('uninstallable', /failed on node. with exit code 100/),
      'a service that crashes in the rehearsal does not move': () =>
        stops('crashes', /the rehearsal of shop has failed on node., so nothing was moved/),
      'without a rehearsal, a service that crashes moves back': () =>
        stops('crashes', /has failed on node.*not patched/, '--no-rehearsal').then(namesPassiveHost),
      'and so does a service that answers with errors': () =>
        stops('errs', /has failed on node.*not patched/, '--no-rehearsal').then(namesPassiveHost),
      'the next good package repairs the pair': async () => {
        await patches(activeHost(site));
        await until('the status has no finding', async () => /^PROTECTED/.test(await statusOn(passive())));
      },
    },
    reboot: {
      'it continues after the reboot of the passive host, on which it was typed': () => reboots(passive()),
    },
    'late-failure': {
      'a service that fails only after the reboot and the move returns, and its host gets no file of the patch':
        async () => {
          const [active, patched, good] = [activeHost(site), passive(), await served()];
          const boots = await site.both(bootOf);
          active.write('/etc/shop.d/own', 'own');
          await active.must(['pairbeat', 'add', 'files', '/etc/shop.d', '--yes']);
          await publish('errs');
          const { stdout } = await patch(active, 'patch', '--yes', '--json', '--no-rehearsal', '--reboot', ...adding);
          const { code, fields } = JSON.parse(stdout).problem;
          assert.deepEqual([code, fields.rollback], ['patch-service-failed', 'complete']);
          await database.serves(active);
          await database.judge(active);
          assert.deepEqual(
            [activeHost(site).name, await installedOn(active), await served()],
            [active.name, good, good],
          );
          assert.deepEqual(
            [boots.includes(await bootOf(active)), boots.includes(await bootOf(patched))],
            [true, false],
          );
          await active.run(['pairbeat', 'readiness']);
          await until('the status names the held folder', async () =>
            /shop\.d\s+is\s+not\s+copied/.test(await statusOn(active)),
          );
          assert.deepEqual(
            [active.read('/etc/shop.d/added'), patched.read('/etc/shop.d/added')],
            ['', `${patched.name}\n`],
          );
        },
      'the next good patch makes the folder equal, and leaves no finding': async () => {
        const first = passive();
        await publish();
        assert.equal((await patch(activeHost(site), ...quickly, ...adding)).code, 0);
        await bothArePatched();
        for (const host of site.hosts) assert.equal(host.read('/etc/shop.d/added'), `${first.name}\n`);
        await until('the status has no finding', async () => /^PROTECTED/.test(await statusOn(first)));
      },
    },
    accidents: {
      'it completes a package that a power cut has left half installed': async () => {
        const [host, victim] = [activeHost(site), passive()];
        await publish('slow');
        const running = patch(host, ...quickly, ...upgrade);
        await until('dpkg is at work', () => victim.read('/var/log/pairbeat-patch.log').includes('migrating'));
        await victim.powerOff().then(() => victim.powerOn());
        assert.equal((await running).code, 0);
        await bothArePatched();
      },
    },
  };
}

const names = ['good', 'broken', 'reboot', 'late-failure', 'accidents'] as const;
const { args } = new Command('npm test -- task-patch')
  .addArgument(new Argument('[story...]', 'run only these').choices(names))
  .parse();

await enterHosts(import.meta.url, { packages }, async (site) => {
  await install(site);
  await installShop(site);
  await init(site);
  await addFenceDevice(site);
  await site.hosts[0].must(addPostgresql);
  await site.both((host) => host.must(['systemctl', 'disable', '--now', 'ssh']));
  const database = new Database(site, undefined);
  await database.redundant();
  const stories = storiesOf(site, database);
  for (const name of names.filter((one) => args.length === 0 || args.includes(one)))
    if (!(await reportStory(name, stories[name]))) await printState(site);
  console.log(`The clients' ${database.clients.acknowledged.length} acknowledged writes were checked.`);
  return exitCode();
});
