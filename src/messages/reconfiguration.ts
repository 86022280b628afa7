/**
 * Message texts about changing the configuration of a running node: a reload (`heartbeat -r`), a restart of the daemon
 * that keeps resources running (`heartbeat -R`), `pairbeat push-config` and `pairbeat address`. Each key is a problem
 * code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const reconfigurationMessages = {
  'evidence-heldHere': { what: 'This node already holds it, and starts a part of it.' },
  'reload-begins': { what: '{who} requested a reload of the configuration: {lines} line(s) differ.' },
  'reload-nothing-new': { what: '{who} requested a reload of the configuration: nothing has changed.' },
  'reload-change': { what: '{text}' },
  'reload-error': { what: '{text}' },
  'reload-refused': {
    what: 'The reload requested by {who} was refused: the configuration has {errors} error(s).',
    meaning: 'Nothing was changed. The previous version of every file stays active.',
    advice: 'Run "pairbeat check": it shows each error with its line.',
  },
  'reload-cuts-links': {
    what: 'The reload requested by {who} was refused: the new configuration keeps none of the links that work now.',
    meaning: 'The peer would receive no keepalives from this node until it was reloaded too, and would take over.',
    advice: 'Keep one working link unchanged and reload both nodes. Then change that link and reload both nodes again.',
  },
  'reload-masked-secret': {
    what: 'The reload requested by {who} was refused: the files have new stars in the place of a secret.',
    meaning: 'Nothing was changed. The next start of the daemon would use the stars.',
    advice: 'Write the real values into the lines that "pairbeat check" names.',
  },
  'reload-empties': {
    what: 'The reload requested by {who} was refused: haresources is now empty, and it had {groups} groups before.',
    meaning: 'Nothing was changed. The reload would stop all groups, and the peer would start none of them.',
    advice:
      'If the file was truncated by accident, restore it. To stop all groups on purpose, run "heartbeat -k" on both nodes.',
  },
  'reload-cannot-start': {
    what: 'The reload requested by {who} was refused: {resource} in {group} cannot start on this machine: {reason}.',
    meaning: 'Nothing was changed, and resources keep running.',
    advice: 'Correct the line in haresources, or install the missing software on this node. Then reload again.',
  },
  restarting: { what: 'The daemon is restarting at the request of {who}. Resources keep running.' },
  'restart-failed': {
    what: 'The daemon could not restart and exits.',
    meaning:
      'The guardian keeps the resources running for now, and stops them before the peer takes over unless a new daemon starts.',
    advice: 'Start the daemon now: "systemctl start heartbeat".',
  },
  'restart-busy': {
    what: 'The daemon was not restarted: a start, stop or handover is in progress.',
    meaning: 'Nothing was changed.',
    advice: 'Repeat the command when "pairbeat status" shows nothing in progress.',
  },
  'restart-not-covered': {
    what: 'The daemon was not restarted: the peer has not acknowledged that it should wait longer than {deadtimeMs} ms.',
    meaning: 'Nothing was changed. The peer might take over during the restart.',
    advice:
      'Check that the nodes are in contact ("pairbeat status"), or hand the resources over first ("pairbeat standby").',
  },
  'restart-leaves-crm-mode': {
    what: 'The daemon was not restarted: ha.cf no longer selects crm mode, and resources of that mode run on this node.',
    meaning: 'A daemon in haresources mode could not stop them. Nothing was changed.',
    advice: 'Run "systemctl stop heartbeat" on both nodes, and then start both. Or put "crm respawn" back into ha.cf.',
  },
  'restart-alone-too-short': {
    what: 'The daemon was not restarted: the peer is offline, and if it came back during the restart it would start all resources after {initdeadMs} ms.',
    meaning: 'Nothing was changed. The restart might take longer than that.',
    advice:
      'Set initdead to 5 s or more, run "heartbeat -r", and repeat the command. Or accept an outage: run "heartbeat -k", then start the daemon.',
  },
  'ssh-failed': {
    what: 'The peer could not be reached over ssh as {host}: {reason}.',
    meaning: 'No further step was carried out there.',
    advice:
      'Make "ssh -o BatchMode=yes {host} true" work as root without a prompt, or name another host. The login on the peer must be root too (docs/start/init.md, "Log in to the peer").',
  },
  'push-check-failed': {
    what: 'The files are not valid on {host} ("pairbeat check" exited with {code}): {output}.',
    meaning: 'The previous files were restored there, and nothing was reloaded.',
    advice:
      'Fix these errors on this node, then push again. Lines that must differ between the nodes (ucast with one address) cannot be pushed.',
  },
  'push-reload-failed': {
    what: 'heartbeat on {host} did not reload the files (exit code {code}): {output}.',
    meaning: 'The previous files were restored there.',
    advice: 'Check the log of that node.',
  },
  'address-malformed': {
    what: '{reason}: nothing was changed.',
    advice: 'Write it as in haresources, ADDRESS/PREFIX/DEVICE, for example 192.168.1.101/24/eth0.',
  },
  'address-cannot-start-here': {
    what: '{address} cannot start on this machine: {reason}.',
    meaning: 'Nothing was changed.',
    advice:
      'The form is ADDRESS/PREFIX/DEVICE. "ip link" lists the devices, and "ip route" lists the connected networks.',
  },
  'address-there': { what: '{address} is already in haresources, in the group {group}.' },
  'address-not-there': { what: 'haresources has no address {address}[ in the group {group}].' },
  'address-group-needed': {
    what: 'haresources has several groups, so the command needs the name of one.',
    advice: 'Name it with --group. The groups are: {groups}.',
  },
  'address-names-group': {
    what: '{address} is the first resource of its line, so it is also the name of the group {group}.',
    meaning: 'Removing it would rename the group, which would stay stopped until both nodes had the new name.',
    advice: 'Plan an outage of the group, edit haresources on both nodes by hand, and reload both.',
  },
  'group-changing': {
    what: 'The definition of {group} has changed: {stops} to stop, {starts} to start. Anything else keeps running.',
  },
  'group-renamed': {
    what: '{from} was renamed to {group} and keeps running.',
    meaning:
      'Its agent keeps receiving the old name until the resource next stops, because agents may store state under that name.',
  },
  'group-removed': {
    what: '{group} is no longer configured, so it is being stopped.',
    meaning: "The peer does not start it either while this node's configuration lacks it.",
  },
  'resource-elsewhere': {
    what: "{resource} belongs to {group} in this node's haresources, but {peer} runs it as part of {other}.",
    meaning: 'It is not started here, because it might then run on both nodes.',
    advice: 'Make haresources the same on both nodes ("pairbeat push-config" copies it), and reload both.',
  },
  'group-changed': { what: '{group} was changed while it was running and now has {resources} resource(s).' },
  'parameters-taken-in': { what: 'The agent of {group} has reloaded its new parameters without a restart.' },
  'group-offered-incomplete': {
    what: '{group} is offered to {peer}, because {down} cannot run here.',
    meaning: 'If {peer} cannot run all of it either, the part that works moves back.',
  },
  'resource-left-out': {
    what: '{resource} was added to {group} but did not start: {reason}.',
    meaning:
      'The resources after it in the group are not started[ ({behind})].[ Now DOWN, although it ran before: {down}.] The rest of {group} keeps running.',
    advice:
      'Fix the cause, then run "heartbeat -r" again. Or remove {resource} from haresources on both nodes and reload both.',
  },
} as const satisfies MessageTable;
