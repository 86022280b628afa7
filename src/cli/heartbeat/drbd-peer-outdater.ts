/**
 * `drbd-peer-outdater`: DRBD's fence-peer handler. Asks the daemon to have the other node's copy marked outdated, and
 * ends with the code that DRBD understands: 3 inconsistent, 4 outdated, 5 not reachable, 6 primary, 20 failed.
 */

import { ask } from '../../client/connection.ts';
import type { Problem } from '../../core/base/result.ts';
import { describeLine } from '../../messages/catalogue.ts';
import { type OptionTable, wholeNumberBetween } from '../common/options.ts';
import type { Terminal } from '../common/terminal.ts';
import { helpOption, parseToolOptions } from './tool-options.ts';

const outdated = 4;
const unreachable = 5;
const failed = 20;
/** What a problem may say; that it is outdated is no problem. */
const refusals: readonly number[] = [3, 5, 6, 7];
const defaultSeconds = 60;
const longestSeconds = 3600;
/** The daemon answers when its own time is over; a little more for the way. */
const extraMs = 5000;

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
];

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
  const answer = await ask(runDir, 'outdatePeer', { resource, peer, timeoutMs }, { timeoutMs: timeoutMs + extraMs });
  if (answer.ok) return outdated;
  terminal.error(`drbd-peer-outdater: ${describeLine(answer.problem)}\n`);
  return codeOf(answer.problem);
}

function codeOf({ code, fields }: Problem): number {
  if (code === 'node-unknown') return unreachable;
  const peerCode = Number(fields['code']);
  return code === 'dopd-answer' && refusals.includes(peerCode) ? peerCode : failed;
}

function usage(terminal: Terminal, code: number): number {
  const text = `usage: drbd-peer-outdater -r RESOURCE -p PEER [-t SECONDS] [--run-dir DIR]
  Has the copy of a DRBD resource on the other node marked outdated, as a fence-peer handler of DRBD.
  -r RESOURCE  name of the resource (else $DRBD_RESOURCE)
  -p PEER      name of the other node (else $DRBD_PEER, $DRBD_PEERS)
  -t SECONDS   how long to wait for its answer, ${defaultSeconds} unless given

Exit: 4 it is outdated; 3 it was inconsistent anyway; 5 the node cannot be reached; 6 it is primary there and stays as
it is; 20 it could not be done, or nobody knows; 1 wrong arguments.
`;
  (code === 0 ? terminal.out : terminal.error)(text);
  return code;
}
