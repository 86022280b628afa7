/**
 * `hb_addnode`, `hb_delnode`, `hb_setweight` and `hb_setsite`, with the arguments of Heartbeat's scripts. They change
 * the facts that the daemon stores about a node. Heartbeat's scripts wrote to a FIFO and always exited with 0. These
 * wait for the daemon's answer, and exit with 1 if it refuses.
 *
 * Those facts are a node's UUID, its weight and its site. Heartbeat used the last two for quorum. In Pairbeat they
 * decide nothing, and `cl_status` only prints them.
 */
import { ask } from '../../client/connection.ts';
import type { Result } from '../../core/base/result.ts';
import type { CommandReport } from '../../protocol/schemas.ts';
import { printProblem } from '../common/report.ts';
import type { Terminal } from '../common/terminal.ts';
import { wrap } from '../common/text.ts';
import { helpOption, parseToolOptions } from './tool-options.ts';

export type NodeCommandName = 'hb_addnode' | 'hb_delnode' | 'hb_setweight' | 'hb_setsite';

/** One tool: its help, the number of arguments (`words`), its request to the daemon, and its success message. */
interface NodeCommandForm {
  readonly usage: string;
  readonly summary: string;
  readonly words: { readonly min: number; readonly max: number };
  ask(runDir: string, words: readonly string[]): Promise<Result<CommandReport>>;
  done(words: readonly string[]): string;
}

export async function runNodeCommand(
  name: NodeCommandName,
  argv: readonly string[],
  terminal: Terminal,
): Promise<number> {
  const form = forms[name];
  // A negative weight is passed on, so that the error is about the weight and not about an unknown option.
  const options = parseToolOptions(name, argv, [helpOption], terminal, { negativeNumbersAreWords: true });
  if (!options.ok) return usage(name, terminal, String(options.problem.fields['reason']));
  if (options.value.has('help')) return usage(name, terminal);
  const { words } = options.value;
  if (words.length < form.words.min) return usage(name, terminal, 'not enough arguments');
  if (words.length > form.words.max) return usage(name, terminal, 'too many arguments');
  const answer = await form.ask(options.value.directories.runDir, words);
  if (!answer.ok) {
    printProblem(terminal, name, answer.problem);
    return 1;
  }
  terminal.out(`${form.done(words)}\n`);
  return 0;
}

const forms: Readonly<Record<NodeCommandName, NodeCommandForm>> = {
  hb_addnode: {
    usage: 'NODE ...',
    summary:
      'Add nodes to the cluster. A pair has exactly two, so the daemon refuses this and explains how to replace a node.',
    words: { min: 1, max: 100 },
    ask: (runDir, nodes) => ask(runDir, 'addNode', { nodes: nodes.map((node) => node.toLowerCase()) }),
    done: (nodes) => `Added: ${nodes.join(' ')}.`,
  },
  hb_delnode: {
    usage: 'NODE ...',
    summary: 'Forget the weight, site and UUID of a dead node. The node stays in ha.cf.',
    words: { min: 1, max: 100 },
    ask: (runDir, nodes) => ask(runDir, 'deleteNode', { nodes: nodes.map((node) => node.toLowerCase()) }),
    done: (nodes) => `Removed: ${nodes.join(' ')}. It is still in ha.cf, and rejoins when it comes back.`,
  },
  hb_setweight: {
    usage: 'NODE WEIGHT',
    summary: 'Set the weight of a node (0 to 1000000) on both nodes. Only cl_status uses it.',
    words: { min: 2, max: 2 },
    ask: (runDir, [node = '', weight = '']) => ask(runDir, 'setNode', { node: node.toLowerCase(), weight }),
    done: ([node, weight]) => `The weight of ${node} is ${weight}.`,
  },
  hb_setsite: {
    usage: 'NODE SITE',
    summary: 'Set the site of a node (one word) on both nodes. Only cl_status uses it.',
    words: { min: 2, max: 2 },
    ask: (runDir, [node = '', site = '']) => ask(runDir, 'setNode', { node: node.toLowerCase(), site }),
    done: ([node, site]) => `The site of ${node} is ${site}.`,
  },
};

/** Prints the usage and returns 1. Heartbeat's scripts also exit with 1 for `--help`. */
function usage(name: NodeCommandName, terminal: Terminal, reason?: string): number {
  const form = forms[name];
  if (reason !== undefined) terminal.error(`${name}: ${reason}\n`);
  terminal.error(`usage: ${name} ${form.usage} [--run-dir DIR]\n`);
  terminal.error(wrap(form.summary, terminal.columns, '  '));
  return 1;
}
