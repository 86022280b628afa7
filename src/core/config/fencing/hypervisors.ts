/** Recognizes the fence devices whose target is a virtual machine or a container, which can be paused. */
import type { Configuration } from '../configuration.ts';
import { defaultFenceWaitMs } from '../directives/fencing.ts';
import { type FenceDevice, fenceProgramOf } from './fence-device.ts';

/** How the names of these agents and plugins begin, after `fence_`. */
const hypervisorNames = new RegExp(
  `^(?:fence_)?(?:${[
    'virsh|virt|xvm|libvirt|pve|proxmox|vmware|vcenter|vbox|xen|rhevm|ovirt|nutanix|hyperv|kubevirt|docker',
    'lpar|ibmhmc|ldom|zvm|ibmz|ibm_powervs|ibm_vpc|openstack|aws|ec2|azure|gce|aliyun|hetzner_cloud',
  ].join('|')})`,
);

const actsOnGuest = (device: FenceDevice): boolean =>
  (device.parts ?? [device]).some(({ type }) => hypervisorNames.test(fenceProgramOf(type)));

/** Returns whether a takeover from a peer that says it is physical need not wait for the devices. */
export const trustsPhysicalPeer = ({ fencing, tuning }: Configuration): boolean =>
  tuning.fenceWaitMs === defaultFenceWaitMs && fencing !== undefined && !fencing.devices.some(actsOnGuest);
