/** Recognizes the fence devices whose target is a virtual machine or a container, which can be paused. */
import type { Configuration } from '../configuration.ts';
import { defaultFenceWaitMs } from '../directives/fencing.ts';
import { type FenceDevice, fenceProgramOf } from './fence-device.ts';

/** These need the guest's hypervisor. A Proxmox cluster, a Xen pool and vCenter pass the request to it. */
const ownHypervisorNames = 'virsh|virt|xvm|libvirt|vbox|pve|vmware(_soap|_rest)?|vcenter|xen0|xenapi|ldom';
/** These are not known to fail together with the guest's hypervisor. */
const otherNames = [
  'proxmox|xen|ovm|rhevm|ovirt|nutanix|hyperv|kubevirt|docker|lpar|ibmhmc|zvm|ibmz|ibm_powervs|ibm_vpc',
  'openstack|aws|ec2|azure|gce|aliyun|hetzner_cloud',
].join('|');

export const ownHypervisor: RegExp = new RegExp(`^(fence_)?(${ownHypervisorNames})$`);
/** The beginning of a name is enough here, because a wrong match only keeps a wait. */
const hypervisorNames = new RegExp(`^(fence_)?(${ownHypervisorNames}|${otherNames})`);

export const actsOnGuest = (device: FenceDevice): boolean =>
  (device.parts ?? [device]).some(({ type }) => hypervisorNames.test(fenceProgramOf(type)));

/** Returns whether a takeover from a peer that says it is physical need not wait for the devices. */
export const trustsPhysicalPeer = ({ fencing, tuning }: Configuration): boolean =>
  tuning.fenceWaitMs === defaultFenceWaitMs && fencing !== undefined && !fencing.devices.some(actsOnGuest);
