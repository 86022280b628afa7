/**
 * The texts of the findings about fence devices, which are part of the table in `../finding-texts.ts`. No text contains
 * a device's parameters, because they may be passwords.
 *
 * `heartbeat` is how Heartbeat 3.0.6 reacts to the same file; `misreads` means that it starts but behaves differently.
 * A finding with `onlyAsHeartbeat` is shown only by `pairbeat check --as-heartbeat`. The field `agent` is true for a
 * fence agent, as opposed to a device of cluster-glue, and `alone` if the node has no reliable device.
 */
import type { FindingText } from '../finding-texts.ts';

export const fencingTexts = {
  'fence-type': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ type }) => `"${type}" is not a valid fence device type`,
    advice: () =>
      'A type is fence_NAME (a fence agent), external/NAME (a script of cluster-glue) or a plugin that `stonith -L` lists.',
  },
  'fence-not-installed': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ type, places }) => `the fence device ${type} is not installed on this machine: there is no ${places}`,
    advice: ({ agent }) =>
      agent
        ? 'Install it (Debian: package fence-agents) or correct the type.'
        : 'Install it (Debian: package cluster-glue) or correct the type.',
  },
  'fence-file-unreadable': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ path, reason }) => `the parameter file of the fence device, ${path}, cannot be read: ${reason}`,
    advice: () =>
      "The file must contain the device's parameters: one line in the order that `stonith -t TYPE -n` prints, or one name=value line for each.",
  },
  'fence-file-empty': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ path }) => `${path} contains no parameters for the fence device`,
    advice: () =>
      "The file must contain the device's parameters: one line in the order that `stonith -t TYPE -n` prints, or one name=value line for each.",
  },
  'fence-file-unsafe': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ path, mode, owner }) =>
      owner
        ? `${path} does not belong to root, so its owner could disable fencing`
        : `${path} (mode ${mode}) can be written by other users, who could disable fencing`,
    advice: ({ path }) => `chown root:root ${path}; chmod 600 ${path}`,
  },
  'fence-file-mode': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ path, mode }) => `every user of this machine can read the passwords in ${path} (mode ${mode})`,
    advice: ({ path }) => `chmod 600 ${path}`,
  },
  'fence-secret-readable': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ type, mode }) =>
      `ha.cf (mode ${mode}) can be read by every user of this machine, and this line contains the parameters of ${type}`,
    advice: ({ type }) =>
      `Put the parameters into a file of mode 0600 and write \`stonith ${type} /etc/ha.d/FILE\`, or chmod 600 ha.cf.`,
  },
  'fence-parameters-unnamed': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ type }) => `the parameters of the fence agent ${type} must be name=value words`,
    advice: ({ type }) =>
      `For example \`ip=10.0.0.2 username=admin password=SECRET lanplus=1\`. \`fence_${String(type).replace(/^(rhcs\/)?(fence_)?/, '')} -o metadata\` lists the names.`,
  },
  'fence-agent-unknown-to-heartbeat': {
    severity: 'note',
    heartbeat: 'refuses',
    onlyAsHeartbeat: true,
    problem: ({ type }) => `Heartbeat 3.0.6 has no fence device of type ${type}: fence agents are an extension`,
  },
  'fence-parameters-named': {
    severity: 'note',
    heartbeat: 'misreads',
    onlyAsHeartbeat: true,
    problem: ({ type }) => `Heartbeat 3.0.6 reads the parameters of ${type} by position, not by name`,
    advice: ({ type }) => `Write only the values, in the order that \`stonith -t ${type} -n\` prints.`,
  },
  'fence-file-named': {
    severity: 'note',
    heartbeat: 'refuses',
    onlyAsHeartbeat: true,
    problem: ({ path }) => `Heartbeat 3.0.6 reads all parameters from the first line of ${path}, by position`,
    advice: () => 'For Heartbeat, write the values on one line, in the order that `stonith -t TYPE -n` prints.',
  },
  'fence-file-unnamed': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ type }) => `the line does not name the parameter file of ${type}`,
    advice: () => 'The form is `stonith type configfile`. Heartbeat starts without the file, but cannot fence.',
  },
  'fence-parameters-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ type }) => `${type} needs parameters, such as the nodes that it can fence and its address`,
    advice: ({ type }) => `\`stonith -t ${type} -n\` lists them in order.`,
  },
  'fence-several': {
    severity: 'note',
    heartbeat: 'misreads',
    onlyAsHeartbeat: true,
    problem: ({ type }) =>
      `Heartbeat uses only the last fence device for this node (${type}); Pairbeat tries all of them in order`,
  },
  'fence-too-many': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ limit }) => `more than ${limit} stonith and stonith_host lines`,
    advice: () => 'Two devices per node are enough: its BMC and its power strip.',
  },
  'fence-host-unknown': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ host }) => `there is no node named ${host}, so no node uses this fence device`,
    advice: ({ nearest }) =>
      `${nearest ? `Did you mean ${nearest}? ` : ''}The first argument is the node that uses the device, not the node that is fenced; * means both nodes.`,
  },
  'fence-none-for-this-node': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ node }) =>
      `${node} has no fence device: if its peer falls silent, nothing is taken over until an operator confirms that the peer is off`,
    advice: ({ node }) =>
      `Add a \`stonith_host ${node} TYPE ...\` line with a device that fences the peer. In this case Heartbeat takes over without fencing.`,
  },
  'fence-not-for-peer': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ type, peer, node }) =>
      `${type} fences ${node}, not ${peer}: if ${peer} falls silent, nothing is taken over until an operator confirms that it is off`,
    advice: ({ peer, node }) =>
      `The first argument of stonith_host is the node that uses the device. ${node} needs a line with the device of ${peer}.`,
  },
  'fence-no-proof': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ type, why, alone }) =>
      `${type} does not prove that the peer is off: ${why}. It is not used${alone ? ', and this node has no other device: if the peer falls silent, nothing is taken over until an operator confirms that it is off' : ''}`,
    advice: ({ alone, agent }) =>
      `${
        alone ? "Configure a device that cuts the peer's power." : 'Remove the line.'
      }${agent ? '' : ' Heartbeat trusts this device.'}`,
  },
  'fence-no-unfencing': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ type, node }) => `no ${type} line acts on ${node} itself, so ${node} cannot get access to the storage`,
    advice: ({ type, node }) =>
      `If each node has its own key or port, write one line for each: stonith_host * ${type} key=KEY pcmk_host_list=${node} ...`,
  },
  'sbd-watchdog-shared': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ device }) => `the sbd daemon also uses ${device}, and only one program can open a watchdog`,
    advice: () => 'Remove this line, or give sbd another watchdog with SBD_WATCHDOG_DEV in its settings.',
  },
  'sbd-msgwait-short': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ type, msgwait, needed }) =>
      `the msgwait of the disks of ${type} is ${msgwait} s, but a node that loses them can run for ${needed} s, so the device is not used`,
    advice: ({ advised }) => `Stop both nodes, and initialise the disks with a msgwait of at least ${advised} s.`,
  },
  'sbd-msgwait-below-twice': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ type, msgwait, watchdog }) =>
      `the msgwait of the disks of ${type}, ${msgwait} s, is less than twice their watchdog timeout of ${watchdog} s, which leaves little time for a late reset`,
    advice: ({ advised }) => `Stop both nodes, and initialise the disks with a msgwait of at least ${advised} s.`,
  },
  'sbd-timeout-short': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ timeout, type, msgwait }) =>
      `the fence timeout, ${timeout}, is not above the msgwait of the disks of ${type} (${msgwait} s), so every attempt would time out`,
    advice: () =>
      'Set fence_timeout (in the CIB: stonith-timeout), and power_timeout if the device has it, to at least 1.2 times msgwait.',
  },
  'fence-timeout-short': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ timeout, type, needed }) =>
      `fence_timeout ${timeout} may end an attempt before ${type} has finished (it may take ${needed} s, by its configured or default login_timeout and power_timeout)`,
    advice: () =>
      "Raise fence_timeout, or lower the device's login_timeout and power_timeout, which also makes failover faster.",
  },
  'fence-delay-short': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ delay, type, needed, by }) =>
      by === 'power_timeout'
        ? `fence_delay ${delay} is shorter than ${type} may take: its power_timeout is ${needed} s`
        : `fence_delay ${delay} is not longer than ${type} takes: its power_wait and delay alone are ${needed} s`,
    advice: () =>
      "If only the links fail, the nodes may fence each other. On both nodes, set fence_delay longer than the device takes. `pairbeat timeline` shows that time after a test, and `pairbeat fence-status` shows the device's response time.",
  },
  'fence-no-delay': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: () => 'without fence_delay, both nodes fence each other at the same moment if only the links fail',
    advice: () =>
      'Write `fence_delay 2` or more. The node that runs fewer resources then waits that long before it fences.',
  },
  'fence-boot-loop': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: () =>
      'with wait_for_all off, a fenced node that boots and does not see its peer fences it, and the peer may then boot and do the same',
    advice: () => 'Leave it on, unless one node must be able to start alone without an operator.',
  },
  'fence-options-idle': {
    severity: 'note',
    heartbeat: 'ignores',
    problem: () => 'this line has no effect, because ha.cf has no stonith or stonith_host line',
    advice: () => 'docs/configure/fencing.md explains how to configure a fence device.',
  },
} as const satisfies Record<string, FindingText>;
