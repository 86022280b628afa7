/** The work of `pairbeat add fencing` on one host. A host examines and resets only its peer's machine, because it may not reach its own BMC. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { makeDirectoryDurably, removeDurably, replaceDurably } from '../../../durable/files.ts';
import { createFenceAgent } from '../../../io/fencing/fence-agent.ts';
import type { ProbeReport } from '../../../io/fencing/fence-report.ts';
import { createFenceRun } from '../../../io/fencing/fence-run.ts';
import { findFenceProgram } from '../../../io/fencing/find-device.ts';
import { bootId } from '../../../io/system/boot-id.ts';
import type { NodeContext, NodeStep, StepTable } from '../runner/node-steps.ts';
import { onBoth, type RunningPair } from '../runner/running-pair.ts';
import { credentialsIdsIn, deviceIdOf, folderOf, ownIdsOf } from './devices.ts';
import { type Access, type KindName, type Login, type Machine, unusable } from './kinds/kind.ts';
import { kinds, parametersOf, secretFiles } from './kinds/kinds.ts';
import { type Candidate, type Identity, labelOf, type Match, matchMachine, type Search } from './match.ts';

type OfKind = { readonly kind: KindName };
type Credentials = OfKind & { readonly id: string; readonly accesses: Readonly<Record<string, Access>> };
export type Examined = Match & { readonly queryMs: number };

/** The times are those of this host's clock, and 0 stands for never. */
export interface ResetFacts {
  readonly bootId: string;
  readonly nowMs: number;
  /** When this host last reset its peer with `restart`, and with the fence device. */
  readonly resetAtMs: { readonly restart: number; readonly fence: number };
}

export interface FencingSteps {
  readonly survey: NodeStep<Partial<OfKind>, Identity & { readonly machineId: string; readonly startsAtBoot: boolean }>;
  readonly listDevices: NodeStep<object, readonly string[]>;
  readonly isOff: NodeStep<OfKind & Candidate & { readonly target: string }, boolean>;
  readonly examine: NodeStep<OfKind & Search & { readonly accesses: readonly Access[] }, Examined>;
  readonly holds: NodeStep<Credentials, boolean>;
  readonly store: NodeStep<Credentials>;
  readonly discard: NodeStep<{ readonly keep: readonly string[] }>;
  readonly checkDevice: NodeStep<{ readonly target: string; readonly name?: string }>;
  /** Also writes the caches to the disks, because a reset may follow. */
  readonly readResets: NodeStep<{ readonly target: string }, ResetFacts>;
  readonly restart: NodeStep<OfKind & Candidate>;
}

const timeoutMs = 60_000;
const trialName = 'fencing.trial';

export const restartMarkerIn = (runDir: string): string => join(runDir, 'fencing-restart');

export function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

function writeSecrets(folder: string, kind: KindName, access: Access): void {
  makeDirectoryDurably(folder, 0o700);
  for (const [name, text] of Object.entries(secretFiles(kind, access)))
    replaceDurably(join(folder, name), text, name === 'password' || name === 'key' ? 0o600 : 0o700);
}

/** The folder holds scripts, so it cannot lie in /run, which is often mounted with `noexec`. */
async function withLogin<Value>(
  haDir: string,
  kind: KindName,
  access: Access,
  use: (login: Login) => Promise<Value>,
): Promise<Value> {
  const folder = join(haDir, trialName);
  try {
    removeDurably(folder, { recursive: true });
    writeSecrets(folder, kind, access);
    return await use({ ...access, folder });
  } finally {
    removeDurably(folder, { recursive: true });
  }
}

async function queryPower(
  { haDir, runDir }: NodeContext,
  kind: KindName,
  login: Login,
  machine: Machine,
  node: string,
): Promise<ProbeReport | undefined> {
  const type = kinds[kind].agent;
  const parameters = { form: 'named', values: parametersOf(kind, login, machine, node) } as const;
  const agent = createFenceAgent(
    { name: deviceIdOf(node), type, kind: 'agent', parameters },
    findFenceProgram(type, haDir) ?? type,
  );
  const environment = { toolsDir: runDir, marker: `add ${process.pid}`, nowMs: () => performance.now() };
  return agent.power?.(createFenceRun(environment, timeoutMs), node);
}

async function queryAgent(
  context: NodeContext,
  kind: KindName,
  login: Login,
  match: Match,
  node: string,
): Promise<Result<Examined>> {
  const fields = { node, machine: labelOf(match) };
  const beganMs = performance.now();
  const report = await queryPower(context, kind, login, match.machine, node);
  const queryMs = performance.now() - beganMs;
  if (report?.power === 'off') return failure('fencing-reported-off', fields);
  const isOn = report?.power === 'on';
  if ((isOn || kinds[kind].queryNeedsPowerRights) && (await kinds[kind].isReadOnly(login, match.machine)))
    return failure('fencing-read-only', { ...fields, user: login.user });
  return isOn ? success({ ...match, queryMs }) : unusable(login, `${kinds[kind].agent}: ${report?.detail}`);
}

function stepsOn(context: NodeContext): FencingSteps {
  const { node, haDir, runDir } = context;
  const restartMarker = restartMarkerIn(runDir);
  const located = <Value>(result: Result<Value>): Result<Value> =>
    result.ok ? result : failure(result.problem.code, { from: node, ...result.problem.fields });
  return {
    async survey({ kind }) {
      const agent = kind && kinds[kind].agent;
      if (agent !== undefined && findFenceProgram(agent, haDir) === undefined)
        return failure('fencing-agent-missing', { node, agent, package: agent.replace('fence_', 'fence-agents-') });
      const macs = readdirSync('/sys/class/net').map((name) => textOf(`/sys/class/net/${name}/address`).trim());
      const unit = await execa('systemctl', ['is-enabled', 'heartbeat.service'], { reject: false, timeout: timeoutMs });
      const uuid = textOf('/sys/class/dmi/id/product_uuid').trim();
      return success({
        node,
        uuid,
        macs,
        machineId: textOf('/etc/machine-id'),
        startsAtBoot: unit.stdout !== 'disabled',
      });
    },
    async examine({ kind, accesses, ...search }) {
      const listed: Candidate[] = [];
      for (const access of accesses) {
        const machines = await withLogin(haDir, kind, access, kinds[kind].list);
        if (!machines.ok) return located(machines);
        listed.push(...machines.value.map((machine) => ({ access, machine })));
      }
      const match = matchMachine(listed, search);
      if (!match.ok) return match;
      const query = (login: Login): Promise<Result<Examined>> =>
        queryAgent(context, kind, login, match.value, search.target.node);
      return located(await withLogin(haDir, kind, match.value.access, query));
    },
    async listDevices() {
      const status = await ask(runDir, 'status', {});
      return status.ok ? success((status.value.fencing?.devices ?? []).map(({ name }) => name)) : status;
    },
    async isOff({ kind, access, machine, target }) {
      const report = await withLogin(haDir, kind, access, (login) => queryPower(context, kind, login, machine, target));
      return success(report?.power === 'off');
    },
    holds: async ({ kind, id, accesses }) =>
      success(
        Object.entries(accesses).every(([target, access]) =>
          Object.entries(secretFiles(kind, access)).every(
            ([name, text]) => textOf(join(folderOf(haDir, id, target), name)) === text,
          ),
        ),
      ),
    async store({ kind, id, accesses }) {
      for (const [target, access] of Object.entries(accesses)) writeSecrets(folderOf(haDir, id, target), kind, access);
      return success(undefined);
    },
    async discard({ keep }) {
      removeDurably(join(haDir, trialName), { recursive: true });
      const root = join(haDir, 'fencing');
      const ids = existsSync(root) ? readdirSync(root) : [];
      const unused = ids.filter((id) => /^[\da-f]{8}$/.test(id) && !keep.includes(id));
      for (const path of unused.length === ids.length ? [root] : unused.map((id) => join(root, id)))
        removeDurably(path, { recursive: true });
      return success(undefined);
    },
    async checkDevice({ target, name: id = deviceIdOf(target) }) {
      const report = await ask(runDir, 'probeFence', {}, { timeoutMs: 3 * timeoutMs });
      const device = report.ok ? report.value.devices.find(({ name }) => name === id) : undefined;
      if (device?.ok) return success(undefined);
      const detail = device?.detail ?? 'a constraint, its target role or the fencing topology keeps it from being used';
      return failure('fencing-device-unusable', { from: node, address: id, detail });
    },
    async readResets({ target }) {
      await execa('sync', { reject: false, timeout: timeoutMs });
      const status = await ask(runDir, 'status', {});
      if (!status.ok) return status;
      const nowMs = Date.now();
      const fenced = status.value.fencing?.history?.find(
        ({ device, outcome }) => device === deviceIdOf(target) && outcome === 'confirmed',
      );
      const restart = statSync(restartMarker, { throwIfNoEntry: false })?.mtimeMs ?? 0;
      return success({ bootId: bootId(), nowMs, resetAtMs: { restart, fence: fenced ? nowMs - fenced.ageMs : 0 } });
    },
    async restart({ kind, access, machine }) {
      const done = await withLogin(haDir, kind, access, (login) => kinds[kind].restart(login, machine));
      return done.ok ? success(replaceDurably(restartMarker, '', 0o600)) : located(done);
    },
  };
}

export const fencingSteps: StepTable<FencingSteps> = { name: 'fencing', on: stepsOn };

/** Deletes the credentials that no device of the CIB uses, whatever its ID is now. */
export async function discardUnused(pair: RunningPair): Promise<Result<unknown>> {
  const cib = await pair.readCib();
  return cib.ok
    ? onBoth(pair, fencingSteps, (on) => on.discard({ keep: credentialsIdsIn(cib.value.configuration) }))
    : cib;
}

/** Returns the devices that each node has apart from those of `pairbeat add fencing`, or from those of `idsOf`. */
export async function listOtherDevices(pair: RunningPair, idsOf = ownIdsOf): Promise<Result<readonly string[][]>> {
  const listed = await onBoth(pair, fencingSteps, (on) => on.listDevices({}));
  const own = pair.nodes.flatMap(idsOf);
  return listed.ok
    ? success(listed.value.map((names) => names.filter((name) => !name.split('+').every((id) => own.includes(id)))))
    : listed;
}
