/**
 * `hb_standby` hands haresources groups to the peer, and `hb_takeover` fetches them. Like Heartbeat's scripts, they
 * return as soon as the daemon has accepted the request. With `--wait` they return when the move is complete. In crm
 * mode they put the whole node in standby, or end that.
 */

import { losesData, unsafeMoves } from '../../admin/replication.ts';
import { ask } from '../../client/connection.ts';
import type { Problem } from '../../core/base/result.ts';
import type { StandbyScope } from '../../core/node/groups/command-types.ts';
import { describe } from '../../messages/catalogue.ts';
import { exitCodeOf } from '../../protocol/exit-codes.ts';
import type { StatusReport } from '../../protocol/status.ts';
import { printProblem } from '../common/report.ts';
import type { Terminal } from '../common/terminal.ts';
import { span } from '../common/text.ts';
import { waitForStandby } from './standby-wait.ts';
import { helpOption, parseToolOptions } from './tool-options.ts';

export type HandoverCommand = 'hb_standby' | 'hb_takeover';

export async function runHandover(
  command: HandoverCommand,
  argv: readonly string[],
  terminal: Terminal,
): Promise<number> {
  const options = parseToolOptions(
    command,
    argv,
    [helpOption, { long: 'wait', help: 'wait until the move is complete' }],
    terminal,
  );
  if (!options.ok) return usage(command, terminal, String(options.problem.fields['reason']));
  const { words, directories } = options.value;
  if (options.value.has('help')) return usage(command, terminal);
  if (words.length > 1) return usage(command, terminal, 'too many arguments');
  const word = words[0] ?? 'all';
  const scope = scopeOf(command, word);
  if (scope === undefined) return usage(command, terminal, `"${word}" is not one of all, foreign, local, failback`);

  const unsafe = await unsafeMovesOf(command, scope, directories.runDir);
  const parting = unsafe.find(losesData);
  if (parting !== undefined) {
    printProblem(terminal, command, parting);
    return 1;
  }
  for (const move of unsafe) terminal.error(`${command}: warning: ${describe(move).what}\n`);
  const wait = options.value.has('wait');
  const began = performance.now();
  const verb = command === 'hb_standby' ? 'standby' : 'takeover';
  // With `--wait` the command has no timeout of its own, because the daemon limits each operation.
  const answer = await ask(directories.runDir, verb, { scope, wait }, wait ? { timeoutMs: 0 } : {});
  if (!answer.ok) {
    printProblem(terminal, command, answer.problem);
    // These commands exit only with 0 or 1, so Pairbeat's more specific exit codes are reduced to 1.
    return Math.min(exitCodeOf(answer.problem), 1);
  }
  const status = await ask(directories.runDir, 'status', {});
  if (status.ok && status.value.resourceManager === 'crm') {
    if (word !== 'all')
      terminal.error(
        `${command}: warning: "${word}" has no effect in crm mode; the command applies to the whole node\n`,
      );
    if (wait && command === 'hb_takeover') terminal.error(`${command}: warning: --wait has no effect in crm mode\n`);
    return endInCrmMode(command, status.value, terminal, wait ? directories.runDir : undefined);
  }
  // `durationMs` is the daemon's own measurement, from the arrival of the request to its completion.
  if (!wait) terminal.out(command === 'hb_standby' ? `Going standby [${word}].\n` : `Taking over [${word}].\n`);
  else terminal.out(`Done [${word}] in ${span(answer.value.durationMs ?? performance.now() - began)}.\n`);
  return 0;
}

async function unsafeMovesOf(command: HandoverCommand, scope: StandbyScope, runDir: string): Promise<Problem[]> {
  const status = await ask(runDir, 'status', { immediately: true });
  if (!status.ok) return [];
  const { node, groups, cluster, resourceManager } = status.value;
  const gives = command === 'hb_standby';
  const isInScope = (key: string): boolean =>
    scope === 'all' || groups.some((group) => group.key === key && (group.owner === node) === (scope === 'local'));
  const moving = (cluster?.resources ?? []).filter(
    ({ key, servingOn }) => servingOn.includes(node) === gives && (resourceManager === 'crm' ? gives : isInScope(key)),
  );
  return unsafeMoves(moving);
}

/**
 * Prints the result in crm mode. There the request only changes whether this node may run resources, and the scheduler
 * moves them afterwards. So for `--wait`, which sets `runDir`, this polls the status until no resource is left here.
 */
async function endInCrmMode(
  command: HandoverCommand,
  { node }: StatusReport,
  terminal: Terminal,
  runDir: string | undefined,
): Promise<number> {
  if (command === 'hb_takeover') {
    terminal.out(`${node} may run resources again. The scheduler decides which.\n`);
    terminal.out(`To move one here: crm resource move RESOURCE ${node}\n`);
    return 0;
  }
  terminal.out(`Going standby [all]. ${node} runs nothing until "hb_takeover" or a restart.\n`);
  return runDir === undefined ? 0 : waitForStandby(runDir, node, terminal);
}

/**
 * Returns the groups to move. `failback` returns groups to their preferred node, so it means `foreign` for the giver,
 * and `local` for the taker.
 */
function scopeOf(command: HandoverCommand, word: string): StandbyScope | undefined {
  if (word === 'failback') return command === 'hb_standby' ? 'foreign' : 'local';
  return word === 'all' || word === 'local' || word === 'foreign' ? word : undefined;
}

/** Prints the usage and returns 1. Heartbeat's scripts also exit with 1 for `--help`. */
function usage(command: HandoverCommand, terminal: Terminal, reason?: string): number {
  const gives = command === 'hb_standby';
  if (reason !== undefined) terminal.error(`${command}: ${reason}\n`);
  terminal.error(`usage: ${command} [all|foreign|local|failback] [--wait] [--run-dir DIR]
${gives ? 'Hand resource groups from this node to the peer.' : 'Fetch resource groups from the peer to this node.'}
  all       ${gives ? 'every group that runs here' : 'every group that runs on the peer'} (default)
  local     the groups whose haresources line names this node
  foreign   the groups whose haresources line names the peer
  failback  return groups to the node that their line names
  --wait    wait until the move is complete, and print how long it took\n`);
  return 1;
}
