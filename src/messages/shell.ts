import type { WordTable } from './words.ts';

/** The crm shell. */
export const shellWords: WordTable = {
  'crm-no-such-command': {
    what: '{word}: No such command[ (did you mean "{nearest}"?)].',
    advice: '"help" lists what there is.',
  },
  'crm-not-here': {
    what: '"{command}" is not there: {why}.',
    advice: '{instead}',
  },
  'crm-misuse': {
    what: '{reason}.',
    advice: 'Usage: {usage}.',
  },
  'crm-line-broke': {
    what: 'This line has hit a fault in crm itself: {error}.',
    meaning: 'It is not your mistake. The draft is as it was before the line.',
    advice: 'Report it together with what stands below. The line was: {line}.',
  },
  'crm-quotation-open': {
    what: 'No closing quotation.',
  },
  'crm-no-such-object': {
    what: 'There is no {kind} {id}[; {nearest} was perhaps meant].',
    advice: '"crm configure show" lists what is configured.',
  },
  'crm-no-such-value': {
    what: "Attribute '{name}' not found for '{owner}'.",
  },
  'crm-secret-elsewhere': {
    what: '{name} of {resource} is kept in a file of Pacemaker, which nobody reads here.',
    advice:
      '"crm resource secret {resource} unstash {name}" fetches it on the machine that has the file; "set" gives a new one.',
  },
  'crm-no-such-operation': {
    what: '{resource} has no operation {operation} in the configuration.',
    advice: 'Add one: "crm configure monitor {resource} 10s:30s".',
  },
  'crm-runs-nowhere': {
    what: '{resource} runs nowhere.',
    advice: '"crm explain {resource}" says why.',
  },
  'crm-runs-there': {
    what: '{resource} runs on {node} already.',
    meaning: 'Nothing was changed.',
  },
  'crm-cannot-move': {
    what: '{resource} would not run on {node}.',
    meaning: 'Nothing was changed.',
    advice: '"crm explain {resource} --on {node}" says why.',
  },
  'crm-did-not-move': {
    what: '{resource} did not arrive on {node}.',
    meaning: 'The constraint that was to bring it there is gone again.',
    advice: '"crm explain {resource}" says what has happened.',
  },
  'crm-nothing-runs-here': {
    what: '{source} is a configuration, and nothing runs by it.',
    advice: 'Leave out -c and CIB_file to work on the cluster.',
  },
  'crm-not-settled': {
    what: 'After {seconds} s the cluster still has to do this: {open}.',
    meaning: 'The change itself holds, and the cluster goes on.',
    advice: '"crm status" shows how far it is.',
  },
  'crm-not-started': {
    what: 'Heartbeat does not answer on this node after {seconds} s.',
    advice: 'See its log, or "pairbeat check".',
  },
  'crm-needs-force': {
    what: '{what}, and nobody is there to be asked.',
    meaning: 'Nothing was done.',
    advice: 'Say it with --yes if it is meant.',
  },
  'crm-pair-has-two': {
    what: '{node} is one of the two nodes that ha.cf names, so it cannot be removed.',
    advice:
      'Put its successor into the "node" line of ha.cf on both nodes and run "heartbeat -R"; then remove it. A new machine under the same name needs no removal.',
  },
  'crm-nothing-to-confirm': {
    what: 'No change waits for a confirmation.',
    meaning: 'It has been confirmed, or was taken back.',
    advice: '"crm history changes" shows what became of it.',
  },
  'crm-nothing-to-undo': {
    what: 'No change of {source} is on record here.',
    meaning: 'Only changes that this user made with crm on this machine can be undone.',
  },
  'crm-changed-since': {
    what: '{source} has been changed by somebody else since.',
    meaning: 'Nothing was undone: their change would go too.',
    advice: 'See "crm history changes". "crm --yes undo" does it all the same.',
  },
  'crm-shadow-there': {
    what: 'There is a shadow {name} already.',
    advice: '"crm cib use {name}" works on it, "crm cib new {name} --force" replaces it.',
  },
  'crm-shadow-unwritable': {
    what: 'The shadow {path} cannot be written: {error}.',
    advice: 'Work as root, or name a folder of yours in CIB_shadow_dir.',
  },
  'crm-editor-failed': {
    what: 'The editor {editor} ended with {code}.',
    meaning: 'The draft is as it was.',
    advice: 'Name another one: "crm options set editor nano", or EDITOR.',
  },
  'crm-filter-failed': {
    what: '{program} ended with {code}.',
    meaning: 'The draft is as it was.',
  },
  'crm-no-systemd': {
    what: 'There is no systemd here that could {verb} heartbeat.',
    advice: 'Have it started as this machine starts its other services.',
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
    what: '{path} exists already: this machine belongs to a pair.',
    meaning: 'Nothing was changed.',
    advice: 'With --force there will be another one, and the old files are kept with ".before" behind their names.',
  },
  'crm-not-ready': {
    what: 'This is no time for a rehearsal: {reason}.',
    meaning: 'Nothing was done.',
    advice: '"crm status" and "crm doctor" show what to mend first.',
  },
  'crm-not-copied': {
    what: '{path} could not be copied to {node} over ssh.',
    meaning: 'What was there is as it was.',
    advice: 'Try "ssh {node}"; the folder must be there too.',
  },
  'crm-not-fetched': {
    what: '{path} could not be read on {node} over ssh.',
    advice: 'Try "ssh {node}".',
  },
  'crm-join-failed': {
    what: '{name} could not be fetched from {host} over ssh.',
    meaning: 'Nothing was written.',
    advice: 'Try "ssh {host}". On that node "crm cluster init" has to come first.',
  },
  'crm-join-not-named': {
    what: 'The pair of {host} has no node called {node}.',
    meaning: 'Nothing was written.',
    advice: 'Name this machine in its ha.cf: "crm cluster init -N {node} ..." there, or change the name here.',
  },
  'crm-haresources-mode': {
    what: 'This pair runs haresources, and "{command}" is for crm mode.',
    meaning: 'Nothing was changed.',
    advice: 'What runs where stands in haresources; "pairbeat status", hb_standby and hb_takeover look after it.',
  },
};
