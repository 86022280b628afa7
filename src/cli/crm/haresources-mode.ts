/**
 * Handles crm commands on a cluster that runs in haresources mode, which has no CIB.
 *
 * The shell calls `runInHaresourcesMode` before every command. A command with an equivalent in that mode is translated:
 * for example, `crm node standby` runs `hb_standby all`. `explain`, `what-if` and `move` have their own
 * implementations in haresources/. Other commands that need the cluster are refused with an explanation.
 */

import { statusInHaresourcesMode } from '../../client/haresources-status.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { Call, Level } from './context/command.ts';
import type { ShellContext } from './context/shell-context.ts';
import { dryRunLines } from './haresources/dry-run.ts';
import { explainGroup } from './haresources/explain.ts';
import { moveGroup } from './haresources/move.ts';
import { whatIfForGroups } from './haresources/what-if.ts';

/** Returns the daemon's status if the shell works on a live cluster in haresources mode. */
export async function haresourcesStatus({ options, shadow, system }: ShellContext): Promise<StatusReport | undefined> {
  // With a CIB file or a shadow (a private copy of the CIB), the shell does not work on the cluster at all.
  if (options.file !== undefined || shadow !== undefined) return undefined;
  return statusInHaresourcesMode(system.directories.runDir);
}

/**
 * Returns whether a command queries or changes the cluster. All other commands work the same in both modes. The root
 * level has an empty name, and its `undo`, `confirm`, `report` and `doctor` are left to run normally.
 */
const isAboutCluster = (level: Level, command: string): boolean =>
  /^(node|resource|maintenance|cibstatus)$/.test(level.name) ||
  (level.name === 'cluster' && /^(rename|crash_test)$/.test(command)) ||
  (level.name === '' && !/^(undo|confirm|report|doctor)$/.test(command));

type ProgramCall = readonly [program: string, ...words: string[]];

/** The equivalent of a crm command: what its one argument names, if it takes one, and the program to run. */
type Translation =
  | { readonly argument: 'none'; readonly run: ProgramCall }
  | { readonly argument: 'node'; readonly local: ProgramCall; readonly peer: ProgramCall }
  | { readonly argument: 'group' | 'optional group'; readonly run: ProgramCall };

const showStatus: ProgramCall = ['pairbeat', 'status'];

/**
 * The equivalent of each command, by level and keyword. Only the local node can give up or take resources, so standby
 * of the peer becomes a takeover, and the peer's return becomes a release of its groups.
 */
const translations: Readonly<Record<string, Translation>> = {
  status: { argument: 'none', run: showStatus },
  'node show': { argument: 'node', local: showStatus, peer: showStatus },
  'resource status': { argument: 'none', run: showStatus },
  'resource locate': { argument: 'none', run: showStatus },
  'node standby': { argument: 'node', local: ['hb_standby', 'all'], peer: ['hb_takeover', 'all'] },
  'node online': { argument: 'node', local: ['hb_takeover', 'local'], peer: ['hb_standby', 'foreign'] },
  'resource cleanup': { argument: 'optional group', run: ['pairbeat', 'cleanup'] },
  'resource refresh': { argument: 'optional group', run: ['pairbeat', 'cleanup'] },
  'resource manage': { argument: 'group', run: ['pairbeat', 'manage'] },
  'resource unmanage': { argument: 'group', run: ['pairbeat', 'unmanage'] },
};

/** The commands that have no equivalent program, and work from the daemon's status. */
const implementations: Readonly<Record<string, (call: Call, status: StatusReport) => number | Promise<number>>> = {
  explain: explainGroup,
  'what-if': whatIfForGroups,
  move: moveGroup,
  'resource move': moveGroup,
};

/**
 * Runs or refuses the command, and returns its exit code. Returns undefined if the command should run normally.
 * `call.answer` prints a result, `refuse` a failure and `misuse` a usage error; each returns the exit code.
 */
export async function runInHaresourcesMode(level: Level, keyword: string, call: Call): Promise<number | undefined> {
  const status = isAboutCluster(level, keyword) ? await haresourcesStatus(call.context) : undefined;
  if (status === undefined) return undefined;
  const command = `${level.name} ${keyword}`.trim();
  const implementation = implementations[command];
  if (implementation !== undefined) return implementation(call, status);
  const translation = translations[command];
  if (translation === undefined) return call.refuse({ code: 'crm-haresources-mode', fields: { command } });
  // The status lists every group, so it also answers a question about one of them.
  const isStatusOfGroups = /^resource (status|locate)$/.test(command);
  // A group is one line of haresources. It can be named by its `key`, which is its name, or by one of its resources.
  const unknownGroup = call.words.find(
    (word) => !status.groups.some(({ key, resources }) => key === word || resources.includes(word)),
  );
  if (isStatusOfGroups && unknownGroup !== undefined)
    return call.refuse({ code: 'crm-no-such-object', fields: { id: unknownGroup, kind: 'group' } });
  // The equivalent takes at most one argument. Further ones would be lost, so the command is refused.
  const surplus = isStatusOfGroups ? [] : call.words.slice(translation.argument === 'none' ? 0 : 1);
  if (surplus.length > 0)
    return call.refuse({ code: 'crm-haresources-mode', fields: { command: [command, ...call.words].join(' ') } });
  const [name] = call.words;
  if (translation.argument === 'node') {
    const node = status.nodes.find((known) => (name === undefined ? known.self : known.name === name.toLowerCase()));
    if (node === undefined)
      return call.refuse({ code: 'crm-no-such-object', fields: { id: name ?? '', kind: 'node' } });
    const isInStandby = status.cluster?.nodes.some((known) => known.name === node.name && known.standby) === true;
    if (command === 'node online' && isInStandby) return runProgram(call, status, ['pairbeat', 'online', node.name]);
    const programCall = node.self ? translation.local : translation.peer;
    const waitsForHandover = call.context.options.wait && programCall !== showStatus;
    return runProgram(call, status, waitsForHandover ? [...programCall, '--wait'] : programCall);
  }
  if (translation.argument === 'group' && name === undefined) return call.misuse('The group is missing');
  return runProgram(
    call,
    status,
    translation.argument === 'none' ? translation.run : [...translation.run, ...call.words],
  );
}

/** Runs the program, and passes crm's own options --dry-run and --json on as far as it can. */
function runProgram(call: Call, status: StatusReport, programCall: ProgramCall): number | Promise<number> {
  const { options, system } = call.context;
  const [program, ...words] = programCall;
  if (options.dryRun && programCall !== showStatus) {
    const lines = dryRunLines(status, programCall);
    if (!lines.ok) return call.refuse(lines.problem);
    const text = [`Would run: ${programCall.join(' ')}`, ...lines.value].map((line) => `${line}\n`).join('');
    return call.answer({ wouldRun: programCall, notes: lines.value }, text);
  }
  if (!options.json) return system.runProgram(program, words);
  if (program === 'pairbeat') return system.runProgram(program, [...words, '--json']);
  return call.misuse('In haresources mode, this command does not support --json');
}
