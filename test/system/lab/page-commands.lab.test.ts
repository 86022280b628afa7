/**
 * Lab tests of the commands behind the web page, on a real pair in both modes. They run as a member of `haclient` where
 * the machine has that group, and as root where secrets are at stake.
 */
import type { Result } from '../../../src/core/base/result.ts';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { program } from '../../../src/demo/lab/pair.ts';
import { seedAddress } from '../../../src/demo/lab/seed.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import type { Action } from '../../../src/protocol/web-api.ts';
import { createPageCommands, type PageCommands } from '../../../src/serve/web/commands/index.ts';
import { cib, homeOf, writeCib } from './crm.lab.test.ts';
import { type LabTest, type LabTestContext, labTest } from './runner.ts';
import { openScene, type Scene } from './scene.ts';

export const pageCommandTests: readonly LabTest[] = [
  labTest('page commands: in crm mode, each user previews, runs and undoes their own actions', async (context) => {
    const scene = await openScene(context, {
      start: false,
      extra: ['crm respawn'],
      authkeys: 'auth 1\n1 sha256 0123456789abcdef0123456789abcdef-lab\n',
    });
    const stickiness = '<nvpair id="o2" name="resource-stickiness" value="100"/>';
    for (const host of [scene.node1, scene.node2]) writeCib(host, cib(stickiness));
    await scene.pair.startBoth();
    const { home, other } = await homeOf(scene);
    const page = await openPage(context, scene, home);
    const { commands, status } = page;
    const standby: Action = { kind: 'standby', node: home.name, isOn: true };
    expectText(await page.act(standby), `www moves from ${home.name} to ${other.name}`);
    await page.servesOn(other);
    expectText(await commands.explain(await status(), 'www'), 'standby');
    expectText(await commands.preview(await status(), { kind: 'undo' }, 'bob'), 'page-command-refused');
    await page.act({ kind: 'undo' });
    expectText(await page.act({ kind: 'move', resource: 'vip', node: home.name }), 'No constraint was left behind');
    await page.servesOn(home);
    for (const isOn of [true, false]) {
      await page.act({ kind: 'maintenance', isOn });
      await eventually('the maintenance changes', status, ({ cluster }) =>
        cluster!.resources.every(({ managed }) => managed !== isOn),
      );
    }

    const attribute = ['node', 'attribute', home.name, 'set', 'db_password', secret];
    expectEqual((await scene.pair.run(home, 'crm', ...attribute)).code, 0, 'exit code of crm node attribute');
    const asRoot = commandsOn(home, []);
    const { versions } = valueIn(await commands.versions(await status()));
    expectText(versions, 'crm node standby for web user anna');
    expectText(await asRoot.difference(await status(), versions[0]!.version), '"+ ', 'db_password', '******');
  }),

  labTest('page commands: in haresources mode, they explain, move and list the reloads', async (context) => {
    const scene = await openScene(context);
    const { pair, node1, node2 } = scene;
    const page = await openPage(context, scene, node1);
    const { commands, status } = page;
    const resource = (await status()).groups[0]!.key;
    expectText(await commands.whatIf(await status(), 'node-down', 'node1'), `${resource} moves from node1 to node2`);
    await page.act({ kind: 'move', resource, node: 'node2' });
    await page.servesOn(node2);
    expectText(await commands.explain(await status(), resource), 'runs on node2, although');
    await page.act({ kind: 'standby', node: 'node1', isOn: false });
    await page.servesOn(node1);

    node1.writeFile('haresources', `node1 IPaddr::${seedAddress}/24/eth0 httpd\nnode1 httpd::password=${secret}\n`);
    expectEqual((await pair.run(node1, 'pairbeat', 'reload')).code, 0, 'exit code of the reload');
    const listed = async () => valueIn(await commands.versions(await status())).versions;
    const [reload] = await eventually('the history has the reload', listed, (versions) => versions.length > 0);
    expectText(await commandsOn(node1, []).difference(await status(), reload!.version), '"+ ', 'httpd::');
  }),
];

const secret = 'Zq7-planted-secret';

/** Checks that an answer contains each text, and not the secret. */
function expectText(answer: unknown, ...texts: readonly string[]): void {
  const json = JSON.stringify(answer);
  for (const text of texts) expectTrue(json.includes(text), `the answer contains ${text}`, json);
  expectTrue(!json.includes(secret), 'the answer has no secret', json);
}

function valueIn<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

function commandsOn(host: Host, asUser: readonly string[]): PageCommands {
  const inside = ['nsenter', '--target', String(host.pid), '--net', '--mount', '--pid', '--uts', '--'];
  return createPageCommands({
    runDir: '/run/heartbeat',
    environment: { PATH: process.env['PATH'], STATE_DIRECTORY: '/run/page' },
    programOf: (name) => [...inside, ...asUser, ...program(name)],
    limits: { questionMs: 180_000 },
  });
}

async function openPage(context: LabTestContext, { pair, probe }: Scene, host: Host) {
  const asOperator = ['setpriv', '--reuid=65534', '--regid=haclient', '--clear-groups', '--'];
  // There is no operator in a user namespace, without the group, or if only root can read the build.
  const hasOperator = (await host.exec([...asOperator, ...program('crm', '--version')])).code === 0;
  context.note(hasOperator ? 'as a member of haclient' : 'as root');
  await host.exec(['mkdir', '-m', '777', '/run/page']);
  const commands = commandsOn(host, hasOperator ? asOperator : []);
  const status = async (): Promise<StatusReport> => (await eventually('a status', () => pair.status(host), Boolean))!;
  const servesOn = async (owner: Host): Promise<void> => {
    await eventually(`the service runs on ${owner.name}`, () => pair.httpdRuns(owner), Boolean);
    await probe.steady({ owner: owner.name });
    await pair.settled();
  };
  /** Runs an action after its preview, and returns the lines of both. */
  const act = async (action: Action): Promise<readonly string[]> => {
    const { digest, lines } = valueIn(await commands.preview(await status(), action, 'anna'));
    return [...lines, ...valueIn(await commands.run(await status(), { action, digest }, 'anna')).lines];
  };
  await pair.settled();
  return { commands, status, servesOn, act };
}
