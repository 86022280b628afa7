/** Tests what the outputs and the commands make of agents' replication reports, on the virtual pair. */
import '../../compatibility/differential/virtual/mocks.ts';
// The commands load these late, and virtual time would pass meanwhile.
import '../../../src/admin/everyday/crm-mode.ts';
import '../../../src/admin/local/echo-probe.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { runCrmCommand } from '../../../src/cli/common/pacemaker/command.ts';
import { runHandover } from '../../../src/cli/heartbeat/handover.ts';
import { crmCommands } from '../../../src/cli/pacemaker/all-crm-commands.ts';
import { success } from '../../../src/core/base/result.ts';
import { settingAttribute, sicknessAttribute } from '../../../src/core/health/report.ts';
import { exitCodes } from '../../../src/protocol/exit-codes.ts';
import { unloggedItem } from '../../../src/protocol/readiness.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { differenceFinding } from '../../../src/readiness/compare/differences.ts';
import type { NodeName } from '../../compatibility/differential/story.ts';
import { ask, cibOf } from '../../compatibility/differential/virtual/boundaries.ts';
import { crm, pacemakerCommand, pairbeat, runOn } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames } from '../../compatibility/differential/virtual/pair.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { get } from './columns.ts';
import { modes, type Site, withSite } from './site.ts';
import { promotable } from './situations.ts';

vi.mock('../../../src/client/cluster-cib.ts', async (original) => ({
  ...(await original<object>()),
  liveCib: async (runDir: string) => success(cibOf(runDir)),
}));

const timeout = 120_000;
const more = [
  ...promotable,
  'colocation with-primary inf: service dbs:Promoted',
  'rsc_defaults resource-stickiness=100',
  'location primary-home dbs role=Promoted 5000: node1',
];
const cut = 'state=disconnected lag-bytes=2048 detail=The link is cut';

const publish = ({ pair, mode }: Site, node: NodeName, value: string, isHidden = true): Promise<unknown> =>
  ask(pair.machines[node].runDir, 'attribute', {
    name: `pairbeat-replication-${mode === 'crm' ? 'db' : 'data'}`,
    value,
    isHidden,
  });

async function report(site: Site, node: NodeName, value: string, isHidden = true): Promise<void> {
  await site.pair.finish(publish(site, node, value, isHidden));
  await site.pair.pass(1000);
}

const withDatabase = (use: (site: Site) => Promise<void>, mode: Site['mode'] = 'crm'): Promise<void> =>
  withSite(mode, { more }, async (site) => {
    await report(site, 'node1', 'state=synchronous role=primary lag-bytes=0');
    await report(site, 'node2', 'state=synchronous role=replica');
    await use(site);
  });

async function output({ pair }: Site, line: string, node: NodeName = 'node1'): Promise<string> {
  const [command, ...words] = line.split(' ');
  const { code, out, error } = await (command === 'crm' ? crm(pair, node, words) : pairbeat(pair, node, ...words));
  return `${code === 0 ? 'done' : 'failed'}: ${out}${error}`;
}

async function expectVerdict({ pair }: Site, protection: string, state: string | undefined): Promise<void> {
  for (const node of nodeNames.filter((name) => pair.isUp(name))) {
    const status = JSON.parse((await pairbeat(pair, node, 'status', '--json')).out) as StatusReport;
    const states = status.cluster?.resources.flatMap(({ replication }) => replication?.state ?? []);
    expect([status.protection.state, states?.[0]], node).toEqual([protection, state]);
  }
}

describe.each(modes)('in %s mode', { timeout }, (mode) => {
  it('shows the state and the lag in each output of both nodes', () =>
    withDatabase(async (site) => {
      await expectVerdict(site, 'PROTECTED', 'synchronous');
      expect(await output(site, 'pairbeat check-health')).toMatch(/^done.* synchronous \|.*_lag_bytes'=0B/);
      await report(site, 'node1', cut);
      await expectVerdict(site, 'CANNOT FAIL OVER', 'disconnected');
      for (const node of nodeNames) {
        expect(await output(site, 'pairbeat status', node)).toContain('replication is disconnected, lag 2.0 KiB.');
        for (const line of ['pairbeat check-health', 'crm doctor', 'crm what-if node-down node1'])
          expect(await output(site, line, node), line).toMatch(/node1\s+reports:\s+The\s+link\s+is\s+cut\./);
        const { body } = await get(site, node, '/metrics');
        expect(body).toMatch(/^pairbeat_replication_lag_bytes\{.*\} 2048$/m);
        expect(body).toMatch(/^pairbeat_replication_redundant\{.*\} 0$/m);
      }
    }, mode));

  it("shows an agent's note, and is degraded by its warning without refusing a move", () =>
    withDatabase(async (site) => {
      const name = `pairbeat-findings-${mode === 'crm' ? 'db' : 'data'}`;
      const find = async (value: string): Promise<void> => {
        await site.pair.finish(ask(site.pair.machines.node1.runDir, 'attribute', { name, value, isHidden: true }));
        await site.pair.pass(1000);
      };
      await find('note: The cache is cold.');
      expect(await output(site, 'pairbeat status', 'node2')).toMatch(/^done.*on node1: The cache is cold\./s);
      await find('note: The cache is cold. | warning: The spool is full.');
      for (const node of nodeNames) {
        expect(await output(site, 'pairbeat status', node)).toMatch(/DEGRADED.*on node1: The spool is full\.\s/s);
        expect(await output(site, 'pairbeat check-health', node)).toMatch(/^failed.*The spool is full/);
      }
      await expectVerdict(site, 'PROTECTED', 'synchronous');
      expect(await output(site, 'pairbeat standby')).toMatch(/^done/);
      expect(await output(site, 'pairbeat status')).not.toContain('spool');
    }, mode));

  it('refuses to move without a current replica, unless forced', () =>
    withDatabase(async (site) => {
      await report(site, 'node1', cut);
      for (const line of [`move ${site.group}`, 'move node2', 'standby node1', 'drill --yes'])
        expect(await output(site, `pairbeat ${line}`, 'node2'), line).toMatch(/^failed.*replication is disconnected/s);
      expect(await output(site, `crm --dry-run resource move ${site.group} node2`)).toMatch(/^done.*can lose writes/s);
      expect(site.nodesRunning('web')).toEqual(['node1']);
      expect(await output(site, 'pairbeat standby --force')).toMatch(/^done.*can lose writes/s);
      expect(site.nodesRunning('web')).toEqual(['node2']);
    }, mode));

  it('warns in hb_standby, which keeps its exit code', () =>
    withDatabase(async (site) => {
      await report(site, 'node1', cut);
      const run = await runOn(site.pair, 'node1', (terminal) => runHandover('hb_standby', [], terminal));
      expect(run).toMatchObject({ code: 0, error: expect.stringContaining('can lose writes') });
    }, mode));

  /** Plays agents whose replica needs `delayMs` after each move. Returns the moves, and whether each was safe. */
  async function drill(site: Site, delayMs: number, line: string): Promise<[string, string[]]> {
    const moves: string[] = [];
    let primary: NodeName = 'node1';
    let currentAtMs = 0;
    const agents = setInterval(() => {
      const [serving = primary] = site.nodesRunning('web');
      if (serving !== primary) {
        moves.push(Date.now() >= currentAtMs ? 'safe' : 'too early');
        [primary, currentAtMs] = [serving, Date.now() + delayMs];
      }
      const state = Date.now() >= currentAtMs ? 'synchronous' : 'catching-up';
      for (const node of mode === 'crm' ? site.nodesRunning('db') : site.nodesRunning('web'))
        void publish(site, node, `state=${state} role=${node === primary ? 'primary' : 'replica'}`);
    }, 100);
    const text = await output(site, line);
    clearInterval(agents);
    return [text, moves];
  }

  it('waits in a drill for the replica, before the way back and before the end', () =>
    withDatabase(async (site) => {
      const [text, moves] = await drill(site, 5000, 'pairbeat drill --yes');
      expect(text).toMatch(/^done.*Wait until node1 has a current replica.*Wait until node2.*passed/s);
      expect(moves).toEqual(['safe', 'safe']);
      await expectVerdict(site, 'PROTECTED', 'synchronous');
    }, mode));

  it('does not move back in a drill if the replica does not become current', () =>
    withDatabase(async (site) => {
      const [text, moves] = await drill(site, Infinity, 'pairbeat drill --yes --timeout 8');
      expect(text).toMatch(/^failed.*has no current replica/s);
      expect(moves).toEqual(['safe']);
      await site.settle();
      expect(site.nodesRunning('web')).toEqual(['node2']);
    }, mode));

  it('refuses a drill after which the former primary would not rejoin', () =>
    withDatabase(async (site) => {
      await report(site, 'node1', 'state=synchronous rejoin=manual');
      expect(await output(site, 'pairbeat drill --dry-run')).toMatch(/^failed.*does not rejoin by itself/s);
      if (mode !== 'crm') return;
      expect(await output(site, 'crm cluster crash_test')).toMatch(/^failed.*manual copy/s);
      expect(await output(site, 'crm -F --dry-run cluster crash_test')).toMatch(/^done.*manual copy/s);
    }, mode));
});

describe('a promotable clone', { timeout }, () => {
  it('is judged by the worse report, and never by a malformed or outdated one', () =>
    withDatabase(async (site) => {
      for (const [value, state] of [
        ['state=copying progress=40', 'copying'],
        ['all is well', 'unknown'],
        ['state=synchronous role=primary', 'unknown'],
      ] as const) {
        await report(site, 'node2', value);
        await expectVerdict(site, 'CANNOT FAIL OVER', state);
      }
      await report(site, 'node2', 'state=asynchronous');
      await expectVerdict(site, 'PROTECTED', 'asynchronous');
      await site.pairbeat('maintenance on');
      await expectVerdict(site, 'CANNOT FAIL OVER', 'unknown');
    }));

  it('does not take a public attribute for a report', () =>
    withSite('crm', { more }, async (site) => {
      await report(site, 'node1', cut, false);
      await expectVerdict(site, 'PROTECTED', undefined);
    }));

  it('forgets the report of an instance that has stopped', () =>
    withDatabase(async (site) => {
      await site.pairbeat('standby node2');
      await expectVerdict(site, 'CANNOT FAIL OVER', 'disconnected');
      await report(site, 'node2', 'state=synchronous detail=This arrives after the stop.');
      await site.pairbeat('online node2');
      await expectVerdict(site, 'CANNOT FAIL OVER', 'unknown');
    }));

  it('keeps its reports after a rename', () =>
    withDatabase(async (site) => {
      await site.crm('-F configure rename db store');
      await site.settle();
      await expectVerdict(site, 'PROTECTED', 'synchronous');
      await report(site, 'node2', cut);
      await expectVerdict(site, 'CANNOT FAIL OVER', 'disconnected');
    }));

  it('logs nothing when the lag changes', () =>
    withDatabase(async (site) => {
      const { log } = site.pair;
      for (const lag of [1, 2, 3]) await report(site, 'node1', `state=synchronous lag-bytes=${lag}`);
      expect(site.pair.log).toBe(log);
    }));

  it("gives the agent's reason if no instance is promoted", () =>
    withDatabase(async (site) => {
      await site.crm('node status-attr node2 set master-db -INFINITY');
      await report(site, 'node2', 'state=waiting detail=This copy waits for node1.');
      expect(await output(site, 'pairbeat status')).toMatch(/^CANNOT FAIL OVER .*\n\n- .*This copy waits/m);
      expect(await output(site, 'pairbeat move web')).toMatch(/^failed.*This copy waits/s);
      site.pair.cutPower('node1');
      await site.settle();
      const status = await output(site, 'pairbeat status', 'node2');
      expect(status).toMatch(/^failed: DOWN: .*\n.*\n\n- db is promoted on no node.*waits for/);
      expect(status).not.toMatch(/^- .*is not running on any node/m);
      expect(await output(site, 'pairbeat status --json', 'node2')).toMatch(/"followsFrom": ?"db"/);
      for (const name of ['db', 'dbs', 'web'])
        expect(await output(site, `crm explain ${name}`, 'node2')).toContain('This copy waits for node1.');
    }));

  it('is not moved while that would empty an unlogged table, unless forced', () =>
    withDatabase(async (site) => {
      const findings = [differenceFinding('db', [`${unloggedItem} shop.public.cache`], {})];
      for (const service of site.pair.services.values()) service.readiness = [{ node: 'node1', checked: [], findings }];
      for (const line of ['resource move dbs node2', 'resource move dbs node2 --sticky', 'node standby node1'])
        expect(await output(site, `crm ${line}`), line).toMatch(/^failed.*would empty an unlogged table/s);
      const banned = await pacemakerCommand(site.pair, 'node1', 'crm_resource', '--ban', '-r', 'dbs', '-N', 'node1');
      const standby = await runOn(site.pair, 'node1', (terminal) => runHandover('hb_standby', [], terminal));
      for (const { code, error } of [banned, standby])
        expect([code > 0, error.includes('unlogged')]).toEqual([true, true]);
      expect(site.nodesRunning('web')).toEqual(['node1']);
      expect(await output(site, 'crm -F node standby node1')).toMatch(/^done/);
    }));

  const ban = '<rsc_location id="ban" rsc="dbs" node="node1" score="-INFINITY"/>';
  const withUnloggedTable = (use: (site: Site) => Promise<void>): Promise<void> =>
    withDatabase((site) => {
      const findings = [differenceFinding('db', [`${unloggedItem} shop.public.cache`], {})];
      for (const service of site.pair.services.values()) service.readiness = [{ node: 'node1', checked: [], findings }];
      return use(site);
    });
  const runWith = ({ pair }: Site, variables: object, [name = '', ...argv]: readonly string[]) =>
    runOn(pair, 'node1', (terminal) =>
      runCrmCommand(name, crmCommands[name]!, argv, {
        ...terminal,
        environment: { ...terminal.environment, ...variables },
      }),
    );

  async function expectOnlyForcedMove(site: Site, argv: readonly string[], variables = {}): Promise<void> {
    const refused = await runWith(site, variables, argv);
    await site.settle();
    expect(refused).toMatchObject({ code: exitCodes.unsafe, error: expect.stringContaining('empty an unlogged') });
    expect(site.nodesRunning('web')).toEqual(['node1']);
    const { code, error } = await runWith(site, variables, [...argv, '--force']);
    await site.settle();
    expect([code, error.match(/would empty an unlogged table/g)?.length]).toEqual([0, 1]);
    expect(site.nodesRunning('web')).not.toContain('node1');
  }

  it.each([
    ['crm_standby', '-N', 'node1', '-v', 'on'],
    ['crm_standby', '-N', 'node1', '-v', 'on', '-l', 'reboot'],
    ['crm_attribute', '-N', 'node1', '-n', 'standby', '-v', 'on'],
    ['cibadmin', '--create', '-X', ban],
    ['crm_resource', '--ban', '-r', 'dbs', '-N', 'node1'],
  ])('keeps an unlogged table from %s %s %s without --force', (...argv) =>
    withUnloggedTable(async (site) => {
      const harmless = await pacemakerCommand(site.pair, 'node1', 'crm_attribute', '-N', 'node1', '-n', 'a', '-v', 'b');
      expect(harmless).toMatchObject({ code: 0, error: '' });
      await expectOnlyForcedMove(site, argv);
    }),
  );

  it('keeps an unlogged table from the commit of a shadow without a second --force', () =>
    withUnloggedTable(async (site) => {
      const shadows = { CIB_shadow_dir: temporaryDirectory() };
      await runWith(site, shadows, ['crm_shadow', '--batch', '--create', 'draft']);
      const file = `${shadows.CIB_shadow_dir}/draft.xml`;
      writeFileSync(file, readFileSync(file, 'utf8').replace('<constraints>', `$&${ban}`));
      await expectOnlyForcedMove(site, ['crm_shadow', '--commit', 'draft', '--force'], shadows);
    }));

  it('refuses only a change that ends the hold which keeps an unlogged table from a failback', () =>
    withUnloggedTable(async (site) => {
      const sickness = JSON.stringify({ stage: 'recovering', kind: 'failedDisk', cause: 'its disk has failed' });
      for (const [name, value] of Object.entries({ [settingAttribute]: '1 on', [sicknessAttribute]: sickness }))
        void site.pair.services.get('node2')!.command!({ verb: 'attribute', name, value, isHidden: true }, 'a probe');
      await site.pair.pass(1000);
      await output(site, 'crm -F configure location office service rule inf: #uname eq node2');
      await site.settle();
      expect(site.nodesRunning('web')).toEqual(['node1']);
      const harmless = await pacemakerCommand(site.pair, 'node1', 'crm_attribute', '-N', 'node1', '-n', 'a', '-v', 'b');
      await site.settle();
      expect(site.nodesRunning('web')).toEqual(['node1']);
      expect(harmless).toMatchObject({ code: 0, error: '' });
      const rule = '<rule id="r" score="1"><expression id="e" attribute="a" operation="defined"/></rule>';
      const byRule = `<rsc_location id="by-rule" rsc="service">${rule}</rsc_location>`;
      expect(await pacemakerCommand(site.pair, 'node1', 'cibadmin', '--create', '-X', byRule)).toMatchObject({
        code: 0,
      });
      await site.settle();
      expect(site.nodesRunning('web')).toEqual(['node1']);
      const location = '<rsc_location id="new" rsc="service" node="node2" score="1"/>';
      await expectOnlyForcedMove(site, ['cibadmin', '--create', '-X', location]);
    }));

  it.each(['OCF_RESOURCE_INSTANCE', 'DRBD_RESOURCE'])('refuses no change of a program that has %s', (name) =>
    withUnloggedTable(async (site) => {
      expect(await runWith(site, { [name]: 'db' }, ['cibadmin', '--create', '-X', ban])).toMatchObject({ code: 0 });
    }),
  );

  it('gets a warning from a move that leaves no constraint', () =>
    withDatabase(async (site) => {
      await report(site, 'node2', cut);
      expect(await output(site, 'crm resource move dbs node2')).toContain('can lose writes');
    }));

  it('gets a warning from the commands of Pacemaker, only if the primary would move', () =>
    withDatabase(async (site) => {
      await report(site, 'node2', cut);
      expect(await output(site, 'crm --dry-run node standby node2')).not.toContain('can lose writes');
      for (const line of ['node standby node1', 'node standby node1 reboot', 'configure location x dbs -inf: node1'])
        expect(await output(site, `crm --dry-run ${line}`), line).toMatch(/^done.*can lose writes/s);
      expect(await output(site, 'crm -F cluster crash_test')).toMatch(/^failed.*replication of db is disconnected/s);
      const banned = await pacemakerCommand(site.pair, 'node1', 'crm_resource', '--ban', '-r', 'dbs', '-N', 'node1');
      expect(banned).toMatchObject({ code: 0, error: expect.stringContaining('can lose writes') });
    }));
});

it('calls a replication without protection unprotected, unless one node reports a failure', { timeout }, () =>
  withDatabase(async (site) => {
    const status = async (...flags: string[]) => (await pairbeat(site.pair, 'node1', 'status', ...flags)).out;
    for (const node of nodeNames) await report(site, node, 'state=failed protection=none detail=Add fencing');
    expect(await status()).toMatch(/replication is unprotected/);
    expect(await status()).not.toContain('broken');
    const { cluster } = JSON.parse(await status('--json')) as StatusReport;
    expect(cluster?.resources.find(({ id }) => id === 'db')).toMatchObject({
      replication: { state: 'failed', redundant: false },
    });
    await report(site, 'node2', 'state=failed detail=The disk is full');
    expect(await status()).toMatch(/replication is broken. node2 reports/);
  }),
);
