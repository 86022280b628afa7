/**
 * Performs the steps of `pairbeat witness` (`steps.ts`) on this node. The files are those of the running daemon,
 * wherever its configuration directory is.
 */
import { statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import type { WitnessIdentity } from '../../../ports/witness.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { isWitnessInEffect, peerOf } from '../../witness-state.ts';
import { forgetPair, testWitness } from './server-access.ts';
import type { NodeSurvey, PairNode, Steps } from './steps.ts';
import { readFiles, sameFiles, writeFiles } from './witness-files.ts';

/** Each wait is shorter than the time that ssh allows for a step. */
const daemonTimeoutMs = 30_000;
/** The agent host and the peer report their part of the protection a moment after the binding. */
const protectionTimeoutMs = 3000;
const pollMs = 100;

export function localNode(runDir: string): PairNode {
  async function withStatus<Value>(step: (status: StatusReport) => Promise<Result<Value>>): Promise<Result<Value>> {
    const status = await ask(runDir, 'status', {});
    return status.ok ? step(status.value) : status;
  }
  return {
    survey: () => withStatus((status) => survey(runDir, status)),
    test: (request) =>
      withStatus(async (status) => {
        const device = request.watchdog;
        if (device !== undefined && !statSync(device, { throwIfNoEntry: false })?.isCharacterDevice())
          return failure('witness-watchdog-missing', { device });
        return testWitness(request, identityOf(status));
      }),
    install: (request) => withStatus((status) => install(runDir, status, request)),
    wait: ({ isBound }) => (isBound ? waitUntilBound(runDir) : waitUntilUnbound(runDir)),
    forget: (request) => withStatus((status) => forgetPair(request, identityOf(status))),
  };
}

const identityOf = (status: StatusReport): WitnessIdentity => ({ self: status.node, peer: peerOf(status)?.name ?? '' });

async function survey(runDir: string, status: StatusReport): Promise<Result<NodeSurvey>> {
  const haDir = status.configuration.directory;
  const preview = await ask(runDir, 'reload', { dryRun: true }, { timeoutMs: daemonTimeoutMs });
  if (!preview.ok) return preview;
  const files = readFiles(haDir);
  if (!files.ok) return files;
  const { configuration } = await loadConfiguration({ haDir }, { awaitedDevices: 'any' });
  const unapplied = preview.value.changes
    .filter(({ line }) => !line.startsWith('witness '))
    .map(({ sign, line, effect }) => ({ line: `${sign} ${line}`, needsRestart: effect === 'restart' }));
  if (preview.value.keysChanged) unapplied.push({ line: 'authkeys', needsRestart: false });
  const witness = configuration?.witness;
  return success({ status, files: files.value, unapplied, ...(witness === undefined ? {} : { witness }) });
}

/** After a failure the files may be half written. The same step with `from` and `to` exchanged then restores them. */
async function install(
  runDir: string,
  status: StatusReport,
  { from, to }: Steps['install']['request'],
): Promise<Result<object>> {
  const haDir = status.configuration.directory;
  const present = readFiles(haDir);
  if (!present.ok) return present;
  if (!sameFiles(present.value, from, to)) return failure('witness-files-changed', { directory: haDir });
  const written = writeFiles(haDir, to);
  if (!written.ok) return written;
  if (from['ha.cf'] !== to['ha.cf']) {
    // A repeated step may find the daemon restarted already.
    const preview = await ask(runDir, 'reload', { dryRun: true }, { timeoutMs: daemonTimeoutMs });
    if (!preview.ok || preview.value.changes.some(({ line }) => line.startsWith('watchdog ')))
      return restart(runDir, status);
  }
  const plain = await ask(runDir, 'reload', {}, { timeoutMs: daemonTimeoutMs });
  // The command has made that check for the whole pair. A daemon of an earlier release would reject `force`.
  const isGuarded = !plain.ok && plain.problem.code === 'last-protection-dropped';
  const reloaded = isGuarded ? await ask(runDir, 'reload', { force: true }, { timeoutMs: daemonTimeoutMs }) : plain;
  if (reloaded.ok) return success({});
  if (reloaded.problem.code !== 'reload-refused') return reloaded;
  // If this release accepts the files, the daemon is from an earlier one.
  const { configuration } = await loadConfiguration({ haDir }, { awaitedDevices: 'any' });
  return configuration === undefined ? reloaded : failure('witness-daemon-too-old', { node: status.node });
}

/** Applies a change of the watchdog by a restart in place, during which the resources keep running. */
async function restart(runDir: string, before: StatusReport): Promise<Result<object>> {
  const accepted = await ask(runDir, 'restart', {}, { timeoutMs: daemonTimeoutMs });
  if (!accepted.ok) return accepted;
  const isBack = (status: StatusReport): boolean =>
    status.generation !== before.generation &&
    peerOf(status)?.status === 'active' &&
    status.watchdog?.state !== 'waiting';
  const status = await pollStatus(runDir, isBack, daemonTimeoutMs / 2);
  if (!status.ok) return status;
  if (!isBack(status.value)) return failure('witness-restart-timeout');
  const { watchdog } = status.value;
  if (watchdog?.state !== 'unavailable') return success({});
  return failure('witness-watchdog-missing', { device: watchdog.device, reason: watchdog.reason ?? '' });
}

async function waitUntilBound(runDir: string): Promise<Result<{ status: StatusReport }>> {
  const bound = await pollStatus(runDir, isWitnessInEffect, daemonTimeoutMs);
  if (!bound.ok) return bound;
  if (!isWitnessInEffect(bound.value))
    return failure('witness-not-bound', {
      reason: bound.value.witness?.problem?.text ?? bound.value.protection.reason,
    });
  const status = await pollStatus(runDir, ({ protection }) => protection.state === 'PROTECTED', protectionTimeoutMs);
  return status.ok ? success({ status: status.value }) : status;
}

async function waitUntilUnbound(runDir: string): Promise<Result<{ status: StatusReport }>> {
  const isUnbound = ({ witness }: StatusReport): boolean => witness?.nodes[0]?.bound !== true;
  const status = await pollStatus(runDir, isUnbound, daemonTimeoutMs);
  if (!status.ok) return status;
  return isUnbound(status.value) ? success({ status: status.value }) : failure('witness-still-bound');
}

/** Returns the first status that meets the condition, or else the last answer. */
async function pollStatus(
  runDir: string,
  condition: (status: StatusReport) => boolean,
  timeoutMs: number,
): Promise<Result<StatusReport>> {
  const deadlineMs = performance.now() + timeoutMs;
  for (;;) {
    const status = await ask(runDir, 'status', {});
    if ((status.ok && condition(status.value)) || performance.now() > deadlineMs) return status;
    await sleep(pollMs);
  }
}
