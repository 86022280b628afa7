/**
 * Message texts about changing the keys in authkeys while the pair runs (`pairbeat reload-keys` and `pairbeat
 * rotate-key`). A change is refused if either node would then reject the other's packets. Each key is a problem code;
 * `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

const unchanged = 'The previous keys are still active, but a restart of this node would load the changed file.';

export const keyMessages = {
  'keys-changed': { what: '{who} reloaded authkeys: this node signs with key {index} and accepts {accepts}.' },
  'authkeys-invalid': {
    what: 'authkeys cannot be used[, line {line}]: {reason}.',
    meaning: unchanged,
    advice: '"pairbeat check" shows each error in the file with its line.',
  },
  'keys-drop-peers-key': {
    what: '{peer} signs with key {index}, and the new authkeys on this node would no longer accept that key.',
    meaning: `${unchanged} The nodes would then lose contact.`,
    advice:
      'Keep key {index} in the file until {peer} signs with another key. "pairbeat rotate-key" performs the steps in the right order.',
  },
  'keys-peer-lacks': {
    what: 'This node would sign with key {index}, but {peer} accepts only {accepts}.',
    meaning: `${unchanged} The nodes would then lose contact.`,
    advice: 'First add key {index} to authkeys on {peer}, and run "pairbeat reload-keys" there.',
  },
  'keys-peer-differs': {
    what: 'This node would sign with key {index}, but key {index} on {peer} has another method or secret.',
    meaning: `${unchanged} The nodes would then lose contact.`,
    advice: 'Copy the line of key {index} from one node to the other, then run "pairbeat reload-keys" there.',
  },
  'keys-peer-does-not-say': {
    what: 'This node would sign with key {index}, but {peer} does not report whether it accepts that key.',
    meaning: unchanged,
    advice:
      "If the peer's authkeys has the key under that number, use --force. A Heartbeat 3 peer verifies only the classic message format, which this node selects automatically.",
  },
  'keys-heartbeat-cannot': {
    what: 'This node would sign with key {index} ({method}), but {peer} runs Heartbeat 3, which supports only crc, md5 and sha1.',
    meaning: `${unchanged} {peer} would then reject every packet.`,
    advice: 'Keep using sha1 until {peer} runs Pairbeat.',
  },
  'peer-cannot-read-us': {
    what: '{node} runs Heartbeat 3 and cannot verify the packets of this node, because it does not support {method}.',
    meaning: 'After its deadtime it will declare this node dead and start the resources that run here.',
    advice: 'Sign with a sha1 key on this node until {node} runs Pairbeat.',
  },
  'rotation-peer-not-heard': {
    what: '{peer} is not in contact with this node.',
    meaning: 'Nothing was changed. A key rotation needs both nodes to be online.',
    advice: 'If both daemons are stopped, put the same new authkeys on both nodes and start them.',
  },
  'rotation-daemon-too-old': {
    what: 'The running daemon does not report which keys it accepts.',
    advice: 'The daemon is from an older release. Restart it ("systemctl restart heartbeat") to finish the upgrade.',
  },
  'rotation-files-differ': {
    what: 'The authkeys files of this node and of {peer} already differ.',
    meaning: 'Nothing was changed, because it is not clear which key to replace.',
    advice:
      '"pairbeat status" shows the keys that each node signs with and accepts. Make the files the same, or name the key to keep with --to.',
  },
  'rotation-unclear': {
    what: 'authkeys lists the keys {keys}, and it is not clear which of them is the new key.',
    meaning: 'Nothing was changed.',
    advice: 'Name the key to keep: "pairbeat rotate-key --to NUMBER".',
  },
  'rotation-key-missing': {
    what: 'Key {index} is the new key, but authkeys on this node does not have it.',
    meaning: 'Nothing was changed.',
    advice: 'Copy its line from the peer, or start again with --new.',
  },
  'rotation-key-differs': {
    what: 'Key {index} on {node} and key {index} on {peer} have different secrets or methods.',
    meaning: 'Nothing was changed. If a node signed with that key, the nodes would lose contact.',
    advice: 'Copy authkeys from the node where the rotation began to its peer, then run "pairbeat reload-keys" there.',
  },
  'rotation-peer-lacks-key': {
    what: '{peer} does not accept key {next} yet.',
    meaning: 'Nothing was changed. If this node signed with that key now, the nodes would lose contact.',
    advice: '"pairbeat rotate-key" prints the command to run on {peer}.',
  },
  'rotation-peer-signs-old': {
    what: '{peer} does not sign with key {next} yet.',
    meaning: 'Nothing was changed. If key {old} were removed now, the nodes would lose contact.',
    advice: 'Run "pairbeat rotate-key" on {peer}.',
  },
  'rotation-other-step': {
    what: 'The next step is not to {step}: {due}.',
    meaning: 'Nothing was changed.',
    advice: '"pairbeat rotate-key --dry-run" shows the next step.',
    values: {
      step: { add: 'add a key', sign: 'sign with the new key', remove: 'remove the old key' },
      due: {
        add: 'no rotation has begun (the next step is "add")',
        sign: 'this node must first sign with the new key (the next step is "sign")',
        remove: 'both nodes sign with the new key (the next step is "remove")',
        'peer-accepts': 'the peer must first accept the new key',
        'peer-signs': 'the peer must first sign with the new key',
        'peer-removes': 'this node is done, but the peer still has the old key',
        done: 'the rotation is complete; --new begins another',
      },
    },
  },
  'file-not-readable': {
    what: '{path} cannot be read: {error}.',
    meaning: 'Nothing was changed.',
    advice: 'Run it as root.',
  },
} as const satisfies MessageTable;
