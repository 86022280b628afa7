/** The pair behind the demo's page on a machine without namespaces. It has no cables to cut, and no fence device. */
import { existsSync, rmSync } from 'node:fs';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { WebRequest } from '../../protocol/demo.ts';
import { timersOf } from '../lab/seed.ts';
import { AnswerLog, askEveryMs } from '../playground/answer-log.ts';
import {
  buttonsOf,
  type Control,
  type Ending,
  plugControl,
  pressControl,
  type RunningPair,
} from '../playground/controls.ts';
import { siteFaultControl } from '../playground/site-fault.ts';
import { createPretendedPair, type PretendedNode } from './nodes.ts';

const startTimeoutMs = 180_000;

export async function openPretendedPlayground(
  { mode, timers }: WebRequest,
  pretended: string,
): Promise<Result<RunningPair>> {
  const pair = await createPretendedPair(mode, timersOf(timers)).catch((error: Error) => error);
  if (pair instanceof Error) return failure('demo-failed', { reason: pair.message });
  const { nodes } = pair;
  for (const node of nodes) node.powerOn();
  let finish = (_ending: Ending): void => undefined;
  const ending = new Promise<Ending>((resolve) => {
    finish = resolve;
  });
  const end = (): void => finish({ exitCode: 0 });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, end);
  const tooLate = setTimeout(
    () => finish({ exitCode: 1, reason: `no node got the address: ${nodes[0].lastLog()}` }),
    startTimeoutMs,
  ).unref();
  const log = new AnswerLog();
  const serving = new Promise<void>((resolve) => {
    setInterval(() => {
      const owner = nodes.find(({ file }) => existsSync(file));
      log.add({ atMs: Date.now(), ...(owner === undefined ? {} : { node: owner.name }) });
      if (owner !== undefined) resolve();
    }, askEveryMs).unref();
  }).then(() => clearTimeout(tooLate));
  return success({
    directories: [nodes[0].directory, nodes[1].directory],
    pretended,
    view: () => ({ buttons: buttonsOf(controlsOf(nodes)), address: 'a PRETENDED address (a file)', ...log.view() }),
    press: (button) => pressControl(controlsOf(nodes), button),
    serving,
    ended: ending.finally(pair.remove),
    end,
  });
}

function controlsOf(nodes: readonly PretendedNode[]): Control[] {
  const removeAddress = (): void => {
    for (const { file } of nodes) rmSync(file, { force: true });
  };
  return [
    ...nodes.map((node) => plugControl(node.name, node.hasPower, (isIn) => (isIn ? node.powerOn() : node.powerOff()))),
    { id: 'kill-service', label: 'Remove the PRETENDED address', group: 'Service', act: removeAddress },
    ...nodes.map(({ name, directory }) => siteFaultControl(name, directory)),
  ];
}
