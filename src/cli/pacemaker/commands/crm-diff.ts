/**
 * `crm_diff`: prints the difference of two XML documents as a patch, or applies one. pcs, crmsh and DRBD's fence
 * handler hand such patches to `cibadmin --patch`. It needs no cluster. The format is in src/core/cib/patch.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import { toMutableTree } from '../../../core/cib/mutable-tree.ts';
import { createPatch, haveSameRoot } from '../../../core/cib/patch/create-patch.ts';
import { readXml } from '../../../core/cib/xml/read.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { describeLine } from '../../../messages/catalogue.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { applyCheckedPatch, patchDigest } from './cib-patch.ts';
import { readInputText } from './xml-input.ts';

export const crmDiff: CrmCommand = {
  summary: 'Prints the difference of two CIBs as a patch, or applies a patch. It exits with 1 if the two differ.',
  synopsis: '(-o FILE | -O XML) (-n FILE | -N XML | -p FILE) [-u | -c]',
  examples: [
    [
      'Apply the edits in a copy to the cluster, and keep what others have changed since:',
      'crm_diff -o old.xml -n new.xml --no-version | cibadmin --patch --xml-pipe',
    ],
  ],
  optionTable: [
    { long: 'original', short: 'o', value: 'FILE', exclusive: 'first', help: 'the original; - is standard input' },
    { long: 'original-string', short: 'O', value: 'XML', exclusive: 'first', help: 'the original, as an argument' },
    { long: 'new', short: 'n', value: 'FILE', exclusive: 'second', help: 'compare the original with FILE' },
    {
      long: 'new-string',
      short: 'N',
      value: 'XML',
      exclusive: 'second',
      help: 'compare the original with the argument',
    },
    {
      long: 'patch',
      short: 'p',
      value: 'FILE',
      exclusive: 'second',
      help: 'print the original with this patch applied',
    },
    {
      long: 'stdin',
      short: 's',
      help: 'read the documents that no option names from standard input, one after the other',
    },
    {
      long: 'cib',
      short: 'c',
      exclusive: 'version',
      help: 'add a digest and ignore the order of attributes; with --patch, check the version',
    },
    {
      long: 'no-version',
      short: 'u',
      exclusive: 'version',
      help: 'omit the versions, so that the patch fits any version',
    },
  ],
  async run(call) {
    const { options } = call;
    const piped = pipedDocuments(call.terminal.interrupted);
    const original = await readDocument(call, 'first', options.get('original-string'), options.get('original'), piped);
    if (original === undefined) return exitCodes['bad-data'];
    const file = options.get('new') ?? options.get('patch');
    const other = await readDocument(call, 'second', options.get('new-string'), file, piped);
    if (other === undefined) return exitCodes['bad-data'];
    return options.has('patch') ? printPatched(call, original, other) : printDifference(call, original, other);
  },
};

function printDifference(call: Call, before: RawElement, after: RawElement): number {
  if (!haveSameRoot(before, after)) {
    call.printError('crm_diff: The two documents have different root elements, which a patch cannot express');
    return exitCodes['bad-data'];
  }
  const isCib = call.options.has('cib');
  const patch = createPatch(before, after, {
    withoutVersion: call.options.has('no-version'),
    ignoresAttributeOrder: isCib,
  });
  if (patch === undefined) return exitCodes.ok;
  const digest = isCib ? { digest: patchDigest(after) } : {};
  print(call, { ...patch, attributes: { ...patch.attributes, ...digest } });
  return exitCodes.error;
}

function printPatched(call: Call, original: RawElement, patch: RawElement): number {
  const root = toMutableTree(original);
  const refusal = applyCheckedPatch(root, patch, call.options.has('cib') ? 'all' : 'digest');
  if (refusal !== undefined) call.printError(`Could not apply patch: ${refusal.reason}`);
  else print(call, root);
  return refusal?.code ?? exitCodes.ok;
}

const print = (call: Call, root: RawElement): void => call.print(writeXml(root).trimEnd(), root);

/** Prints the reason and returns undefined if there is no such document. */
async function readDocument(
  call: Call,
  which: string,
  inline: string | undefined,
  file: string | undefined,
  nextPiped: () => Promise<string | Error>,
): Promise<RawElement | undefined> {
  const isPiped = file === '-' || (file === undefined && call.options.has('stdin'));
  const missing = new Error('No option names it. See crm_diff --help.');
  const text =
    inline ??
    (isPiped ? await nextPiped() : file === undefined ? missing : await readInputText(file, call.terminal.interrupted));
  const document = text instanceof Error ? text : readXml(text);
  if (!(document instanceof Error) && document.ok) return document.value.root;
  call.printError(`Could not parse the ${which} XML fragment`);
  call.printError(`  ${document instanceof Error ? document.message : describeLine(document.problem)}`);
  return undefined;
}

/** Returns a function that gives the next document on standard input. The second one is all that follows the first. */
function pipedDocuments(interrupted: AbortSignal): () => Promise<string | Error> {
  let rest: string | undefined;
  return async () => {
    if (rest !== undefined) return rest;
    const text = await readInputText('-', interrupted);
    if (text instanceof Error) return text;
    const end = readXml(text).ok ? text.length : endOfFirstDocument(text);
    rest = text.slice(end).trimStart();
    return text.slice(0, end);
  };
}

function endOfFirstDocument(text: string): number {
  let depth = 0;
  const tags = /<!--[\s\S]*?(?:-->|$)|<[?!][^<>]*>|<(?:[^<>"']|"[^"<]*"|'[^'<]*')*>/g;
  for (const { 0: tag, index } of text.matchAll(tags)) {
    if (/^<[?!]/.test(tag)) continue;
    if (!tag.endsWith('/>')) depth += tag.startsWith('</') ? -1 : 1;
    if (depth === 0) return index + tag.length;
  }
  return text.length;
}
