/**
 * Message texts about a daemon that was restarted after a crash, and about a node that waits for a peer that it has not
 * seen since it started. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTemplate } from './template.ts';

export const restartMessages: Readonly<Record<string, MessageTemplate>> = {
  'daemon-crashed': {
    what: 'The daemon crashed or was killed, and was started again (crashes not yet acknowledged: {count}).',
    advice:
      'Look for the cause in the log and in "journalctl -u heartbeat". Then run "pairbeat cleanup" on the node where it crashed.',
  },
  'peer-remembered': {
    what: 'The previous daemon was in contact with {peer}. If {peer} sends no keepalive within {waitMs} ms, it is fenced.',
  },
  'fencing-resumed': {
    what: 'The previous daemon ended before it had fenced {peer}. Fencing continues unless {peer} sends a keepalive within {waitMs} ms.',
  },
  'condition-peer-lost': {
    what: '{peer} has not been seen since the daemon on {node} was restarted: if {node} fails, no node takes over.',
    advice: 'Bring {peer} back.',
  },
  'protection-peer-lost': {
    what: '{peer} has not been seen since the daemon was restarted. Its resources start here after it is fenced.',
    advice: 'If {peer} is running, check the links and authkeys.',
  },
  'peer-wait-takeover': {
    what: 'This node has waited {waitedSeconds} s for {peer}. In {remainingSeconds} s it continues without {peer}.',
  },
  'peer-wait-fence': {
    what: 'This node has waited {waitedSeconds} s for {peer}. In {remainingSeconds} s it begins to fence {peer}.',
  },
  'peer-wait-wait': {
    what: 'This node has waited {waitedSeconds} s for {peer}. It waits without a timeout, until {peer} joins or a fence device or an operator confirms that {peer} is off.',
  },
};
