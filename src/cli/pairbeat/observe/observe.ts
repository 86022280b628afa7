/**
 * `pairbeat observe`: captures the packets of a running pair of Heartbeat or Pairbeat nodes, without sending any. This
 * file opens the captures and waits. observation.ts records the packets, summary.ts computes the figures, and
 * observe-text.ts prints them.
 */

import type { Command } from 'commander';
import type { Result } from '../../../core/base/result.ts';
import { failure } from '../../../core/base/result.ts';
import type { DatagramLink } from '../../../core/config/configuration.ts';
import { pause } from '../../common/pause.ts';
import { fail, succeed } from '../../common/report.ts';
import { wholeNumber } from '../option-values.ts';
import {
  type CommonOptions,
  directoriesOf,
  invocationOf,
  type LinkPlan,
  type Session,
  withCommonOptions,
} from '../session.ts';
import { createObservation, type Observation } from './observation.ts';
import { observeText } from './observe-text.ts';
import { summarize } from './summary.ts';

export function addObserve(program: Command, session: Session): void {
  const command = program
    .command('observe')
    .description('watch the packets of a running pair; report jitter, loss, weak keys and the smallest safe deadtime')
    .option('--seconds <n>', 'how long to listen (Ctrl-C ends it earlier)', wholeNumber(1, 86_400), 30);
  withCommonOptions(command).action(async (options: CommonOptions & { readonly seconds: number }) => {
    const invocation = invocationOf(session, 'observe', options);
    const { terminal, services } = session;
    const { haDir } = directoriesOf(session, options);
    // The plan has the links and nodes of ha.cf, and the keys if this user can read authkeys.
    const plan = await services.loadLinks(haDir);
    if (!plan.ok) return session.finish(fail(invocation, plan.problem));
    if (visible(plan.value).length === 0)
      return session.finish(fail(invocation, { code: 'observe-no-links', fields: { directory: haDir } }));
    const observation = createObservation(plan.value, services.hashes);
    const captures = await openCaptures(session, plan.value, observation);
    if (!captures.ok) return session.finish(fail(invocation, captures.problem));
    if (terminal.interactive && !invocation.json)
      terminal.error(`Listening for ${options.seconds} s on ${deviceNames(plan.value)} ...\n`);
    const seconds = await listen(options.seconds, terminal.interrupted);
    for (const capture of captures.value) capture.close();
    const report = summarize(observation, {
      seconds,
      captureDropped: captures.value.reduce((sum, capture) => sum + capture.droppedAtClose(), 0),
      canVerify: plan.value.authentication !== undefined,
      // These are the warnings about weak keys in the local authkeys.
      weaknesses: plan.value.authentication?.weaknesses ?? [],
    });
    session.finish(succeed(invocation, { observation: report }, () => observeText(terminal, report)));
  });
}

interface OpenCapture {
  close(): void;
  /** Returns how many packets the kernel had dropped from this capture when it was closed. */
  droppedAtClose(): number;
}

/** Opens one capture for each device and port, however many links share them. */
async function openCaptures(
  session: Session,
  plan: LinkPlan,
  observation: Observation,
): Promise<Result<readonly OpenCapture[]>> {
  const wanted = new Map(visible(plan).map(({ device, port }) => [`${device} ${port}`, { device, port }]));
  const open: OpenCapture[] = [];
  for (const { device, port } of wanted.values()) {
    const capture = await session.services.capture(device, port, (datagram) => observation.see(datagram));
    if (!capture.ok) {
      for (const other of open) other.close();
      return failure(capture.problem.code, { device, ...capture.problem.fields });
    }
    let dropped = 0;
    open.push({
      close() {
        dropped = capture.value.dropped();
        capture.value.close();
      },
      droppedAtClose: () => dropped,
    });
  }
  return { ok: true, value: open };
}

/**
 * Returns the links that can be captured, which are the IPv4 ones. One is enough, because every message is sent on
 * every link.
 */
function visible({ links }: LinkPlan): readonly DatagramLink[] {
  return links.filter(
    (link): link is DatagramLink => link.kind === 'bcast' || link.kind === 'mcast' || link.kind === 'ucast',
  );
}

function deviceNames(plan: LinkPlan): string {
  return [...new Set(visible(plan).map(({ device }) => device))].join(', ');
}

/** Waits while the captures run, and returns the seconds that really passed, which are fewer after Ctrl-C. */
async function listen(seconds: number, interrupted: AbortSignal): Promise<number> {
  const began = performance.now();
  await pause(seconds * 1000, interrupted);
  return (performance.now() - began) / 1000;
}
