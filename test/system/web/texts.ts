/**
 * A browser test of the texts that users and agents supply. Markup in a name, a description and an agent's output must
 * stay text. Secrets are planted in the configuration and printed by an agent, and visit.ts searches every response.
 */
import { expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import { planted } from '../lab/secret-scan.ts';
import { crm, haresourcesLine } from './cluster.ts';
import { account, addAccount, startWebServer, urlOf } from './web-server.ts';
import type { Story } from './web-test.ts';

/** The page itself has no such element. The markup has no spaces, so that it can be an argument in haresources. */
const markup = (place: string): string => `<marquee>${place}</marquee>`;

const ocfAgent = `#!/bin/sh
case "$1" in
  meta-data) echo '<resource-agent name="Talker"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
  start) echo "ocf-exit-reason:${markup('output')} refused $OCF_RESKEY_password" >&2; exit 1 ;;
  monitor) exit 7 ;;
esac
`;
const script = `#!/bin/sh
case "$3" in
  start) echo "ERROR: ${markup('output')} refused \${2#*=}" >&2; exit 1 ;;
  status) echo stopped; exit 3 ;;
esac
`;

const resources = {
  haresources: `node1 db::${markup('name')}::password=${planted('argument')}\n`,
  crm: `<primitive id="db" class="ocf" provider="heartbeat" type="Talker"><instance_attributes id="db-a">
    <nvpair id="db-password" name="password" value="${planted('parameter')}"/>
    <nvpair id="db-url" name="url" value="postgres://app:${planted('url')}@db/x"/></instance_attributes></primitive>`,
};

export const textStory: Story = {
  name: 'markup in names, descriptions and output stays text, and no secret reaches the page',
  async run({ mode, start, open, examine }) {
    const cluster = await start({
      resources: resources[mode],
      prepare(host) {
        host.writeOcfAgent('Talker', ocfAgent);
        host.writeFile('resource.d/db', script, 0o755);
      },
    });
    const { pair, node1, node2 } = cluster;
    await addAccount(node1);
    await startWebServer(node2);
    const visit = await open((await startWebServer(node1, '--actions', '--peer', urlOf(node2))).url);
    const { page } = visit;
    await visit.signIn(account);
    await page.getByLabel('Kind of events').selectOption('All events');
    await visit.sees('main', markup('output'));

    const versions = page.locator('#versions li');
    await visit.answered();
    const before = await versions.count();
    if (mode === 'crm') {
      const definition = ['ocf:heartbeat:Talker', `description="${markup('description')}"`];
      const rest = ['params', `password=${planted('later')}`, 'meta', 'target-role=Stopped'];
      await crm(cluster, '--force', 'configure', 'primitive', 'later', ...definition, ...rest);
    } else {
      await visit.sees('#resources', markup('name'));
      const later = `node2 db::${markup('description')}::password=${planted('later')}\n`;
      for (const host of [node1, node2]) host.writeFile('haresources', haresourcesLine + resources[mode] + later);
      for (const host of [node1, node2]) await pair.run(host, 'heartbeat', '-r');
    }
    await versions.nth(before).waitFor();
    await versions.first().getByRole('button').click();
    await visit.sees('#versions .difference', markup('description'));

    await visit.button('node1 fails', '#what-if').click();
    await visit.sees('#what-if pre');
    await visit.openWhy(/^db/);
    await examine(visit, 'markup');
    await visit.button('Clean up…', 'tr.why').click();
    await visit.sees('dialog .command', 'crm resource cleanup');
    expectEqual(await page.locator('marquee').count(), 0, 'elements made from markup');
    await visit.button('Cancel', 'dialog').click();
    // The first version holds the whole configuration.
    await versions.last().getByRole('button').click();
    await visit.answered();
    expectTrue(visit.events > 0, 'the event stream was searched for secrets');
  },
};
