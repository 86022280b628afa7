/**
 * Which file runs for a resource: `<ha-dir>/resource.d/NAME`, then `/etc/init.d/NAME` for R1 words of haresources, and
 * `<ocf-root>/resource.d/heartbeat/TYPE` for `OCF::type::instance`; `systemd::UNIT` is a unit of systemd. Where there is no
 * script any more, the agent or unit that does the same stands in for it (core/config/resources/fallback-agent.ts). The host runs as root, so a
 * name cannot leave its directory and a file that somebody else may write to is refused (security: agent path and parameters).
 *
 * IPaddr, IPaddr2 and IPv6addr never come here: the own agent serves them even where an installation of Heartbeat left
 * its wrappers of these names in resource.d, because those take a hundred times as long. A changed wrapper is used by
 * giving it another name.
 */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';
import { fallbackAgentFor } from '../../core/config/resources/fallback-agent.ts';
import type { AgentCall } from '../../ports/planner.ts';
import { installedSoftware } from './installed-software.ts';
import { unitName } from './systemctl.ts';

export interface AgentDirectories {
  readonly haDir: string;
  readonly initDir: string;
  readonly ocfRoot: string;
}

export interface AgentFile {
  readonly file: string;
  /**
   * `r1`: `script args action`; `lsb`: `script action`; `ocf`: `agent action` with parameters in the environment;
   * `unit`: of the service manager, and `file` is its name.
   */
  readonly convention: 'r1' | 'lsb' | 'ocf' | 'unit';
  /** Of an agent that runs in the place of a missing script; else they are where the resource has them. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** It runs in the place of a script that is not there. */
  readonly isFallback?: true;
}

const namePattern = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$/;

/** Of a resource of a CIB: by its class, and with any provider. */
export function findCalledAgent(
  resource: ResourceConfiguration,
  call: AgentCall,
  { ocfRoot, initDir, haDir }: AgentDirectories,
): Result<AgentFile> {
  const { class: standard, provider = 'heartbeat', type } = call;
  // No script has a name like `getty@tty1`.
  const isUnit = standard === 'systemd' || (standard === 'service' && !namePattern.test(type));
  if (isUnit && unitName(type) !== undefined) return success({ file: type, convention: 'unit' });
  if (!namePattern.test(type) || !namePattern.test(provider))
    return failure('agent-name-invalid', { resource: resource.written, name: `${provider}:${type}` });
  const inOcf = join(ocfRoot, 'resource.d', provider, type);
  const inInit = join(initDir, type);
  const inResources = join(haDir, 'resource.d', type);
  switch (standard) {
    case 'ocf':
      return checkFile(resource, { file: inOcf, convention: 'ocf' }) ?? missing(resource, [inOcf]);
    case 'lsb':
      return checkFile(resource, { file: inInit, convention: 'lsb' }) ?? missing(resource, [inInit]);
    case 'service':
      return checkFile(resource, { file: inInit, convention: 'lsb' }) ?? success({ file: type, convention: 'unit' });
    case 'heartbeat':
      return checkFile(resource, { file: inResources, convention: 'r1' }) ?? missing(resource, [inResources]);
    default:
      return failure('agent-class-unknown', { resource: resource.written, class: standard });
  }
}

export function findAgentFile(resource: ResourceConfiguration, directories: AgentDirectories): Result<AgentFile> {
  const name = resource.type;
  if (!namePattern.test(name)) return failure('agent-name-invalid', { resource: resource.written, name });
  if (resource.kind === 'ocf') {
    const file = join(directories.ocfRoot, 'resource.d', 'heartbeat', name);
    return checkFile(resource, { file, convention: 'ocf' }) ?? missing(resource, [file]);
  }
  const inResources = join(directories.haDir, 'resource.d', name);
  if (name === 'systemd') return checkFile(resource, { file: inResources, convention: 'r1' }) ?? unitOf(resource);
  const inInit = join(directories.initDir, name);
  return (
    checkFile(resource, { file: inResources, convention: 'r1' }) ??
    checkFile(resource, { file: inInit, convention: 'lsb' }) ??
    findFallback(resource, directories.ocfRoot) ??
    missing(resource, [inResources, inInit])
  );
}

function findFallback(resource: ResourceConfiguration, ocfRoot: string): Result<AgentFile> | undefined {
  const found = fallbackAgentFor(resource, installedSoftware(ocfRoot));
  if (found === undefined) return undefined;
  if (found.kind === 'unit') return success({ file: found.unit, convention: 'unit', isFallback: true });
  const file = join(ocfRoot, 'resource.d', 'heartbeat', found.type);
  return checkFile(resource, { file, convention: 'ocf', parameters: found.parameters, isFallback: true });
}

/** Somebody's own script of that name goes before, so that an old haresources goes on meaning what it meant. */
function unitOf(resource: ResourceConfiguration): Result<AgentFile> {
  const file = unitName(resource.args[0]);
  return file === undefined || resource.args.length > 1
    ? failure('agent-unit-invalid', { resource: resource.written })
    : success({ file, convention: 'unit' });
}

/** Undefined when there is no executable regular file of the name, so that the next place is tried. */
function checkFile(resource: ResourceConfiguration, found: AgentFile): Result<AgentFile> | undefined {
  const status = statSync(found.file, { throwIfNoEntry: false });
  if (status === undefined || !status.isFile() || (status.mode & 0o111) === 0) return undefined;
  const ownerTrusted = status.uid === 0 || status.uid === process.geteuid?.();
  const groupWrites = (status.mode & 0o020) !== 0 && status.gid !== 0 && status.gid !== process.getegid?.();
  const othersWrite = (status.mode & 0o002) !== 0;
  if (ownerTrusted && !groupWrites && !othersWrite) return success(found);
  return failure('agent-file-unsafe', { resource: resource.written, file: found.file });
}

function missing(resource: ResourceConfiguration, paths: readonly string[]): Result<AgentFile> {
  const file = paths.find((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  if (file !== undefined) return failure('agent-not-executable', { resource: resource.written, file });
  return failure('agent-missing', { resource: resource.written, places: paths.join(', ') });
}
