import { ask } from '../../client/connection.ts';
import type { Result } from '../../core/base/result.ts';
import type { CommandReport } from '../../protocol/schemas.ts';
import { printProblem } from '../common/report.ts';
import type { Terminal } from '../common/terminal.ts';
import { wrap } from '../common/text.ts';
import { helpOption, parseToolOptions } from './tool-options.ts';

export type NodeCommandName = 'hb_addnode' | 'hb_delnode' | 'hb_setweight' | 'hb_setsite';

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
  // A weight may be written -1; it is refused, but as a weight.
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
    summary: 'Takes nodes into the cluster. A pair has two: the daemon refuses a third one and says what to do.',
    words: { min: 1, max: 100 },
    ask: (runDir, nodes) => ask(runDir, 'addNode', { nodes: nodes.map((node) => node.toLowerCase()) }),
    done: (nodes) => `Added: ${nodes.join(' ')}.`,
  },
  hb_delnode: {
    usage: 'NODE ...',
    summary: 'Forgets weight, site and uuid of a node that is dead. ha.cf goes on naming it.',
    words: { min: 1, max: 100 },
    ask: (runDir, nodes) => ask(runDir, 'deleteNode', { nodes: nodes.map((node) => node.toLowerCase()) }),
    done: (nodes) => `Removed: ${nodes.join(' ')}. ha.cf still names it: when it is heard again, it is a member again.`,
  },
  hb_setweight: {
    usage: 'NODE WEIGHT',
    summary: 'Sets the weight of a node, 0 to 1000000, on both nodes. Nothing in a pair depends on it.',
    words: { min: 2, max: 2 },
    ask: (runDir, [node = '', weight = '']) => ask(runDir, 'setNode', { node: node.toLowerCase(), weight }),
    done: ([node, weight]) => `The weight of ${node} is ${weight}.`,
  },
  hb_setsite: {
    usage: 'NODE SITE',
    summary: 'Sets the site of a node, one word, on both nodes. Nothing in a pair depends on it.',
    words: { min: 2, max: 2 },
    ask: (runDir, [node = '', site = '']) => ask(runDir, 'setNode', { node: node.toLowerCase(), site }),
    done: ([node, site]) => `The site of ${node} is ${site}.`,
  },
};

/** Exit code 1, also for --help, as the originals. */
function usage(name: NodeCommandName, terminal: Terminal, reason?: string): number {
  const form = forms[name];
  if (reason !== undefined) terminal.error(`${name}: ${reason}\n`);
  terminal.error(`usage: ${name} ${form.usage} [--run-dir DIR]\n`);
  terminal.error(wrap(form.summary, terminal.columns, '  '));
  return 1;
}
