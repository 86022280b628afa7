/** End-to-end tests of fencing through IPMI, with the simulated BMCs and the stock fence_ipmilan and external/ipmi. */
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { installPowerSwitch, type PowerSwitch } from '../../../src/demo/lab/power-switch.ts';
import { seedConfiguration } from '../../../src/demo/lab/seed.ts';
import { type LabTest, type LabTestContext, labTest } from '../lab/runner.ts';
import { ms, openScene, type Scene } from '../lab/scene.ts';
import { type Bmc, bmcAddresses, boardPassword, boardUser, clientWithBoards, startBmcs } from './bmcs.ts';

type IpmiScene = Scene & { readonly power: PowerSwitch; readonly boards: Readonly<Record<string, Bmc>> };

/** Each node with the peer whose BMC it uses. */
const others = [
  ['node1', 'node2'],
  ['node2', 'node1'],
] as const;

const agentLines = (password: string): string[] =>
  others.map(
    ([user, target]) =>
      `stonith_host ${user} fence_ipmilan ip=${bmcAddresses[target]} username=${boardUser} password=${password} lanplus=1 cipher=3 power_timeout=4 login_timeout=2`,
  );

const scriptLines = others.map(
  ([user, target]) =>
    `stonith_host ${user} external/ipmi ${target} ${bmcAddresses[target]} ${boardUser} ${boardPassword} lan`,
);

const pairbeatConf = 'fence_timeout 12\nfence_delay 1\n';
const timers = { keepaliveMs: 200, deadtimeMs: 1000 };
const seedOf = (extra: readonly string[]) => ({ ...timers, links: ['bcast eth0', 'bcast eth1'], extra, pairbeatConf });

async function openIpmi(context: LabTestContext, extra: readonly string[], ready = 'PROTECTED'): Promise<IpmiScene> {
  const lab = { client: clientWithBoards };
  const scene = await openScene(context, { ...seedOf(extra), lab, start: false });
  for (const host of scene.lab.hosts) host.writeFile('ha.cf', seedConfiguration(seedOf(extra)).haCf, 0o600);
  const power = installPowerSwitch(scene.lab);
  const bmcs = await startBmcs(scene.lab, power);
  await scene.pair.startBoth();
  await scene.probe.steady({ owner: 'node1' });
  await eventually(
    `both nodes have asked their device and say ${ready}`,
    () => Promise.all(scene.lab.hosts.map((host) => scene.pair.status(host))),
    (reports) =>
      reports.every(
        (report) =>
          report?.protection.state === ready && report.fencing?.devices.every(({ state }) => state !== 'unknown'),
      ),
  );
  return { ...scene, power, boards: bmcs };
}

/** Freezes node1, so that it neither answers nor is off and only its BMC can end it. */
function freeze({ node1 }: IpmiScene): number {
  const atUs = node1.isolate(false);
  node1.pause();
  return atUs;
}

async function expectTakeover(context: LabTestContext, scene: IpmiScene, sinceUs: number): Promise<void> {
  const { probe, power, node1, node2, pair } = scene;
  await probe.steady({ owner: 'node2', timeoutMs: 40_000 });
  const outage = await probe.outage(sinceUs);
  const cut = power.requests.find(({ doneUs, action }) => doneUs !== undefined && action !== 'on')!;
  expectTrue(outage.toUs > cut.doneUs!, 'nobody answered before node1 was dark', outage, power.requests);
  expectTrue(!node1.running, 'node1 is dark');
  await eventually('the web server follows', () => pair.httpdRuns(node2), Boolean);
  const report = await pair.status(node2);
  expectEqual(report?.lastFailover?.protection, 'PROTECTED', 'the takeover is recorded as');
  const fenced = report!.lastFailover!.phases.map(({ name, startMs, endMs }) => `${name} ${ms(endMs - startMs)}`);
  context.note(`outage ${ms(outage.ms)}: ${fenced.join(', ')}`);
}

async function expectNothing(scene: IpmiScene, alarm: string, what: string): Promise<void> {
  const { pair, node2 } = scene;
  await eventually(
    `${what}: the alarm ${alarm} is raised`,
    () => pair.status(node2),
    (report) => report?.alarms.some(({ code }) => code === alarm) === true,
    40_000,
  );
  expectTrue(!pair.httpdRuns(node2), `${what}: nothing is started`);
}

export const ipmiTests: readonly LabTest[] = [
  labTest('ipmi: fence_ipmilan powers a frozen node off, and its groups move', async (context) => {
    const scene = await openIpmi(context, agentLines(boardPassword));
    await expectTakeover(context, scene, freeze(scene));
    await eventually(
      'node1 is given its power back',
      () => scene.power.requests.some(({ action, target }) => action === 'on' && target === 'node1'),
      Boolean,
    );
  }),

  labTest('ipmi: external/ipmi of cluster-glue does the same', async (context) => {
    const scene = await openIpmi(context, scriptLines);
    await expectTakeover(context, scene, freeze(scene));
  }),

  labTest(
    'ipmi: a wrong password prevents the takeover, and a reload with the right one allows it',
    async (context) => {
      const scene = await openIpmi(context, agentLines('wrong'), 'CANNOT FAIL OVER');
      const { lab, pair, node2 } = scene;
      freeze(scene);
      await expectNothing(scene, 'fencing-no-device', 'wrong password');
      node2.writeFile('ha.cf', seedConfiguration(seedOf(agentLines(boardPassword))).haCf, 0o600);
      const mendedUs = lab.nowUs();
      expectEqual((await pair.run(node2, 'heartbeat', '-r')).code, 0, 'exit code of the reload');
      await expectTakeover(context, scene, mendedUs);
      const found = await node2.exec([
        'grep',
        '-rlE',
        `wrong|${boardPassword}`,
        '/var/lib/heartbeat',
        '/run/heartbeat',
      ]);
      expectEqual(found.stdout, '', 'files of node2 with a password in them');
      const logged = await node2.exec(['grep', '-c', boardPassword, '/var/log/ha-log']);
      expectEqual(logged.stdout.trim(), '0', 'lines of the log with the password');
    },
    90_000,
  ),

  labTest(
    'ipmi: a BMC that reports success without switching confirms nothing',
    async (context) => {
      const scene = await openIpmi(context, agentLines(boardPassword));
      scene.power.behave('half', scene.lab.client);
      freeze(scene);
      await expectNothing(scene, 'fencing-failed', 'power that stays on');
      expectTrue(scene.node1.running, 'node1 has power still');
      scene.power.behave('works', scene.lab.client);
      await expectTakeover(context, scene, scene.lab.nowUs());
    },
    90_000,
  ),

  labTest(
    'ipmi: a BMC that does not answer prevents the takeover until it answers again',
    async (context) => {
      const scene = await openIpmi(context, agentLines(boardPassword));
      const { client } = scene.lab;
      client.pause(scene.boards['node1']!.process.pid);
      freeze(scene);
      await expectNothing(scene, 'fencing-failed', 'silent board');
      client.resume(scene.boards['node1']!.process.pid);
      await expectTakeover(context, scene, scene.lab.nowUs());
    },
    90_000,
  ),

  labTest('ipmi: only the links are cut and both BMCs work: node1 survives', async (context) => {
    const scene = await openIpmi(context, agentLines(boardPassword));
    const { node1, node2, lab, probe, power } = scene;
    const atUs = lab.nowUs();
    // The BMCs are on eth0's network, so drop only the packets between the nodes.
    for (const host of lab.hosts) expectEqual((await host.exec(['nft', dropHeartbeats])).code, 0, 'exit code of nft');
    await eventually(
      'one node is dark',
      () => [node1.running, node2.running],
      ([one, two]) => one !== two,
    );
    await sleep(3000);
    expectTrue(node1.running && !node2.running, 'node1 lives, node2 is dark', power.requests);
    expectEqual(
      (await probe.owners(atUs)).map(({ owner }) => owner),
      ['node1'],
      'owners of the address',
    );
  }),
];

const dropHeartbeats = 'table inet cut {\nchain c {\ntype filter hook input priority 0\nudp dport 694 drop\n}\n}';
