/** Browser tests of the sign-in, of each action with its preview and its effect, and of the configuration's history. */
import { rmSync } from 'node:fs';
import type { Locator } from 'playwright-core';
import { eventually, expectEqual } from '../../../src/demo/lab/expect.ts';
import { type Cluster, crm, haresourcesLine, runningOn, runsOn } from './cluster.ts';
import { nodeCard, seesHealthy } from './states.ts';
import type { Visit } from './visit.ts';
import { account, addAccount, startWebServer, type WebServer } from './web-server.ts';
import type { Story, StoryContext } from './web-test.ts';

async function openWithActions({ node1 }: Cluster, { open }: StoryContext): Promise<[Visit, WebServer]> {
  await addAccount(node1);
  const server = await startWebServer(node1, '--actions');
  const visit = await open(server.url);
  await seesHealthy(visit);
  return [visit, server];
}

async function seesPreview(visit: Visit, command: string | RegExp): Promise<void> {
  await visit.sees('dialog', 'Nothing has been changed yet');
  await visit.sees('dialog .command', command);
  await visit.sees('dialog pre', /\w/);
}

async function confirm(visit: Visit): Promise<void> {
  await visit.button('Run this command', 'dialog').click();
  await visit.sees('dialog .state', 'Done');
  await visit.button('Close', 'dialog').click();
}

async function act(visit: Visit, button: Locator, command: string | RegExp): Promise<void> {
  await button.click();
  await seesPreview(visit, command);
  await confirm(visit);
}

async function seesShopOn(visit: Visit, cluster: Cluster, node: string): Promise<void> {
  await runsOn(cluster, node);
  await visit.seesResource('shop', node, 'running');
}

/** Presses Tab until the element has the focus, and then Enter. */
async function pressByKeyboard({ page }: Visit, target: Locator): Promise<void> {
  await target.waitFor();
  const advance = async (): Promise<boolean> => {
    if ((await target.and(page.locator(':focus')).count()) > 0) return true;
    await page.keyboard.press('Tab');
    return false;
  };
  await eventually(`Tab reaches ${target}`, advance, Boolean);
  await page.keyboard.press('Enter');
}

/** On a stalled machine the page greys out and disables its buttons for a moment, so the press may need repeating. */
async function openByKeyboard(visit: Visit, button: Locator): Promise<void> {
  const press = async (): Promise<boolean> => {
    await pressByKeyboard(visit, button);
    return (await visit.page.locator('dialog').count()) > 0;
  };
  await eventually('the dialog opens', press, Boolean);
}

/** The one story that `.ci/run` includes. */
export const keyboardStory: Story = {
  name: 'a visitor signs in and puts a node in standby by keyboard alone',
  async run(context) {
    const cluster = await context.start();
    const [visit, server] = await openWithActions(cluster, context);
    const { keyboard } = visit.page;
    await openByKeyboard(visit, visit.button('Sign in', 'header'));
    await visit.sees('dialog input:focus');
    await keyboard.type(account.user);
    await keyboard.press('Tab');
    await keyboard.type(account.password);
    await keyboard.press('Enter');
    await visit.sees('header button', 'Sign out');

    const standby = visit.button('Standby…', nodeCard('node1'));
    await openByKeyboard(visit, standby);
    await seesPreview(visit, 'crm node standby node1');
    await keyboard.press('Escape');
    await visit.page.locator('dialog').waitFor({ state: 'detached' });
    await context.examine(visit, 'signed-in');
    expectEqual(runningOn(cluster.lab), 'node1', 'the node of shop after a cancelled preview');

    await openByKeyboard(visit, standby);
    await pressByKeyboard(visit, visit.button('Run this command', 'dialog'));
    await visit.sees('dialog .state', 'Done');
    await pressByKeyboard(visit, visit.button('Close', 'dialog'));
    await seesShopOn(visit, cluster, 'node2');
    await eventually('the server logs the action with its user', server.output, (log) =>
      log.split('\n').some((line) => line.includes(account.user) && line.includes('standby')),
    );
  },
};

const signIn: Story = {
  name: 'details and actions need the right password, and end with the sign-out',
  async run(context) {
    const [visit] = await openWithActions(await context.start(), context);
    const seesNoRights = async (): Promise<void> => {
      await visit.sees('#what-if .refusal', /sign/i);
      expectEqual(await visit.button(/…$/).count(), 0, 'buttons for actions');
    };
    await seesNoRights();
    await context.examine(visit, 'signed-out');
    visit.allowErrors(/status of 40[13]/);
    await visit.button('Sign in', 'header').click();
    await visit.submitSignIn({ ...account, password: 'a mistyped password' });
    await visit.sees('dialog [role=alert]', /password/i);
    await context.examine(visit, 'sign-in-refused');
    await visit.submitSignIn(account);
    await visit.sees('#what-if button', 'node1 fails');
    await visit.page.reload();
    await visit.sees('header', account.user);
    expectEqual(await visit.page.evaluate('document.cookie'), '', 'the cookies that a script can read');
    await visit.button('Sign out').click();
    await seesNoRights();
  },
};

const placement: Story = {
  name: 'standby, online, undo and move show their preview, and move the service',
  async run(context) {
    const cluster = await context.start();
    const [visit] = await openWithActions(cluster, context);
    await visit.signIn(account);
    await visit.button('Standby…', nodeCard('node1')).click();
    await visit.button('Cancel', 'dialog').click();
    await (await visit.sees(`${nodeCard('node1')} button:focus`, 'Standby')).click();
    await seesPreview(visit, 'crm node standby node1');
    await visit.sees('dialog pre', 'node2');
    await context.examine(visit, 'preview');
    await visit.button('Run this command', 'dialog').click();
    await visit.sees('dialog .state', 'Done');
    await context.examine(visit, 'action-done');
    await visit.button('Close', 'dialog').click();
    await seesShopOn(visit, cluster, 'node2');
    if (context.mode === 'crm') await visit.sees(`${nodeCard('node1')} .state`, 'standby');
    await context.examine(visit, 'standby');

    await act(visit, visit.button('Online…', nodeCard('node1')), 'crm node online node1');
    await seesShopOn(visit, cluster, 'node1');
    // The first undo brings the standby back, and the second one ends it. Haresources mode has no undo.
    for (const node of context.mode === 'crm' ? ['node2', 'node1'] : []) {
      await act(visit, visit.button('Undo…', '#versions'), 'crm undo');
      await seesShopOn(visit, cluster, node);
    }
    await visit.openWhy('shop');
    await act(visit, visit.button('Move to node2…', 'tr.why'), /crm resource move \S+ node2/);
    await seesShopOn(visit, cluster, 'node2');
    if (context.mode !== 'crm') return;
    // The service prefers node1, so the move has kept its constraint.
    const hasConstraint = async (): Promise<boolean> => /\bcli-/.test(await crm(cluster, 'configure', 'show'));
    expectEqual(await hasConstraint(), true, 'a constraint after the move');
    await act(visit, visit.button('Undo…', '#versions'), 'crm undo');
    await seesShopOn(visit, cluster, 'node1');
    expectEqual(await hasConstraint(), false, 'a constraint after the undo');
  },
};

const upkeep: Story = {
  name: 'maintenance and cleanup take effect, and a change of the configuration shows as a difference',
  async run(context) {
    const { mode, examine } = context;
    const cluster = await context.start(mode === 'crm' ? {} : { pairbeatConf: 'monitor_interval 1\n' });
    const { pair, node1, node2 } = cluster;
    const [visit] = await openWithActions(cluster, context);
    await visit.signIn(account);
    await visit.openWhy('shop');
    await act(visit, visit.button('Maintenance…', 'tr.why'), /crm (maintenance on|resource unmanage) /);
    await visit.sees('#resources tr.open', 'unmanaged');
    await examine(visit, 'maintenance');
    await act(visit, visit.button('End maintenance…', 'tr.why'), /crm (maintenance off|resource manage) /);
    await visit.page.locator('#resources .tag').first().waitFor({ state: 'detached' });
    if (mode === 'crm') {
      await act(visit, visit.button('Maintenance…', '#resources .panel-head'), 'crm node maintenance --all');
      await visit.sees('#verdict', /maintenance/);
      await examine(visit, 'cluster-maintenance');
      await act(visit, visit.button('End maintenance…', '#resources .panel-head'), 'crm node ready --all');
    }
    await seesHealthy(visit);

    rmSync(node1.path('/run/shop.running'));
    await visit.seesResource('shop', 'node1', 'failure');
    await seesShopOn(visit, cluster, 'node1');
    await examine(visit, 'failure');
    await act(visit, visit.button('Clean up…', 'tr.why'), 'crm resource cleanup');
    await visit.page.locator('#resources .failures').first().waitFor({ state: 'detached' });

    const versions = visit.page.locator('#versions li');
    const before = await versions.count();
    if (mode === 'crm') await crm(cluster, 'configure', 'primitive', 'spare', 'IPaddr2', 'params', 'ip=192.168.1.101');
    else {
      for (const host of [node1, node2]) host.writeFile('haresources', `${haresourcesLine}node2 192.168.1.101\n`);
      for (const host of [node1, node2]) await pair.run(host, 'heartbeat', '-r');
    }
    await visit.sees('#topology', '192.168.1.101');
    await versions.nth(before).waitFor();
    await versions.first().getByRole('button').click();
    await visit.sees('#versions .difference .added', '192.168.1.101');
    await examine(visit, 'difference');
  },
};

export const actionStories: readonly Story[] = [keyboardStory, signIn, placement, upkeep];
