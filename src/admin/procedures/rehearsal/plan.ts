/** Plans on the active host what both hosts rehearse: the units that run here, their ports, and their requests. */
import { readlinkSync, realpathSync } from 'node:fs';
import { ask } from '../../../client/connection.ts';
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { isWithin } from '../../../core/kept-files/entries.ts';
import { addressed, isLoopback } from '../../../core/network/client-request.ts';
import { readStart } from '../../../io/files/file-start.ts';
import { readSets } from '../../../io/kept-files/records.ts';
import * as ports from '../../../io/system/listening-ports.ts';
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import type { Host, Service } from '../../../readiness/check.ts';
import { readRecord } from '../../../readiness/compare/record.ts';
import { runProgram } from '../../../readiness/program.ts';
import type { Endpoint, ScriptedUnit } from '../../../readiness/rehearsal/script.ts';
import { mountsFor } from '../../../readiness/sandbox/sandbox.ts';
import { configurationOf } from '../../../readiness/servers/configuration.ts';
import { serverOf } from '../../../readiness/servers/table.ts';
import { propertyOf } from '../../../readiness/unit-properties.ts';
import { isLog, pathsIn } from '../../../readiness/units/provided-paths.ts';
import { describeUnit, isRunning, unitOf } from '../../../readiness/units/unit.ts';
import { listOf, statusOf } from '../../../readiness/units/unit-files.ts';
import { obstacleToStart } from '../files/writers.ts';

export interface Plan {
  readonly units: readonly ScriptedUnit[];
  readonly addresses: readonly string[];
  /** The logs that the running units have open. */
  readonly logs: readonly string[];
  /** The mount points that this host's sandbox does not show. */
  readonly emptied: readonly string[];
  /** By resource, why a rehearsal cannot prove that it works. */
  readonly doubts: Readonly<Record<string, string>>;
  /** The files that the readiness checks compare. */
  readonly known: readonly string[];
}

const endpointsMax = 16;
const engine = /\b(docker|podman|nerdctl|containerd|lxc-start|systemd-nspawn|machinectl|virsh)\b/;
const settingsOf = ({ properties }: Service, names: RegExp): string =>
  [...properties].flatMap(([name, values]) => (names.test(name) ? values : [])).join(' ');

/** A group lists its members in their order, and constraints order the rest. */
export function inStartOrder(resources: readonly ClusterResource[], { configuration }: Cib): ClusterResource[] {
  const isNamed = ({ id, group, clone }: ClusterResource, name: string | undefined): boolean =>
    name !== undefined && [id, group, clone].includes(name);
  const precedes = (one: ClusterResource, other: ClusterResource): boolean =>
    one.group !== undefined && one.group === other.group
      ? resources.indexOf(one) < resources.indexOf(other)
      : configuration.constraints.some(
          (rule) => rule.kind === 'order' && isNamed(one, rule.first) && isNamed(other, rule.then),
        );
  const left = [...resources];
  return resources.flatMap(() => {
    const free = left.findIndex((one) => !left.some((other) => other !== one && precedes(other, one)));
    return left.splice(Math.max(free, 0), 1);
  });
}

function logsOf({ properties }: Service): string[] {
  const pids = readStart(`/sys/fs/cgroup${propertyOf(properties, 'ControlGroup')}/cgroup.procs`, 256).match(/\d+/g);
  return (pids ?? [propertyOf(properties, 'MainPID')]).slice(0, 4).flatMap((pid) =>
    Array.from({ length: 128 }, (_, number) => {
      try {
        return readlinkSync(`/proc/${pid}/fd/${number}`);
      } catch {
        return '';
      }
    }).filter((path) => isLog(path) && !isWithin('/var/log', path)),
  );
}

async function doubtAbout(service: Service, host: Host, hidden: readonly string[]): Promise<string | undefined> {
  const unit = await unitOf(service, host);
  const server = serverOf(unit);
  const configuration = server === undefined ? '' : configurationOf(unit, server).text;
  const paths = pathsIn(
    `${settingsOf(service, /^(Exec|WorkingDirectory|RequiresMountsFor|Environment)/)} ${configuration}`,
  );
  const mount = hidden.find((one) => paths.some((path) => isWithin(one, path)));
  return mount && `it uses the file system ${mount}, which a sandbox does not show`;
}

/** Returns why the resources must not start in a sandbox, in which root can read every secret. */
export async function refusalOfStart(
  host: Host,
  scripted: readonly { resource: string }[],
): Promise<string | undefined> {
  const services = host.services.filter(({ id }) => scripted.some(({ resource }) => resource === id));
  const units = await Promise.all(services.map((one) => unitOf(one, host)));
  for (const needed of units.flatMap((unit) => [...unit.dependencies.values()]))
    units.push(await describeUnit(needed, new Map(), host));
  return units.map((unit) => obstacleToStart(unit, readSets(host.directories))).find(Boolean);
}

/** `served` are the resources that serve on this host, in the order of their starts. */
export async function planRehearsal(host: Host, served: readonly ClusterResource[]): Promise<Plan> {
  const { runDir, stateDir } = host.directories;
  const [program, ...args] = ports.listenersCommand;
  const [listed, answer] = await Promise.all([
    runProgram(program, args),
    ask(runDir, 'askAsClient', { job: { kind: 'list' } }),
  ]);
  const sockets = ports.parseListeners(listed.kind === 'exited' ? listed.output : '');
  const requests = (answer.ok && answer.value.requests) || [];
  const addresses = served.flatMap(({ address }) => address ?? []);
  const { hidden } = mountsFor(host);
  const [units, logs, doubts]: [ScriptedUnit[], string[], Record<string, string>] = [[], [], {}];
  for (const { id, group, address, agent } of served) {
    if (address !== undefined || traitsOf(agent).storage !== undefined) continue;
    const services = host.services.filter((one) => one.id === id && isRunning(one.properties));
    const storage = served.find((one) => traitsOf(one.agent).storage && (!group || !one.group || one.group === group));
    if (storage !== undefined) doubts[id] = `it may need the data of ${storage.id}, which only the active host has`;
    const started = services.flatMap(({ unit, properties }) => [unit, ...listOf(properties, 'Triggers')]);
    if (
      !host.services.some(
        (one) => one.unit.endsWith('.service') && started.includes(one.unit) && isRunning(one.properties),
      )
    )
      doubts[id] = 'none of its services runs now, as with a timer or an idle socket';
    const refusal = await refusalOfStart(host, [{ resource: id }]);
    if (!host.services.some((one) => one.id === id)) doubts[id] = 'it is not a systemd unit';
    else if (services.some((one) => engine.test(settingsOf(one, /^(ExecStart|Requires|BindsTo)$/))))
      doubts[id] = 'it runs in a container or a virtual machine';
    else if (refusal !== undefined) doubts[id] = refusal;
    else
      for (const service of services) {
        const { unit, properties } = service;
        const endpoints = ports.unitListeners(sockets, properties).flatMap((one): Endpoint[] => {
          const reached = [...addresses, ...[one.address].filter(isLoopback), '127.0.0.1'].find((ip) =>
            ports.listensOn(one, ip),
          );
          return reached === undefined ? [] : [{ protocol: one.protocol, address: reached, port: one.port }];
        });
        const distinct = [
          ...new Map(
            endpoints.map((one) => [`${one.protocol}${one.port}${isLoopback(one.address) || one.address}`, one]),
          ).values(),
        ];
        const own = requests.filter((one) => one.unit === unit).flatMap((one) => addressed(one, addresses) ?? []);
        const hasProcesses = propertyOf(properties, 'SubState') === 'running';
        units.push({ resource: id, unit, hasProcesses, endpoints: distinct.slice(0, endpointsMax), requests: own });
        logs.push(...logsOf(service));
        const doubt = doubts[id] ?? (await doubtAbout(service, host, hidden));
        if (doubt !== undefined) doubts[id] = doubt;
      }
  }
  const compared = Object.values(readRecord(stateDir).resources).flatMap(({ agreed }) => Object.keys(agreed));
  const known = compared
    .filter((name) => name.startsWith('/'))
    .map((path) => (statusOf(path) ? realpathSync.native(path) : path));
  return { units, addresses, logs: [...new Set(logs)], emptied: hidden, doubts, known };
}
