/** The forms of `pairbeat init` that act on this host only: `--serve`, `--join` and `--undo`. */

import { type Streams, serveHost } from '../../../admin/procedures/init/channel.ts';
import { clusterPort } from '../../../admin/procedures/init/host.ts';
import { type LocalHost, localHost } from '../../../admin/procedures/init/local-host.ts';
import { joinHost } from '../../../admin/procedures/init/pairing.ts';
import { lockWaitSeconds } from '../../../admin/procedures/init/run-init.ts';
import { performOnNewHost } from '../../../admin/procedures/steps-over-ssh.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { describeLine } from '../../../messages/catalogue.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { fail, type Invocation, succeed, warn } from '../../common/report.ts';
import type { InitFlags } from './flags.ts';
import { askLine } from './request.ts';

export async function actOnThisHost(invocation: Invocation, flags: InitFlags): Promise<number> {
  if (process.getuid?.() !== 0) return fail(invocation, { code: 'init-needs-root', fields: {} });
  if (flags.serve) {
    const served = await serve(invocation, { input: process.stdin, output: process.stdout });
    return served.ok ? exitCodes.ok : fail(invocation, served.problem);
  }
  const code = await (flags.join === undefined ? undo(invocation, flags) : join(invocation, flags.join));
  return code.ok ? code.value : fail(invocation, code.problem);
}

function serve({ terminal: { interrupted } }: Invocation, streams: Streams): ReturnType<LocalHost['close']> {
  interrupted.addEventListener('abort', () => streams.input.destroy());
  if (interrupted.aborted) streams.input.destroy();
  return serveHost(localHost(undefined, performOnNewHost), streams);
}

async function join(invocation: Invocation, host: string): Promise<Result<number>> {
  const { terminal, json } = invocation;
  const code = await askLine(`The code that ${host} shows: `, terminal.interrupted);
  if (!code)
    return failure('usage', { reason: '--join reads the code of "pairbeat init --no-ssh" from standard input.' });
  const socket = await joinHost(host, clusterPort, code);
  if (!socket.ok) return socket;
  if (!json) terminal.out(`Connected. Continue on ${host}, and leave this command running.\n`);
  const outcome = await serve(invocation, { input: socket.value, output: socket.value });
  socket.value.destroy();
  if (!outcome.ok) return outcome;
  if (outcome.value === undefined) return failure('init-not-joined', { host });
  return success(
    succeed(invocation, { outcome: outcome.value }, () => 'This host belongs to a pair. See "pairbeat status".\n'),
  );
}

async function undo(invocation: Invocation, { peerStopped }: InitFlags): Promise<Result<number>> {
  const host = localHost();
  let locked = await host.steps.lock({ waitMs: 0 });
  if (!locked.ok) invocation.terminal.error('Waiting for another "pairbeat init" to end ...\n');
  for (let second = 0; !locked.ok && second < lockWaitSeconds && !invocation.terminal.interrupted.aborted; second += 1)
    locked = await host.steps.lock({ waitMs: 1000 });
  const survey = locked.ok ? await host.steps.survey({ units: [] }) : locked;
  if (!survey.ok) return survey;
  const isUnfinished = (survey.value.run?.stage ?? 'done') !== 'done';
  const undone = isUnfinished ? await host.undoAlone(peerStopped) : success(undefined);
  await host.close();
  if (!undone.ok) return undone;
  if (undone.value !== undefined)
    warn(invocation, describeLine({ code: 'init-files-kept', fields: { folder: undone.value } }));
  const text = isUnfinished
    ? 'This host is as it was before the interrupted run. Run the same on the peer.\n'
    : 'This host has no interrupted run to undo. Nothing was changed.\n';
  return success(succeed(invocation, { outcome: isUnfinished ? 'undone' : 'nothing-to-undo' }, () => text));
}
