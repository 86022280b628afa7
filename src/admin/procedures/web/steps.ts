/** The steps that carry out a plan for the web page. */
import { isDeepStrictEqual } from 'node:util';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Argv } from '../../firewall.ts';
import { peerOf, type RunningPair } from '../runner/running-pair.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { changedNames, changeFiles } from '../settings/settings-files.ts';
import { webSteps } from './node-steps.ts';
import type { HostChange } from './plan.ts';
import type { Page, WebPlan } from './prepare.ts';

const startWaitMs = 45_000;

const textOfCommands = (commands: readonly Argv[]): string => commands.map((argv) => argv.join(' ')).join('; ');

export const visitFromPeer = (
  pair: RunningPair,
  { node, origin, certificate }: Page,
  signIn?: WebPlan['signIn'],
): Promise<Result<void>> => pair.on(peerOf(pair, node), webSteps).visit({ origin, certificate, signIn });

function firewallSteps({ node, opened, closed }: HostChange, { pair, warn }: TaskContext): TaskStep[] {
  const run = (commands: readonly Argv[]): Promise<Result<void>> =>
    pair.on(node, webSteps).changeFirewall({ commands });
  // A firewall that has been stopped or removed since must not block a removal or an undo.
  async function tryEach(commands: readonly Argv[]): Promise<Result<void>> {
    for (const argv of commands) {
      const ran = await run([argv]);
      if (!ran.ok && ran.problem.code !== 'procedure-step-failed') return ran;
      if (!ran.ok) warn(ran.problem);
    }
    return success(undefined);
  }
  return [
    ...opened.map(({ port, open, undo }) => ({
      title: `Open port ${port} on ${node} (${textOfCommands(open)})`,
      perform: () => run(open),
      undo: () => tryEach(undo),
    })),
    ...closed.map(({ port, open, undo }) => ({
      title: `Close port ${port} on ${node} (${textOfCommands(undo)})`,
      perform: () => tryEach(undo),
      undo: () => tryEach(open),
    })),
  ];
}

function serverSteps(change: HostChange, { pair }: TaskContext): TaskStep[] {
  const { node, units, restarts } = change;
  const steps = pair.on(node, webSteps);
  if (!restarts && isDeepStrictEqual(units.before, units.after))
    return changedNames(change).length === 0
      ? []
      : [
          {
            title: `Write ${changedNames(change).join(' and ')} on ${node}`,
            ...changeFiles(change, steps, async () => success(undefined)),
          },
        ];
  const start = `Write the settings, and ${units.before.web.isActive ? 'restart' : 'start'} pairbeat-web on ${node}`;
  return [
    {
      title: units.after.web.isActive ? start : `Stop and disable pairbeat-web on ${node}`,
      ...changeFiles(change, steps, (state) => steps.setUnits({ units: units[state], restarts })),
    },
  ];
}

export const changeSteps = ({ changes }: WebPlan, context: TaskContext): TaskStep[] =>
  changes.flatMap((change) => [...firewallSteps(change, context), ...serverSteps(change, context)]);

export const checkSteps = ({ pages, signIn }: WebPlan, context: TaskContext): TaskStep[] =>
  pages.map((page) => ({
    title: `Open the page of ${page.node} from ${peerOf(context.pair, page.node)}${signIn ? `, and sign in as ${signIn.user}` : ''}`,
    async perform() {
      const ended = await waitFor(context, startWaitMs, async (): Promise<Result<Result<void>>> => {
        const visited = await visitFromPeer(context.pair, page, signIn);
        if (visited.ok || visited.problem.code !== 'web-check-failed') return success(visited);
        // The page also fails if the peer's server has exited, and then waiting does not help.
        for (const { node } of pages) {
          const log = await context.pair.on(node, webSteps).readLog({});
          if (log.ok && log.value !== '') return success(failure('web-server-failed', { node, log: log.value }));
        }
        return failure('web-check-failed', { ...visited.problem.fields, node: page.node });
      });
      return ended.ok ? ended.value : ended;
    },
  }));
