/** A reset through a hypervisor starts only a guest that was running. */
import { expect, it, onTestFinished } from 'vitest';
import { agentHead, openFenceBench } from './bench.ts';

const switching =
  'case $action in on|reboot) touch $D/on ;; off) rm -f $D/on ;; status) test -e $D/on || exit 2 ;; esac';
const agent = `${agentHead('on off reboot status monitor list')}${switching}`;

/** Returns the result, and the actions that switch. The probe is queued behind any power-on. */
async function reset(type: string, parameters: string, script: string, isOn = false) {
  const bench = openFenceBench();
  onTestFinished(() => bench.close());
  bench.device(type, parameters, script);
  if (isOn) bench.note('on');
  const result = await bench.fence('reset');
  await bench.probe();
  return { ...result, actions: bench.lines('actions').filter((name) => /^(on|off|reboot|reset)$/.test(name)) };
}

it.each(['vmware_rest', 'vmware_soap', 'vmware_vcloud', 'vbox', 'ovm', 'nutanix_ahv', 'virsh', 'xvm', 'aws'])(
  'leaves a guest off that fence_%s reports as off, because it may be suspended',
  async (name) => {
    expect(await reset(`fence_${name}`, 'plug=vm', agent)).toMatchObject({ outcome: 'confirmed', actions: ['off'] });
  },
);

it.each(['method=cycle', 'pcmk_reboot_action=cycle'])('does not leave the reset to the agent with %s', async (more) => {
  expect(await reset('fence_vmware_rest', `plug=vm ${more}`, agent)).toMatchObject({ actions: ['off'] });
});

it('starts a guest that was running, and a physical host that was off', async () => {
  expect(await reset('fence_vmware_rest', 'plug=vm', agent, true)).toMatchObject({ actions: ['off', 'on'] });
  expect(await reset('fence_apc', 'plug=3', agent)).toMatchObject({ actions: ['off', 'on'] });
});

it('only switches a guest off if the device cannot report its power', async () => {
  const script = 'echo $1 >> $D/actions; [ $1 != gethosts ] || echo node2';
  expect(await reset('external/vcenter', 'a=b', script)).toMatchObject({ outcome: 'confirmed', actions: ['off'] });
});

it.each([
  ['saved/vm,', true],
  ['saved/other,', undefined],
])('takes a guest of libvirt for saved if the list has %s: %s', async (line, mayResume) => {
  const refusal = 'echo "Failed: You have to enter existing name/UUID of virtual machine!" >&2; exit 1';
  const script = `${agentHead('on off status list')}[ $action = list ] || { ${refusal}; }; echo ${line}`;
  const result = await reset('fence_virsh', 'plug=vm', script);
  expect([result.outcome, result.mayResume]).toEqual(['failed', mayResume]);
});

it('does not run a device whose machine is unidentified', async () => {
  const bench = openFenceBench();
  onTestFinished(() => bench.close());
  bench.use({ ...bench.device('fence_vmware_rest', 'plug=vm', agent), isUnidentified: true });
  expect(await bench.fence()).toMatchObject({ outcome: 'failed', detail: expect.stringContaining('add fencing') });
  expect(bench.lines('actions')).toEqual([]);
});

it("does not take an agent's own words for a report of saved memory", async () => {
  const script = `${agentHead('on off status')}echo 'guest vm has saved memory' >&2; exit 1`;
  const result = await reset('fence_vmware_rest', 'plug=vm', script);
  expect([result.outcome, result.mayResume]).toEqual(['failed', undefined]);
});
