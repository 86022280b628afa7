/** Asks the agent host to run the programs that examine and signal a service. A passing request needs none of them. */
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { runtimePrefix } from '../../core/base/compose-unit.ts';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { AddressedRequest } from '../../core/network/client-request.ts';
import { readPlainFile } from '../../io/files/plain-file.ts';
import type { TrialOutcome } from '../../io/requests/trial.ts';
import { containerGroups, sampleUnit, type UnitSample } from '../../io/requests/unit-activity.ts';
import { productFile } from '../../io/system/product-files.ts';
import { type AgentHost, type HookOutcome, serviceSurveyQueue } from '../../ports/agents.ts';
import { type ClientAnswer, requestsWaitMs, type SurveyedService, type SurveyOrder } from '../../protocol/requests.ts';

export interface ServicePrograms {
  survey(order: SurveyOrder): Promise<Result<ClientAnswer>>;
  sample(unit: string, threadsMax: number): Promise<UnitSample>;
  tryWithoutClients(unit: string, request: AddressedRequest): Promise<TrialOutcome>;
  /** Returns undefined if systemd does not answer. */
  property(unit: string, name: string): Promise<string | undefined>;
  signal(unit: string, signal: 'CONT' | 'KILL'): void;
}

export const parseSurveyOrder: JsonParser<SurveyOrder> = jsonParser({ type: 'object', required: ['services'] });
const parseServices: JsonParser<SurveyedService[]> = jsonParser({ type: 'array', items: { type: 'object' } });

const runsDocker = /path=(\S*\/)?docker(-compose)? /;
const isGenerated = (runtimeDirectory: string): boolean => runtimeDirectory.startsWith(runtimePrefix);

export function servicePrograms(host: Pick<AgentHost, 'runHook'>, runDir: string): ServicePrograms {
  const program = productFile('dist/bin/service-survey.js');
  const known = new Map<string, string>();
  const run = (queue: string, file: string, args: readonly string[]): Promise<HookOutcome | undefined> =>
    new Promise((resolve) =>
      host.runHook({ file, args, queue, timeoutMs: requestsWaitMs, environment: {}, isQuiet: true }, resolve),
    );
  const systemctl = (unit: string, ...args: string[]): Promise<HookOutcome | undefined> =>
    run(`request ${unit}`, '/bin/systemctl', [...args, '--', unit]);
  const fixed = async (unit: string, name: string): Promise<string | undefined> => {
    const key = `${unit} ${name}`;
    const shown = known.has(key) ? undefined : await systemctl(unit, 'show', `--property=${name}`, '--value');
    if (shown?.kind === 'succeeded') known.set(key, shown.said ?? '');
    return known.get(key);
  };
  /** Containers work outside their unit's control group, and only a generated unit lists them. */
  const controlGroupsOf = async (unit: string): Promise<string[]> => {
    const folder = await fixed(unit, 'RuntimeDirectory');
    if (folder === undefined || runsDocker.test((await fixed(unit, 'ExecStart')) ?? '')) return [];
    if (isGenerated(folder)) return containerGroups(join('/run', folder, 'containers'));
    return [(await fixed(unit, 'ControlGroup')) || `/system.slice/${unit}`];
  };
  return {
    async survey(order) {
      if (order.services.length === 0) return success({ services: [] });
      const file = join(runDir, `service-survey-${randomUUID()}`);
      const outcome = await run(serviceSurveyQueue, process.execPath, [program, file, JSON.stringify(order)]);
      const services = parseServices(readPlainFile(file, 1 << 20)?.toString() ?? '');
      rmSync(file, { force: true });
      if (services.ok) return success({ services: services.value });
      return failure('request-not-sent', { reason: outcome?.said ?? outcome?.how ?? 'the agent host was lost' });
    },
    sample: async (unit, threadsMax) => sampleUnit(await controlGroupsOf(unit), threadsMax),
    async tryWithoutClients(unit, request) {
      const order: SurveyOrder = { services: [], proposes: false, trial: { unit, request } };
      const said = (await run(serviceSurveyQueue, process.execPath, [program, '', JSON.stringify(order)]))?.said;
      // A hung unit must be recovered even if its trial has no outcome.
      return said === 'passes' ? said : 'fails';
    },
    async property(unit, name) {
      const shown = await systemctl(unit, 'show', `--property=${name}`, '--value');
      return shown?.kind === 'succeeded' ? shown.said : undefined;
    },
    // The signal would end the stop of a generated unit, and leave its containers running.
    signal: (unit, signal) =>
      void fixed(unit, 'RuntimeDirectory').then((folder) => {
        if (folder !== undefined && !isGenerated(folder)) void systemctl(unit, 'kill', `--signal=${signal}`);
      }),
  };
}
