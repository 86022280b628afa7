/** Words: putting an end to a node that has fallen silent, and what may be started then. */
import type { WordTable } from './words.ts';

const outcomes = { failed: 'said that it failed', unknown: 'gave no clear answer', confirmed: 'confirmed' };

export const fencingWords: WordTable = {
  'evidence-peerFenced': {
    what: '{device} confirmed that {peer} is off ({action}[, checked: {verified}]).',
    values: { verified: { true: 'its status says OFF', false: 'it cannot say more than "done"' } },
  },
  'fencing-needed': {
    what: '{peer} is gone and must be fenced before anything of it is started here.',
    meaning: 'The first attempt begins after {delayMs} ms.',
  },
  'fencing-failed-stop': {
    what: '{peer} cannot stop a resource, and the configuration says that it is fenced for that.',
    meaning: 'What it held starts here once a device has confirmed that it is off.',
  },
  'fence-ordered': {
    what: '{who} wants {node} to be fenced ({action}).',
    meaning: 'What it holds starts here once a device has confirmed that it is off.',
  },
  'fence-order-no-device': {
    what: '{node} was not fenced: this node has no fence device for it that can be believed.',
    meaning: 'Nothing was changed.',
    advice: '"pairbeat fence-status" asks the devices.',
  },
  'fence-order-peer-cannot': {
    what: '{node} was not fenced: a node cannot fence itself, and {peer} is not there or has no device that works.',
    meaning: 'Nothing was changed.',
    advice: 'To restart this machine use "reboot": the cluster moves what it runs first.',
  },
  'fence-order-under-way': { what: 'Somebody else has ordered {node} to be fenced just now.' },
  'fence-order-failed': {
    what: '{node} could not be fenced: {detail}.',
    meaning: 'Each device was tried once. If {node} lives, it goes on as before.',
    advice: '"pairbeat fence-status" asks the devices.',
  },
  'fence-on-failed': {
    what: '{node} got no power[: {detail}].',
    advice: 'Switch it on by hand. "pairbeat fence-status" asks the devices.',
  },
  'fence-order-came-back': {
    what: '{node} was heard anew before a device had confirmed that it was off.',
    meaning: 'The order is over: it was about the {node} of before.',
  },
  'fencing-attempt': { what: 'Fencing {peer} with {device}: {action}, attempt {attempt}.' },
  'fencing-failed': {
    what: '{peer} could not be fenced: {device} {outcome}[ ({detail})].',
    meaning:
      'Nothing of {peer} is started here. The next attempt begins after {nextMs} ms, and so on until one succeeds.',
    advice: 'Mend the device, or switch {peer} off by hand and then say so here: "pairbeat confirm-off {peer} --yes".',
    values: { outcome: outcomes },
  },
  'fencing-no-device': {
    what: '{peer} is gone, and this node has no fence device that could switch it off.',
    meaning: 'Nothing of {peer} is started here.',
    advice:
      'Switch {peer} off by hand and then say so here: "pairbeat confirm-off {peer} --yes". See "pairbeat check".',
  },
  'fencing-not-configured': {
    what: 'There is no fence device in ha.cf.',
    meaning: 'The pair is UNPROTECTED: it takes over on silence alone.',
    advice: 'docs/configure/fencing.md tells how one is configured.',
  },
  'fence-status-configuration-invalid': {
    what: 'The configuration in {directory} has {errors} error(s): it is not certain which fence devices there are.',
    meaning: 'No device was asked.',
    advice: 'Run `pairbeat check {directory}`: it shows each error with its line.',
  },
  'fence-power-on-done': { what: '{device} has given {node} its power back.' },
  'fence-power-on-failed': {
    what: '{node} was switched off with {device} as it had to be, and could not be switched on again: {detail}.',
    meaning: 'The takeover is not concerned. {node} stays off.',
    advice: 'Switch {node} on by hand.',
  },
  'fence-late-result': {
    what: 'An attempt to fence {peer} that nobody waited for any more has ended: {outcome}[ ({detail})].',
    meaning: 'It counts for nothing.',
    values: { outcome: outcomes },
  },
  'peer-fenced': {
    what: '{device} confirmed that {peer} is off ({action}; {verified}).',
    meaning: 'What it ran may be started here now.',
    values: { verified: { true: 'its status says OFF', false: 'it cannot be asked for more' } },
  },
  'operator-confirmed-off': {
    what: '{who} has confirmed that {peer} is off[; {device} says OFF as well][, against the fence device: {reason}].',
    meaning: 'What it ran may be started here now. If it is not off, it runs twice.',
  },
  'fenced-peer-heard': {
    what: '{device} has confirmed that {peer} is off, and something of it was heard after that.',
    meaning: 'One packet may have been late on its way. If {peer} goes on talking, the device did not tell the truth.',
    advice: 'Look at {peer}. If it runs, switch it off, and have the device mended before it is needed again.',
  },
  'fenced-but-alive': {
    what: '{peer} had this node fenced, its device confirmed it, and this node lives.',
    meaning: 'Everything is stopped here, since {peer} may run it by now. For some time it may have run twice.',
    advice: 'Check data that both nodes can write to. Have the fence device mended: it confirmed what it did not do.',
  },
  'waiting-for-peer': {
    what: '{peer} has not been heard since this node started, and nothing is started before it is.',
    meaning: 'It may run everything; fencing is configured, and wait_for_all is on.',
    advice: 'Start heartbeat on {peer}. If it is off, and stays off, say so here: "pairbeat confirm-off {peer} --yes".',
  },
  'fence-device-failing': {
    what: 'The fence device {device} does not work[: {detail}].',
    meaning: 'If {peer} died now, nothing of it could be started here.',
    advice: 'Look at its address, its password and its cable, then "pairbeat fence-status".',
  },
  'fence-device-works': { what: 'The fence device {device} works again.' },
  'start-refused-peer-not-fenced': {
    what: 'Not started: the peer is gone, but nothing has proven that it is off.',
    advice: 'See "pairbeat status" for what the fence devices say.',
  },
  'confirm-off-not-the-peer': {
    what: '{node} is not the other node of this cluster; that is {peer}.',
    meaning: 'Nothing was changed.',
    advice: '"pairbeat confirm-off {peer} --yes", if {peer} is what you have switched off.',
  },
  'confirm-off-peer-is-there': {
    what: '{peer} is not off: it is in contact with this node.',
    meaning: 'Nothing was changed.',
    advice: 'To move what it runs, use "hb_takeover" here.',
  },
  'confirm-off-needs-yes': {
    what: 'Nothing was changed: whether {node} is off must be known, not guessed.',
    meaning: 'If it still runs, everything that it holds runs twice, and data that both write to is lost.',
    advice: 'Go and look, or cut its power. Then: "pairbeat confirm-off {node} --yes".',
  },
  'fencing-now-waiting': {
    what: '{peer} is to be fenced: waiting for the next attempt[; the last one: {lastFailure}].',
  },
  'fencing-now-attempting': { what: '{peer} is being fenced, attempt {attempts}[; the last one: {lastFailure}].' },
  'fencing-now-recording': { what: '{peer} was fenced; that is being written down.' },
  'fencing-now-off': {
    what: '{peer} is off: {device} has confirmed it ({verified}).',
    values: { verified: { true: 'its status says OFF', false: 'it cannot be asked for more' } },
  },
  'fencing-now-power': { what: '{peer} was off and has power again, says {device}; it has not been heard since.' },
  'fencing-now-reset': {
    what: '{peer} was switched off with {device} and gets its power back; it has not been heard since.',
  },
  'fencing-now-operator': { what: '{peer} is off: {who} has said so.' },
  'confirm-off-device-says-on': {
    what: '{node} is ON, says {device}.',
    meaning: 'Nothing was changed: what {node} runs would run twice.',
    advice:
      'Look at {node}. If it serves, leave it alone. If it has to go, give the same command again within five minutes: {device} then switches {node} off first. If {device} is wrong: "pairbeat confirm-off {node} --yes --force REASON".',
  },
  'confirm-off-insisted': {
    what: '{who} has said twice that {node} is off, and {device} says ON: {device} switches it off now.',
    meaning: 'What {node} ran is started here once that is confirmed.',
  },
  'confirm-off-not-switched-off': {
    what: '{node} is ON, and could not be switched off[: {detail}].',
    meaning: 'Nothing of it is started here.',
    advice: 'Cut its power by hand, then give the command again.',
  },
  'confirm-off-being-checked': {
    what: 'The fence devices are being asked about {node} already.',
    meaning: 'Nothing was changed by this request.',
    advice: 'Wait for the answer of the first one.',
  },
  'fencing-called-back': {
    what: '{peer} is heard again: the order to {device} to switch it off was called back.',
    meaning: 'If {device} had taken the order already, {peer} may still go off; what it runs is started here then.',
  },
  'fencing-struck-late': {
    what: '{peer} fell silent soon after an order to {device} to switch it off had been called back.',
    meaning: 'The device has probably carried it out late. {peer} is fenced again before anything of it is started.',
  },
  'fence-left-on': { what: 'An order to switch {node} off was called back, and {device} was told to leave it on.' },
  'fence-device-lied': {
    what: '{device} said that {peer} was off, and {peer} was alive.',
    meaning: 'It is not used any more. Without another device nothing of a silent {peer} is started here.',
    advice: 'See that it is the right outlet and mend it, then "pairbeat cleanup" here.',
  },
  'confirm-off-not-needed': {
    what: 'Nothing waits for {peer} to be confirmed off: it has said goodbye, or its end is proven.',
    meaning: 'Nothing was changed.',
  },
};
