/**
 * Error texts of `crm`, the crmsh-compatible shell. A few of them repeat crmsh's wording ("No such command", "No
 * closing quotation") because scripts test for it. Each key is a problem code; `catalogue.ts` fills in the
 * placeholders.
 */
import type { MessageTable } from './template.ts';

export const shellMessages: MessageTable = {
  'crm-no-such-command': {
    what: '{word}: No such command[ (did you mean "{nearest}"?)].',
    advice: '"help" lists the commands.',
  },
  'crm-not-here': {
    what: '"{command}" is not supported: {why}.',
    advice: '{instead}',
  },
  'crm-misuse': {
    what: '{reason}.',
    advice: 'Usage: {usage}.',
  },
  'crm-line-broke': {
    what: 'crm hit an internal error on this line: {error}.',
    meaning: 'This is a bug in Pairbeat. Your uncommitted changes are as they were before the line.',
    advice: 'Please report it with the details below. The line was: {line}.',
  },
  'crm-surplus-arguments': {
    what: '"{command}" does not take these arguments: {words}.',
    meaning: 'Nothing was done.',
  },
  'crm-quotation-open': {
    what: 'No closing quotation.',
  },
  'crm-no-such-object': {
    what: 'There is no {kind} {id}[ (did you mean {nearest}?)].',
    advice: '"crm configure show" lists the configuration.',
  },
  'crm-no-such-value': {
    what: "Attribute '{name}' not found for '{owner}'.",
  },
  'crm-secret-elsewhere': {
    what: '{name} of {resource} is stored in a Pacemaker secret file, which Pairbeat does not read.',
    advice:
      'On the machine that has the file, "crm resource secret {resource} unstash {name}" imports the value. Or set a new value with "set".',
  },
  'crm-secret-not-hidden': {
    what: '{name} of {resource} is not kept secret by its name, so {readers}.',
    advice:
      'Use a parameter whose name contains "pass", "secret", "token" or "key", or let the agent read the value from a file.',
  },
  'crm-no-such-operation': {
    what: '{resource} has no operation {operation} in the configuration.',
    advice: 'Add one: "crm configure monitor {resource} 10s:30s".',
  },
  'crm-lifetime-invalid': {
    what: '"{lifetime}" is not a valid lifetime.',
    meaning: 'Nothing was changed.',
    advice: 'Give an ISO 8601 duration such as PT1H or P2D, or a time such as 90min. It must be at least one second.',
  },
  'crm-value-invalid': {
    what: '"{value}" is not a valid value for {name}, which must be {expected}.',
    meaning: 'Nothing was changed.',
  },
  'crm-parameter-unknown': {
    what: 'The agent of {resource} has no parameter "{name}"[ (did you mean "{nearest}"?)].',
    meaning: 'The agent may ignore it.',
    advice: '"crm ra info {agent}" lists its parameters.',
  },
  'crm-parameter-required': {
    what: 'The agent of {resource} requires the parameter "{name}".',
    meaning: 'Nothing was changed, because the resource could not start without it.',
    advice: '"crm -F" deletes the parameter anyway.',
  },
  'crm-runs-everywhere': {
    what: '{resource} runs on both nodes, so there is no node to move it to.',
    meaning: 'Nothing was changed.',
    advice: 'To stop it on one node, run "crm resource ban {resource} NODE".',
  },
  'crm-not-promotable': {
    what: '{resource} is not a promotable clone, so it has no promoted role.',
    meaning: 'Nothing was changed.',
  },
  'crm-still-unmanaged': {
    what: 'The cluster still does not manage {resources}, because of a setting on its parent, its node or the cluster.',
    advice: '"crm explain" names that setting.',
  },
  'crm-restart-not-stopped': {
    what: '{resource} was not restarted, because the cluster did not stop it.',
    meaning: 'It may be unmanaged, in maintenance or blocked. Its configuration is as it was.',
    advice: '"crm explain {resource}" shows the reason.',
  },
  'crm-restart-overruled': {
    what: '{resource} was not restarted, because another command has set its target-role meanwhile.',
    meaning: 'The later command applies.',
    advice:
      '"pairbeat timeline" shows who it was. If the resource is stopped, "crm resource start {resource}" starts it.',
  },
  'crm-restart-not-started': {
    what: '{resource} was stopped, but has not started again.',
    advice: '"crm explain {resource}" shows the reason.',
  },
  'crm-peer-not-started': {
    what: 'The cluster service was started on {node}, but its daemon does not answer.',
    advice: 'Check the log on {node}, or run "pairbeat check" there.',
  },
  'crm-runs-nowhere': {
    what: '{resource} is not running on any node.',
    advice: '"crm explain {resource}" shows the reason.',
  },
  'crm-runs-there': {
    what: '{resource} is already running on {node}.',
    meaning: 'Nothing was changed.',
  },
  'crm-cannot-move': {
    what: '{resource} would not run on {node}.',
    meaning: 'Nothing was changed.',
    advice: '"crm explain {resource} --on {node}" shows the reason.',
  },
  'crm-did-not-move': {
    what: '{resource} did not move to {node}.',
    meaning: 'The temporary constraint for the move was removed.',
    advice: '"crm explain {resource}" shows what happened.',
  },
  'crm-nothing-runs-here': {
    what: 'This command needs a live cluster, but {source} is only a stored configuration.',
    advice: 'Omit -c and unset CIB_file to work on the live cluster.',
  },
  'crm-not-settled': {
    what: 'After {seconds} s, these actions are still pending: {open}.',
    meaning: 'The change is committed, and the cluster continues to carry it out.',
    advice: '"crm status" shows the progress.',
  },
  'crm-not-started': {
    what: 'The daemon on this node does not answer after {seconds} s.',
    advice: 'Check its log, or run "pairbeat check".',
  },
  'crm-needs-force': {
    what: '{what}, and there is no terminal to ask for confirmation.',
    meaning: 'Nothing was done.',
    advice: 'To confirm, repeat the command with --yes.',
  },
  'crm-pair-has-two': {
    what: '{node} is one of the two nodes that ha.cf names, so it cannot be removed.',
    advice:
      'Put the new node\'s name into the "node" line of ha.cf on both nodes and run "heartbeat -R"; then remove the old node. A new machine with the same name needs no removal.',
  },
  'crm-nothing-to-confirm': {
    what: 'There is no unconfirmed commit.',
    meaning: 'The last one was confirmed or rolled back.',
    advice: '"crm history changes" shows what happened to it.',
  },
  'crm-nothing-to-undo': {
    what: 'There is no change of {source} to undo.',
    meaning: 'Only changes that this user made with crm on this machine can be undone.',
  },
  'crm-changed-since': {
    what: '{source} has been changed again since your change[, at {object}].',
    meaning: 'Nothing was undone, because the later change would be lost too.',
    advice:
      'See your change with "crm history changes", and revert the parts that you do not want with "crm configure edit".',
  },
  'crm-shadow-there': {
    what: 'The shadow CIB {name} already exists.',
    advice: '"crm cib use {name}" selects it, and "crm cib new {name} --force" replaces it.',
  },
  'crm-shadow-unwritable': {
    what: 'The shadow CIB {path} cannot be written: {error}.',
    advice: 'Run the command as root, or set CIB_shadow_dir to a directory of your own.',
  },
  'commit-interrupted': { what: 'The command was interrupted, so it did not commit the change.' },
  'crm-input-empty': {
    what: 'The pipe is empty, so the configuration was not replaced.',
    meaning: 'The program that writes to the pipe has probably failed.',
    advice: 'Check that program. To delete the whole configuration, repeat the command with "crm --force".',
  },
  'crm-editor-failed': {
    what: 'The editor {editor} exited with {code}.',
    meaning: 'Your uncommitted changes are as they were before.',
    advice: 'Choose another editor with "crm options set editor nano", or set EDITOR.',
  },
  'crm-filter-failed': {
    what: '{program} exited with {code}.',
    meaning: 'Your uncommitted changes are as they were before.',
  },
  'crm-no-systemd': {
    what: 'crm cannot {verb} heartbeat, because this machine does not run systemd.',
    advice: "Use this machine's own service manager.",
  },
  'crm-node-unreachable': {
    what: 'The command cannot {verb} the cluster service on {node}, because ssh to {node} failed.',
    meaning: 'Nothing was changed on either node.',
    advice: 'Make "ssh {node}" work, or run "crm cluster {verb}" on {node} itself.',
  },
  'crm-service-failed': {
    what: 'The cluster service did not {verb} on {node}: the command ended with code {code}.',
    advice: 'Run "crm cluster {verb}" on {node} itself, and read its log.',
  },
  'crm-pair-there': {
    what: '{path} already exists: this machine belongs to a pair.',
    meaning: 'Nothing was changed.',
    advice: 'Use --force to set up a new pair. The old files are then kept with the suffix ".before".',
  },
  'crm-not-ready': {
    what: 'The cluster is not ready for a failover test: {reason}.',
    meaning: 'Nothing was done.',
    advice: '"crm status" and "crm doctor" show what to fix first.',
  },
  'crm-not-copied': {
    what: '{path} could not be copied to {node} over ssh.',
    meaning: 'The file on that node is unchanged.',
    advice: 'Check that "ssh {node}" works and that the directory exists there.',
  },
  'crm-not-fetched': {
    what: '{path} could not be read on {node} over ssh.',
    advice: 'Try "ssh {node}".',
  },
  'crm-join-failed': {
    what: '{name} could not be fetched from {host} over ssh.',
    meaning: 'Nothing was written.',
    advice: 'Check that "ssh {host}" works, and that "crm cluster init" has been run on that node.',
  },
  'crm-join-not-named': {
    what: 'The pair of {host} has no node named {node}.',
    meaning: 'Nothing was written.',
    advice:
      'Add this machine to its ha.cf ("crm cluster init -N {node} ..." there), or change the host name of this machine.',
  },
  'address-edit-in-crm-mode': {
    what: 'This pair runs in crm mode, and "pairbeat {command}" edits only haresources.',
    meaning: 'Nothing was changed.',
    advice: 'Use "pairbeat add address IP" or "pairbeat remove IP".',
  },
  'crm-haresources-mode': {
    what: 'This pair runs in haresources mode, and "{command}" needs crm mode.',
    meaning: 'Nothing was changed.',
    advice: 'In haresources mode, edit haresources and use "pairbeat status", "move", "standby" and "maintenance".',
  },
};
