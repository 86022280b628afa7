/** Runs all checks side by side. One that fails or hangs does not affect the others. */
import { type JsonParser, jsonParser } from '../core/base/json.ts';
import type { CheckOutcomes, CheckRequest } from '../protocol/readiness.ts';
import type { Check, CheckContext } from './check.ts';
import { checks } from './checks.ts';
import { comparisonCheck } from './compare/comparison.ts';
import { ignoredAfter, readRecord } from './compare/record.ts';
import { dataCheck } from './data/check.ts';
import type { ClosedFiles } from './data/closed-files.ts';
import { rehearsalCheck } from './rehearsal/check.ts';
import { surveyHost } from './survey.ts';
import { userTestsCheck } from './user-tests.ts';

const checkTimeoutMs = 15_000;

export const parseCheckRequest: JsonParser<CheckRequest> = jsonParser({
  type: 'object',
  required: ['self', 'peer', 'directories', 'resources', 'digestKeys', 'memories', 'fromPeer'],
});

export const runChecks = (request: CheckRequest, observer?: ClosedFiles): Promise<CheckOutcomes> =>
  runAll(request, observer).catch(({ message }: Error) => ({ systemd: { error: message } }));

async function runAll(request: CheckRequest, observer: ClosedFiles | undefined): Promise<CheckOutcomes> {
  const host = await surveyHost(request);
  const { hasDiskAlarm, isRequested, memories, fromPeer } = request;
  const isAlwaysAccepted = (name: string): boolean =>
    ignoredAfter(request.acceptance, readRecord(request.directories.stateDir).ignored).includes(name);
  const data = dataCheck(request.acceptance, observer);
  const outcomes = [...checks, userTestsCheck, data, comparisonCheck(request), rehearsalCheck(request.acceptance)].map(
    async (check) => {
      const context = {
        ...host,
        hasDiskAlarm,
        isRequested,
        isAccepted: request.acceptance?.scope === 'present' && request.acceptance.names.length === 0,
        isWithdrawn: request.acceptance?.scope === 'none' && request.acceptance.names.length === 0,
        isAlwaysAccepted,
        memory: memories[check.name],
        fromPeer: fromPeer[check.name],
      };
      return [check.name, await outcomeOf(check, context)];
    },
  );
  return Object.fromEntries(await Promise.all(outcomes));
}

async function outcomeOf(check: Check, context: CheckContext): Promise<CheckOutcomes[string]> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<{ error: string }>((resolve) => {
    timer = setTimeout(() => resolve({ error: 'it takes too long' }), checkTimeoutMs).unref();
  });
  try {
    return await Promise.race([check.run(context), timeout]);
  } catch (error) {
    return { error: (error as Error).message };
  } finally {
    clearTimeout(timer);
  }
}
