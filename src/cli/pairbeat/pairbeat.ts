/**
 * The table of `pairbeat`'s subcommands, which cover what Heartbeat has no command for. Each is implemented in a
 * subfolder, and registers itself with commander. Only the subcommand that was typed is imported, to keep the start
 * fast. program.ts runs the command line.
 */
import type { Command } from 'commander';
import type { Terminal } from '../common/terminal.ts';
import { runProgram } from './program.ts';
import type { PairbeatServices, Session } from './session.ts';

type AddCommand = (program: Command, session: Session) => void;

/** The subcommands in the order of the help, each with the function that imports it. */
const commands: readonly (readonly [names: readonly string[], load: () => Promise<AddCommand>])[] = [
  [['status'], async () => (await import('./status/status.ts')).addStatus],
  [['attributes'], async () => (await import('./status/attributes.ts')).addAttributes],
  [['check'], async () => (await import('./configuration/check.ts')).addCheck],
  [['check-health'], async () => (await import('./monitoring/check-health.ts')).addCheckHealth],
  [['serve'], async () => (await import('./monitoring/serve.ts')).addServe],
  [['web-user'], async () => (await import('./monitoring/web-user.ts')).addWebUser],
  [['gmetric'], async () => (await import('./monitoring/gmetric.ts')).addGmetric],
  [['explain'], async () => (await import('./support/explain.ts')).addExplain],
  [['timeline'], async () => (await import('./journal/timeline.ts')).addTimeline],
  [['replay'], async () => (await import('./journal/replay.ts')).addReplay],
  [['cleanup'], async () => (await import('./operate/cleanup.ts')).addCleanup],
  [['drill'], async () => (await import('./drill/drill.ts')).addDrill],
  [['quorum'], async () => (await import('./status/quorum.ts')).addQuorum],
  [['fence-status'], async () => (await import('./operate/fence-status.ts')).addFenceStatus],
  [['confirm-off'], async () => (await import('./operate/confirm-off.ts')).addConfirmOff],
  [['witness'], async () => (await import('./witness/witness.ts')).addWitnessCommand],
  [['watchdog-test'], async () => (await import('./operate/watchdog-test.ts')).addWatchdogTest],
  [['unmanage', 'manage'], async () => (await import('./operate/manage.ts')).addManage],
  [['acknowledge-split'], async () => (await import('./operate/cleanup.ts')).addAcknowledgeSplit],
  [['keygen'], async () => (await import('./keys/keygen-command.ts')).addKeygen],
  [['reload'], async () => (await import('./configuration/reload.ts')).addReload],
  [['push-config'], async () => (await import('./configuration/push-config.ts')).addPushConfig],
  [['add-address', 'remove-address'], async () => (await import('./configuration/address.ts')).addAddressCommands],
  [['shares'], async () => (await import('./operate/shares.ts')).addShares],
  [['reload-keys'], async () => (await import('./keys/reload-keys.ts')).addReloadKeys],
  [['rotate-key'], async () => (await import('./keys/rotate-key.ts')).addRotateKey],
  [['prove'], async () => (await import('./prove/prove.ts')).addProve],
  [['simulate'], async () => (await import('./simulate/simulate.ts')).addSimulate],
  [['import'], async () => (await import('./configuration/import.ts')).addImport],
  [['export'], async () => (await import('./configuration/export.ts')).addExport],
  [['ra'], async () => (await import('./support/ra.ts')).addRa],
  [['observe'], async () => (await import('./observe/observe.ts')).addObserve],
  [['link-test'], async () => (await import('./link-test/link-test.ts')).addLinkTest],
  [['report'], async () => (await import('./support/report-command.ts')).addReport],
  [['unit'], async () => (await import('./configuration/unit.ts')).addUnit],
  [['demo'], async () => (await import('./support/demo.ts')).addDemo],
  [['completion'], async () => (await import('./support/completion.ts')).addCompletion],
];

export const subcommandNames: readonly string[] = commands.flatMap(([names]) => names);

export async function runPairbeat(
  argv: readonly string[],
  terminal: Terminal,
  services: PairbeatServices,
): Promise<number> {
  const adders = await Promise.all(neededFor(argv).map(([, load]) => load()));
  return runProgram(argv, terminal, (program, finish) => {
    const session: Session = { terminal, services, finish };
    program
      .description('Watch, check and operate a two-node high-availability cluster.')
      .version(services.version, '-V, --version');
    for (const add of adders) add(program, session);
    program.addHelpText('after', helpTail);
  });
}

/** Returns the subcommands to import. The help, an unknown word and the completion script need all of them. */
function neededFor(argv: readonly string[]): typeof commands {
  const named = commands.filter(([names]) => names.includes(argv[0] ?? ''));
  const listsAllCommands = argv[0] === 'completion' && !argv.includes('--names');
  return named.length === 0 || listsAllCommands ? commands : named;
}

const helpTail = `\nOther commands: heartbeat (the daemon), crm (the shell of crm mode), hb_standby
and hb_takeover (move resources), and cl_status (queries for scripts).
See "man pairbeat", or commands.md and exit-codes.md in docs/reference.\n`;
