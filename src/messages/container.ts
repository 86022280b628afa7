/** Message texts of the container image's first process. */
import type { MessageTable } from './template.ts';

const hostNetwork = 'Run the container with "--network host" (Compose: "network_mode: host")';

export const containerMessages = {
  'container-variable-missing': {
    what: '{name} is not set.',
    advice: 'Set it, as in {name}="{example}", or mount a configuration at /etc/ha.d.',
  },
  'container-variable-invalid': {
    what: '{name} cannot be used: {reason}.',
    advice: 'An example is {name}="{example}".',
  },
  'container-variable-unknown': {
    what: 'The variable {name} is unknown, and has no effect.',
    advice: 'These exist: {known}.',
  },
  'container-variable-unused': { what: '{name} has no effect, because {reason}.' },
  'container-key-unusable': {
    what: 'The key file {path} cannot be used: {reason}.',
    advice:
      'Create it once with "head -c 32 /dev/urandom | base64 > pairbeat.key", and mount a copy at that path on each host. PAIRBEAT_KEY_FILE names another path.',
  },
  'container-key-generated': {
    what: '{path} was not changed, because the container writes it from its key file.',
    meaning: 'The old key would return at the next start, and the nodes would reject each other.',
    advice: 'Change the key file on the hosts, as docs/start/container.md describes.',
  },
  'container-capability-missing': {
    what: 'The container lacks {capabilities}.',
    meaning: 'It needs NET_ADMIN to add an address, and NET_RAW to announce it.',
    advice: 'Run it as root with "--cap-add NET_ADMIN --cap-add NET_RAW" (Compose: "cap_add").',
  },
  'container-rootless': {
    what: 'The capabilities of the container do not apply to the network of the host.',
    advice:
      'Start the container as root, without a user namespace. A rootless container cannot add addresses to its host.',
  },
  'container-not-a-node': {
    what: 'The container has neither address of PAIRBEAT_NODES[, only {addresses}].',
    advice: `${hostNetwork}, and list the own address of each host.`,
  },
  'container-network-doubtful': {
    what: 'Neither the peer nor a service address is on a network of this container.',
    advice: `${hostNetwork}, unless you have done so.`,
  },
  'container-file-unwritable': {
    what: '{path} cannot be written: {reason}.',
    advice:
      'A read-only container needs a tmpfs or a volume at /run, /etc/ha.d and /var/lib/heartbeat. A read-only /etc/ha.d needs its own authkeys.',
  },
  'container-already-running': {
    what: 'A daemon already answers in {directory}.',
    advice: 'Run "pairbeat status" to see its state. Do not share that directory with another container or the host.',
  },
  'container-program-ended': { what: '{program} has ended ({end}), and is started again.' },
  'container-daemon-hangs': { what: 'The daemon has not answered for a minute, and is killed.' },
} as const satisfies MessageTable;
