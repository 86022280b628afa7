/** Messages about a restarted daemon, and about the wait for a peer that it has not heard. */
import type { ProblemWords } from './words.ts';

export const restartWords: Readonly<Record<string, ProblemWords>> = {
  'daemon-crashed': {
    what: 'The daemon on this node crashed or was killed, and was started again (crashes not yet acknowledged: {count}).',
    advice: 'Look for the cause in the log and in "journalctl -u heartbeat". Then run "pairbeat cleanup" on this node.',
  },
  'peer-remembered': {
    what: 'The previous daemon knew {peer}. If {peer} is not heard within {waitMs} ms, it is fenced.',
  },
  'fencing-resumed': {
    what: 'The previous daemon ended before it had fenced {peer}. Fencing continues unless {peer} is heard within {waitMs} ms.',
  },
  'condition-peer-lost': {
    what: '{peer} has not been heard since the daemon on {node} was restarted: if {node} fails, nothing takes over.',
    advice: 'Bring {peer} back.',
  },
  'protection-peer-lost': {
    what: '{peer} has not been heard since the daemon was restarted. Its resources start here after it is fenced.',
    advice: 'If {peer} is running, check the links and authkeys.',
  },
  'peer-wait-takeover': {
    what: 'This node has waited {waitedSeconds} s for {peer}. In {remainingSeconds} s it continues without {peer}.',
  },
  'peer-wait-fence': {
    what: 'This node has waited {waitedSeconds} s for {peer}. In {remainingSeconds} s it begins to fence {peer}.',
  },
  'peer-wait-wait': {
    what: 'This node has waited {waitedSeconds} s for {peer}. It waits without a time limit, until {peer} is heard or a fence device or an operator confirms that {peer} is off.',
  },
};
