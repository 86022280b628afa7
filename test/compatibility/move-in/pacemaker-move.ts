/**
 * Plays a story on a real Pacemaker pair (pacemaker-pair.ts), while one client asks the web server and another writes to
 * the database. No process of a resource may change, no request may fail, and no node may be fenced.
 */
import { get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { exitCode, reportCheck } from '../../support/results.ts';
import { within } from '../../system/hosts/commands.ts';
import { enterHosts } from '../../system/hosts/enter.ts';
import type { Site } from '../../system/hosts/site.ts';
import {
  databaseAddress,
  type PairOptions,
  packages,
  postgresBin,
  startPacemakerPair,
  webAddress,
} from './pacemaker-pair.ts';

export interface Move {
  readonly site: Site;
  /** Runs `pairbeat` on node1, where it must succeed, and returns its output. */
  pairbeat(...words: string[]): Promise<string>;
  /** Begins a switch to Pairbeat, and kills it when it reaches the step. */
  killSwitchAt(step: string): Promise<void>;
  /** Checks that this service manages the untouched resources, and that the `idle` one is off. */
  checkManager(service: string, commands: string, idle: string): Promise<void>;
}

export const ours = '/usr/lib/pairbeat/bin';
/** Every monitor runs once in this time. Monitors call the commands of the manager, as PAF does to set its scores. */
export const monitorRoundMs = 17_000;

const psql = [`${postgresBin}/psql`, '-h', databaseAddress, '-U', 'postgres', '-qAt', '-v', 'ON_ERROR_STOP=1'];

function askWeb(): Promise<string | undefined> {
  return new Promise((resolve) => {
    const request = get({ host: webAddress, agent: false, timeout: 20_000 }, (response) => {
      response
        .setEncoding('utf8')
        .on('data', resolve)
        .on('error', () => resolve(undefined));
    });
    request.on('timeout', () => request.destroy()).on('error', () => resolve(undefined));
  });
}

/** Repeats a request until the returned function is called, which gives the answers. A failed request has none. */
function repeat(request: () => Promise<string | undefined>, pauseMs: number): () => Promise<(string | undefined)[]> {
  const answers: (string | undefined)[] = [];
  let isOver = false;
  const done = (async () => {
    for (; !isOver; await sleep(pauseMs)) answers.push(await request());
    return answers;
  })();
  return () => {
    isOver = true;
    return done;
  };
}

/** Changes if a node reboots, or a resource is restarted or changes its role. */
async function fingerprint(site: Site): Promise<string> {
  const parts = await site.both(async (host) => {
    const files = ['/run/Stateful-state.state', '/var/lib/postgresql/paf/standby.signal'];
    return [
      await host.must(['cat', '/proc/sys/kernel/random/boot_id']),
      await host.must(['head', '-n', '3', '/var/lib/postgresql/paf/postmaster.pid']),
      await host.must(['systemctl', 'show', '--property=InvocationID', 'web']),
      (await host.run(['stat', '-c', '%n %y', ...files])).stdout,
      [webAddress, databaseAddress].filter((address) => host.hasAddress(address)),
    ];
  });
  return JSON.stringify(parts);
}

async function playUnderLoad(site: Site, story: (move: Move) => Promise<void>, options: PairOptions): Promise<void> {
  const [node1, node2] = site.hosts;
  await startPacemakerPair(site, options);
  await site.installBesidePacemaker();
  const isReady = async (): Promise<boolean> =>
    (await node1.run(['crm_attribute', '-N', 'node2', '-n', 'master-db', '-Gq'])).stdout.trim() === '1000' &&
    (await askWeb()) !== undefined;
  if (!(await within(180_000, isReady, 2000)))
    throw new Error(`The pair did not come up:\n${await node1.must(['crm_mon', '-1rA'])}`);
  await node2.must([...psql, '-c', 'create table writes (n serial)']);
  await node1.must(['attrd_updater', '-n', 'rack', '-U', 'left side']);
  await node1.must(['crm_resource', '--wait']);

  const before = await fingerprint(site);
  const endWeb = repeat(askWeb, 100);
  const endWrites = repeat(async () => {
    const { code, stdout } = await node2.run([...psql, '-c', 'insert into writes default values returning n']);
    return code === 0 ? stdout : undefined;
  }, 500);
  const pairbeat = async (...words: string[]): Promise<string> => {
    const { code, stdout, stderr } = await node1.run(['pairbeat', ...words], { timeoutMs: 600_000 });
    console.log(`# pairbeat ${words.join(' ')}\n${stdout}${stderr}`);
    if (code !== 0) throw new Error('The command failed.');
    return stdout;
  };
  const killSwitchAt = async (step: string): Promise<void> => {
    const unit = `switch-until-${step}`;
    await node1.must([
      'systemd-run',
      '--unit',
      unit,
      '--setenv=HOME=/root',
      'pairbeat',
      'import',
      'pacemaker',
      '--switch',
    ]);
    const hasBegun = (): boolean => node1.read('/var/lib/heartbeat/switch.json').includes(`"step":"${step}"`);
    await within(300_000, () => hasBegun() || node1.processesOf(`${unit}.service`).length === 0);
    if (!hasBegun()) throw new Error(await node1.must(['journalctl', '-o', 'cat', '-u', unit]));
    await node1.run(['systemctl', 'kill', '--signal=KILL', unit]);
  };
  const checkManager = async (service: string, commands: string, idle: string): Promise<void> => {
    const states = await site.both(async (host) =>
      [
        (await host.run(['systemctl', 'is-active', service, idle])).stdout,
        (await host.run(['systemctl', 'is-enabled', service, idle])).stdout,
      ].join(''),
    );
    reportCheck(
      `only ${service} runs, and starts at boot`,
      states.every((state) => /^active\ninactive\nenabled\n(disabled|static)\n$/.test(state)),
      `${service} and ${idle}: ${states.map((state) => state.trim().replaceAll('\n', ', ')).join('; ')}`,
    );
    const cib = await node2.must([`${commands}/cibadmin`, '--query']);
    reportCheck('the maintenance has ended', /name="maintenance-mode" value="false"/.test(cib));
    reportCheck(
      'the node IDs are the same',
      /<node id="8" uname="node1"/.test(cib) && /<node id="7" uname="node2"/.test(cib),
    );
    const attributes = [
      '"master-db" value="1001"',
      '"master-db" value="1000"',
      '"master-state" value="10"',
      '"rack" value="left side"',
    ];
    reportCheck(
      'the promotion scores and attributes are the same',
      attributes.every((attribute) => cib.includes(attribute)),
    );
    reportCheck('no resource was restarted, and no node fenced', (await fingerprint(site)) === before);
  };

  await story({ site, pairbeat, killSwitchAt, checkManager });

  const [answers, writes] = await Promise.all([endWeb(), endWrites()]);
  reportCheck(
    `one process answered all ${answers.length} web requests`,
    answers[0] !== undefined && new Set(answers).size === 1,
  );
  const rows = Number(await node2.must([...psql, '-c', 'select count(*) from writes']));
  reportCheck(
    `all ${writes.length} writes succeeded, and are stored`,
    !writes.includes(undefined) && rows === writes.length,
  );
}

export function playOnPacemakerPair(
  moduleUrl: string,
  story: (move: Move) => Promise<void>,
  options: PairOptions = {},
): Promise<never> {
  return enterHosts(moduleUrl, { packageFile: process.argv[2], packages }, async (site) => {
    await playUnderLoad(site, story, options).catch((error: Error) =>
      reportCheck('the move runs to its end', false, error.message),
    );
    if (exitCode() !== 0) site.keepLogs('/var/tmp/pairbeat-move-in', ['/var/log/pacemaker', '/etc/corosync']);
    return exitCode();
  });
}
