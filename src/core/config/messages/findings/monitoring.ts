/** Findings about how resources are monitored. */
import type { FindingText } from '../finding-texts.ts';

export const monitoringTexts = {
  'monitor-interval-unknown': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ name }) => `haresources has no resource, group or resource type "${name}": the line has no effect`,
    advice: ({ nearest }) =>
      nearest ? `Did you mean ${nearest}?` : 'Write the word as haresources has it, or remove the line.',
  },
  'alert-address': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ address }) => `"${address}" is no mail address: nobody gets a mail there`,
    advice: () => 'Write it as name@example.com, without a name before it or brackets around it.',
  },
  'alert-url': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: () =>
      'a webhook is called at an address that begins with https:// or http://: nobody is told by this line',
    advice: () => 'Write the whole address.',
  },
  'alert-agent-path': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ file }) => `"${file}" is no whole path: nobody is told by it`,
    advice: () => 'Write where the agent lies, from / on.',
  },
  'alert-agent-missing': {
    severity: 'warning',
    heartbeat: 'ignores',
    problem: ({ file }) => `there is no executable ${file} on this machine: nobody is told by it`,
    advice: ({ file }) => `Put it there on both nodes, and \`chmod 755 ${file}\`.`,
  },
} as const satisfies Record<string, FindingText>;
