/**
 * The demo's steps in crm mode, with or without namespaces: a fault of the passive host, its repair, a power cut, and
 * two planned moves. Every command that is shown really runs, and its output is printed unchanged.
 */
import type { StatusReport } from '../../protocol/status.ts';
import { eventually } from '../lab/expect.ts';
import { sleep } from '../lab/machine.ts';
import { program } from '../lab/pair.ts';
import type { ExecResult } from '../lab/processes.ts';
import { directive } from '../playground/site-fault.ts';

export type NodeName = 'node1' | 'node2';

/** What the steps need from a pair. `Scene` is its measurement of one move. */
export interface StoryPair<Scene> {
  readonly say: (text: string) => void;
  readonly print: (lines: readonly string[]) => void;
  /** The path of the web server's configuration on node2. */
  readonly siteFile: string;
  readonly exec: (node: NodeName, argv: readonly string[]) => Promise<ExecResult>;
  readonly status: (node: NodeName) => Promise<StatusReport | undefined>;
  /** Starts both nodes, and waits until node1 has the address. */
  readonly start: () => Promise<void>;
  /** Cuts the power of node1, and waits until node2 has the address. */
  readonly cutPower: () => Promise<Scene>;
  readonly restorePower: () => Promise<void>;
  /** Calls `request`, and waits until `owner` has the address. */
  readonly measure: (title: string, owner: NodeName, request: () => Promise<void>) => Promise<Scene>;
}

/** The time that the viewer gets to read the output of a command. */
const readingMs = 1200;
const pollMs = 200;

export async function playCrmStory<Scene>(pair: StoryPair<Scene>): Promise<Scene[]> {
  await showFault(pair);
  const crash = await pair.cutPower();
  await pair.restorePower();
  await waitFor(pair, 'the pair can fail over again', canFailOver);
  pair.say('node1 is back and ready, and the service stays on node2');
  const move = await pair.measure('pairbeat move node1', 'node1', () => type(pair, 'node1', 'pairbeat move node1'));
  await sleep(readingMs);
  const standby = await pair.measure('pairbeat standby node1', 'node2', () =>
    type(pair, 'node1', 'pairbeat standby node1'),
  );
  await sleep(readingMs);
  await type(pair, 'node1', 'pairbeat online node1');
  return [crash, move, standby];
}

async function showFault(pair: StoryPair<unknown>): Promise<void> {
  const edit = (from: string, to: string): Promise<void> =>
    type(pair, 'node2', ['sed', '-i', `s/${from}/${to}/`, pair.siteFile]);
  pair.say("a typing error gets into the web server's configuration on node2, which will be the passive host");
  await edit(directive.correct, directive.mistyped);
  await pair.start();
  const status = await waitFor(pair, 'the service runs, and both nodes have run their tests', isServingAndChecked);
  pair.say('nothing has failed yet, but each node checks by itself whether it could serve');
  await type(pair, 'node1', 'pairbeat status', 'any');
  await sleep(3 * readingMs);
  if (status.cluster?.resources.some(({ on }) => on['node2']?.unready !== undefined))
    await type(pair, 'node1', 'pairbeat move node2', 'failure');
  else pair.say('the test in ready.d has no result on this machine, so the refusal of a move cannot be shown');
  await sleep(2 * readingMs);
  pair.say('the error is corrected');
  await edit(directive.mistyped, directive.correct);
  await type(pair, 'node1', 'pairbeat readiness', 'any');
  await waitFor(pair, 'the pair can fail over', canFailOver);
  await sleep(2 * readingMs);
}

/** Shows a command, runs it, and shows its output. The story ends if the command has another outcome than expected. */
async function type(
  pair: StoryPair<unknown>,
  node: NodeName,
  command: string | readonly string[],
  expected: 'success' | 'failure' | 'any' = 'success',
): Promise<void> {
  const words = typeof command === 'string' ? command.split(' ') : command;
  const line = words.join(' ');
  pair.print(['', `  ${node}# ${line}`]);
  const argv = words[0] === 'pairbeat' ? program('pairbeat', ...words.slice(1)) : words;
  const { code, stdout, stderr } = await pair.exec(node, argv);
  const output = `${stdout}${stderr}`.trimEnd();
  pair.print([...(output === '' ? [] : output.split('\n').map((text) => `  ${text}`.trimEnd())), '']);
  if (expected !== 'any' && (code === 0) !== (expected === 'success'))
    throw new Error(`"${line}" has exited with code ${code}${output === '' ? '' : `: ${output}`}`);
}

async function waitFor(
  pair: StoryPair<unknown>,
  sentence: string,
  holds: (status: StatusReport) => boolean,
): Promise<StatusReport> {
  let status: StatusReport | undefined;
  // A timeout quotes the last answer, which is therefore the verdict and not the whole status.
  const verdict = async (): Promise<unknown> => {
    status = await pair.status('node1');
    return status?.cluster?.verdict.reasons.map(({ text }) => text);
  };
  await eventually(sentence, verdict, () => status !== undefined && holds(status), undefined, pollMs);
  return status!;
}

function isServingAndChecked({ cluster, readiness = [] }: StatusReport): boolean {
  const tested = readiness.filter(({ checked }) => checked.some(({ resource }) => resource === 'website'));
  return tested.length === 2 && cluster?.resources.every(({ servingOn }) => servingOn.length > 0) === true;
}

const canFailOver = (status: StatusReport): boolean =>
  isServingAndChecked(status) && status.cluster?.verdict.canFailOver === true;
