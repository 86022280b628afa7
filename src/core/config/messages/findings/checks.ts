/**
 * The texts of the findings about the `check`, `priority` and `notify` lines of pairbeat.conf, which Heartbeat never
 * reads. They are part of the table in `../finding-texts.ts`.
 */
import type { FindingText } from '../finding-texts.ts';

const error = { severity: 'error', heartbeat: 'ignores' } as const;
const warning = { severity: 'warning', heartbeat: 'ignores' } as const;

export const checkTexts = {
  'check-quote': {
    ...error,
    problem: () => 'a quote on this line is not closed',
    advice: () => 'Close it. To pass a quote to the program, enclose it in quotes of the other kind.',
  },
  'check-name': {
    ...error,
    problem: () => 'a check needs a name of at most 64 letters, digits, dots, hyphens and underscores',
    advice: () => 'The name comes first, as in `check haproxy /usr/bin/pidof haproxy`.',
  },
  'check-option-unknown': {
    ...error,
    problem: ({ option }) => `this line has no option ${option}`,
    advice: ({ nearest, known }) => (nearest === '' ? `The options are ${known}.` : `Did you mean ${nearest}?`),
  },
  'check-option-value': { ...error, problem: ({ option, expected }) => `${option}= must be ${expected}` },
  'check-option-late': {
    ...warning,
    problem: ({ option }) => `${option}= follows the program, so it is an argument and not an option of this line`,
    advice: () => 'Write the options before the program. Quote an argument that is meant for the program.',
  },
  'check-program-path': {
    ...error,
    problem: () => 'this word is neither an option nor the full path of a program',
    advice: () => 'Write options as name=value, without spaces. `command -v PROGRAM` shows the full path.',
  },
  'check-no-shell': {
    ...warning,
    problem: () => 'the arguments look like shell syntax, but no shell reads them: the program gets them as they stand',
    advice: () =>
      "Put the command into a script, or write /bin/sh -c 'COMMAND'. Quote an argument that is meant as is.",
  },
  'check-program-unusable': {
    ...warning,
    problem: ({ file, reason }) =>
      `${file} cannot be run: ${reason}. A check of it always fails on this node, and a notify script is skipped`,
    advice: () =>
      'It must be executable, belong to root or to the user of user=, and be writable by nobody else. For the script of another user, add user=NAME to the line, or give the script to root.',
  },
  'program-exposed': {
    ...warning,
    problem: ({ file, user, reason }) =>
      `${file} runs as ${user}, but another user can influence what it runs: ${reason}`,
    advice: () =>
      'That user could gain its rights. Move its files to a directory that only root can change, or run it as that user.',
  },
  'program-refused': {
    ...warning,
    problem: ({ file, user, reason }) => `${file} is not run as ${user}, because ${reason}`,
    advice: ({ file }) => `Check its content, then run: chown root ${file} && chmod go-w ${file}`,
  },
  'env-reaches-user': {
    ...warning,
    problem: ({ names, users }) =>
      `env passes ${names} to programs that run as ${users}, although ha.cf is not readable by everyone`,
    advice: () => 'If those users must not know a value, move it to a file that only its own script can read.',
  },
  'check-program-interpreter': {
    ...warning,
    problem: ({ reason }) => `the first line of this script keeps it from running: ${reason}`,
    advice: () => 'Correct that on both nodes. A check that cannot run fails, and can move its groups.',
  },
  'check-user-unknown': {
    ...warning,
    problem: ({ kind, name }) => `there is no ${kind} ${name} on this machine, so the program cannot be run`,
    advice: () => 'Correct the name, or create it.',
  },
  'check-device-missing': {
    ...warning,
    problem: ({ device }) => `this machine has no network device ${device}, so the check fails until it appears`,
    advice: () => 'If the nodes name it differently, write one line for each, with node=.',
  },
  'check-node-unknown': {
    ...error,
    problem: ({ node }) => `${node} is not a node of ha.cf`,
    advice: ({ nodes }) => `The nodes are ${nodes}.`,
  },
  'check-group-unknown': {
    ...error,
    problem: ({ group }) => `${group} does not name exactly one group of haresources`,
    advice: ({ nearest }) =>
      nearest === '' ? 'Name a group by its first resource, or by one of its addresses.' : `Did you mean ${nearest}?`,
  },
  'check-twice': {
    ...error,
    problem: ({ name, line }) => `${name} is already defined in line ${line}`,
    advice: () => 'Remove one line. Two checks may have the same name only if node= gives them to different nodes.',
  },
  'check-too-many': {
    ...error,
    problem: ({ directive, limit }) => `a node can have at most ${limit} ${directive} lines`,
  },
  'notify-states': {
    ...error,
    problem: () =>
      'notify needs its states first: all, or some of master, backup, fault, stop and split, separated by commas',
    advice: () => 'For example: `notify all /usr/local/bin/on-change`.',
  },
} as const satisfies Record<string, FindingText>;
