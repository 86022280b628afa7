/** `script`: ready configurations, filled in and committed as if somebody had typed them. */

import { pairNodesOf } from '../../../admin/nodes.ts';
import { nearestWord } from '../../../core/config/syntax/nearest.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { type ClusterScript, clusterScripts } from '../configure/cluster-scripts.ts';
import type { Call, Level } from '../context/command.ts';
import { reportFault, sourceOfLine } from '../context/output.ts';
import { commit } from './configure-commit.ts';

export const script: Level = {
  name: 'script',
  aliases: ['wizard'],
  summary: 'ready configurations: an address, a service, a file system, a mirror, fencing',
  commands: [
    {
      keyword: 'list',
      usage: '',
      summary: 'which there are',
      examples: ['list'],
      run: (call) => {
        const found = clusterScripts.map(({ name, summary }) => ({ name, summary }));
        return call.answer(
          { scripts: found },
          found.map((each) => `${each.name.padEnd(12)} ${each.summary}\n`).join(''),
        );
      },
    },
    {
      keyword: 'show',
      aliases: ['describe'],
      usage: 'SCRIPT',
      summary: 'what it wants to know',
      examples: ['show virtual-ip'],
      run: show,
    },
    {
      keyword: 'run',
      usage: 'SCRIPT NAME=VALUE ...',
      syntax: { forms: ['SCRIPT [NAME=VALUE ...]'] },
      summary: 'writes the configuration and commits it; with --dry-run only shows it',
      examples: clusterScripts.map(({ example }) => `run ${example}`),
      run,
    },
  ],
};

function recipeNamed(call: Call): ClusterScript | number {
  const [name = ''] = call.words;
  const found = clusterScripts.find((each) => each.name === name);
  if (found !== undefined) return found;
  const names = clusterScripts.map((each) => each.name);
  const nearest = nearestWord(name, names);
  const fields = { id: name, kind: 'script', ...(nearest === undefined ? {} : { nearest }) };
  return call.refuse({ code: 'crm-no-such-object', fields });
}

/** The names of the nodes: some want a value for each. */
async function nodesFor(call: Call): Promise<readonly string[] | number> {
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  return pairNodesOf(snapshot.value.cib);
}

async function show(call: Call): Promise<number> {
  const recipe = recipeNamed(call);
  const nodes = await nodesFor(call);
  if (typeof recipe === 'number') return recipe;
  if (typeof nodes === 'number') return nodes;
  const ingredients = recipe.ingredients(nodes);
  const lines = ingredients.map(({ name, meaning, standard }) => {
    const needed = standard === undefined ? '*' : standard === '' ? '' : ` [${standard}]`;
    return `  ${`${name}${needed}`.padEnd(24)} ${meaning}\n`;
  });
  const text = `${recipe.name}: ${recipe.summary}\n\n${lines.join('')}\n(*: needed)  crm script run ${recipe.example}\n`;
  return call.answer({ name: recipe.name, ingredients }, text);
}

async function run(call: Call): Promise<number> {
  const recipe = recipeNamed(call);
  const nodes = typeof recipe === 'number' ? recipe : await nodesFor(call);
  if (typeof recipe === 'number') return recipe;
  if (typeof nodes === 'number') return nodes;
  const ingredients = recipe.ingredients(nodes);
  const given = Object.fromEntries(
    call.words.slice(1).map((word) => [word.split('=')[0]!, word.replace(/^[^=]*=?/, '')]),
  );
  if (Object.keys(given).length < call.words.length - 1) return call.misuse('A parameter is given more than once');
  const unknown = Object.keys(given).find((name) => !ingredients.some((each) => each.name === name));
  if (unknown !== undefined)
    return call.misuse(
      `${recipe.name} does not know "${unknown}"; it takes ${ingredients.map(({ name }) => name).join(', ')}`,
    );
  const missing = ingredients.filter(({ name, standard }) => standard === undefined && !given[name]);
  if (missing.length > 0) return call.misuse(`${missing.map(({ name }) => `${name}=`).join(', ')} is missing`);
  const values = Object.fromEntries(ingredients.map(({ name, standard = '' }) => [name, given[name] ?? standard]));
  const bench = await call.context.workbench();
  if (!bench.ok) return call.refuse(bench.problem);
  const { session } = bench.value;
  const before = session.draft.root;
  const hasDraft = session.isChanged;
  for (const line of recipe.lines(values, nodes)) {
    const { error: fault } = session.run(line);
    if (fault === undefined) continue;
    session.draft.restore(before);
    return reportFault(call.context, fault, sourceOfLine(line));
  }
  // Whoever has begun something commits both himself.
  if (hasDraft) return call.answer({}, 'It is in your draft: "show changed", then "commit".\n');
  const code = await commit({ ...call, words: [] });
  if (code !== exitCodes.ok || call.context.options.dryRun) session.draft.restore(before);
  return code;
}
