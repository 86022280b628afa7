/** Tests which losses the fence devices of a CIB or of ha.cf leave uncovered, and the line that says so. */
import { describe, expect, it } from 'vitest';
import type { Configuration } from '../../../../src/core/config/configuration.ts';
import { fencingGaps } from '../../../../src/core/config/fencing/fencing-gap.ts';
import type { TakeoverAbility } from '../../../../src/core/lease/view.ts';
import { withFencing } from '../../../../src/daemon/crm/crm-fencing.ts';
import { withResources } from '../../../../src/daemon/crm/crm-mode.ts';
import { gapReport } from '../../../../src/daemon/status/gap-report.ts';
import type { StatusInputs } from '../../../../src/daemon/status/status-report.ts';
import { gapText } from '../../../../src/messages/fencing-gap.ts';
import { prepareConfiguration } from '../../../../src/planner/prepare-configuration.ts';
import type { Protection } from '../../../../src/protocol/status.ts';
import { cibOf, environment } from '../../planner/cluster.ts';
import { configurationOf } from '../fake-daemon.ts';

const timing = 'keepalive 1\ndeadtime 10\n';
const fromHaCf = (lines: string, self = 'node1'): Configuration => configurationOf(self, { timing: timing + lines });

/** A device is `AGENT@NODES`, and has the ID `AGENT`. A level is `NODE:IDS`. */
function fromCib(devices: string, levels = '', self = 'node1', others = '', isEnabled = true): Configuration {
  const primitives = [...devices.matchAll(/(\S+)@(\S+)/g)].map(
    ([, id, nodes]) =>
      `<primitive id="${id}" class="stonith" type="fence_${id}"><instance_attributes id="${id}-i"><nvpair id="${id}-h" name="pcmk_host_list" value="${nodes}"/></instance_attributes></primitive>`,
  );
  const cib = cibOf(primitives.join('') + others, { 'stonith-enabled': String(isEnabled) });
  const fencingTopology = [...levels.matchAll(/(\S+):(\S+)/g)].map(([, target, ids], index) => ({
    index: String(index + 1),
    target: target!,
    devices: ids!,
  }));
  const changed = { ...cib, configuration: { ...cib.configuration, fencingTopology } };
  const prepared = prepareConfiguration(changed, 'd', self, { ...environment, nameCall: environment.md5 });
  const files = { ...configurationOf(self), resourceManager: 'crm' as const };
  return withResources(withFencing(files, prepared.fencing), prepared.configuration);
}

const gapsOf = (configuration: Configuration): string =>
  fencingGaps(configuration, () => 'none')
    .map(({ node, name }) => `${node} ${name}`)
    .join(', ');

const ofBoth = (name: string): string => `node1 ${name}, node2 ${name}`;
const bmcs = 'ipmilan@node1 redfish@node2';

describe('the gaps, as either node sees them', () => {
  it.each([
    ['BMCs', bmcs, '', ofBoth('power-loss')],
    ['two agents for the same BMCs', `${bmcs} ilo5@node1,node2`, '', ofBoth('power-loss')],
    ['hypervisors', 'pve@node1 vmware_rest@node2', '', ofBoth('hypervisor-loss')],
    ["a guest and its hypervisor's BMC", `${bmcs} virsh@node1,node2`, '', ofBoth('power-loss')],
    ['a server and a guest', 'idrac@node1 xvm@node2', '', 'node1 power-loss, node2 hypervisor-loss'],
    ['a power strip', 'strip@node1,node2', '', ''],
    ['a strip for one node', `${bmcs} apc@node2`, '', 'node1 power-loss'],
    ['a device for one node only', 'ipmilan@node2', '', 'node2 power-loss'],
    ['SBD beside the BMCs', `${bmcs} sbd@node1,node2`, '', ''],
    ['a blade chassis', 'ilo_moonshot@node1 hpblade@node2', '', ''],
    ['kdump beside the BMCs', `${bmcs} kdump@node1,node2`, '', ofBoth('power-loss')],
    ['a device that proves nothing', `${bmcs} crosslink@node1,node2`, '', ofBoth('power-loss')],
    ['a level that needs the BMC', `${bmcs} apc@node1,node2`, 'node1:apc,ipmilan', 'node1 power-loss'],
    ['a strip that no level names', `${bmcs} apc@node1,node2`, 'node2:redfish', 'node2 power-loss'],
    ['a second level', `${bmcs} apc@node1 wti@node1`, 'node1:ipmilan node1:apc,wti', 'node2 power-loss'],
  ])('of a CIB with %s', (_, devices, levels, gaps) => {
    expect(['node1', 'node2'].map((self) => gapsOf(fromCib(devices, levels, self)))).toEqual([gaps, gaps]);
  });

  it.each([
    ['stonith_host * rhcs/ipmilan ip=a', ofBoth('power-loss')],
    ['stonith_host * external/libvirt node1,node2 qemu:///system', ofBoth('hypervisor-loss')],
    ['stonith_host node1 external/ipmi node2 a b c lan\nstonith_host node2 apcmaster a b c', 'node2 power-loss'],
    ['stonith_host * fence_ilo4 ip=a\nstonith_host * fence_apc plug=node1', 'node2 power-loss'],
    ['stonith_host * fence_ilo4 ip=a\nstonith_host * meatware node1 node2', ofBoth('power-loss')],
    ['', ''],
  ])('of ha.cf with "%s"', (lines, gaps) => {
    expect(['node1', 'node2'].map((self) => gapsOf(fromHaCf(lines, self)))).toEqual([gaps, gaps]);
  });

  it('do not exist while fencing is off', () => {
    expect(gapsOf(fromCib(bmcs, '', 'node1', '', false))).toBe('');
  });

  it("are not claimed for this node if an older planner does not name the peer's devices", () => {
    const files = fromHaCf('stonith_host * fence_ipmilan ip=a');
    expect(gapsOf(withFencing(files, { devices: [], peerCanFence: true }))).toBe('node2 power-loss');
  });
});

describe('the line', () => {
  const textOf = (configuration: Configuration): string =>
    gapText(
      fencingGaps(configuration, () => 'none'),
      configuration,
    );

  it('names each loss, the consequence and the remedies of its mode', () => {
    expect(textOf(fromCib('idrac@node1 xvm@node2'))).toMatch(
      /if node1 loses its power or the hypervisor of node2 fails.*confirm-off"\. Add .*"pairbeat add witness".*"pairbeat add fencing AGENT"/,
    );
    expect(textOf(fromHaCf('stonith_host * fence_ipmilan ip=a'))).toMatch(/a node loses its power.*stonith_host line/);
  });

  it('says that the writes of a volume stop', () => {
    const volume = '<primitive id="data" class="ocf" provider="pairbeat" type="Volume"/>';
    expect(textOf(fromCib(bmcs, '', 'node1', volume))).toMatch(
      /volume's writes stop, even if the lost node was passive/,
    );
  });
});

describe('the status', () => {
  const witness = { witness: {}, fencing: { devices: [{}] } };
  const bound = (ability: TakeoverAbility, peerAbility: TakeoverAbility) => ({ lease: { ability, peerAbility } });

  function reportOf(options: object, state: object, accepted = '', protection: Protection = 'PROTECTED') {
    const node = { options: { self: 'node1', peer: 'node2', ...options }, peer: { presence: 'up' }, ...state };
    const readiness = [{ node: 'node2', findings: [{ code: 'accepted-gaps', subject: accepted }] }];
    const inputs = { engine: { node }, configuration: fromCib(bmcs), readiness };
    return gapReport(inputs as unknown as StatusInputs, protection).fencingGaps;
  }

  it('has no gap with a witness whose leases are enforced', () => {
    expect(reportOf(witness, bound('watchdog', 'lifetime'))).toBeUndefined();
  });

  it('names the node whose lease nothing enforces', () => {
    expect(reportOf(witness, bound('none', 'watchdog'))?.warning).toMatch(/if node2 loses its power.*a watchdog/);
  });

  it('warns despite an acceptance while the pair has fallen back on its devices', () => {
    const { warning } = reportOf(witness, { fallback: 'active' }, 'power-loss')!;
    expect(warning).toMatch(/Bring the witness back/);
    expect(warning).not.toMatch(/accept/);
  });

  it('hides the line only for the accepted kind of loss, and keeps the losses', () => {
    expect(reportOf({}, {}, 'hypervisor-loss')?.warning).toMatch(/readiness accept --always power-loss"/);
    const loss = (node: string) => ({
      node,
      name: 'power-loss',
      isAccepted: true,
      text: expect.stringContaining(node),
    });
    expect(reportOf({}, {}, 'power-loss')).toEqual({ losses: [loss('node1'), loss('node2')] });
  });

  it('has the line only under PROTECTED, and no gap without the peer', () => {
    expect(reportOf({}, {}, '', 'CANNOT FAIL OVER')).toEqual({ losses: expect.any(Array) });
    expect(reportOf({}, { peer: { presence: 'silent' } })).toBeUndefined();
  });
});
