/**
 * Message texts about the witness in the status, the quorum and the timeline. Each key is a problem code; `catalogue.ts`
 * fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const witnessStatusMessages: MessageTable = {
  'witness-certificate-ends': {
    what: 'The certificate with which {node} reaches the witness {tense} on {date}.',
    meaning: 'Without a valid certificate, the node cannot get the vote and takes nothing over.',
    advice: 'Run "pairbeat add witness" again with the same address. It replaces the credentials.',
    values: { tense: { future: 'expires', past: 'expired' } },
  },
  'unenforced-old-host': {
    what: 'The agent host of {node} is from a release that cannot enforce a lease.',
    meaning: '"heartbeat -R" replaces only the daemon, so the agent host stays across an upgrade.',
    advice: 'Run "systemctl restart heartbeat" on {node}. Its resources move to the peer meanwhile.',
  },
  'unenforced-lifetimes': {
    what: '{node} could not give its addresses a lifetime.',
    advice: 'Look for the reason in the log of {node}.',
  },
  'unenforced-watchdog': {
    what: 'The watchdog of {node} {state}.',
    advice: 'Check the device and its driver (docs/configure/watchdog.md).',
    values: {
      state: {
        waiting: 'is not armed yet',
        unavailable: 'cannot be used',
        armed: 'does not promise a timeout',
        condemned: 'is no longer fed',
      },
    },
  },
  'unenforced-no-watchdog': {
    what: '{node} has no watchdog, and the kernel can end only addresses.',
    advice: 'Repeat "pairbeat add witness" with the same address. It sets up the watchdogs.',
  },
  'survival-no-lease': {
    what: 'If {lost} fails, {survivor} gets no vote from the witness and stops {resources}.',
    advice: 'Run "pairbeat witness status" on {survivor}.',
  },
  'peer-wait-witness': {
    what: 'This node has waited {waitedSeconds} s for {peer}. In {remainingSeconds} s it asks the witness whether it may continue alone.',
  },
  'peer-wait-with-vote': {
    what: 'This node has waited {waitedSeconds} s for {peer}. It already has the deciding vote, but {peer} may still run resources.',
  },
  'peer-wait-operator': {
    what: 'This node has waited {waitedSeconds} s for {peer}. The witness cannot tell whether {peer} has newer data, so it waits until {peer} joins or is confirmed to be off.',
  },
  'quorum-with-vote': { what: "{self} is alone, and has the witness's vote." },
  'quorum-with-cession': { what: '{self} is alone, and {peer} has ceded its vote to it.' },
  'quorum-by-operator': { what: '{self} is alone, and an operator has confirmed that {peer} is off.' },
  'what-if-needs-cluster': {
    what: '"what-if {event}" needs the running cluster, because a CIB does not show its links and its witness.',
    advice: 'Run the command on a node, without a CIB file.',
  },
  'moment-has-vote': { what: 'This node has the deciding vote.' },
  'moment-lease-ended': { what: 'The lease of this node ends, so it releases everything.' },
  'moment-awaits-lease': { what: 'This node waits until the lease of {peer} has ended.' },
};
