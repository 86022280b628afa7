/** Tests the fence devices that the daemon gets from a CIB: their targets, order, delays and timeouts. */
import { describe, expect, it } from 'vitest';
import { withFencing } from '../../../src/daemon/crm/crm-fencing.ts';
import { nodeSettings } from '../../../src/daemon/engine-factory.ts';
import { CallNames } from '../../../src/planner/call-name.ts';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';
import { baseHaCf, parse } from '../core/config/parsing.ts';
import { cibOf, environment } from './cluster.ts';

const names = new CallNames();
const planning = { ...environment, nameCall: (text: string): string => names.name(text) };

function device(id: string, parameters: Record<string, string>, type = 'fence_ipmilan', more = ''): string {
  const pairs = Object.entries(parameters).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<primitive id="${id}" class="stonith" type="${type}"><instance_attributes id="${id}-i">${pairs.join('')}</instance_attributes>${more}</primitive>`;
}

function fencingOf(resources: string, options: Record<string, string> = {}, topology = '', self = 'node1') {
  const cib = cibOf(resources, { 'stonith-enabled': 'true', ...options });
  const levels = [...topology.matchAll(/(\S+)=(\d)=(\S+)/g)].map(([, target, index, devices]) => ({
    index: index!,
    devices: devices!,
    target: target!,
  }));
  const configuration = { ...cib.configuration, fencingTopology: levels };
  return prepareConfiguration({ ...cib, configuration }, 'd', self, planning);
}

const usedBy = (self: string, resources: string, topology = ''): string[] =>
  fencingOf(resources, {}, topology, self).fencing.devices.map(({ name }) => name);

const devices =
  device('st1', { ip: '10.0.0.1', password: 'secret', pcmk_host_list: 'node1' }) +
  device('st2', { ip: '10.0.0.2', password: 'secret', pcmk_host_list: 'node2' });

describe('a fence device of the CIB', () => {
  it('is used by the peer of the node that it lists', () => {
    expect(usedBy('node1', devices)).toEqual(['st2']);
    expect(usedBy('node2', devices)).toEqual(['st1']);
  });

  it('reaches the engine with its skip-silent-devices', () => {
    const meta = '<meta_attributes id="m"><nvpair id="m-1" name="skip-silent-devices" value="true"/></meta_attributes>';
    const { fencing } = fencingOf(devices + device('strip', { pcmk_host_list: 'node2' }, 'fence_eps', meta));
    const settings = nodeSettings(withFencing(parse({ haCf: baseHaCf }).configuration!, fencing));
    expect(settings.fencing?.devices.map(({ name, skipsSilentDevices }) => [name, skipsSilentDevices])).toEqual([
      ['st2', undefined],
      ['strip', true],
    ]);
  });

  it('goes to the agent host with its parameters, and is not one of the resources', () => {
    const { fencing, configuration, calls } = fencingOf(devices);
    expect(fencing.devices[0]).toMatchObject({
      type: 'fence_ipmilan',
      kind: 'agent',
      parameters: { form: 'named', values: { ip: '10.0.0.2', password: 'secret' } },
      pair: { self: 'node1', peer: 'node2' },
    });
    expect(configuration.resources).toEqual([]);
    expect(JSON.stringify([configuration, calls])).not.toContain('secret');
  });

  it('that maps outlets is used by both', () => {
    const pdu = device('pdu', { ip: '10.0.0.9', pcmk_host_map: 'node1:1;node2:2' }, 'fence_apc');
    expect([usedBy('node1', pdu), usedBy('node2', pdu)]).toEqual([['pdu'], ['pdu']]);
  });

  it('in a clone is used like any other', () => {
    expect(usedBy('node1', `<clone id="c">${device('pdu', { ip: '10.0.0.9' }, 'fence_apc')}</clone>`)).toEqual(['pdu']);
  });

  it('that is to be stopped is not used', () => {
    const off = '<meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>';
    expect(usedBy('node1', device('st2', { pcmk_host_list: 'node2' }, 'fence_ipmilan', off))).toEqual([]);
  });

  it('that cannot confirm a fencing is left out and reported', () => {
    const { fencing, leftOut } = fencingOf(device('x', {}, 'fence_dummy') + devices);
    expect(fencing.devices.map(({ name }) => name)).toEqual(['st2']);
    expect(leftOut).toEqual([{ resource: 'x', why: 'fence-no-proof' }]);
  });
});

describe('a fencing topology', () => {
  const two = device('left', { port: '2' }, 'fence_apc') + device('right', { port: '2' }, 'fence_apc') + devices;

  it('sets the order, and which devices must succeed together', () => {
    expect(usedBy('node1', two, 'node2=2=left,right node2=1=st2')).toEqual(['st2', 'left+right']);
    expect(fencingOf(two, {}, 'node2=1=left,right').fencing.devices[0]?.parts).toHaveLength(2);
  });

  it('with a device that cannot be used has no such level', () => {
    expect(usedBy('node1', two, 'node2=1=left,gone node2=2=st2')).toEqual(['st2']);
  });
});

describe('the cluster options', () => {
  it('set the action, the timeout and the probe interval', () => {
    const monitored = device(
      'st2',
      { pcmk_host_list: 'node2', pcmk_off_timeout: '90s' },
      'fence_ipmilan',
      '<operations><op id="m" name="monitor" interval="5min"/></operations>',
    );
    const { fencing } = fencingOf(monitored, { 'stonith-action': 'off', 'stonith-timeout': '80s' });
    expect(fencing).toMatchObject({ action: 'off', timeoutMs: 80_000, probeIntervalMs: 300_000 });
    expect(fencing.devices[0]?.timeoutMs).toBe(90_000);
  });

  it('set nothing unless they are configured', () => {
    expect(fencingOf(devices).fencing).toEqual({
      devices: expect.any(Array),
      peerCanFence: true,
      peerTypes: ['fence_ipmilan'],
    });
  });

  it('delay the node whose device has a delay, and not its peer', () => {
    const delayed =
      device('st1', { pcmk_host_list: 'node1', pcmk_delay_base: '7s' }) + device('st2', { pcmk_host_list: 'node2' });
    expect(fencingOf(delayed, {}, '', 'node2').fencing).toMatchObject({ fixedDelayMs: 7000 });
    expect(fencingOf(delayed, {}, '', 'node1').fencing).toMatchObject({ fixedDelayMs: 0 });
  });

  it('set no fixed delay if both nodes have the same', () => {
    const both = device('pdu', { pcmk_host_map: 'node1:1;node2:2', pcmk_delay_base: '5s' }, 'fence_apc');
    expect(fencingOf(both).fencing.fixedDelayMs).toBeUndefined();
    expect(fencingOf(both).fencing).toMatchObject({ delayMs: 5000 });
    const random = device('pdu', { pcmk_host_map: 'node1:1;node2:2', pcmk_delay_max: '9s' }, 'fence_apc');
    expect(fencingOf(random).fencing).toMatchObject({ delayMs: 9000 });
  });
});

describe('a heuristic', () => {
  const both = device('reach', {}, 'fence_heuristics_ping') + device('pdu', {}, 'fence_apc');

  it('is used in a level with a real device', () => {
    const { fencing, leftOut } = fencingOf(both, {}, 'node2=1=reach,pdu');
    expect(fencing.devices.map(({ name }) => name)).toEqual(['reach+pdu']);
    expect(leftOut).toEqual([]);
  });

  it('is never used without one', () => {
    expect(usedBy('node1', both)).toEqual(['pdu']);
    expect(usedBy('node1', both, 'node2=1=reach node2=2=pdu')).toEqual(['pdu']);
    expect(usedBy('node1', both, 'node1=1=reach,pdu')).toEqual(['pdu']);
    expect(usedBy('node1', both + device('disk', {}, 'fence_heuristics_disk'), 'node2=1=reach,disk')).toEqual([]);
  });
});

it.each([
  [{ pcmk_host_map: 'node1=1;node2=2' }, true],
  [{ pcmk_host_map: 'node1=1' }, false],
  [{ pcmk_host_list: 'other' }, false],
  [{ pcmk_host_list: 'other', pcmk_host_check: 'dynamic-list' }, true],
  [{ pcmk_host_list: 'other', pcmk_host_check: 'none' }, true],
  [{ pcmk_host_list: 'node1', pcmk_host_check: 'none' }, false],
])('node1 uses a device with %j against its peer: %s', (parameters, isUsed) => {
  expect(usedBy('node1', device('pdu', parameters))).toEqual(isUsed ? ['pdu'] : []);
});

describe('a device is seen as the scheduler sees it on the node', () => {
  const pdu = device('pdu', {}, 'fence_apc');
  const onNode1 = '<expression id="e" attribute="#uname" operation="eq" value="node1"/>';
  const ban = (target: string, expression = onNode1): string =>
    `<rsc_location id="l" ${target}><rule id="r" score="-INFINITY">${expression}</rule></rsc_location>`;
  const devicesOf = (resources: string, constraints = '') =>
    ['node1', 'node2'].map(
      (self) => prepareConfiguration(cibOf(resources, {}, constraints), 'd', self, planning).fencing.devices,
    );
  const counts = (resources: string, constraints = ''): number[] =>
    devicesOf(resources, constraints).map(({ length }) => length);

  it('with the parameters that a rule selects', () => {
    const own = `<instance_attributes id="own" score="9"><rule id="r" score="0">${onNode1}</rule><nvpair id="a" name="ip" value="near"/></instance_attributes>`;
    expect(devicesOf(device('pdu', { ip: 'far' }, 'fence_apc', own))).toMatchObject([
      [{ parameters: { values: { ip: 'near' } } }],
      [{ parameters: { values: { ip: 'far' } } }],
    ]);
  });

  it.each(['group', 'clone'])('with the target-role and the bans of its %s', (kind) => {
    const off = '<meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>';
    expect(counts(`<${kind} id="all">${off}${pdu}</${kind}>`)).toEqual([0, 0]);
    expect(counts(`<${kind} id="all">${pdu}</${kind}>`, ban('rsc="all"'))).toEqual([0, 1]);
  });

  it('with bans by node, by rule and by pattern', () => {
    expect(counts(pdu, '<rsc_location id="l" rsc="pdu" node="node1" score="-INFINITY"/>')).toEqual([0, 1]);
    expect(counts(pdu, ban('rsc="pdu"'))).toEqual([0, 1]);
    expect(counts(pdu, ban('rsc-pattern="^pd"'))).toEqual([0, 1]);
  });

  it('except for a ban on an attribute of the status section', () => {
    const noPing = '<expression id="e" attribute="pingd" operation="not_defined"/>';
    expect(counts(pdu, ban('rsc-pattern=".*"', noPing))).toEqual([1, 1]);
  });
});
