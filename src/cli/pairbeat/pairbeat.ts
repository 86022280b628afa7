/**
 * The table of `pairbeat`'s subcommands. Each is implemented in a subfolder, and registers itself with commander. Only
 * the subcommand that was typed is imported, to keep the start fast. program.ts runs the command line.
 */
import type { Command } from 'commander';
import type { Terminal } from '../common/terminal.ts';
import { type ListedCommand, overviewText } from './overview.ts';
import { runProgram } from './program.ts';
import type { PairbeatServices, Session } from './session.ts';

interface Subcommand extends ListedCommand {
  /** Imports the function that registers the subcommand. Two subcommands may share one. */
  load(): Promise<(program: Command, session: Session) => void>;
}

/** The subcommands by task, in the order of the help. */
const tasks: Readonly<Record<string, readonly Subcommand[]>> = {
  'Set up': [
    {
      name: 'init',
      summary: 'make two hosts a pair, and test a switchover',
      load: async () => (await import('./init/init.ts')).addInit,
    },
    {
      name: 'add',
      summary: 'add PostgreSQL with a synchronous replica',
      load: async () => (await import('./postgresql/add.ts')).addAdd,
    },
    {
      name: 'demo',
      summary: 'run a pair on this machine and watch it fail over',
      load: async () => (await import('./support/demo.ts')).addDemo,
    },
    {
      name: 'witness',
      summary: 'add, show or remove the witness',
      load: async () => (await import('./witness/witness.ts')).addWitnessCommand,
    },
    {
      name: 'keygen',
      summary: 'generate an authkeys file with a random key',
      load: async () => (await import('./keys/keygen-command.ts')).addKeygen,
    },
    {
      name: 'import',
      summary: 'convert haresources, Pacemaker or keepalived files',
      load: async () => (await import('./configuration/import.ts')).addImport,
    },
    {
      name: 'export',
      summary: 'convert this pair for Pacemaker',
      load: async () => (await import('./configuration/export.ts')).addExport,
    },
    {
      name: 'unit',
      summary: 'print or install a systemd unit',
      load: async () => (await import('./configuration/unit.ts')).addUnit,
    },
    {
      name: 'completion',
      summary: 'print a completion script for a shell',
      load: async () => (await import('./support/completion.ts')).addCompletion,
    },
  ],
  Operate: [
    {
      name: 'status',
      summary: 'show the nodes, resources and protection',
      load: async () => (await import('./status/status.ts')).addStatus,
    },
    {
      name: 'move',
      summary: 'move resources to the other node',
      load: async () => (await import('./operate/move.ts')).addMove,
    },
    {
      name: 'standby',
      summary: 'move all resources off a node, and keep them off',
      load: async () => (await import('./operate/standby.ts')).addStandby,
    },
    {
      name: 'online',
      summary: 'end the standby of a node',
      load: async () => (await import('./operate/standby.ts')).addOnline,
    },
    {
      name: 'maintenance',
      summary: 'stop managing the resources while you work on them',
      load: async () => (await import('./operate/maintenance.ts')).addMaintenance,
    },
    {
      name: 'cleanup',
      summary: 'clear failed starts and stops',
      load: async () => (await import('./operate/cleanup.ts')).addCleanup,
    },
    {
      name: 'unmanage',
      summary: 'stop managing one group or resource',
      load: async () => (await import('./operate/manage.ts')).addManage,
    },
    {
      name: 'manage',
      summary: 'manage a group or resource again',
      load: async () => (await import('./operate/manage.ts')).addManage,
    },
    {
      name: 'shares',
      summary: 'show or move the shares of a CLUSTERIP address',
      load: async () => (await import('./operate/shares.ts')).addShares,
    },
    {
      name: 'confirm-off',
      summary: 'confirm that the peer is powered off',
      load: async () => (await import('./operate/confirm-off.ts')).addConfirmOff,
    },
    {
      name: 'postgresql',
      summary: 'promote a copy of a database that may be stale',
      load: async () => (await import('./postgresql/promote.ts')).addPostgresql,
    },
    {
      name: 'acknowledge-split',
      summary: 'clear the record of a split brain',
      load: async () => (await import('./operate/cleanup.ts')).addAcknowledgeSplit,
    },
  ],
  'Change the configuration': [
    {
      name: 'check',
      summary: 'check the files, and summarize their effect',
      load: async () => (await import('./configuration/check.ts')).addCheck,
    },
    {
      name: 'reload',
      summary: 'apply the changed files',
      load: async () => (await import('./configuration/reload.ts')).addReload,
    },
    {
      name: 'push-config',
      summary: "compare the files with the peer's, and copy them",
      load: async () => (await import('./configuration/push-config.ts')).addPushConfig,
    },
    {
      name: 'add-address',
      summary: 'add an address to a running group',
      load: async () => (await import('./configuration/address.ts')).addAddressCommands,
    },
    {
      name: 'remove-address',
      summary: 'remove an address from a running group',
      load: async () => (await import('./configuration/address.ts')).addAddressCommands,
    },
    {
      name: 'rotate-key',
      summary: 'replace the key of a running pair',
      load: async () => (await import('./keys/rotate-key.ts')).addRotateKey,
    },
    {
      name: 'reload-keys',
      summary: 'reload authkeys',
      load: async () => (await import('./keys/reload-keys.ts')).addReloadKeys,
    },
  ],
  Test: [
    {
      name: 'drill',
      summary: 'move the resources and back, and measure the outage',
      load: async () => (await import('./drill/drill.ts')).addDrill,
    },
    {
      name: 'prove',
      summary: 'test the configuration against simulated failures',
      load: async () => (await import('./prove/prove.ts')).addProve,
    },
    {
      name: 'simulate',
      summary: 'show what the scheduler would do with a CIB',
      load: async () => (await import('./simulate/simulate.ts')).addSimulate,
    },
    {
      name: 'link-test',
      summary: 'measure loss and delay on every link',
      load: async () => (await import('./link-test/link-test.ts')).addLinkTest,
    },
    {
      name: 'fence-status',
      summary: 'check each fence device, without fencing',
      load: async () => (await import('./operate/fence-status.ts')).addFenceStatus,
    },
    {
      name: 'watchdog-test',
      summary: 'let the watchdog reset this idle node, and time it',
      load: async () => (await import('./operate/watchdog-test.ts')).addWatchdogTest,
    },
    {
      name: 'ra',
      summary: 'list, describe, test or create resource agents',
      load: async () => (await import('./support/ra.ts')).addRa,
    },
  ],
  Monitor: [
    {
      name: 'serve',
      summary: 'serve the web page, metrics and health checks',
      load: async () => (await import('./monitoring/serve.ts')).addServe,
    },
    {
      name: 'web-user',
      summary: 'add, remove or list the accounts of the web page',
      load: async () => (await import('./monitoring/web-user.ts')).addWebUser,
    },
    {
      name: 'check-health',
      summary: 'run as a Nagios, Icinga or Centreon plugin',
      load: async () => (await import('./monitoring/check-health.ts')).addCheckHealth,
    },
    {
      name: 'gmetric',
      summary: 'send the metrics to Ganglia',
      load: async () => (await import('./monitoring/gmetric.ts')).addGmetric,
    },
  ],
  Investigate: [
    {
      name: 'timeline',
      summary: 'show the last failovers and events',
      load: async () => (await import('./journal/timeline.ts')).addTimeline,
    },
    {
      name: 'explain',
      summary: 'explain a message code or a log line',
      load: async () => (await import('./support/explain.ts')).addExplain,
    },
    {
      name: 'quorum',
      summary: 'show whether this node has quorum, and why',
      load: async () => (await import('./status/quorum.ts')).addQuorum,
    },
    {
      name: 'attributes',
      summary: 'show the transient attributes of both nodes',
      load: async () => (await import('./status/attributes.ts')).addAttributes,
    },
    {
      name: 'observe',
      summary: 'watch the packets of a running pair',
      load: async () => (await import('./observe/observe.ts')).addObserve,
    },
    {
      name: 'replay',
      summary: 'repeat the decisions in a journal, and compare them',
      load: async () => (await import('./journal/replay.ts')).addReplay,
    },
    {
      name: 'report',
      summary: 'archive the configuration, status and logs',
      load: async () => (await import('./support/report-command.ts')).addReport,
    },
  ],
};

const subcommands = Object.values(tasks).flat();

export const subcommandNames: readonly string[] = subcommands.map(({ name }) => name);

export async function runPairbeat(
  argv: readonly string[],
  terminal: Terminal,
  services: PairbeatServices,
): Promise<number> {
  // commander would drop the action from `help COMMAND ACTION`.
  if (argv[0] === 'help' && argv.length > 2 && subcommandNames.includes(argv[1] ?? ''))
    return runPairbeat([...argv.slice(1), '--help'], terminal, services);
  const adders = new Set(await Promise.all(neededFor(argv).map(({ load }) => load())));
  return runProgram(argv, terminal, (program, finish) => {
    const session: Session = { terminal, services, finish };
    program.version(services.version, '-V, --version');
    program.helpInformation = () => overviewText(tasks);
    for (const add of adders) add(program, session);
    // The names alone let commander suggest one for a mistyped word.
    if (adders.size === 0) for (const name of subcommandNames) program.command(name);
  });
}

/** Returns the subcommands to import. Only the completion script needs all of them. */
function neededFor(argv: readonly string[]): readonly Subcommand[] {
  const [first, second] = argv.filter((word) => !word.startsWith('-'));
  if (first === 'completion' && !argv.includes('--names')) return subcommands;
  return subcommands.filter(({ name }) => name === (first === 'help' ? second : first));
}
