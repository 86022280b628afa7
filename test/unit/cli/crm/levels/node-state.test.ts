/** Standby on a running cluster, where it is either a permanent or a transient node attribute. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestCluster } from '../../../admin/front-ends.ts';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster.close());

it.each(['crm node online %s', 'crm_standby -N %s -v off'])(
  '"%s" also ends the transient standby that hb_standby sets',
  async (line) => {
    await cluster.run('crm node status-attr beta set standby on');
    await cluster.start();
    await cluster.run(line.replace('%s', 'alpha'));
    expect(cluster.daemonRequests).toEqual([]);
    await cluster.run(line.replace('%s', 'beta'));
    expect(cluster.daemonRequests).toEqual([{ verb: 'attribute', args: { node: 'beta', name: 'standby' } }]);
  },
);

it('"standby NODE reboot" lasts until the restart, and does not change the configuration', async () => {
  await cluster.start();
  expect((await cluster.run('crm node standby beta reboot')).out).toContain('until it restarts');
  expect(cluster.daemonRequests).toEqual([{ verb: 'attribute', args: { node: 'beta', name: 'standby', value: 'on' } }]);
  expect(cluster.changesSince()).toEqual([]);
});

it('warns when the last online node goes to standby', async () => {
  await cluster.start();
  expect((await cluster.run('crm node standby beta')).out).not.toContain('Nothing runs anywhere');
  expect((await cluster.run('crm -n node standby alpha')).out).toContain('Nothing would run anywhere: beta is');
  expect((await cluster.run('crm node standby alpha')).out).toContain(
    'Nothing runs anywhere now: beta is online, standby.',
  );
});

it.each(['node standby alpha', 'node standby alpha reboot', '-n node standby alpha', 'node standby --all'])(
  '"crm %s" names the resources that stay on the node, and those that go down',
  async (line) => {
    await cluster.start();
    expect((await cluster.run('crm -n node standby alpha')).out).not.toContain('stay on');
    const { out, code } = await cluster.run(`crm resource unmanage vip; crm ${line}`);
    expect(out).toContain('stay on alpha: vip.\nThese stop, and start on no other node: web.\n');
    expect(out).not.toContain('Nothing runs');
    expect(code).toBe(0);
  },
);

it('shows standby in the configuration as crmsh does', async () => {
  expect((await cluster.run('crm node standby beta; crm configure show type:node')).out).toMatch(
    /beta \\\n\tattributes standby=on\n/,
  );
});
