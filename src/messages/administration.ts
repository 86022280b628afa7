/**
 * Message texts for Heartbeat's node administration commands (`hb_addnode`, `hb_delnode`, `hb_setweight`,
 * `hb_setsite`), for client status queries, and for messages that scripts write to the daemon's FIFO. Each key is a
 * problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const administrationMessages = {
  'peer-adds-node': {
    what: '{peer} was asked to add {nodes} to the cluster (hb_addnode). This node did not add them.',
    meaning:
      'A haresources cluster has two nodes. If {peer} runs Heartbeat 3, it will declare {nodes} dead and lose track of its resources.',
    advice: 'Restart heartbeat on {peer}. For more than two nodes, use Pacemaker.',
  },
  'peer-removes-us': {
    what: '{peer} was asked to remove this node ({self}) from the cluster (hb_delnode).',
    meaning: 'It may ignore this node from now on, and may start the resources that run here.',
    advice: 'Undo the removal on {peer}: delete {self} from its delhostcache and restart heartbeat there.',
  },
  'third-node': {
    what: '{node} cannot be added: a pair has exactly the two nodes that ha.cf names, {self} and {peer}.',
    meaning: 'Nothing was changed. With a third node, Heartbeat 3 would let two nodes start the same resources.',
    advice:
      'To replace a node, power it off and give its name to the new machine. In crm mode, then run "pairbeat replace HOST". For more than two nodes, use Pacemaker with Corosync.',
  },
  'node-known-already': {
    what: '{node} is already one of the two nodes.',
    meaning: 'Nothing was changed.',
  },
  'node-is-self': {
    what: '{node} is this node. A node cannot remove itself.',
    meaning: 'Nothing was changed.',
    advice: 'To take it out of service, hand its resources over ("pairbeat standby") and stop it ("heartbeat -k").',
  },
  'node-is-alive': {
    what: '{node} is alive ({status}).',
    meaning: 'Nothing was changed. Only a dead node can be removed, because a live node may be running resources.',
    advice: 'Stop heartbeat there first ("heartbeat -k" on {node}), then repeat the command.',
  },
  'node-unknown': {
    what: 'This cluster has no node named {node}.',
    meaning: 'Nothing was changed.',
    advice: 'The nodes are: {nodes}.',
  },
  'node-removed': {
    what: '{node} was removed by {who}: its weight, site and UUID were deleted.',
    meaning: 'ha.cf still names it, so it joins again as soon as it sends keepalives.',
    advice:
      'If a machine with another name replaces it, change the "node" line of ha.cf on both nodes and restart heartbeat.',
  },
  'weight-invalid': {
    what: '{weight} is not a valid weight: use a whole number from 0 to 1000000.',
    meaning: 'Nothing was changed.',
  },
  'site-invalid': {
    what: '"{site}" is not a valid site name: use at most 100 characters and no spaces.',
    meaning: 'Nothing was changed.',
  },
  'client-offline': { what: '{client} does not run on {node}.' },
  'client-unanswered': {
    what: '{node} did not report within {timeoutMs} ms whether {client} runs there.',
    advice: 'Try again with a longer timeout (the last argument, in ms).',
  },
  'node-changed': { what: '{node}: weight {weight}[, site {site}].' },
  'host-cache-unreadable': {
    what: '{file} has {lines} line(s) that are not in the format "name<TAB>uuid<TAB>weight<TAB>site". They are ignored.',
    advice: 'Run hb_setweight or hb_setsite to rewrite the file.',
  },
  'script-message-refused': {
    what: 'A message of type {messageType} from the FIFO was not sent: {reason}.',
    advice: 'docs/reference/fifo.md lists the messages that a script may send.',
    values: {
      reason: {
        protocol: 'only the daemon itself may send this type',
        type: 'its field "t" is missing or is not a single word',
        field: 'it has a field whose name begins with "pb", and these names are reserved for Pairbeat',
        binary: 'it has a field that is not text',
        size: 'it is too long (the limits are 32 fields and 8 KiB)',
        scope: 'its rsc_hold is not all, local or foreign',
        attribute: 'it has no attribute name, or its value is missing or has several lines',
      },
    },
  },
  'fifo-text-refused': {
    what: '{bytes} bytes written to {file} are not a valid message and were discarded: {reason}.',
    advice: 'A message consists of the line ">>>", name=value lines that include t=TYPE, and the line "<<<".',
    values: {
      reason: {
        outside: 'they are not between ">>>" and "<<<"',
        unfinished: 'a new ">>>" came before the closing "<<<"',
        endless: 'they exceed the size limit of a message',
        malformed: 'a line is not name=value',
        silent: 'the closing "<<<" did not arrive',
      },
    },
  },
  'fifo-flood': {
    what: 'More than {limit} messages a second were written to {file}: {dropped} were discarded.',
    advice: 'Find the script that writes them.',
  },
  'fifo-unusable': {
    what: 'The FIFO {file} cannot be used: {error}.',
    meaning: 'Scripts cannot send messages through it; everything else works.',
    advice: 'Remove the file with that name and restart heartbeat.',
  },
  'fifo-command-refused': {
    what: 'A script requested {verb} through the FIFO, and the request was refused.',
    meaning: '{reason}',
  },
} as const satisfies MessageTable;
