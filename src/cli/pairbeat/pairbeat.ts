/**
 * The table of `pairbeat`'s subcommands. Each is implemented in a subfolder, and registers itself with commander. Only
 * the subcommand that was typed is imported, to keep the start fast. overview.ts lists them for the help, and
 * program.ts runs the command line.
 */
import type { Command } from 'commander';
import type { Terminal } from '../common/terminal.ts';
import { addOverview, type SubcommandName, subcommandNames } from './overview.ts';
import { runProgram } from './program.ts';
import type { PairbeatServices, Session } from './session.ts';
import { subcommandOf } from './tasks/task-command.ts';

type Register = (program: Command, session: Session, argv: readonly string[]) => void;

/** Each entry imports the function that registers the subcommand. Two subcommands may share one. */
const loaders: Readonly<Record<SubcommandName, () => Promise<Register>>> = {
  init: async () => (await import('./init/init.ts')).addInit,
  add: async () => (await import('./tasks/add.ts')).addAdd,
  resume: async () => subcommandOf((await import('./tasks/resume.ts')).resume),
  replace: async () => subcommandOf((await import('./tasks/replace.ts')).replace),
  backup: async () => (await import('./tasks/backup.ts')).addBackup,
  restore: async () => subcommandOf((await import('./tasks/backup.ts')).restore),
  remove: async () => (await import('./tasks/remove.ts')).addRemove,
  files: async () => (await import('./tasks/files.ts')).addFilesCommand,
  volume: async () => (await import('./tasks/volume.ts')).addVolumeActions,
  demo: async () => (await import('./support/demo.ts')).addDemo,
  witness: async () => (await import('./witness/witness.ts')).addWitnessCommand,
  keygen: async () => (await import('./keys/keygen-command.ts')).addKeygen,
  import: async () => (await import('./configuration/import.ts')).addImport,
  export: async () => (await import('./configuration/export.ts')).addExport,
  unit: async () => (await import('./configuration/unit.ts')).addUnit,
  completion: async () => (await import('./support/completion.ts')).addCompletion,
  status: async () => (await import('./status/status.ts')).addStatus,
  move: async () => (await import('./operate/move.ts')).addMove,
  standby: async () => (await import('./operate/standby.ts')).addStandby,
  online: async () => (await import('./operate/standby.ts')).addOnline,
  maintenance: async () => (await import('./operate/maintenance.ts')).addMaintenance,
  patch: async () => subcommandOf((await import('./tasks/patch.ts')).patch),
  upgrade: async () => subcommandOf((await import('./tasks/upgrade.ts')).upgrade),
  cleanup: async () => (await import('./operate/cleanup.ts')).addCleanup,
  unmanage: async () => (await import('./operate/manage.ts')).addManage,
  manage: async () => (await import('./operate/manage.ts')).addManage,
  shares: async () => (await import('./operate/shares.ts')).addShares,
  'confirm-off': async () => (await import('./operate/confirm-off.ts')).addConfirmOff,
  postgresql: async () => (await import('./postgresql/promote.ts')).addPostgresql,
  'acknowledge-split': async () => (await import('./operate/cleanup.ts')).addAcknowledgeSplit,
  check: async () => (await import('./configuration/check.ts')).addCheck,
  reload: async () => (await import('./configuration/reload.ts')).addReload,
  'push-config': async () => (await import('./configuration/push-config.ts')).addPushConfig,
  'add-address': async () => (await import('./configuration/address.ts')).addAddressCommands,
  'remove-address': async () => (await import('./configuration/address.ts')).addAddressCommands,
  'rotate-key': async () => (await import('./keys/rotate-key.ts')).addRotateKey,
  'reload-keys': async () => (await import('./keys/reload-keys.ts')).addReloadKeys,
  drill: async () => (await import('./drill/drill.ts')).addDrill,
  prove: async () => (await import('./prove/prove.ts')).addProve,
  simulate: async () => (await import('./simulate/simulate.ts')).addSimulate,
  'link-test': async () => (await import('./link-test/link-test.ts')).addLinkTest,
  'fence-status': async () => (await import('./operate/fence-status.ts')).addFenceStatus,
  readiness: async () => (await import('./status/readiness.ts')).addReadiness,
  rehearse: async () => (await import('./tasks/rehearse.ts')).addRehearse,
  'guard-units': async () => (await import('./configuration/guard-units.ts')).addGuardUnits,
  allow: async () => (await import('./configuration/allow.ts')).addAllow,
  'health-failover': async () => (await import('./configuration/health-failover.ts')).addHealthFailover,
  request: async () => (await import('./configuration/request.ts')).addRequest,
  'watchdog-test': async () => (await import('./operate/watchdog-test.ts')).addWatchdogTest,
  ra: async () => (await import('./support/ra.ts')).addRa,
  serve: async () => (await import('./monitoring/serve.ts')).addServe,
  'web-user': async () => (await import('./monitoring/web-user.ts')).addWebUser,
  'check-health': async () => (await import('./monitoring/check-health.ts')).addCheckHealth,
  gmetric: async () => (await import('./monitoring/gmetric.ts')).addGmetric,
  timeline: async () => (await import('./journal/timeline.ts')).addTimeline,
  explain: async () => (await import('./support/explain.ts')).addExplain,
  quorum: async () => (await import('./status/quorum.ts')).addQuorum,
  attributes: async () => (await import('./status/attributes.ts')).addAttributes,
  observe: async () => (await import('./observe/observe.ts')).addObserve,
  replay: async () => (await import('./journal/replay.ts')).addReplay,
  report: async () => (await import('./support/report-command.ts')).addReport,
};

export async function runPairbeat(
  argv: readonly string[],
  terminal: Terminal,
  services: PairbeatServices,
): Promise<number> {
  if (argv[0] === 'help' && argv.length > 1) {
    const [name, ...rest] = argv.slice(1).filter((word, index) => index === 0 || !word.startsWith('-'));
    if (subcommandNames.some((known) => known === name) && !argv.includes('--search')) {
      // commander would drop the action from `help COMMAND ACTION`. After a word, `patch` would not see `--help`.
      const line = [name!, '--help', ...rest];
      let usage = '';
      await runPairbeat(line, { ...terminal, out: (text) => (usage += text) }, services);
      const isAction = [['pairbeat', name, ...rest].join(' '), `"${rest.join(' ')}"`].some((text) =>
        usage.includes(text),
      );
      if (isAction) return runPairbeat(line, terminal, services);
    }
    const { addHelp } = await import('./support/help.ts');
    return runProgram(argv, terminal, (program, finish) => addHelp(program, { terminal, finish }));
  }
  const adders = new Set(await Promise.all(neededFor(argv).map((name) => loaders[name]())));
  return runProgram(argv, terminal, (program, finish) => {
    const session: Session = { terminal, services, finish, run: (words) => runPairbeat(words, terminal, services) };
    addOverview(program, services.version);
    for (const add of adders) add(program, session, argv);
    // The names alone let commander suggest one for a mistyped word.
    if (adders.size === 0) for (const name of subcommandNames) program.command(name);
  });
}

/** Returns the subcommands to import. Only the completion script needs all of them. */
function neededFor(argv: readonly string[]): readonly SubcommandName[] {
  const [first, second] = argv.filter((word) => !word.startsWith('-'));
  if (first === 'completion' && !argv.includes('--names')) return subcommandNames;
  return subcommandNames.filter((name) => name === (first === 'help' ? second : first));
}
