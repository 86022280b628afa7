/**
 * Tests situations taken from real configurations: the scheduler's decision, and the explanation that the user gets.
 */
import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { explain } from '../../../src/core/scheduler/explain/explain.ts';
import { clusterWarnings } from '../../../src/core/scheduler/explain/warnings.ts';
import { type Simulation, simulate } from '../../../src/core/scheduler/simulate.ts';
import { actionKey } from './compare.ts';

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');
const pair = (name: string, value: string): string => `<nvpair id="nv-${name}" name="${name}" value="${value}"/>`;
const meta = (...pairs: string[]): string => `<meta_attributes id="m">${pairs.join('')}</meta_attributes>`;
const primitive = (id: string, inner = ''): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${inner}</primitive>`;
const vip = (inner = ''): string => primitive('vip', inner);
const stay = '<rsc_location id="likes-node1" rsc="vip" node="node1" score="100"/>';

const started = (id: string): string =>
  `<lrm_resource id="${id}" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="${id}_last_0" operation_key="${id}_start_0" operation="start" transition-key="2:1:0:a" transition-magic="0:0;2:1:0:a" call-id="12" rc-code="0" op-status="0" interval="0" op-digest="${md5(' <parameters/>\n')}"/></lrm_resource>`;

interface Written {
  readonly schema?: string;
  readonly options?: string;
  readonly resources?: string;
  readonly constraints?: string;
  /** On node1 and node2. */
  readonly runs?: readonly [string, string];
  readonly attributes?: string;
  readonly states?: string;
  readonly status?: string;
  readonly fencing?: boolean;
}

function decided(written: Written): Simulation {
  const { schema = 'pacemaker-3.9', options = '', resources = vip(), constraints = '', runs = ['', ''] } = written;
  const state = (id: number): string =>
    `<node_state id="${id}" uname="node${id}" in_ccm="true" crmd="online" join="member" expected="member"><transient_attributes id="${id}"><instance_attributes id="t${id}">${id === 1 ? (written.attributes ?? '') : ''}</instance_attributes></transient_attributes><lrm id="${id}"><lrm_resources>${runs[id - 1]}</lrm_resources></lrm></node_state>`;
  const status = written.status ?? `<status>${state(1)}${state(2)}${written.states ?? ''}</status>`;
  const fencing = written.fencing ? '' : pair('stonith-enabled', 'false');
  const parsed = parseCib(
    `<cib validate-with="${schema}" have-quorum="1"><configuration><crm_config><cluster_property_set id="o">${fencing}${options}</cluster_property_set></crm_config><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources>${resources}</resources><constraints>${constraints}</constraints></configuration>${status}</cib>`,
  );
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problem));
  return simulate(parsed.value.cib, { nowS: 1_700_000_000, md5 });
}

const actions = (written: Written): string => decided(written).report.actions.map(actionKey).join('; ');
const remarks = (written: Written): string[] => clusterWarnings(decided(written).decision).map(({ code }) => code);
const why = (name: string, written: Written): string => explain(decided(written).decision, name)?.sentence ?? 'unknown';

describe('options of old schemas keep their effect', () => {
  const old = { schema: 'pacemaker-1.2', constraints: stay, runs: ['', started('vip')] } as const;

  it.each(['default-resource-stickiness', 'default_resource_stickiness'])('%s', (name) => {
    expect(actions({ ...old, options: pair(name, 'INFINITY') })).toBe('');
    expect(actions({ ...old, options: pair(name, '10') })).toBe('move vip node2->node1');
  });

  it('is-managed-default', () => {
    expect(actions({ ...old, options: pair('is-managed-default', 'false') })).toBe('');
  });

  it('default-resource-failure-stickiness: one failure is enough', () => {
    const failed = {
      schema: 'pacemaker-1.0',
      runs: [started('vip'), ''],
      attributes: pair('fail-count-vip', '1'),
    } as const;
    const options = pair('default-resource-failure-stickiness', '-INFINITY');
    expect(actions({ ...failed, options })).toBe('move vip node1->node2');
    expect(actions(failed)).toBe('');
  });

  it('options with underscores', () => {
    expect(actions({ schema: 'pacemaker-1.0', options: pair('symmetric_cluster', 'false') })).toBe('');
    expect(actions({ schema: 'pacemaker-1.0' })).toBe('start vip (none)->node1');
  });
});

describe('unsupported resources are not touched, and are reported', () => {
  const remote = `<node_state id="rem" uname="rem" remote_node="true" in_ccm="true"><lrm id="rem"><lrm_resources>${started('vip')}</lrm_resources></lrm></node_state>`;
  const bundle =
    '<bundle id="box"><podman image="i"/><primitive id="inside" class="ocf" provider="heartbeat" type="Dummy"/></bundle>';

  it('a service on a remote node is not started a second time', () => {
    expect(actions({ states: remote })).toBe('');
    expect(remarks({ states: remote })).toContain('remote-node-not-run');
    expect(why('vip', { states: remote })).toContain('remote');
  });

  it('containers of a bundle are not stopped', () => {
    const written = { resources: bundle, runs: [started('box-podman-0'), started('box-ip-192.0.2.1')] } as const;
    expect(actions(written)).toBe('');
    expect(remarks(written)).toContain('bundle-not-run');
    expect(why('box', written)).toContain('does not support bundles');
    expect(why('inside', written)).toContain('in the bundle box');
  });
});

describe('the user gets a warning', () => {
  it('about a file without a status section', () => {
    expect(remarks({ status: '' })).toContain('no-status-section');
    expect(remarks({})).not.toContain('no-status-section');
  });

  it('about a file of Heartbeat 2, wherever its <attributes> are', () => {
    const attributes = `<attributes>${pair('ip', '192.0.2.1')}</attributes>`;
    expect(remarks({ resources: vip(`<instance_attributes id="i">${attributes}</instance_attributes>`) })).toContain(
      'cib-of-heartbeat-2',
    );
    expect(remarks({ options: attributes })).toContain('cib-of-heartbeat-2');
    expect(remarks({})).not.toContain('cib-of-heartbeat-2');
  });

  it('that nothing starts without a fence device', () => {
    expect(actions({ fencing: true })).toBe('');
    expect(remarks({ fencing: true })).toContain('no-fence-device');
    expect(why('vip', { fencing: true })).toContain('no fence device');
  });
});

describe('the explanation of why a resource does not run', () => {
  it.each<[string, Written, RegExp]>([
    [
      'unmanaged',
      { resources: vip(meta(pair('is-managed', 'false'))) },
      /the cluster does not act on it: .*is-managed=false/,
    ],
    ['in maintenance', { options: pair('maintenance-mode', 'true') }, /maintenance-mode=true/],
    ['disabled', { resources: vip(meta(pair('target-role', 'Stopped'))) }, /stays stopped: its target-role is Stopped/],
    ['opt-in', { options: pair('symmetric-cluster', 'false') }, /opt-in/],
    ['all stopped', { options: pair('stop-all-resources', 'true') }, /stop-all-resources/],
    [
      'failures',
      {
        resources: vip(meta(pair('migration-threshold', '3'))),
        constraints: '<rsc_location id="never" rsc="vip" node="node2" score="-INFINITY"/>',
        runs: [started('vip'), ''],
        attributes: pair('fail-count-vip#monitor_10000', '3'),
      },
      /failed 3 times on node1, and 3 are allowed.*never/,
    ],
  ])('%s', (_, written, expected) => {
    expect(why('vip', written)).toMatch(expected);
  });

  it('covers groups and clones too, down to the root cause', () => {
    const written = {
      resources: `<group id="shop">${primitive('ip')}${primitive('web')}</group><clone id="all">${primitive('each')}</clone>${vip(meta(pair('target-role', 'Stopped')))}`,
      constraints: '<rsc_order id="vip-first" first="vip" then="shop"/>',
    };
    expect(why('shop', written)).toMatch(
      /ip in shop stays stopped: it needs vip running \(vip-first\), but vip's target-role/,
    );
    expect(why('all', written)).toBe('all runs on node1 and node2.');
    expect(why('nix', written)).toBe('unknown');
  });
});
