/**
 * The texts of the findings about monitor intervals and alert recipients in pairbeat.conf. They are part of the table
 * in `../finding-texts.ts`.
 *
 * `heartbeat` is how Heartbeat 3.0.6 reacts. It is always `ignores`, because Heartbeat never reads pairbeat.conf.
 */
import type { FindingText } from '../finding-texts.ts';

export const monitoringTexts = {
  'monitor-interval-unknown': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ name }) => `haresources has no resource, group or resource type "${name}": the line has no effect`,
    advice: ({ nearest }) =>
      nearest ? `Did you mean ${nearest}?` : 'Write the name as it appears in haresources, or remove the line.',
  },
  'alert-address': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ address }) => `"${address}" is not a mail address, so no alerts are sent to it`,
    advice: () => 'Write it as name@example.com, without a display name or angle brackets.',
  },
  'alert-url': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: () => 'this is not a valid URL that begins with https:// or http://, so this line sends no alerts',
    advice: () => 'Write the complete URL. In a password, write / as %2F, ? as %3F and # as %23.',
  },
  'alert-ca-file': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ file }) => `"${file}" is not the absolute path of an existing file, so alerts over verified TLS fail`,
    advice: () => 'Install the PEM file on both nodes and write its path, beginning with /, or remove the line.',
  },
  'alert-password-missing': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ file }) => `${file} does not exist, so Pairbeat cannot log in to the mail server`,
    advice: () => 'Write the password into that file, with the mode 0600, or remove the line.',
  },
  'alert-login-needs-tls': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: () => 'this line has no effect, because the login of alert_smtp_user always uses verified TLS',
    advice: () => 'Remove the line. For a private certificate authority, set alert_ca_file.',
  },
  'alert-agent-path': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ file }) => `"${file}" is not an absolute path, so this agent gets no alerts`,
    advice: () => "Write the agent's path, beginning with /.",
  },
  'alert-user-missing': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ user }) => `there is no user ${user} on this machine, so these alert agents are not run`,
    advice: () => 'Correct the name, or create the user.',
  },
  'alert-user-file': {
    severity: 'error',
    heartbeat: 'ignores',
    problem: ({ file }) => `"${file}" is not an absolute path, so it names no alert agent`,
    advice: () => 'Write the user first, and then the path of each agent as it is configured.',
  },
  'alert-user-conflict': {
    severity: 'error',
    heartbeat: 'ignores',
    problem: ({ agents }) => `an earlier line sets another user for ${agents}`,
    advice: () => 'Remove one of the two settings.',
  },
  'alert-agent-missing': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ file }) => `there is no executable ${file} on this machine, so this agent gets no alerts`,
    advice: ({ file }) => `Install it on both nodes, and run \`chmod 755 ${file}\`.`,
  },
} as const satisfies Record<string, FindingText>;
