/**
 * The texts of the findings about directives in general, nodes, timeouts, failback and logging in ha.cf. They are part
 * of the table in `../finding-texts.ts`.
 *
 * `heartbeat` is how Heartbeat 3.0.6 reacts to the same file; `misreads` means that it starts but behaves differently.
 * A finding with `onlyAsHeartbeat` is shown only by `pairbeat check --as-heartbeat`. The guardian is part of the agent
 * host, the separate process that runs resource agents. It stops the resources if the daemon dies or hangs.
 */
import type { FindingText } from '../finding-texts.ts';

export const haCfTexts = {
  'directive-unknown': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, file }) => `${file} has no directive "${directive}"`,
    advice: ({ nearest, directive }) =>
      nearest
        ? `Did you mean ${nearest}?${String(nearest).toLowerCase() === String(directive).toLowerCase() ? ' Upper and lower case matter.' : ''}`
        : 'Correct or remove the line. docs/reference lists all directives.',
  },
  'directive-sign': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive }) => `${directive} and its value must be separated by a space, not by = or :`,
    advice: ({ directive, value }) => `Write \`${directive} ${value || 'VALUE'}\`.`,
  },
  'file-writable-by-others': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ mode, owner, path }) =>
      `${path} (mode ${mode}, owner ${owner}) can be changed by every user, and it can name programs that root runs`,
    advice: ({ path }) => `Check that nobody has changed the file, then run: chown root ${path} && chmod go-w ${path}`,
  },
  'file-writable-by-non-root': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ mode, owner, path }) =>
      `${path} (mode ${mode}, owner ${owner}) can be changed by users other than root, and it can name programs that root runs`,
    advice: ({ path }) => `Unless those users may act as root, run: chown root ${path} && chmod go-w ${path}`,
  },
  'directive-in-other-file': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, other }) => `${directive} belongs in ${other}`,
    advice: ({ other }) => `Move the line to ${other} in the same directory.`,
  },
  'directive-once': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, line }) => `${directive} may be given only once, and is already in line ${line}`,
    advice: () => 'Remove one of the two.',
  },
  'directive-no-effect': {
    severity: 'note',
    heartbeat: 'accepts',
    problem: ({ directive }) => `${directive} has no effect`,
    advice: ({ reason }) => String(reason),
  },
  'directive-refused': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ directive, value }) =>
      `${directive}${value ? ` ${value}` : ''} is not supported, and ignoring it would not be safe`,
    advice: ({ reason }) => String(reason),
  },
  'directive-unknown-to-heartbeat': {
    severity: 'note',
    heartbeat: 'refuses',
    onlyAsHeartbeat: true,
    problem: ({ directive }) => `Heartbeat 3.0.6 as packaged does not know ${directive}`,
  },
  'arguments-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, missing }) => `${directive} needs more arguments: ${missing} is missing`,
    advice: ({ directive, usage }) => `The form is \`${directive} ${usage}\`.`,
  },
  'nodes-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: () => 'there is no node line',
    advice: ({ node }) => `Add \`node ${node} OTHER\`, with the names that \`uname -n\` prints on the two machines.`,
  },
  'nodes-missing-but-pinged': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ node }) => `there is no node line, but a ping node or ping group has this machine's name, ${node}`,
    advice: ({ node }) =>
      `Add \`node ${node} OTHER\`, and rename the ping group. Heartbeat mistakes it for a node line and starts.`,
  },
  'node-self-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ node, nodes }) => `this machine is named ${node}, but the node lines list only ${nodes}`,
    advice: ({ nearest, node, nodes }) => {
      if (nearest)
        return `Write ${node} instead of ${nearest}, also in haresources, or put ${nearest} into the first line of nodeinfo. \`uname -n\` prints this machine's name.`;
      const isFull = `${nodes}`.includes(',');
      const correction = isFull ? `Write ${node} instead of the name that is meant for this machine` : `Add ${node}`;
      return `${correction}, or put the name under which this machine is listed into the first line of nodeinfo. To check the files for another machine, use --node NAME.`;
    },
  },
  'node-twice': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ node }) => `${node} is named twice`,
    advice: () => 'Remove one of them.',
  },
  'node-name': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ node }) => `"${node}" is not a valid node name`,
    advice: () =>
      'A name has at most 100 letters, digits, dots, hyphens and underscores. Separate names with spaces or commas.',
  },
  'nodes-too-many': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ count }) => `${count} nodes are named, but Pairbeat supports only two`,
    advice: () =>
      'Name two nodes. Heartbeat starts with three, but in haresources mode it cannot distinguish the third from the second.',
  },
  'node-alone': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ node }) => `${node} is the only node: there is nothing to fail over to`,
    advice: () => 'Name the second machine on the node line.',
  },
  'deadtime-too-small': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ deadtime, keepalive }) =>
      `deadtime ${deadtime} is not more than twice keepalive ${keepalive}: one lost packet would make the node look dead`,
    advice: ({ smallest }) => `Use at least ${smallest}, or a shorter keepalive.`,
  },
  'deadping-too-small': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ deadping, keepalive }) => `deadping ${deadping} is not more than twice keepalive ${keepalive}`,
    advice: ({ smallest }) => `Use at least ${smallest}, or a shorter keepalive.`,
  },
  'initdead-too-small': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ initdead, deadtime }) => `initdead ${initdead} is shorter than deadtime ${deadtime}`,
    advice: ({ deadtime }) => `Use at least ${deadtime}; two minutes suit machines whose network comes up slowly.`,
  },
  'initdead-short': {
    severity: 'warning',
    heartbeat: 'warns',
    problem: ({ initdead }) =>
      `initdead ${initdead} is short: if a switch port takes longer to come up at boot, this node assumes that it is alone, and both nodes run all resources`,
    advice: () => 'Use 30 or more, unless the nodes are connected by a direct cable.',
  },
  'warntime-above-deadtime': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ warntime, deadtime }) =>
      `warntime ${warntime} is not shorter than deadtime ${deadtime}: the node is declared dead before any warning is logged`,
    advice: () => 'Use about half of deadtime.',
  },
  'warntime-below-keepalive': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ warntime, keepalive }) =>
      `warntime ${warntime} is not longer than keepalive ${keepalive}: every keepalive is logged as late`,
    advice: () => 'Use about half of deadtime.',
  },
  'deadtime-needs-mtu': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ deadtime }) =>
      `with deadtime ${deadtime}, the nodes do not fall back to small keepalives: if the links have an MTU below 1280, each node may declare the other dead`,
    advice: ({ smallest }) =>
      `Make sure that every link has an MTU of 1280 or more ("pairbeat link-test" measures it), or use a deadtime of at least ${smallest}.`,
  },
  'guardian-little-room': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ room, deadtime }) =>
      `with deadtime ${deadtime}, a daemon that has died must be restarted within ${room} or its resources are released: a crash or an upgrade of the daemon moves them to the peer`,
    advice: () =>
      'This is safe, and follows from the short deadtime. Before an upgrade, hand the resources over with hb_standby.',
  },
  'guardian-scripts': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ resource, margin }) =>
      `if the daemon dies while the peer runs Heartbeat 3, the guardian (a part of the agent host) begins to stop the resources only ${margin} before the peer may start them: addresses are released in time, but ${resource} may still be stopping. A Pairbeat peer waits for the stop`,
    advice: ({ deadtime }) =>
      `Set guardian_margin in pairbeat.conf to the time that the slowest stop takes (deadtime is ${deadtime}), or use a longer deadtime.`,
  },
  'deadtime-too-small-for-container': {
    severity: 'error',
    heartbeat: 'ignores',
    problem: ({ deadtime, keepalive }) =>
      `with deadtime ${deadtime} and keepalive ${keepalive}, the kernel cannot remove the addresses of a killed container before the peer takes them`,
    advice: ({ smallest }) => `Use a deadtime of at least ${smallest}.`,
  },
  'guardian-no-room': {
    severity: 'error',
    heartbeat: 'ignores',
    problem: ({ margin, deadtime, keepalive }) =>
      `guardian_margin ${margin} leaves no more than one keepalive interval (${keepalive}) of deadtime ${deadtime}: a healthy daemon would be mistaken for a dead one`,
    advice: ({ largest }) => `Use at most ${largest}, or auto.`,
  },
  'auto-failback-legacy': {
    severity: 'warning',
    heartbeat: 'warns',
    problem: ({ written }) =>
      `${written}: between two Pairbeat nodes, groups return to their preferred node as with \`auto_failback on\`; with a Heartbeat 3 peer, the old protocol is used, which has no hb_standby; ipfail has no effect`,
    advice: () =>
      'Write `auto_failback on` (groups return to their preferred node) or `auto_failback off` (they stay where they are). Both nodes need the same value, so do not change it while one of them runs Heartbeat 3.',
  },
  'nice-failback': {
    severity: 'warning',
    heartbeat: 'warns',
    problem: ({ value, meaning }) => `nice_failback is obsolete; nice_failback ${value} means auto_failback ${meaning}`,
    advice: ({ meaning }) => `Write \`auto_failback ${meaning}\`.`,
  },
  'logging-none': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: () => 'use_logd is off and no logfile, debugfile or logfacility is named: nothing would be logged',
    advice: () => 'Add `logfacility daemon` or `logfile /var/log/ha-log`.',
  },
  'env-invalid': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ value }) => `"${value}" has no name before the =`,
    advice: () => 'The form is `env NAME=value`.',
  },
  'env-without-value': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ value }) => `"${value}" has no =, so nothing is set`,
    advice: () => 'The form is `env NAME=value`.',
  },
  'env-name': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ name }) => `"${name}" is not a valid name for an environment variable, so scripts could not read it`,
    advice: () => 'Use letters, digits and underscores.',
  },
} as const satisfies Record<string, FindingText>;
