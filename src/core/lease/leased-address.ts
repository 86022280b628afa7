/**
 * Recognizes the resources that the kernel can end with the lease: plain addresses of the built-in agent, to which the
 * agent host gives a lifetime. A pair that runs nothing else needs no watchdog device.
 */
import type { ResourceConfiguration } from '../config/configuration.ts';
import { addressTypes } from '../config/parse/resource.ts';

/**
 * In crm mode, `ocf:heartbeat:IPaddr2` with no parameters but `ip`, `cidr_netmask` and `nic` has the kind `script`. With
 * others it is a `call`, which does not count, because the stock script runs it wherever that is installed.
 */
export const canKernelEnd = ({ kind, type }: ResourceConfiguration): boolean =>
  addressTypes.some((name) => type === (kind === 'call' ? `ocf:pairbeat:${name}` : name));
