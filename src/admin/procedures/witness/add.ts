/**
 * `pairbeat witness add`: gives a running pair a witness, replaces it, or renews its credentials. Nothing is written
 * before the witness has been tested from both nodes, and a later failure restores the files of both.
 */
import { randomBytes, randomInt } from 'node:crypto';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { findingText } from '../../../core/config/messages/finding-texts.ts';
import { witnessLine } from '../../../core/config/runtime/witness.ts';
import { isLoopback, isWitnessName, readWitnessAddress } from '../../../core/config/syntax/witness-address.ts';
import { loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { peerOf } from '../../witness-state.ts';
import { type CredentialOptions, chooseCredentials, nameInCertificate } from './choose-credentials.ts';
import {
  beginTransaction,
  onEach,
  type PairOptions,
  type PairResult,
  type SurveyedNode,
  surveyPeer,
  surveyThisNode,
} from './pair-change.ts';
import type { Steps, WitnessAccess, WitnessChoice } from './steps.ts';
import { credentialsIn, withCredentials, withDirective } from './witness-files.ts';

export interface AddOptions extends PairOptions, CredentialOptions {
  readonly kind: WitnessChoice['kind'];
  /** As the user typed them. */
  readonly addresses: readonly string[];
  readonly name?: string | undefined;
  readonly watchdog?: string | undefined;
  /** Returns the command line that adds this witness to a single node. */
  readonly localCommand: (witness: WitnessChoice) => string;
}

export interface AddedWitness {
  readonly witness: WitnessChoice;
  /** The status of this node once both are bound. Absent while the peer lacks the witness. */
  readonly status?: StatusReport;
}

type AccessOf = (node: SurveyedNode) => WitnessAccess;

export async function addWitness(options: AddOptions): Promise<PairResult<AddedWitness>> {
  const surveyed = await surveyPair(options);
  if (!surveyed.ok) return surveyed;
  const { nodes, witness } = surveyed.value;
  const here = nodes[0]!;
  const restartable = checkRestart(nodes, options.watchdog);
  const accessOf = restartable.ok ? await testAccess(nodes, witness, options) : restartable;
  if (!accessOf.ok) return accessOf;
  const added = await install(nodes, accessOf.value, options);
  if (!added.ok && added.problem.rollback === 'complete' && !isOwnName(here, witness))
    await here.steps.forget(accessOf.value(here));
  if (added.ok) await finish(here, added.value, options);
  return added;
}

/** The nodes begin with this one. */
export async function surveyPair(
  options: AddOptions,
): Promise<PairResult<{ nodes: SurveyedNode[]; witness: WitnessChoice }>> {
  const here = await surveyThisNode(options);
  if (!here.ok) return here;
  const witness = chooseWitness(here.value, options);
  if (!witness.ok) return witness;
  const peer = peerOf(here.value.status);
  if (peer?.status !== 'active') return failure('witness-peer-down', { peer: peer?.name ?? 'The peer' });
  if (peer.product === 'heartbeat') return failure('witness-peer-too-old', { peer: peer.name });
  const there = options.isLocal
    ? undefined
    : await surveyPeer(here.value, options, options.localCommand(witness.value));
  if (there?.ok === false) return there;
  return success({ nodes: there === undefined ? [here.value] : [here.value, there.value], witness: witness.value });
}

/** Adding a watchdog takes a restart, which would apply every other edit too. */
export function checkRestart(nodes: readonly SurveyedNode[], watchdog: string | undefined): Result<void> {
  for (const { name, unapplied, status } of nodes)
    if (unapplied[0] !== undefined && watchdog !== undefined && watchdog !== status.watchdog?.device)
      return failure('witness-unapplied-edit', { node: name, line: unapplied[0].line });
  return success(undefined);
}

/** Chooses the credentials, and tests them and the watchdog on each node. */
export async function testAccess(
  nodes: readonly SurveyedNode[],
  witness: WitnessChoice,
  options: AddOptions,
): Promise<PairResult<AccessOf>> {
  const credentialsOf = await chooseCredentials(witness, nodes, options);
  if (!credentialsOf.ok) return credentialsOf;
  const accessOf = (node: SurveyedNode): WitnessAccess => ({ witness, credentials: credentialsOf.value(node) });
  const own = { isOwnName: isOwnName(nodes[0]!, witness) };
  const watchdog = options.watchdog === undefined ? {} : { watchdog: options.watchdog };
  const marker = String(randomInt(1, 2 ** 48));
  const tested = await onEach(nodes, (node) => node.steps.test({ ...accessOf(node), ...own, marker, ...watchdog }));
  if (!tested.ok) return tested;
  if (reachDifferentServers(tested.value)) return failure('witness-different-servers');
  for (const warning of new Set(tested.value.flatMap(({ warnings }) => warnings))) options.warn(warning);
  options.progress(`The witness answers ${nodes.map(({ name }) => name).join(' and ')}.`);
  return success(accessOf);
}

export const isOwnName = (here: SurveyedNode, { kind, name }: WitnessChoice): boolean =>
  ownNames(here, kind).includes(name);

/** Under the same name, another address may lead to the same record. */
export const isReplaced = (former: WitnessChoice | undefined, { kind, name }: WitnessChoice): boolean =>
  former !== undefined && (former.kind !== kind || former.name !== name);

function reachDifferentServers(answers: readonly Steps['test']['answer'][]): boolean {
  const serverIds = new Set(answers.flatMap(({ serverId }) => serverId ?? []));
  return serverIds.size > 1 || answers.filter(({ hasMarked }) => hasMarked).length > 1;
}

function chooseWitness(here: SurveyedNode, { kind, ...options }: AddOptions): Result<WitnessChoice> {
  const typed = options.addresses
    .flatMap((text) => text.split(','))
    .map((text) => text.trim())
    .filter((text) => text !== '');
  if (typed.some((text) => text.includes('@'))) return failure('witness-address-has-user', { kind });
  // On a single machine, as in a demonstration, the nodes share their loopback device.
  const sharesLoopback = peerOf(here.status)?.links.some(({ device }) => device === 'lo') === true;
  const addresses = new Set<string>();
  for (const text of typed) {
    const address = readWitnessAddress(kind, text);
    if (address === undefined) return failure('witness-address-invalid', { kind, address: text });
    if (isLoopback(address.host) && !sharesLoopback) return failure('witness-address-loopback', { address: text });
    addresses.add(address.text);
  }
  if (addresses.size === 0 || (kind === 'qnetd' && addresses.size > 1))
    return failure('witness-address-invalid', { kind, address: typed.join(' ') });
  const name =
    options.name ?? nameInCertificate(kind, options.given) ?? ownNames(here, kind)[0] ?? newName(here.status);
  if (isWitnessName(name)) return success({ kind, addresses: [...addresses], name });
  return failure('usage', { reason: 'A name has up to 64 letters, digits, dots, dashes and underscores.' });
}

/** Returns the line of the witness that only the peer has, as after `--local` there. */
const lineOfPeer = ({ configurationDifference }: StatusReport): string | undefined =>
  configurationDifference?.onlyThere.find((line) => line.startsWith('witness '));

/** Returns the names under which either node uses a witness of this kind. */
function ownNames({ witness, status }: SurveyedNode, kind: WitnessChoice['kind']): string[] {
  const lines = [lineOfPeer(status), witness && witnessLine(witness)];
  return lines.flatMap((line) => (line?.startsWith(`witness ${kind} `) ? [line.split(' name=')[1] ?? ''] : []));
}

/** Returns a name such as `node1-node2-3f9a61c2`. */
function newName({ nodes }: StatusReport): string {
  const parts = nodes
    .map(({ name }) =>
      name
        .split('.')[0]!
        .replace(/[^a-z0-9-]|^-+/g, '')
        .slice(0, 24),
    )
    .sort();
  return [...parts.filter((part) => part !== ''), randomBytes(4).toString('hex')].join('-');
}

async function install(
  nodes: readonly SurveyedNode[],
  accessOf: AccessOf,
  options: AddOptions,
): Promise<PairResult<AddedWitness>> {
  const transaction = beginTransaction(nodes, options);
  const { watchdog } = options;
  // The watchdog comes first, so that the restart does not depend on a lease.
  if (watchdog !== undefined) {
    const armed = await transaction.edit((files) => withDirective(files, 'ha.cf', 'watchdog', `watchdog ${watchdog}`));
    if (!armed.ok) return transaction.rollBack(armed.problem);
    options.progress(`The watchdog ${watchdog} is set up.`);
  }
  const here = nodes[0]!;
  const { witness } = accessOf(here);
  const line = witnessLine(witness);
  const written = await transaction.edit((files, node) =>
    withDirective(withCredentials(files, accessOf(node).credentials), 'pairbeat.conf', 'witness', line),
  );
  if (!written.ok) return transaction.rollBack(written.problem);
  options.progress(`pairbeat.conf now has the line: ${line}`);
  if (options.isLocal && !peerHasLine(here, line)) return success({ witness });
  const bound = await onEach(nodes, (node) => node.steps.wait({ isBound: true }));
  return bound.ok ? success({ witness, status: bound.value[0]!.status }) : transaction.rollBack(bound.problem);
}

function peerHasLine({ witness, status }: SurveyedNode, line: string): boolean {
  const isShared =
    witness !== undefined &&
    witnessLine(witness) === line &&
    status.configurationDifference?.onlyHere.includes(line) !== true;
  return isShared || lineOfPeer(status) === line;
}

/** Deletes the record at a witness that has been replaced, and passes on what `pairbeat check` says about the new one. */
async function finish(here: SurveyedNode, { witness, status }: AddedWitness, { warn }: AddOptions): Promise<void> {
  const former = here.witness;
  if (status !== undefined && former !== undefined && isReplaced(former, witness)) {
    const forgotten = await here.steps.forget({ witness: former, credentials: credentialsIn(here.files) });
    if (!forgotten.ok) warn(`the former witness still has the record of ${former.name}`);
  }
  for (const text of await findingsOf(here.status.configuration.directory)) warn(text);
}

export async function findingsOf(haDir: string): Promise<string[]> {
  const { findings } = await loadConfiguration({ haDir }, { awaitedDevices: 'any' });
  return findings.flatMap(({ code, fields }) => (code.startsWith('witness-') ? findingText(code).problem(fields) : []));
}
