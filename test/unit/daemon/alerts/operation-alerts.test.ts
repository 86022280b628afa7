/** Tests what an alert agent is told of the operations of a whole pair, in both modes. */
import '../../../compatibility/differential/virtual/mocks.ts';
import { describe, expect, it } from 'vitest';
import { agentVariables } from '../../../../src/daemon/alerts/alert-environment.ts';
import { OperationAlerts } from '../../../../src/daemon/alerts/operation-alerts.ts';
import type { NodeName } from '../../../compatibility/differential/story.ts';
import { ask } from '../../../compatibility/differential/virtual/boundaries.ts';
import { modes, primitive, type Site, withSite } from '../../../simulation/outputs/site.ts';

/** Returns the new resource alerts of a node, each as "RSC TASK INTERVAL RC TARGET_RC STATUS DESC". */
function operations({ pair }: Site, node: NodeName, resource: string): string[] {
  const names = ['rsc', 'task', 'interval', 'rc', 'target_rc', 'status', 'desc'];
  const agent = { kind: 'agent', file: '', parameters: {} } as const;
  return pair.services
    .get(node)!
    .alerts.splice(0)
    .filter((alert) => alert.kind === 'resource' && alert.resource.includes(resource))
    .map((alert) => agentVariables({ alert, sequence: 1, wallMs: 0, nodes: [] }, agent))
    .map((variables) => names.map((name) => variables[`CRM_alert_${name}`]).join(' '));
}

describe.each(modes)('in %s mode', (mode) => {
  const web = mode === 'crm' ? 'web' : 'OCF::Recorder::web';
  const firstMonitor = mode === 'crm' ? ['web monitor 2000 0 0 0 ok'] : [];

  it('a failure and the recovery are reported once, and routine monitors are not', () =>
    withSite(mode, {}, async (site) => {
      await site.settle();
      expect(operations(site, 'node1', 'web')).toEqual([`${web} start 0 0 0 0 ok`, ...firstMonitor]);
      site.pair.machines.node1.running.delete('web');
      await site.settle();
      expect(operations(site, 'node1', 'web')).toEqual([
        `${web} monitor 2000 7 0 0 not running`,
        `${web} stop 0 0 0 0 ok`,
        `${web} start 0 0 0 0 ok`,
        ...firstMonitor,
      ]);
    }));

  it('a handover and a commit cause no alert about the verdict', () =>
    withSite(mode, {}, async (site) => {
      if (mode === 'crm') {
        await site.crm('configure location away service 500: node2');
        await site.crm(`configure ${primitive('more')}`);
      } else await site.pair.finish(ask(site.pair.machines.node1.runDir, 'standby', { scope: 'all' }));
      await site.settle();
      await site.settle();
      expect(site.nodesRunning('web')).toEqual(['node2']);
      const alerts = [...site.pair.services.values()].flatMap((service) => service.alerts);
      expect(alerts.filter(({ kind }) => kind === 'verdict')).toEqual([]);
    }));
});

it('reports promotions, demotions and the monitor of the promoted role', () => {
  const more = [`${primitive('db')} op monitor interval=1s role=Promoted`, 'clone dbs db meta promotable=true'];
  return withSite('crm', { more }, async (site) => {
    await site.settle();
    const promoted = operations(site, 'node1', 'db');
    expect(promoted.slice(promoted.indexOf('db promote 0 0 0 0 ok'))).toEqual([
      'db promote 0 0 0 0 ok',
      'db monitor 1000 8 8 0 promoted',
    ]);
    site.pair.machines.node1.running.set('db', 0);
    await site.settle();
    expect(operations(site, 'node1', 'db').slice(0, 2)).toEqual(['db monitor 1000 0 8 0 ok', 'db demote 0 0 0 0 ok']);
  });
});

it('reports both halves of a migration', () => {
  const more = [`${primitive('vm')} meta allow-migrate=true`, 'location vm-home vm 500: node1'];
  return withSite('crm', { more }, async (site) => {
    await site.crm('resource move vm node2');
    await site.settle();
    expect(operations(site, 'node1', 'vm')).toContain('vm migrate_to 0 0 0 0 ok');
    expect(operations(site, 'node2', 'vm')).toContain('vm migrate_from 0 0 0 0 ok');
  });
});

it('names an address by its ID, and gives it the exit code that its built-in agent lacks', () => {
  const alerts = new OperationAlerts(() => ({ options: { self: 'node1', crm: {} } }) as never);
  alerts.began({ id: 1, group: 'vip', action: 'start', resource: { written: 'IPaddr2::10.0.1.100/24' } } as never);
  const alert = alerts.ended({ id: 1, outcome: 'failed', startedUs: 0, finishedUs: 0 });
  expect(alert).toMatchObject({ resource: 'vip', task: 'start', exitCode: 1, text: 'vip on node1: start failed' });
});

it('does not take the monitor of a promoted built-in agent, which answers 0, for a failure', () => {
  const key = 'db#promoted';
  const role = { key, configuration: { key }, ownership: 'running', monitor: { watches: [{ check: { id: 1 } }] } };
  const alerts = new OperationAlerts(() => ({ options: { self: 'node1', crm: {} }, groups: [role] }) as never);
  alerts.began({ id: 1, group: key, index: 0, action: 'status', intervalMs: 3000 } as never);
  const alert = alerts.ended({ id: 1, outcome: 'running', exitCode: 0, startedUs: 0, finishedUs: 0 });
  expect(alert).toMatchObject({ resource: 'db', outcome: 'done', exitCode: 8, targetExitCode: 8 });
});
