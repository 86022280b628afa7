/** Performs one step on this node, and turns every failure into a result. */
import { dirname } from 'node:path';
import { failure, type Result, success } from '../../../../core/base/result.ts';
import { isLocked } from '../../../../io/files/command-lock.ts';
import { findInstallation } from '../../../../postgresql/server/installation.ts';
import { attempt, unwrap } from '../../../../postgresql/server/outcome.ts';
import type { SetupStep } from '../../../../protocol/postgresql-setup.ts';
import { hostNetwork } from '../../init/host-network.ts';
import { packResult, unpack } from '../../runner/packing.ts';
import { changingSteps } from './changes.ts';
import { findClusters } from './clusters.ts';
import { readFolder, userOf } from './files.ts';
import { checkReplica, describe } from './needs.ts';
import { testPort } from './port-test.ts';
import { mistakeInSettings } from './restart-checks.ts';
import { hasSeparateSettings, type NodeContext, type NodeSteps } from './steps.ts';
import { undo } from './undo.ts';
import { removeLog, unfinishedResource } from './undo-log.ts';

function stepsOf(context: NodeContext): NodeSteps {
  const { node, runDir, stateDir, hasAgent } = context;
  return {
    ...changingSteps(context),
    async survey({ hints }) {
      if (!hasAgent) return failure('postgresql-node-too-old', { node });
      const networks = await hostNetwork().networks();
      if (!networks.ok) return networks;
      return success({
        ...(await findClusters(hints)),
        networks: { ...networks.value, name: node },
        isCommandRunning: await isLocked(runDir),
        unfinished: unfinishedResource(stateDir),
      });
    },
    async describe({ location }) {
      const installation = unwrap(await findInstallation(location));
      const reason = await mistakeInSettings(installation);
      return reason === undefined
        ? success(await describe(installation))
        : failure('postgresql-cluster-unusable', { node, reason });
    },
    checkReplica: (input) => checkReplica(node, input),
    checkAddress: (input) => hostNetwork().checkAddress(input),
    testPort: async (input) => success(await testPort(input)),
    readSettings: async ({ location }) =>
      success(hasSeparateSettings(location) ? readFolder(await userOf(location), dirname(location.config)) : []),
    finish: async () => success(removeLog(stateDir)),
    undo: async () => success(await undo(stateDir)),
  };
}

export async function performStep(context: NodeContext, step: SetupStep, packed: string): Promise<string> {
  const failed = (reason: string): string =>
    packResult(failure('postgresql-step-failed', { node: context.node, reason }));
  const input = unpack(packed);
  if (input === undefined) return failed('The request cannot be read.');
  const result = await attempt<Result<unknown>>(() => stepsOf(context)[step](input as never));
  return result.ok ? packResult(result.value) : failed(result.problem.message);
}
