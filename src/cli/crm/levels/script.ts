/**
 * The crm shell's `script` level. A cluster script is a template for a common setup, such as a virtual IP address (see
 * `configure/cluster-scripts.ts`). `run` fills it in with `NAME=VALUE` arguments, and passes the resulting statements
 * to the `configure` level as if the user had typed them.
 */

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
  summary: 'configure common setups from templates: an address, a service, a file system, a mirror, fencing',
  commands: [
    {
      keyword: 'list',
      usage: '',
      summary: 'list the scripts',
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
      summary: 'show the parameters of a script',
      examples: ['show virtual-ip'],
      run: show,
    },
    {
      keyword: 'run',
      usage: 'SCRIPT NAME=VALUE ...',
      syntax: { forms: ['SCRIPT [NAME=VALUE ...]'] },
      summary: 'generate the configuration and commit it; with --dry-run only show it',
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

/** Returns the node names, because some scripts have a parameter for each node. */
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
  const text = `${recipe.name}: ${recipe.summary}\n\n${lines.join('')}\n(*: required)  crm script run ${recipe.example}\n`;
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
      `${recipe.name} has no parameter "${unknown}". Its parameters are ${ingredients.map(({ name }) => name).join(', ')}`,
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
  // A commit would also include the user's own uncommitted changes, so it is left to them.
  if (hasDraft)
    return call.answer(
      {},
      'The statements were added to your draft. Review it with "show changed", then run "commit".\n',
    );
  const code = await commit({ ...call, words: [] });
  if (code !== exitCodes.ok || call.context.options.dryRun) session.draft.restore(before);
  return code;
}
