/** The messages about sick hosts, and those of `pairbeat health-failover`. */
import type { MessageTable } from './template.ts';

export const sickHostMessages = {
  'host-sick': {
    what: 'On {nodes}, {cause}.',
    meaning: 'The host still sends keepalives, but cannot be relied on to run, start or stop a service.',
    advice: 'See the kernel log there, and repair or reboot the host. {setting}.',
    values: {
      setting: {
        on: 'A service that is affected moves as soon as a healthy peer can run all services',
        off: 'Nothing moves for this reason until you run "pairbeat health-failover"',
      },
    },
  },
  'host-recovered': { what: '{node} passes the probes of its disks, systemd and memory again.' },
  'fencing-sick-peer': {
    what: '{peer} is too sick to stop its resources, and this node can run them.',
    meaning: 'They start here once a device has confirmed that it is off.',
  },
  'monitor-unclear': {
    what: 'The monitor of {group} on {node} keeps returning no clear result.',
    meaning: 'The service may have failed unnoticed.',
    advice:
      'See the log on {node}, and test the agent by hand. With "pairbeat health-failover", two minutes of this count as one failure.',
  },
  'health-failover-unconfirmed': {
    what: '{node} has not confirmed that it has stored the new setting of the health failover.',
    meaning:
      'If you ran the command on {node}, nothing has changed. Otherwise its peer has stored the setting, and {node} keeps trying.',
    advice:
      'Check the disk of {node}. If it has failed, the setting applies to both nodes once you have run the command on the peer.',
  },
} satisfies MessageTable;
