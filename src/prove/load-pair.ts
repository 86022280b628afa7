/**
 * Loads a configuration directory for `pairbeat prove`, once as each of its two nodes would, and converts it to a
 * simulated pair. The directory can be a copy on any machine. Only exactly two nodes with at least one
 * group can be simulated. In crm mode, the pair has no resources yet: `crm/load-cib.ts` adds them.
 */
import { existsSync } from 'node:fs';
import { type Problem, success } from '../core/base/result.ts';
import { type ConfiguredProtection, configuredProtection } from '../core/config/check/protection.ts';
import type { Configuration } from '../core/config/configuration.ts';
import { renderFinding } from '../core/config/messages/render-finding.ts';
import { type LoadedConfiguration, loadConfiguration } from '../daemon/configuration/load-configuration.ts';
import { withInstalledWatchdog } from '../daemon/watchdog/installed-watchdog.ts';
import { type UserPair, userPair } from './user-pair.ts';

export interface LoadedFiles {
  readonly pair: UserPair;
  /** The files as each of the two nodes reads them. */
  readonly views: readonly [Configuration, Configuration];
  /** The normalized configuration lines, for a comparison with the peer's copy. */
  readonly meaning: readonly string[];
  /** Whether the files allow a safe failover. If one of the nodes cannot fail over, that result is used. */
  readonly protection: ConfiguredProtection;
}

export type LoadedPair =
  | { readonly ok: true; readonly value: LoadedFiles }
  /** `findings` has each error with its line, as `pairbeat check` prints it. */
  | { readonly ok: false; readonly problem: Problem; readonly findings: readonly string[] };

/** Problem codes: prove-no-directory, prove-configuration-invalid, prove-no-pair, prove-no-groups. */
export async function loadPair(directory: string, stateDir?: string): Promise<LoadedPair> {
  if (!existsSync(directory)) return loadFailure('prove-no-directory', { directory });
  const loaded = await loadAsAnyNode(directory);
  if (loaded.configuration === undefined) {
    const errors = loaded.findings.filter(({ severity }) => severity === 'error');
    return loadFailure(
      'prove-configuration-invalid',
      { directory, errors: errors.length },
      errors.map((finding) => renderFinding(finding)),
    );
  }
  const { nodes, groups, resourceManager } = loaded.configuration;
  if (nodes.length !== 2) return loadFailure('prove-no-pair', { directory, nodes: nodes.length });
  if (groups.length === 0 && resourceManager !== 'crm') return loadFailure('prove-no-groups', { directory });
  const views = await Promise.all([...nodes].sort().map((node) => loadAsNode(directory, node)));
  const files = views.map(({ configuration }) => configuration) as [Configuration, Configuration];
  const [first, second] =
    stateDir === undefined
      ? files
      : await Promise.all([withInstalledWatchdog(files[0], stateDir), withInstalledWatchdog(files[1], stateDir)]);
  const protections = [first, second].map((configuration) => configuredProtection(configuration));
  const protection = protections.find(({ state }) => state === 'CANNOT FAIL OVER') ?? protections[0]!;
  return success({
    pair: userPair([first, second]),
    views: [first, second] as const,
    meaning: loaded.configuration.digestLines,
    protection,
  });
}

/** Loads the files as one of their nodes. A first attempt with a made-up name yields the real names in its error. */
async function loadAsAnyNode(directory: string): Promise<LoadedConfiguration> {
  const loaded = await loadAsNode(directory, 'nobody');
  const selfMissing = loaded.findings.find(({ code }) => code === 'node-self-missing');
  const [first] = String(selfMissing?.fields['nodes'] ?? '').split(', ');
  return first === undefined || first === '' ? loaded : loadAsNode(directory, first);
}

/**
 * Loads the files as `node` would, without checking them against this machine. The keys' permissions do not matter for
 * a simulation.
 */
function loadAsNode(directory: string, node: string): Promise<LoadedConfiguration> {
  // `isCopy` turns those checks off.
  return loadConfiguration({ haDir: directory }, { node, isCopy: true });
}

function loadFailure(code: string, fields: Problem['fields'], findings: readonly string[] = []): LoadedPair {
  return { ok: false, problem: { code, fields }, findings };
}
