/**
 * `crm history versions`: lists the stored versions of the configuration, or shows what one of them changed. Secrets are
 * masked for every user. In haresources mode it shows the reloads of the files instead.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { plainText } from '../../../messages/plain-text.ts';
import type { CibVersions, ListedVersion } from '../../../protocol/cib-messages.ts';
import type { Call, Command } from '../context/command.ts';
import type { ShellContext } from '../context/shell-context.ts';
import { readReloads, reloadsNote } from '../haresources/reloads.ts';
import { haresourcesStatus } from '../haresources-mode.ts';

export const versionsCommand: Command = {
  keyword: 'versions',
  usage: '[VERSION]',
  summary: 'list the versions of the configuration, or show what one of them changed',
  examples: ['versions', 'versions 0.12.0'],
  run: showVersions,
};

async function showVersions(call: Call): Promise<number> {
  const [version] = call.words;
  const read = await readVersions(call.context, version);
  if (!read.ok) return call.refuse(read.problem);
  const { versions, difference = [], note } = read.value;
  if (version !== undefined) return call.answer({ version, difference }, textOf(difference));
  const lines = versions.length === 0 ? ['No changes are recorded.'] : versions.map(lineOf);
  return call.answer(read.value, textOf(note === undefined ? lines : [...lines, note]));
}

async function readVersions(
  context: ShellContext,
  version: string | undefined,
): Promise<Result<CibVersions & { readonly note?: string }>> {
  if ((await haresourcesStatus(context)) === undefined) {
    const source = await context.source();
    if (!source.ok) return source;
    return source.value.versions?.(version) ?? failure('versions-not-kept', { source: source.value.name });
  }
  const reloads = await readReloads(context.system.directories.runDir);
  if (!reloads.ok) return reloads;
  const versions = reloads.value.map(({ lines: _, ...listed }) => listed);
  if (version === undefined) return success({ versions, note: reloadsNote });
  const difference = reloads.value.find((reload) => reload.version === version)?.lines;
  return difference === undefined ? failure('version-not-listed', { version }) : success({ versions, difference });
}

function lineOf({ version, atMs, who, tool, isLost }: ListedVersion): string {
  const time = atMs === undefined ? undefined : new Date(atMs).toISOString().replace(/\.\d+Z$/, 'Z');
  return [version, time, who, tool, isLost && '(lost in a split)'].filter(Boolean).join('  ');
}

const textOf = (lines: readonly string[]): string => lines.map((line) => `${plainText(line)}\n`).join('');
