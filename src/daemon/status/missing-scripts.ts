/**
 * Finds the haresources lines that this node could not start because a script is missing or not executable. Otherwise
 * that would show only at the next takeover. In crm mode, probes report a missing agent to the scheduler.
 */
import { lstat } from 'node:fs/promises';
import { join } from 'node:path';
import type { GroupConfiguration, ResourceConfiguration } from '../../core/config/configuration.ts';
import { builtInAgentTypes } from '../../core/config/parse/resource.ts';
import { addressTypes } from '../../core/config/resources/address-types.ts';
import { builtInAgentFor } from '../../io/agents/built-in/lookup.ts';
import { type AgentDirectories, findAgentFile } from '../../io/agents/script-lookup.ts';

/** Returns the name of the first such script of each line, by the line's key. */
export async function findMissingScripts(
  groups: readonly GroupConfiguration[],
  places: AgentDirectories,
): Promise<Map<string, string>> {
  const missing = new Map<string, string>();
  for (const { key, resources } of groups)
    for (const resource of resources)
      if (!missing.has(key) && (await isMissing(resource, places))) missing.set(key, resource.type);
  return missing;
}

async function isMissing(resource: ResourceConfiguration, places: AgentDirectories): Promise<boolean> {
  const { kind, type } = resource;
  if (kind === 'call' || addressTypes.includes(type) || builtInAgentTypes.includes(type)) return false;
  const { haDir, initDir, ocfRoot } = places;
  const folders = kind === 'ocf' ? [join(ocfRoot, 'resource.d', 'heartbeat')] : [join(haDir, 'resource.d'), initDir];
  // This also caches the entries, so the synchronous lookup below does not make the daemon wait for the disk.
  const entries = await Promise.all(folders.map((folder) => lstat(join(folder, type)).catch(() => undefined)));
  // A link may lead into a file system that the group itself mounts, so it is not followed.
  if (entries.some((entry) => entry?.isSymbolicLink())) return false;
  return builtInAgentFor(resource, places) === undefined && !findAgentFile(resource, places).ok;
}
