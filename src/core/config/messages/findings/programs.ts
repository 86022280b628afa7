/**
 * The texts of the findings about respawn programs, `apiauth`, the watchdog and crm mode in ha.cf. They are part of the
 * table in `../finding-texts.ts`.
 *
 * `heartbeat` is how Heartbeat 3.0.6 reacts to the same file; `misreads` means that it starts but behaves differently.
 * A finding with `onlyAsHeartbeat` is shown only by `pairbeat check --as-heartbeat`.
 */
import type { FindingText } from '../finding-texts.ts';

export const programTexts = {
  'program-path': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, path }) => `${directive} needs the full path of a program, not "${path}"`,
    advice: ({ directive, usage }) => `The form is \`${directive} ${usage}\`.`,
  },
  'program-user': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ user }) => `there is no user ${user} on this machine: the program cannot be run as that user`,
    advice: () => 'Correct the name, or create the user. A numeric user ID is not accepted.',
  },
  'program-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ path }) => `${path} is not an executable program on this machine`,
    advice: () => 'Install it or correct the path; remove the line if the program is not needed any more.',
  },
  'program-not-needed': {
    severity: 'note',
    heartbeat: 'accepts',
    problem: ({ path }) => `${path} is not started`,
    advice: () => 'It is a part of Heartbeat or Pacemaker that works only with the original Heartbeat daemon.',
  },
  'program-shell': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ word }) => `"${word}" contains shell syntax, but this line is not run by a shell`,
    advice: () =>
      'Heartbeat passed the line to /bin/sh, but Pairbeat passes each argument literally. Move quotes, variables and redirections into a script, and name that script here.',
  },
  'program-too-many': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ limit }) => `more than ${limit} respawn and failfast lines`,
    advice: () => "Run the other programs under the machine's service manager.",
  },
  'apiauth-invalid': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ reason }) => `the apiauth line is invalid: ${reason}`,
    advice: () => 'The form is `apiauth client uid=user,user gid=group,group`, with at least one of the two.',
  },
  'apiauth-of-manager': {
    severity: 'warning',
    heartbeat: 'refuses',
    onlyAsHeartbeat: true,
    problem: ({ client }) =>
      `in crm mode, Heartbeat adds a rule for ${client} itself, and rejects this one as a duplicate`,
    advice: () => 'Remove the line before you return to Heartbeat.',
  },
  'apiauth-unknown': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ what, name }) => `there is no ${what} ${name} on this machine`,
    advice: ({ what }) => `Correct the name, or create the ${what}.`,
  },
  'apiauth-unknown-unused': {
    severity: 'note',
    heartbeat: 'refuses',
    onlyAsHeartbeat: true,
    problem: ({ what, name }) => `there is no ${what} ${name} on this machine`,
    advice: ({ client }) => `Pairbeat has no client named ${client}, so this is harmless; Heartbeat would not start.`,
  },
  'watchdog-device': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ device }) => `${device} does not exist on this machine, so no watchdog is active until it appears`,
    advice: () =>
      'Load the watchdog driver (softdog if there is no hardware watchdog), or for /dev/pairbeat-watchdog repeat `pairbeat add witness`. Like Heartbeat, the daemon logs an error and starts anyway; it also keeps trying the device.',
  },
  'crm-mode': {
    severity: 'note',
    heartbeat: 'accepts',
    problem: ({ written }) => `crm mode (${written}): the resources come from the CIB, and haresources is not read`,
    advice: () =>
      '"crm configure show" prints the CIB, and "pairbeat import haresources" creates one from haresources. To use haresources directly, remove this line on both nodes.',
  },
  'autojoin-with-haresources': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ value }) =>
      `autojoin ${value} cannot be used with haresources, because an unknown node that joined would be asked to run resources`,
    advice: () => 'Name both nodes on a node line and write `autojoin none`, or remove this line.',
  },
  'autojoin-named-only': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ value }) => `autojoin ${value} has no effect: only the two nodes in the node lines can join`,
    advice: () => 'Name both nodes on a node line.',
  },
} as const satisfies Record<string, FindingText>;
