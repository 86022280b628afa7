/**
 * `pairbeat fence-status`: checks whether each fence device of this node could fence the peer, without changing its
 * power. The running daemon does the check, or this process if there is none. The exit code is 0 if at least one device
 * works. In a pair with a witness and no device, it is 0 if the witness protects the pair.
 */

import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import type { Result } from '../../../core/base/result.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { FenceProbeReport } from '../../../protocol/fence-probe.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { WitnessReport } from '../../../protocol/witness-status.ts';
import { isPeerEnforced, witnessSummary } from '../../../protocol/witness-status.ts';
import { fail, succeed } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { type Cell, table, wrap } from '../../common/text.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

/** This is generous, because each device may take its `fence_timeout`, which only the daemon knows. */
const answerTimeoutMs = 600_000;

export function addFenceStatus(program: Command, session: Session): void {
  const command = program.command('fence-status').description('check each fence device of this node, without fencing');
  withCommonOptions(command).action(async (options: CommonOptions) => {
    const invocation = invocationOf(session, 'fence-status', options);
    const report = await run(session, options);
    const status = await ask(directoriesOf(session, options).runDir, 'status', {});
    const hasNoDevice = report.ok
      ? report.value.devices.length === 0
      : report.problem.code === 'fencing-not-configured';
    if (status.ok && status.value.witness !== undefined && (report.ok || hasNoDevice)) {
      const { node, witness, protection } = status.value;
      const peer = witness.nodes.find(({ name }) => name !== node)?.name ?? '';
      const fencing = report.ok ? report.value : { node, peer, devices: [] };
      const isGood = hasNoDevice ? protection.state === 'PROTECTED' : fencing.devices.some(({ ok }) => ok);
      const text = (): string => textWithWitness(session.terminal, fencing, witness, protection);
      return session.finish(succeed(invocation, { fencing, witness }, text, isGood ? exitCodes.ok : exitCodes.error));
    }
    if (!report.ok) return session.finish(fail(invocation, report.problem));
    const works = report.value.devices.some(({ ok }) => ok);
    const text = (): string => fenceStatusText(session.terminal, report.value);
    session.finish(succeed(invocation, { fencing: report.value }, text, works ? exitCodes.ok : exitCodes.error));
  });
}

async function run(session: Session, options: CommonOptions): Promise<Result<FenceProbeReport>> {
  const { runDir, haDir, stateDir } = directoriesOf(session, options);
  // `ask` sends one request to the daemon's control socket in `runDir`.
  const answer = await ask(runDir, 'probeFence', {}, { timeoutMs: answerTimeoutMs });
  if (answer.ok || answer.problem.code !== 'daemon-not-running') return answer;
  return session.services.probeFenceDevices({ haDir, stateDir });
}

export function fenceStatusText(terminal: Terminal, report: FenceProbeReport): string {
  const { node, peer, devices } = report;
  if (devices.length === 0)
    return `${node} has no device that can fence ${peer}. If ${peer} fails, a takeover\nneeds an operator. Run "pairbeat check" for the reason.\n`;
  const works = devices.some(({ ok }) => ok);
  const conclusion = works
    ? `${node} could fence ${peer} now.`
    : `${node} could NOT fence ${peer} now. If ${peer} fails, nothing is taken over.`;
  return `${devicesTable(terminal, report)}${conclusion}\n${shortDelay(report)}`;
}

/** With a witness there is no fence race, and a takeover may need no device. */
function textWithWitness(
  terminal: Terminal,
  report: FenceProbeReport,
  witness: WitnessReport,
  protection: StatusReport['protection'],
): string {
  const { node, peer, devices } = report;
  const works = devices.some(({ ok }) => ok);
  const ability = works ? `could fence ${peer} now` : `could NOT fence ${peer} now`;
  const isReplaced = !works && isPeerEnforced(witness, node);
  const lines = [
    `${node} ${devices.length === 0 ? 'has no fence device' : ability}.`,
    ...(isReplaced ? [`With the witness's vote, it takes over when the lease of ${peer} has ended.`] : []),
    `Witness: ${witnessSummary(witness)}.`,
    `${protection.state}: ${protection.reason}`,
  ];
  const text = lines.map((line) => wrap(line, terminal.columns, '  ', '')).join('');
  return devices.length === 0 ? text : devicesTable(terminal, report) + text;
}

function devicesTable(terminal: Terminal, { devices }: FenceProbeReport): string {
  const head: Cell[] = ['Fence device', 'State', 'Response time', 'Response'].map((text) => ({
    text,
    tone: 'quiet' as const,
  }));
  const rows = devices.map(({ name, ok, detail, tookMs }): Cell[] => [
    { text: name },
    ok ? { text: 'works', tone: 'good' } : { text: 'FAILS', tone: 'bad' },
    { text: tookMs === undefined ? '-' : seconds(tookMs) },
    { text: detail === '' ? '-' : detail },
  ]);
  return table(terminal, [head, ...rows]);
}

/**
 * Fencing queries the power state, switches it, and queries again. So the power is off after two responses at the
 * earliest.
 */
const answersPerAttempt = 2;

/**
 * Warns if `fence_delay` is shorter than fencing takes. One node waits for that delay, so that the other wins when both
 * try to fence.
 */
function shortDelay({ devices, delayMs = 0 }: FenceProbeReport): string {
  // Without a `fence_delay`, there is nothing to compare the response times with.
  if (delayMs === 0) return '';
  const slow = devices.find(({ tookMs = 0 }) => tookMs * answersPerAttempt >= delayMs);
  if (slow?.tookMs === undefined) return '';
  return `fence_delay ${seconds(delayMs)} is too short for ${slow.name}: one response takes ${seconds(slow.tookMs)}, and fencing needs two or three.\nIf only the links fail, the nodes may fence each other. Raise fence_delay on both nodes.\n`;
}

/** Shows one decimal below 10 s. From 9950 ms on, that would already round to 10.0. */
const seconds = (milliseconds: number): string => `${(milliseconds / 1000).toFixed(milliseconds < 9950 ? 1 : 0)} s`;
