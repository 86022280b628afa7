/**
 * `drbd-peer-outdater`: the fence-peer handler that DRBD calls when it loses its peer. It asks the daemon to have the
 * peer's data marked as outdated. The exit code is the answer to DRBD: 3 inconsistent, 4 outdated, 5 unreachable, 6 the
 * peer is primary, 20 failed.
 *
 * After 5, DRBD writes without its peer. If the peer is only cut off, it may yet take over with its stale copy. So
 * a protected pair holds that answer back until the peer is fenced, or its lease has ended.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from '../../client/connection.ts';
import type { Problem } from '../../core/base/result.ts';
import { describeLine } from '../../messages/catalogue.ts';
import { type OptionTable, wholeNumberBetween } from '../common/options.ts';
import type { Terminal } from '../common/terminal.ts';
import { helpOption, parseToolOptions } from './tool-options.ts';

const outdated = 4;
const unreachable = 5;
const failed = 20;
/** The exit codes that are passed on from a refusal by the peer. 4 is not among them, because it means success. */
const refusals: readonly number[] = [3, 5, 6, 7];
const defaultSeconds = 60;
const longestSeconds = 3600;
/** The command waits this much longer than the daemon's own timeout, so that the daemon's answer can arrive. */
const extraMs = 5000;
const pollMs = 500;

const optionTable: OptionTable = [
  helpOption,
  { long: 'resource', short: 'r', value: 'RESOURCE', help: 'the DRBD resource' },
  { long: 'peer', short: 'p', value: 'PEER', help: 'the name of the peer' },
  {
    long: 'timeout',
    short: 't',
    value: 'SECONDS',
    check: wholeNumberBetween(1, longestSeconds),
    help: 'how long to wait for the peer',
  },
  { long: 'wait-for-fencing', help: 'the default' },
];

interface OutdateRequest {
  readonly resource: string;
  readonly peer: string;
  readonly timeoutMs: number;
}

export async function runDrbdPeerOutdater(argv: readonly string[], terminal: Terminal): Promise<number> {
  const refuse = (reason: string): number => {
    terminal.error(`drbd-peer-outdater: ${reason}\n`);
    return usage(terminal, 1);
  };
  const parsed = parseToolOptions('drbd-peer-outdater', argv, optionTable, terminal);
  if (!parsed.ok) return refuse(String(parsed.problem.fields['reason']));
  const options = parsed.value;
  if (options.has('help')) return usage(terminal, 0);
  if (options.words.length > 0) return refuse(`Unexpected argument "${options.words[0]}"`);
  const { environment } = terminal;
  const resource = options.get('resource') ?? environment['DRBD_RESOURCE'] ?? '';
  // DRBD passes the host name as drbd.conf spells it, and node names are in lower case.
  const peer = (options.get('peer') ?? environment['DRBD_PEER'] ?? environment['DRBD_PEERS'] ?? '').toLowerCase();
  if (resource === '' || peer === '') return refuse(`The ${resource === '' ? 'resource' : 'peer'} is missing`);
  const { runDir } = options.directories;
  const timeoutMs = Number(options.get('timeout') ?? defaultSeconds) * 1000;
  return outdateOrAwaitFencing(runDir, { resource, peer, timeoutMs }, terminal);
}

/** Repeats the request until the peer answers it, or until the peer is known to run nothing. */
async function outdateOrAwaitFencing(runDir: string, request: OutdateRequest, terminal: Terminal): Promise<number> {
  const endMs = performance.now() + request.timeoutMs;
  for (let leftMs = request.timeoutMs; leftMs > 0; leftMs = Math.floor(endMs - performance.now())) {
    const limit = { timeoutMs: leftMs + extraMs };
    const answer = await ask(runDir, 'outdatePeer', { ...request, timeoutMs: leftMs }, limit);
    if (answer.ok) return outdated;
    const reason = describeLine(answer.problem);
    if (codeOf(answer.problem) !== unreachable) return report(terminal, reason, codeOf(answer.problem));
    const status = await ask(runDir, 'status', {}, limit);
    if (!status.ok) return report(terminal, describeLine(status.problem), failed);
    const { fencing, witness, condition } = status.value;
    if (fencing === undefined && witness === undefined)
      return report(terminal, `${reason} No fence device can confirm that.`, unreachable);
    // A name that the cluster does not know is never fenced.
    if (answer.problem.code === 'node-unknown') return report(terminal, reason, failed);
    // That no fencing is requested proves nothing: this node may have lost the witness's vote, or be in maintenance.
    const hasLeft = condition?.troubles.some(({ code }) => code === 'condition-peer-left') === true;
    if (fencing?.request === 'confirmed' || witness?.hasPeerEnded || hasLeft)
      return report(terminal, reason, unreachable);
    await sleep(pollMs);
  }
  const seconds = request.timeoutMs / 1000;
  return report(terminal, `${request.peer} has neither answered nor been fenced within ${seconds} s.`, failed);
}

function report(terminal: Terminal, reason: string, code: number): number {
  terminal.error(`drbd-peer-outdater: ${reason}\n`);
  return code;
}

/** Maps a problem to DRBD's code. `dopd-answer` is a refusal by the peer's outdate service, with its own code. */
function codeOf({ code, fields }: Problem): number {
  if (code === 'node-unknown') return unreachable;
  const peerCode = Number(fields['code']);
  return code === 'dopd-answer' && refusals.includes(peerCode) ? peerCode : failed;
}

function usage(terminal: Terminal, code: number): number {
  const text = `usage: drbd-peer-outdater -r RESOURCE -p PEER [-t SECONDS] [--run-dir DIR]
Mark the peer's copy of a DRBD resource as outdated (a fence-peer handler).
  -r RESOURCE  the DRBD resource (default: $DRBD_RESOURCE)
  -p PEER      the name of the peer (default: $DRBD_PEER or $DRBD_PEERS)
  -t SECONDS   how long to wait for the peer (default: ${defaultSeconds})
  --wait-for-fencing
               the default: in a protected pair, the peer counts as unreachable only when it is known to be off
Exit codes: 4 outdated, 3 already inconsistent, 5 the peer is unreachable,
6 the peer is primary and unchanged, 20 failed or unknown, 1 wrong usage.\n`;
  (code === 0 ? terminal.out : terminal.error)(text);
  return code;
}
