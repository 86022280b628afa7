/**
 * Gives `pairbeat prove` the user's CIB: the files of `--cib`, or else the CIB of the running or stopped cluster. It also
 * applies the statements of a remedy with the parser of `crm configure`, so that the simulation tests exactly the lines
 * that the report prints. Nothing is ever committed.
 */

import { readConfigurationText } from '../../../admin/input-text.ts';
import { type OpenCibOptions, openCib } from '../../../admin/open-cib.ts';
import { selectedCibFile } from '../../../admin/shadows.ts';
import { reasonOf } from '../../../client/bounded-input.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { maskText } from '../../../core/base/secret.ts';
import { emptyCibText } from '../../../core/cib/empty.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { CibAccess } from '../../../protocol/prove-report.ts';
import { load } from './load.ts';
import { ConfigureSession } from './session.ts';
import { configurationIn, emptyConfiguration } from './working-copy.ts';

type Reading = Awaited<ReturnType<CibAccess['read']>>;

export function cibAccess(files: readonly string[], cluster: OpenCibOptions): CibAccess {
  // Elsewhere, a missing `CIB_file` stands for an empty CIB. Here it is an error like any other missing file.
  const named = files.length > 0 ? files : [selectedCibFile(cluster.environment) ?? ''].filter((file) => file !== '');
  return {
    isNamed: files.length > 0,
    read: async () => (named.length > 0 ? readFiles(named) : readCluster(cluster)),
    changed(xml, statements) {
      const changed = updated(xml, statements.join('\n'), '');
      return changed.ok ? changed.value : undefined;
    },
  };
}

async function readCluster(options: OpenCibOptions): Promise<Reading> {
  const source = await openCib(options);
  if (!source.ok) return source;
  const reading = await source.value.read();
  return reading.ok ? success({ source: source.value.name, xml: reading.value.text }) : reading;
}

/** Each file adds to those before it, as with `crm configure load update`. */
function readFiles(files: readonly string[]): Reading {
  let xml = emptyCibText;
  for (const [index, file] of files.entries()) {
    const text = readFile(file);
    if (!text.ok) return text;
    // A first file of XML is kept whole, with its tickets and the line numbers for its errors.
    const next = index === 0 && text.value.trimStart().startsWith('<') ? text : updated(xml, text.value, file);
    if (!next.ok) return next;
    xml = next.value;
  }
  return success({ source: files.join(', '), xml });
}

function readFile(path: string): Result<string> {
  try {
    return success(readConfigurationText(path));
  } catch (error) {
    return failure('cib-file-unreadable', { path, error: reasonOf(error) });
  }
}

const clause = (sentence: string): string => maskText(sentence, []).replace(/\.$/, '');

function updated(xml: string, text: string, source: string): Result<string> {
  const parsed = parseCib(xml);
  if (!parsed.ok) return failure('prove-cib-invalid', { source, reason: clause(describe(parsed.problem).what) });
  const { root } = parsed.value.positions;
  const session = new ConfigureSession(configurationIn(root) ?? emptyConfiguration());
  const [first] = load(session, 'update', text).faults;
  if (first === undefined) {
    const others = root.children.filter(({ name }) => name !== 'configuration');
    return success(writeXml({ ...root, children: [session.draft.root, ...others] }));
  }
  // The line itself is not quoted, because it may have a password.
  const number = first.line.parts[0]?.line;
  const reason = `${number === undefined ? '' : `line ${number}: `}${clause(first.fault.message)}`;
  return failure('prove-cib-invalid', { source, reason });
}
