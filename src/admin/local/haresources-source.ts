/**
 * Reads the input of `pairbeat import haresources` from a configuration directory: the nodes, groups, failback setting
 * and fence devices, and which scripts exist on this machine. Unlike the daemon's loader, it reads haresources even if
 * ha.cf selects crm mode, and accepts the files of other machines. Only the parts that the import needs must be valid.
 */

import { accessSync, constants, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { InputTooLarge } from '../../client/bounded-input.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { nodeName } from '../../core/base/types.ts';
import { effectiveFailback, effectiveTuning } from '../../core/config/build-configuration.ts';
import { type ConfigurationFile, createReporter, hasErrors, type Reporter } from '../../core/config/findings.ts';
import type { HostFacts } from '../../core/config/host-facts.ts';
import { findingSentence } from '../../core/config/messages/render-finding.ts';
import type { FenceLine } from '../../core/config/parse/fence-line.ts';
import { parseHaCf, parsePairbeatConf } from '../../core/config/parse/ha-cf.ts';
import { parseHaresources } from '../../core/config/parse/haresources.ts';
import { normalizeText } from '../../core/config/syntax/normalize-text.ts';
import type { HaresourcesCluster } from '../../core/migration/import-cib.ts';
import type { InstalledScripts } from '../../core/migration/resource.ts';
import { readFenceFile } from '../../daemon/configuration/fence-file.ts';
import { installedSoftware } from '../../io/agents/installed-software.ts';
import { readOcfParameters } from '../../io/agents/ocf-parameters.ts';
import { readSettingsText } from '../input-text.ts';

export interface HaresourcesSource {
  readonly cluster: HaresourcesCluster;
  /** Queries for the scripts and agents of this machine, which decide how each resource is translated. */
  readonly places: InstalledScripts;
}

/**
 * `groupsText` stands in for haresources. Problem codes: file-not-readable, import-file-missing, import-nodes, import-haresources-invalid.
 */
export function readHaresourcesCluster(haDir: string, groupsText?: string): Result<HaresourcesSource> {
  // The parsers write their errors and warnings to a reporter. Those in this one are discarded.
  const reporter = createReporter();
  let oversized: { readonly path: string; readonly error: string } | undefined;
  const read = (file: ConfigurationFile): string | undefined => {
    try {
      return normalizeText(file, readSettingsText(join(haDir, file)), reporter).text;
    } catch (error) {
      if (error instanceof InputTooLarge) oversized = { path: join(haDir, file), error: error.message };
      return undefined;
    }
  };
  const haCf = read('ha.cf');
  const haresources = groupsText ?? read('haresources');
  if (oversized !== undefined) return failure('file-not-readable', oversized);
  const missing = haCf === undefined ? 'ha.cf' : 'haresources';
  if (haCf === undefined || haresources === undefined)
    return failure('import-file-missing', { path: join(haDir, missing) });

  // The files may be another machine's, so no local node is named. No digest is needed either.
  const facts: HostFacts = { nodeName: '', directory: haDir, sha256: () => '', fenceFile: readFenceFile };
  const parsedHaCf = parseHaCf(haCf, facts, reporter);
  const nodes = parsedHaCf.nodes.map(({ name }) => nodeName(name));
  if (nodes.length !== 2) return failure('import-nodes', { count: nodes.length });
  // A separate reporter, because errors in haresources fail the import and those in ha.cf do not.
  const ofLines = createReporter();
  const groups = parseHaresources(haresources, nodes, facts, ofLines).map(({ group }) => group);
  if (hasErrors(ofLines.findings)) return failure('import-haresources-invalid', { findings: errorsIn(ofLines) });

  const tuning = parsePairbeatConf(read('pairbeat.conf') ?? '', facts, reporter);
  // The parser reads a fence line's parameters only on the node that the line names, so ha.cf is parsed once as each
  // node.
  const views = nodes.map((node) => parseHaCf(haCf, { ...facts, nodeName: node }, reporter).fenceLines);
  const fenceLines = parsedHaCf.fenceLines.map((line, at): FenceLine => {
    return views.map((lines) => lines[at]).find((seen) => seen?.parameters !== undefined) ?? line;
  });
  return success({
    cluster: {
      nodes,
      groups,
      // The `effective...` functions fill in the defaults of directives that are absent. `tuning` has the settings of
      // pairbeat.conf, such as the timeouts of operations.
      autoFailback: effectiveFailback(parsedHaCf),
      tuning: effectiveTuning(tuning),
      fenceLines,
      // The names of the programs in `respawn` lines that Pairbeat has built in, such as ipfail.
      helpers: parsedHaCf.builtInPrograms.map(({ helper }) => helper.kind),
    },
    places: placesOf(haDir),
  });
}

const errorsIn = ({ findings }: Reporter): string =>
  findings
    .filter(({ severity }) => severity === 'error')
    .map((finding) => findingSentence(finding))
    .join(' ');

/** Returns the queries with which the import finds out which scripts and agents are installed here. */
function placesOf(haDir: string): InstalledScripts {
  return {
    ...installedSoftware('/usr/lib/ocf'),
    resourceScript(name) {
      const file = join(haDir, 'resource.d', name);
      if (!isExecutable(file)) return undefined;
      // A script that sets these variables is a wrapper around an OCF agent.
      return readFileSync(file, 'latin1').includes('OCF_RESKEY_') ? 'wrapper' : 'script';
    },
    initScript: (name) => isExecutable(join('/etc/init.d', name)),
    // Reads the parameters of an OCF resource from `conf/OCF/TYPE/INSTANCE` in the configuration directory.
    parameters(type, instance) {
      const read = readOcfParameters(haDir, type, instance);
      return read.ok ? read.value : undefined;
    },
  };
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
