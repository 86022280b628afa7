/** Commands of crmsh that a pair of two nodes has no use for: why, and what does the same work here. */
import type { Problem } from '../../core/base/result.ts';

interface Reason {
  readonly why: string;
  readonly instead: string;
}

const booth: Reason = {
  why: 'tickets are given out by booth, between clusters at several sites, and a pair is one cluster',
  instead: '"crm cibstatus ticket" plays through what a ticket would change.',
};
const templates: Reason = {
  why: 'it fills in forms of its own',
  instead: '"crm script list" has ready configurations, and rsc_template is what several primitives share.',
};
const logs: Reason = {
  why: 'it is about logs that were collected, and the pair keeps a journal',
  instead: '"crm history events --since 14:30" tells all incidents, "crm history latest" the last one.',
};

const files: Reason = {
  why: 'ha.cf is a short file for people',
  instead: '"crm link edit" opens and checks it, "crm link push" copies it to the other node.',
};

/** By level and command; a level alone stands for all that is in it. */
const unsupportedCommands: Readonly<Record<string, Reason>> = {
  site: booth,
  'cluster geo_init': booth,
  'cluster geo_join': booth,
  'cluster geo_init_arbitrator': booth,
  template: templates,
  'configure template': templates,
  assist: {
    why: 'it rewrites constraints that are clearer when somebody writes them',
    instead: 'For things that go together see "crm help colocation" and "crm help order".',
  },
  'configure assist': {
    why: 'it rewrites constraints that are clearer when somebody writes them',
    instead: 'For things that go together see "crm help colocation" and "crm help order".',
  },
  sbd: {
    why: 'a node that has to end itself does so by its watchdog and its guardian',
    instead: 'Name its device in ha.cf: "watchdog /dev/watchdog"; "pairbeat status" shows whether it is armed.',
  },
  'configure upgrade': {
    why: 'every schema is read as it is, and none has to be converted',
    instead: '"crm configure schema" tells which one the configuration names.',
  },
  'configure rsctest': {
    why: 'it starts resources past the cluster, which could then run twice',
    instead:
      '"crm configure validate-all RESOURCE" asks the agent, and "crm what-if apply FILE" shows what would follow.',
  },
  'configure ms2clone': {
    why: 'ms and clone mean the same here',
    instead: '"crm configure edit ID" changes the statement.',
  },
  'link get': files,
  'link set': files,
  'link pull': files,
  'link add-node': files,
  'link del-node': files,
  'history source': logs,
  'history setnodes': logs,
  'history session': logs,
  'history exclude': logs,
  'history peinputs': logs,
  'history transition': logs,
  'history graph': logs,
  'history wdiff': logs,
  'history detail': logs,
  'history refresh': logs,
  'history limit': logs,
  'history timeframe': logs,
};

/** @returns undefined where crmsh has no such command either. */
export function unsupportedCommandProblem(level: string, word: string): Problem | undefined {
  const command = `${level} ${word.toLowerCase()}`.trim();
  const reason = unsupportedCommands[command] ?? (level === '' ? undefined : unsupportedCommands[word.toLowerCase()]);
  return reason === undefined ? undefined : { code: 'crm-not-here', fields: { command, ...reason } };
}
