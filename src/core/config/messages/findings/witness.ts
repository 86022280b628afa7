/**
 * The texts of the findings about the `witness` line of pairbeat.conf, which are part of the table in
 * `../finding-texts.ts`. Heartbeat never reads that file, so its reaction is always `ignores`.
 */
import type { FindingText } from '../finding-texts.ts';

const error = { severity: 'error', heartbeat: 'ignores' } as const;
const warning = { severity: 'warning', heartbeat: 'ignores' } as const;
const note = { severity: 'note', heartbeat: 'ignores' } as const;

const renew = (): string => 'Run `pairbeat add witness` again with the same address. It replaces the credentials.';

export const witnessTexts = {
  'witness-kind': {
    ...error,
    problem: () => 'the first argument of witness must be qnetd or etcd',
    advice: () =>
      'The forms are `witness qnetd HOST[:PORT] name=NAME` and `witness etcd URL[,URL...] name=NAME`. `pairbeat add witness` writes the line on both nodes.',
  },
  'witness-address': {
    ...error,
    problem: ({ kind }) => `this is not a valid address of ${kind}`,
    advice: ({ kind }) =>
      kind === 'qnetd'
        ? 'Give one host, with an optional port: `192.0.2.9`, `arbiter:5403` or `[2001:db8::9]:5403`.'
        : 'Give the client URL of each member, without a path: `https://192.0.2.9:2379`.',
  },
  'witness-password': {
    ...error,
    problem: () => 'the witness line must not contain a user or a password, because it is shown in status and logs',
    advice: () =>
      'Use `pairbeat add witness etcd URL --user NAME`, or write NAME:PASSWORD into the file witness/user (mode 0600) in the configuration directory.',
  },
  'witness-name': {
    ...error,
    problem: () => 'the witness line needs name=NAME, with up to 64 letters, digits, dots, dashes and underscores',
    advice: () => 'Use the same name on both nodes. No other pair may use it at this witness.',
  },
  'witness-plain-http': {
    ...warning,
    problem: () => 'with http, anybody on the network can read the password and forge the answers of the witness',
    advice: () => 'A forged answer can start resources on both nodes. Use https.',
  },
  'witness-on-node': {
    ...warning,
    problem: ({ node }) => `the witness runs on ${node}, so the peer cannot take over when ${node} fails`,
    advice: () => 'Run the witness on a third machine.',
  },
  'witness-on-service-address': {
    ...warning,
    problem: ({ address }) =>
      `${address} is a resource of this pair, so the witness is gone when it is needed, and each node may reach a different one`,
    advice: () => 'Run the witness on a third machine, and give its own address.',
  },
  'witness-credentials-missing': {
    ...warning,
    problem: ({ files, folder }) => `${folder} lacks ${files}, so this node cannot use the witness`,
    advice: renew,
  },
  'witness-credentials-invalid': {
    ...warning,
    problem: ({ path, reason }) => `${path} cannot be used for the witness: ${reason}`,
    advice: renew,
  },
  'witness-certificate-expired': {
    ...warning,
    problem: ({ path, date }) => `the certificate ${path} expired on ${date}, so this node cannot use the witness`,
    advice: renew,
  },
  'witness-certificate-expires': {
    ...warning,
    problem: ({ path, date }) => `the certificate ${path} expires on ${date}; this node then cannot use the witness`,
    advice: renew,
  },
  'witness-secret-readable': {
    ...warning,
    problem: ({ path, mode }) =>
      `other users of this machine can read ${path} (mode ${mode}), and take the vote with it`,
    advice: ({ path }) => `chmod 600 ${path}`,
  },
  'witness-no-watchdog': {
    ...warning,
    problem: ({ resource }) =>
      `the pair is UNPROTECTED: without a watchdog or a fence device, nothing stops ${resource} on a node that hangs`,
    advice: () =>
      'Repeat `pairbeat add witness`, which sets up the watchdogs. A witness alone protects only a pair that runs nothing but addresses.',
  },
  'watchdog-taken-at-reboot': {
    ...warning,
    problem: ({ value }) =>
      `systemd takes over the watchdog during a reboot (RebootWatchdogSec=${value}), so a forced reboot that hangs can keep mounts and addresses after the peer has taken over`,
    advice: () => 'Run `pairbeat add witness` with the same address. It sets RebootWatchdogSec=0 on both nodes.',
  },
  'witness-fence-delay': {
    ...note,
    problem: () => 'fence_delay has no effect in a pair that has only a witness, because the vote decides a split',
    advice: () => 'Remove the line, unless the CIB has fence devices.',
  },
  'witness-two-node': {
    ...warning,
    problem: () => 'two_node off is meant for a pair without a witness: here the vote of the witness decides on quorum',
    advice: () => 'Remove the line on both nodes.',
  },
} as const satisfies Record<string, FindingText>;
