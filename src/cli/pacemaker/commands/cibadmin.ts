/** `cibadmin`: reads and changes the configuration as XML. */
import { readFileSync } from 'node:fs';
import {
  commitTree,
  ensureSection,
  type MutableElement,
  type OpenTree,
  readTree,
  toMutableTree,
} from '../../../admin/cib-session.ts';
import { type Result, success } from '../../../core/base/result.ts';
import type { Cib, RawElement } from '../../../core/cib/model.ts';
import { validateCib } from '../../../core/cib/validate.ts';
import { readXml } from '../../../core/cib/xml/read.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { type CibPositions, parseCib } from '../../../core/cib/xml.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { OptionTable } from '../../common/options.ts';
import { type Call, type CrmCommand, featureSet } from '../../common/pacemaker/command.ts';
import { exitCodeText } from '../../common/pacemaker/exit-code-texts.ts';
import { create, modify, type Refusal, remove, replace } from './cib-changes.ts';
import { applyPatch, diskDigest, wireDigest } from './cib-patch.ts';
import { findByXpath, pathOf } from './xpath.ts';

interface ParsedCib {
  readonly cib: Cib;
  readonly positions: CibPositions;
}

const optionTable: OptionTable = [
  { long: 'query', short: 'Q', help: 'print the configuration and the status, or a part of them' },
  { long: 'create', short: 'C', help: 'add an element; refused if it is there' },
  { long: 'modify', short: 'M', help: 'find an element by its id, and change what is given' },
  { long: 'replace', short: 'R', help: 'put an element or a whole section in the place of the old one' },
  { long: 'delete', short: 'D', help: 'take the first matching element out' },
  { long: 'delete-all', short: 'd', help: 'with --xpath: all that match; needs --force' },
  { long: 'upgrade', short: 'u', help: 'bring old words to the latest schema; needs --force' },
  { long: 'patch', short: 'P', help: 'apply a difference that crm_diff has printed' },
  { long: 'md5-sum', short: '5', help: 'the digest of a document as it lies on the disk' },
  { long: 'md5-sum-versioned', short: '6', help: 'the digest of a document as nodes compare it' },
  { long: 'bump', short: 'B', help: 'raise the epoch' },
  { long: 'erase', short: 'E', help: 'empty the configuration; needs --force' },
  { long: 'empty', short: 'a', value: 'SCHEMA', valueIsOptional: true, help: 'print an empty configuration' },
  {
    long: 'scope',
    short: 'o',
    aliases: ['obj_type'],
    value: 'SECTION',
    help: 'resources, constraints, nodes, status ...',
  },
  { long: 'xpath', short: 'A', value: 'XPATH', help: 'what to print, change or take out' },
  { long: 'node-path', short: 'e', help: 'with --xpath: where the matches are' },
  { long: 'no-children', short: 'n', help: 'with -Q: the elements alone' },
  { long: 'allow-create', short: 'c', help: 'with -M: add what is not there' },
  { long: 'xml-text', short: 'X', value: 'XML', help: 'the element' },
  { long: 'xml-file', short: 'x', value: 'FILE', help: 'the same from a file' },
  { long: 'xml-pipe', short: 'p', help: 'the same from standard input' },
  { long: 'force', short: 'f', help: 'do what could cost the cluster' },
  { long: 'local', short: 'l', help: 'accepted: each node has the whole configuration' },
  { long: 'sync-call', short: 's', help: 'accepted: it always waits' },
  { long: 'timeout', short: 't', value: 'SECONDS', help: 'accepted' },
  { long: 'user', short: 'U', value: 'USER', help: 'accepted' },
  { long: 'node', short: 'N', aliases: ['host'], value: 'NODE', help: 'accepted' },
];

export const cibadmin: CrmCommand = {
  summary: 'Reads and changes the configuration of the cluster as XML.',
  synopsis: '-Q | -C | -M | -R | -D [-o SECTION] [--xpath XPATH] [-X XML | -x FILE | -p]',
  examples: [['Everything, and one resource:', 'cibadmin -Q\ncibadmin -Q --xpath "//primitive[@id=\'web\']"']],
  optionTable,
  async run(call) {
    const { options } = call;
    if (options.has('empty')) return printEmpty(call);
    if (options.has('md5-sum', 'md5-sum-versioned')) return printDigest(call);
    const dangerous = options.has('erase', 'upgrade', 'delete-all');
    if (dangerous && !options.has('force')) {
      call.printError(
        'The supplied command is considered dangerous.  To prevent accidental destruction of the cluster, the --force flag is required in order to proceed.',
      );
      return exitCodes.unsafe;
    }
    if (!options.has(...changes, 'query')) {
      call.printError('cibadmin: say what is to be done: -Q, -C, -M, -R or -D (--help has the rest)');
      return exitCodes.usage;
    }
    const source = await call.open();
    if (!source.ok) return call.failWithProblem(source.problem);
    const tree = await readTree(source.value);
    if (!tree.ok) return call.failWithProblem(tree.problem);
    return options.has('query') ? query(call, tree.value) : change(call, tree.value);
  },
};

const changes = ['create', 'modify', 'replace', 'delete', 'delete-all', 'upgrade', 'bump', 'erase', 'patch'];

async function printDigest(call: Call): Promise<number> {
  const input = await readInputElement(call);
  if (!input.ok || input.value === undefined) {
    call.printError('Please supply XML to process with -X, -x, or -p');
    return exitCodes.usage;
  }
  const isVersioned = call.options.has('md5-sum-versioned');
  const { crm_feature_set: inputFeatureSet = featureSet } = input.value.attributes;
  call.terminal.error(isVersioned ? `Versioned (${inputFeatureSet}) digest: ` : 'Digest: ');
  call.terminal.out(`${isVersioned ? wireDigest(input.value) : diskDigest(input.value)}\n`);
  return exitCodes.ok;
}

function printEmpty(call: Call): number {
  const schema = call.options.get('empty') || 'pacemaker-3.9';
  const attributes = {
    crm_feature_set: featureSet,
    'validate-with': schema,
    epoch: '1',
    num_updates: '0',
    admin_epoch: '0',
  };
  print(call, branch('cib', attributes, [branch('configuration', {}, emptySections()), branch('status')]));
  return exitCodes.ok;
}

const branch = (
  name: string,
  attributes: Record<string, string> = {},
  children: MutableElement[] = [],
): MutableElement => ({
  name,
  attributes,
  children,
});

const emptySections = (): MutableElement[] =>
  ['crm_config', 'nodes', 'resources', 'constraints'].map((name) => branch(name));

const print = (call: Call, element: RawElement): void => call.terminal.out(writeXml(element));

const sections =
  /^(?:configuration|status|nodes|resources|constraints|crm_config|rsc_defaults|op_defaults|acls|fencing-topology|tags|alerts)$/;

function query(call: Call, { root }: OpenTree): number {
  const { options } = call;
  const scope = options.get('scope');
  const place = scope !== undefined && sections.test(scope) ? ensureSection(root, scope) : root;
  const shown = (element: MutableElement): MutableElement =>
    options.has('no-children') ? { ...element, children: [] } : element;
  const xpath = options.get('xpath');
  if (xpath === undefined) {
    print(call, shown(place));
    return exitCodes.ok;
  }
  const matches = findByXpath(root, xpath);
  if (!matches.ok) return call.failWithProblem(matches.problem);
  if (matches.value.length === 0) return failed(call, exitCodes['no-such-object'], 'No such device or address');
  if (options.has('node-path')) for (const match of matches.value) call.terminal.out(`${pathOf(match)}\n`);
  else if (matches.value.length === 1) print(call, shown(matches.value[0]!.at));
  else
    print(
      call,
      branch(
        'xpath-query',
        {},
        matches.value.map(({ at }) => shown(at)),
      ),
    );
  return exitCodes.ok;
}

function failed(call: Call, code: number, words = exitCodeText(code)): number {
  call.printError(`Call failed: ${words}`);
  return code;
}

async function change(call: Call, tree: OpenTree): Promise<number> {
  const { options } = call;
  const { root } = tree;
  const input = await readInputElement(call);
  if (!input.ok) return failed(call, exitCodes.configuration, notValid);
  const scope = options.get('scope');
  const xpath = options.get('xpath');
  if (options.has('erase')) {
    ensureSection(root, 'configuration').children = emptySections();
    ensureSection(root, 'status').children = [];
  } else if (xpath !== undefined) {
    const done = changeMatches(call, root, xpath, input.value);
    if (done !== undefined) return done;
  } else if (!options.has('upgrade', 'bump')) {
    const element = input.value;
    if (element === undefined) return failed(call, exitCodes.software, 'Invalid argument');
    const refusal = options.has('patch')
      ? applyPatch(root, element)
      : options.has('create')
        ? create(root, scope, element)
        : options.has('modify')
          ? modify(root, scope, element, options.has('allow-create'))
          : options.has('replace')
            ? replace(root, scope, element)
            : remove(root, scope, element);
    if (refusal !== undefined) return refuse(call, refusal, element);
  }
  return commit(call, tree);
}

/** Also what the policy could live with: real Pacemaker would not take the configuration over. */
export function isRefused({ cib, positions }: ParsedCib): boolean {
  return validateCib(cib, positions).some(({ severity, againstSchema }) => severity === 'error' || againstSchema);
}

const notValid = 'Update does not conform to the configured schema';

async function commit(call: Call, tree: OpenTree): Promise<number> {
  const parsed = parseCib(writeXml(tree.root));
  if (!parsed.ok || isRefused(parsed.value)) return failed(call, exitCodes.configuration, notValid);
  const committed = await commitTree(tree, call);
  return committed.ok ? exitCodes.ok : call.failWithProblem(committed.problem);
}

/** The exit code where it ends; undefined: to be committed. */
function changeMatches(
  call: Call,
  root: MutableElement,
  xpath: string,
  input: MutableElement | undefined,
): number | undefined {
  const { options } = call;
  const matches = findByXpath(root, xpath);
  if (!matches.ok) return call.failWithProblem(matches.problem);
  const isRemoved = options.has('delete', 'delete-all');
  if (matches.value.length === 0)
    return isRemoved ? exitCodes.ok : failed(call, exitCodes['no-such-object'], 'No such device or address');
  for (const { at, ancestors } of options.has('delete-all') ? matches.value : matches.value.slice(0, 1)) {
    const siblings = ancestors.at(-1)!.children;
    if (isRemoved) siblings.splice(siblings.indexOf(at), 1);
    else if (input === undefined) return failed(call, exitCodes.software, 'Invalid argument');
    else if (options.has('replace')) siblings[siblings.indexOf(at)] = input;
    else if (options.has('create')) at.children.push(input);
    else modify(at, undefined, input, false);
  }
  return undefined;
}

function refuse(call: Call, refusal: Refusal, element: MutableElement): number {
  if (refusal === 'old') return failed(call, exitCodes.old);
  if (refusal === 'missing') return failed(call, exitCodes['no-such-object'], 'No such device or address');
  const reason = 'File exists';
  const fields = { id: element.attributes['id'] ?? '', object_type: element.name, operation: 'cib_create', reason };
  print(call, branch('failed', {}, [branch('failed_update', fields, [element])]));
  return failed(call, exitCodes.exists, reason);
}

async function readInputElement({ options }: Call): Promise<Result<MutableElement | undefined>> {
  const file = options.get('xml-file');
  const text =
    options.get('xml-text') ??
    (options.has('xml-pipe') || file === '-'
      ? readText(await standardInput())
      : file === undefined
        ? undefined
        : fileText(file));
  if (text === undefined) return success(undefined);
  const document = readXml(text);
  return document.ok ? success(toMutableTree(document.value.root)) : document;
}

const fileText = (file: string): string => {
  try {
    return readText(readFileSync(file));
  } catch {
    return '';
  }
};

async function standardInput(): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of process.stdin) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks);
}
