/**
 * Message texts about the journal, the daemon's record of its events and decisions: errors of `pairbeat replay` and
 * `pairbeat timeline`, and the lines of a timeline (the `moment-` codes). Each key is a problem code; `catalogue.ts`
 * fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const journalMessages = {
  'recorder-failed': {
    what: 'The journal no longer records the decisions of this node: {error}.',
    meaning: 'The node works as before. The timeline is still written, but "pairbeat replay" ends at this point.',
    advice:
      'This is a bug in Pairbeat. Please report it with the journal and this line. Recording resumes when the daemon is restarted.',
  },
  'journal-not-there': {
    what: 'There is no journal at {path}.',
    advice: 'Give the directory "journal" in the state directory, or one of its files.',
  },
  'journal-not-readable': {
    what: 'The journal at {path} cannot be read: {error}.',
    advice: 'Read it as root or as a member of the group that owns it.',
  },
  'journal-empty': {
    what: 'There are no journal files in {path}.',
    meaning: 'Journal files are named journal-<number>.ndjson.',
  },
  'journal-without-steps': {
    what: 'The journal at {path} cannot be replayed.',
    meaning:
      'It has no checkpoint that is followed by steps. Either its beginning is missing, or the release that wrote it did not record steps ({versions}; this is {version}).',
    advice: 'Give the whole directory. "pairbeat timeline" can still read such a journal.',
  },
  'export-exists': {
    what: '{path} already exists.',
    meaning: 'It was not overwritten.',
    advice: 'Choose another name.',
  },
  'when-unclear': {
    what: '"{text}" is not a valid time.',
    advice: 'Write 14:30, "2026-11-25 14:30:05", or an age such as 90s, 10m, 2h or 1d.',
  },
  'moment-boot': { what: 'The daemon starts (generation {generation}).' },
  'moment-boot-adopts': {
    what: 'The daemon starts (generation {generation}) and adopts the running resources: {resources}.',
  },
  'moment-last-heard': { what: 'The last keepalive from {peer} arrives.' },
  'moment-peer-silent': { what: '{peer} has been silent for {ms} ms and is declared dead.' },
  'moment-peer-heard': { what: '{peer} is online (generation {generation}).' },
  'moment-peer-returns': { what: '{peer} is online again (generation {generation}).' },
  'moment-own-pause': { what: 'This node stalled for {ms} ms, longer than its deadtime.' },
  'moment-command': { what: '{who} asks: {verb}.' },
  'moment-stop-requested': { what: 'The daemon receives a request to stop.' },
  'moment-handover': {
    what: 'Handover from {from} to {to}: {reason}.',
    values: {
      reason: {
        standby: 'requested by an operator',
        failback: 'failback to the node that haresources names',
        stop: 'the giving node leaves the cluster',
      },
    },
  },
  'moment-released': { what: '{from} has released all resources of the handover.' },
  'moment-releases': { what: 'Releases at once: {resources}.' },
  'moment-stops': { what: 'Stops {resource}.' },
  'moment-stopped': { what: '{resource} is stopped ({ms} ms).' },
  'moment-starts': { what: 'Starts {resource}.' },
  'moment-started': { what: '{resource} runs ({ms} ms).' },
  'moment-announced': { what: '{resource} is announced to the network.' },
  'moment-failed': { what: 'The {action} of {resource} ended with "{outcome}"[ ({reason})] after {ms} ms.' },
  'moment-fences': { what: 'Fences {peer} with {device} ({action}).' },
  'moment-fenced': { what: '{device} confirms that {peer} is off[ ({detail})].' },
  'moment-fence-failed': { what: '{device} did not fence {peer}: {outcome}[ ({detail})].' },
  'moment-guardian-acted': { what: "The guardian stopped this node's resources while the daemon was not running." },
  'moment-host-lost': { what: 'The agent host was lost: {reason}.' },
  'moment-exit': { what: 'The daemon exits.' },
  'moment-journal-ends': {
    what: 'The journal of this daemon ends here without a record of its exit. It may still be running.',
  },
  'moment-core-broke': {
    what: 'The daemon detects an inconsistent internal state and exits, and the guardian stops its resources.',
  },
  'moment-lost': { what: '{records} records were not written: the disk was full or too slow.' },
  'history-failover': {
    what: '{kind} {from}: {result} after {ms} ms[, {protection}][ ({phases})][, because {cause}].',
    values: {
      kind: {
        crash: 'Failover after the silence of',
        failure: 'Failover after a failure on',
        standby: 'Handover from',
        stop: 'Handover at the shutdown of',
        start: 'Start of',
      },
      protection: { PROTECTED: '' },
    },
  },
  'history-gap': { what: '{count} events were not stored: the disk was full or too slow.' },
  'commit-lost': {
    what: 'A commit was lost in a split: version {lost} of the configuration was replaced by version {winner}.',
    meaning:
      'Both nodes changed the configuration while they were out of contact. Both keep the replaced one as a lost version, in a file lost-NN.xml next to cib.xml.',
    advice:
      '"crm history events" shows who made that commit. Commit the change again if it is still needed, then run "pairbeat acknowledge-split" on each node.',
  },
  'timeline-nothing': {
    what: 'The journal records no start, failover or handover[ since {since}].',
    advice: 'Omit --since to see the most recent incident, however old it is.',
  },
  'timeline-other-pair': {
    what: 'The journal given with --peer belongs to {theirs}, not to {peer}.',
    advice: "Give the journal of this node's peer.",
  },
} as const satisfies MessageTable;
