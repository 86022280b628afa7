/**
 * Message texts about the witness's vote and the lease: the log lines of the lease machine, and the reasons for the
 * protection state of a pair with a witness. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

const checkWitness = 'Repair the witness, or the network path from {node} to it. The log of {node} has the cause.';
const confirmOff = 'If {peer} is off and will stay off, run "pairbeat confirm-off {peer} --yes".';
const obstacle = {
  membership: 'it is leaving or rejoining the cluster',
  configuration: 'it has no CIB',
  carrier: 'its network devices have no carrier',
  enforcement: 'nothing would show that the resources of its peer have ended',
  maintenance: 'the resources are in maintenance or unmanaged',
  placement: 'standby, constraints or failures keep it from serving',
  failures: 'every group has failed on it',
};

export const witnessMessages: MessageTable = {
  'witness-lost': {
    what: '{node} cannot reach the witness.',
    meaning:
      'Nothing moves while the nodes hear each other. But {node} could not take over if its peer failed, unless the pair has fallen back on fence devices.',
    advice: checkWitness,
  },
  'witness-fallback': {
    what: 'The witness stays away, so the nodes give up their leases and rely on their fence devices.',
    meaning: 'A takeover now needs a device that answers. The pair returns to the witness by itself.',
    advice: 'Repair the witness. "pairbeat witness status" shows which node does not reach it.',
  },
  'witness-fallback-ended': {
    what: 'The nodes return to the witness, because {cause}.',
    values: {
      cause: { witness: 'both reach it again', devices: 'they can no longer rely on their fence devices alone' },
    },
  },
  'witness-back': { what: 'The witness answers again.' },
  'witness-no-answer': { what: 'The process that talks to the witness did not answer in time.' },
  'witness-different-servers': {
    what: "The two nodes reach different servers at the witness's address.",
    meaning: 'Each server could give its vote to another node, so the pair uses neither.',
    advice:
      'Make the address lead both nodes to one qnetd or one etcd cluster. Check DNS, /etc/hosts, and any load balancer or proxy.',
  },
  'witness-vote-won': { what: "{peer} no longer renews this node's lease, and this node has the witness's vote." },
  'witness-vote-lost': {
    what: "{peer} has the witness's vote.",
    meaning: 'This node may run no managed resources until it hears {peer} again.',
    advice: 'Repair the links between the nodes, or start {peer}.',
  },
  'witness-vote-ceded': {
    what: 'This node has ceded its vote to {peer}, which now continues without the witness if this node is lost.',
  },
  'witness-vote-recalled': { what: 'This node takes back the vote that it had ceded to {peer}.' },
  'witness-vote-returned': {
    what: "This node gives the witness's vote back, because {obstacle}.",
    meaning: '{peer} can have the vote when the lease of this node has ended. This node asks again when it can serve.',
    values: { obstacle },
  },
  'peer-unresponsive': {
    what: 'Packets of {peer} still arrive, but the nodes can no longer exchange reports, and the lease of {peer} has ended.',
    meaning: "This node has the witness's vote, and continues as if {peer} were lost.",
    advice:
      'Check for a firewall or a one-way fault on the links to {peer}, and that both nodes can write to their disks.',
  },
  'lease-ended': {
    what: "This node's lease has ended, because neither {peer} nor the witness renewed it.",
    meaning: '{peer} may take over now, so this node releases its addresses and stops its resources.',
    advice: 'Check the links between the nodes, and run "pairbeat witness status".',
  },
  'peer-lease-ended': {
    what: 'The lease of {peer} has ended, and {enforcement}[. Unmanaged resources outlive a lease, so {unmanaged} may still run there].',
    values: {
      enforcement: {
        watchdog: 'its watchdog has had the time to reset it if a managed resource was still running',
        lifetime: 'its kernel has had the time to remove its managed addresses',
        none: 'nothing guarantees that it has stopped its resources (UNPROTECTED)',
      },
    },
  },
  'restart-lease-too-short': {
    what: "The daemon was not restarted, because this node is alone and its lease would end before the new daemon has the witness's vote.",
    meaning: 'The resources keep running.',
    advice: 'Restart it when the peer is back, or after "pairbeat confirm-off" if the peer is off.',
  },
  'evidence-leaseEnded': { what: "This node had the witness's vote, and the lease of {peer} had ended." },
  'quorum-witness': { what: '{self} is alone, and keeps quorum as long as its lease is renewed.' },
  'quorum-no-lease': {
    what: "{self} is alone and does not have the witness's vote, so it may run no managed resources.",
    advice: 'Start {peer}, or repair the links to it. "pairbeat witness status" shows who has the vote.',
  },
  'protection-witness': {
    what: "If the nodes lose contact, only the one with the witness's vote continues, and it waits until the other's resources have ended.",
    advice: '',
  },
  'protection-witness-unenforced': {
    what: 'The witness picks the node that continues, but nothing ends the resources of {other} if it hangs, so they could run on both nodes.',
    advice:
      '"pairbeat status" on {other} shows why. Repair that, repeat "pairbeat add witness" with "--watchdog auto", or add a fence device for {other}.',
  },
  'protection-witness-no-enforcement': {
    what: 'The configuration demands fencing, but {other} has no working watchdog and {node} has no fence device for it, so {node} would not take over.',
    advice:
      '"pairbeat status" on {other} shows why. Repair that, repeat "pairbeat add witness" with "--watchdog auto", or add a fence device for {other}.',
  },
  'protection-witness-unbound': {
    what: 'The nodes have not agreed on a witness, so {node} would not take over if {other} failed.',
    advice:
      'Give both nodes this release and the same "witness" line in pairbeat.conf, then run "pairbeat reload" on both.',
  },
  'protection-witness-changing': {
    what: 'The nodes are changing between the witness and their fence devices, so {node} might not take over if {other} failed.',
    advice: 'This takes a moment. If it lasts, check that both nodes can write to their disks.',
  },
  'protection-witness-ceded': {
    what: '{node} has ceded its vote to {other} while the witness is unreachable. {other} would survive the loss of {node}, but {node} would not take over.',
    advice: checkWitness,
  },
  'protection-witness-unasked': {
    what: '{node} has not had an answer from the witness yet.',
    advice: 'Look again in a few seconds.',
  },
  'protection-witness-unreachable': {
    what: '{node} cannot reach the witness. If {other} failed now, {node} would stop its resources and take nothing over.',
    advice: checkWitness,
  },
  'protection-witness-outvoted': {
    what: 'The witness still names {other} as the last survivor, so {node} would not take over if {other} failed.',
    advice: 'This ends a few seconds after {other} has reached the witness. Run "pairbeat witness status" on {other}.',
  },
  'protection-witness-unrecorded': {
    what: 'The witness has no record of this pair, so it would give its vote to neither node.',
    advice: 'The nodes create the record within seconds. If this lasts, run "pairbeat witness status" on both.',
  },
  'lease-only-addresses': {
    what: '{self} starts only addresses with a lifetime, because {peer} has not stored that {self} now has other resources.',
    meaning: 'If {self} hung, {peer} could take over while those still run.',
    advice: `Start {peer}, repair its links or its disk, or undo the change of the resources. ${confirmOff}`,
  },
  'protection-witness-weakened': {
    what: 'The watchdog of {node} is missing or slower than before, and {other} has not stored that yet. Until then, {node} gets no lease.',
    advice: 'Look again in a few seconds. If this lasts, check the disk of {other} and the watchdog of {node}.',
  },
  'protection-alone-weakened': {
    what: "{peer} is not heard, and does not know that the watchdog of {self} is missing or slower than before. It could take over too early, so {self} does not ask for the witness's vote.",
    advice: `Restore the former watchdog and deadtime of {self}, or start {peer}, or repair the links to it. ${confirmOff}`,
  },
  'protection-witness-unconfirmed': {
    what: 'The nodes have not confirmed that they reach the same witness, so {node} would not use its vote.',
    advice:
      'This takes a few seconds. If it lasts, run "pairbeat witness status" on both nodes, and check that neither disk is full.',
  },
  'protection-alone-foreign': {
    what: '{peer} is not heard, and the witness that answers is not one that the nodes have agreed on. It may be another server, or restored from a backup. {peer} may have a vote too, so {self} waits.',
    advice: `Start {peer}, or repair the links to it. ${confirmOff}`,
  },
  'protection-alone-asking': {
    what: "{peer} is not heard, and {self} does not have the witness's vote. After a boot, a node asks for it when initdead has passed, and asks corosync-qnetd only after the nodes have been in contact in both directions.",
    advice: `Start {peer}, or repair the links to it. ${confirmOff}`,
  },
  'protection-alone-abstains': {
    what: "{peer} is not heard. {self} leaves the witness's vote to {peer}, because {obstacle}.",
    advice: 'Start {peer}, or repair the links to it. {self} asks for the vote as soon as it can serve.',
    values: { obstacle },
  },
  'protection-alone-ceded': {
    what: '{peer} is not heard, and {self} had ceded its vote to it. {peer} may be serving, or have newer data, so {self} waits.',
    advice: `Start {peer}, or repair the links to it. ${confirmOff}`,
  },
  'protection-alone-unreachable': {
    what: '{self} reaches neither {peer} nor the witness, so it may run no managed resources once its lease has ended.',
    advice: `Repair the network of {self}, or the witness. ${confirmOff}`,
  },
  'protection-alone-outvoted': {
    what: '{peer} is not heard, and the witness names it as the survivor. {peer} may be serving, or have newer data, so {self} waits.',
    advice: `Start {peer}, or repair the links to it. ${confirmOff} Changes that only {peer} has are then lost.`,
  },
  'protection-alone-unrecorded': {
    what: '{peer} is not heard, and the witness has lost its record of this pair. It cannot tell which node may serve, so {self} waits.',
    advice: `Start {peer}, or repair the links to it. ${confirmOff}`,
  },
  'protection-alone-waiting': {
    what: "{peer} is not heard. {self} has the witness's vote, and takes over when the lease of {peer} has ended.",
    advice: 'Wait. "pairbeat witness status" shows how long that takes.',
  },
  'protection-alone-unenforced': {
    what: "{peer} is not heard. The witness's vote is of no use to {self}, because nothing shows that the resources of {peer} have ended.",
    advice: `Start {peer}, or repair the links to it. ${confirmOff}`,
  },
  'protection-alone-confirmed': {
    what: '{peer} was confirmed to be off, but the witness does not know that yet. If {peer} started now and reached the witness but not {self}, it would run the resources too.',
    advice: 'Keep {peer} off until {self} reaches the witness again, or until the links between the nodes work.',
  },
  'protection-alone-survivor': {
    what: "{peer} is not heard, and its lease has ended. {self} continues with the witness's vote.",
    advice: 'Start {peer}, or repair the links to it.',
  },
};
