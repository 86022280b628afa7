/**
 * The commands of crmsh that Pairbeat does not have, each with the reason and an alternative.
 *
 * The shell consults this table before it reports an unknown command, so that a user who follows a crmsh guide learns
 * what to do instead.
 */
import type { Problem } from '../../core/base/result.ts';

interface Reason {
  readonly why: string;
  readonly instead: string;
}

const booth: Reason = {
  why: 'booth grants tickets to clusters at several sites, and Pairbeat manages a single cluster',
  instead: '"crm cibstatus ticket" simulates the effect of a ticket.',
};
const templates: Reason = {
  why: "it uses crmsh's own template files",
  instead:
    '"crm script list" shows ready-made configurations, and rsc_template defines settings that primitives share.',
};
const logs: Reason = {
  why: 'it works on collected logs, and Pairbeat keeps a journal instead',
  instead: '"crm history events --since 14:30" lists incidents, and "crm history latest" shows the last one.',
};

const files: Reason = {
  why: 'the links are configured by editing ha.cf',
  instead: '"crm link edit" opens and checks ha.cf, and "crm link push" copies it to the peer.',
};

/** The key is a level and a command. A level alone stands for all its commands. */
const unsupportedCommands: Readonly<Record<string, Reason>> = {
  site: booth,
  'cluster geo_init': booth,
  'cluster geo_join': booth,
  'cluster geo_init_arbitrator': booth,
  template: templates,
  'configure template': templates,
  assist: {
    why: 'it generates constraints that are clearer when written directly',
    instead: 'To run resources together, see "crm help colocation" and "crm help order".',
  },
  'configure assist': {
    why: 'it generates constraints that are clearer when written directly',
    instead: 'To run resources together, see "crm help colocation" and "crm help order".',
  },
  sbd: {
    why: 'SBD is set up with its own command and settings file',
    instead:
      'With a shared disk, set SBD_DEVICE in /etc/default/sbd and run "systemctl enable --now pairbeat-sbd". Without one, run "pairbeat add witness".',
  },
  'configure upgrade': {
    why: 'Pairbeat reads every schema version without conversion',
    instead: '"crm configure schema" prints the version that the configuration names.',
  },
  'configure rsctest': {
    why: "it starts resources outside the cluster's control, so they could run on both nodes",
    instead:
      '"crm configure validate-all RESOURCE" checks the parameters, and "crm what-if apply FILE" shows the effects of a change.',
  },
  'configure ms2clone': {
    why: 'Pairbeat treats ms and a promotable clone alike',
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

/** Returns the problem that explains an unsupported command, or undefined if the command is not in the table. */
export function unsupportedCommandProblem(level: string, word: string): Problem | undefined {
  const command = `${level} ${word.toLowerCase()}`.trim();
  const reason = unsupportedCommands[command] ?? (level === '' ? undefined : unsupportedCommands[word.toLowerCase()]);
  return reason === undefined ? undefined : { code: 'crm-not-here', fields: { command, ...reason } };
}
