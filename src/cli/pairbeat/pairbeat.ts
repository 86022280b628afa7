/**
 * `pairbeat`: the umbrella over what Heartbeat has no command for. Each subcommand is a file beside this one; this one
 * knows their names, and that every way to fail ends in the same texts, codes and JSON envelope.
 */
import type { Command } from 'commander';
import type { Terminal } from '../common/terminal.ts';
import { runProgram } from './program.ts';
import type { PairbeatServices, Session } from './session.ts';

type AddCommand = (program: Command, session: Session) => void;

/** In the order of the help. Who types one waits for the code of that one only. */
const commands: readonly (readonly [names: readonly string[], load: () => Promise<AddCommand>])[] = [
  [['status'], async () => (await import('./status/status.ts')).addStatus],
  [['attributes'], async () => (await import('./status/attributes.ts')).addAttributes],
  [['check'], async () => (await import('./configuration/check.ts')).addCheck],
  [['check-health'], async () => (await import('./monitoring/check-health.ts')).addCheckHealth],
  [['serve'], async () => (await import('./monitoring/serve.ts')).addServe],
  [['gmetric'], async () => (await import('./monitoring/gmetric.ts')).addGmetric],
  [['explain'], async () => (await import('./support/explain.ts')).addExplain],
  [['timeline'], async () => (await import('./journal/timeline.ts')).addTimeline],
  [['replay'], async () => (await import('./journal/replay.ts')).addReplay],
  [['cleanup'], async () => (await import('./operate/cleanup.ts')).addCleanup],
  [['quorum'], async () => (await import('./status/quorum.ts')).addQuorum],
  [['fence-status'], async () => (await import('./operate/fence-status.ts')).addFenceStatus],
  [['confirm-off'], async () => (await import('./operate/confirm-off.ts')).addConfirmOff],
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
  [['ra'], async () => (await import('./support/ra.ts')).addRa],
  [['observe'], async () => (await import('./observe/observe.ts')).addObserve],
  [['link-test'], async () => (await import('./link-test/link-test.ts')).addLinkTest],
  [['report'], async () => (await import('./support/report-command.ts')).addReport],
  [['unit'], async () => (await import('./configuration/unit.ts')).addUnit],
  [['demo'], async () => (await import('./support/demo.ts')).addDemo],
  [['completion'], async () => (await import('./support/completion.ts')).addCompletion],
];

export async function runPairbeat(
  argv: readonly string[],
  terminal: Terminal,
  services: PairbeatServices,
): Promise<number> {
  const adders = await Promise.all(neededFor(argv).map(([, load]) => load()));
  return runProgram(argv, terminal, (program, finish) => {
    const session: Session = { terminal, services, finish };
    program
      .description('Two nodes, one service: watch it, check it, operate it.')
      .version(services.version, '-V, --version');
    for (const add of adders) add(program, session);
    program.addHelpText('after', helpTail);
  });
}

/** All of them for help, a word that is none of them, and the script that completes them. */
function neededFor(argv: readonly string[]): typeof commands {
  const named = commands.filter(([names]) => names.includes(argv[0] ?? ''));
  const listsAllCommands = argv[0] === 'completion' && !argv.includes('--names');
  return named.length === 0 || listsAllCommands ? commands : named;
}

const helpTail = `
Other commands: heartbeat (the daemon), hb_standby and hb_takeover (hand groups
over), cl_status (answers for scripts), ResourceManager (single groups), hb_setweight
and hb_setsite. All of them: docs/reference/commands.md. Exit codes: exit-codes.md there.
`;
