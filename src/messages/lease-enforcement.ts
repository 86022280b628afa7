/**
 * Message texts of the agent host about addresses whose lifetime ends with the node's lease, in a pair with a witness.
 * Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const leaseEnforcementMessages = {
  'address-lifetime-failed': {
    what: 'The lifetime of a service address could not be set: {reason}.',
    meaning: 'The address may expire early, or stay after the lease of this node has ended. The call is repeated.',
    advice: 'Check with "ip address" whether the address exists, and whether another program changes it.',
  },
  'address-ended-with-lease': {
    what: '{ip} was removed, because it would have outlasted the lease of this node.',
    advice:
      'In a container without a witness, each keepalive renews the lease. Look for a stall there, or raise the deadtime.',
  },
  'lease-ended-for-address': { what: '{ip} was not added, because the lease of this node ends within a second.' },
  'secondaries-unprotected': {
    what: 'promote_secondaries could not be set for {device}: {reason}.',
    meaning: 'If a service address expires there, the kernel may remove other addresses of its subnet too.',
    advice: 'Set the sysctl net.ipv4.conf.all.promote_secondaries to 1.',
  },
} as const satisfies MessageTable;
