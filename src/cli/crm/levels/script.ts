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
import { reportLineError, sourceOfLine } from '../context/output.ts';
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
          found.map((candidate) => `${candidate.name.padEnd(12)} ${candidate.summary}\n`).join(''),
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
      run: runScript,
    },
  ],
};

function requireScript(call: Call): ClusterScript | number {
  const [name = ''] = call.words;
  const found = clusterScripts.find((candidate) => candidate.name === name);
  if (found !== undefined) return found;
  const names = clusterScripts.map((candidate) => candidate.name);
  const nearest = nearestWord(name, names);
  const fields = { id: name, kind: 'script', ...(nearest === undefined ? {} : { nearest }) };
  return call.refuse({ code: 'crm-no-such-object', fields });
}

/** Returns the node names, because some scripts have a parameter for each node. */
async function readNodeNames(call: Call): Promise<readonly string[] | number> {
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  return pairNodesOf(snapshot.value.cib);
}

async function show(call: Call): Promise<number> {
  const clusterScript = requireScript(call);
  const nodes = await readNodeNames(call);
  if (typeof clusterScript === 'number') return clusterScript;
  if (typeof nodes === 'number') return nodes;
  // `ingredients` are the script's parameters, and `standard` is the default of one. Without a default it is required.
  const parameters = clusterScript.ingredients(nodes);
  const lines = parameters.map(({ name, meaning, standard }) => {
    // An empty default makes a parameter optional, and is not shown.
    const marker = standard === undefined ? '*' : standard === '' ? '' : ` [${standard}]`;
    return `  ${`${name}${marker}`.padEnd(24)} ${meaning}\n`;
  });
  const text = `${clusterScript.name}: ${clusterScript.summary}\n\n${lines.join('')}\n(*: required)  crm script run ${clusterScript.example}\n`;
  return call.answer({ name: clusterScript.name, ingredients: parameters }, text);
}

async function runScript(call: Call): Promise<number> {
  const clusterScript = requireScript(call);
  const nodes = typeof clusterScript === 'number' ? clusterScript : await readNodeNames(call);
  if (typeof clusterScript === 'number') return clusterScript;
  if (typeof nodes === 'number') return nodes;
  const parameters = clusterScript.ingredients(nodes);
  const given = Object.fromEntries(
    call.words.slice(1).map((word) => [word.split('=')[0]!, word.replace(/^[^=]*=?/, '')]),
  );
  if (Object.keys(given).length < call.words.length - 1) return call.misuse('A parameter is given more than once');
  const unknown = Object.keys(given).find((name) => !parameters.some((candidate) => candidate.name === name));
  if (unknown !== undefined)
    return call.misuse(
      `${clusterScript.name} has no parameter "${unknown}". Its parameters are ${parameters.map(({ name }) => name).join(', ')}`,
    );
  const missing = parameters.filter(({ name, standard }) => standard === undefined && !given[name]);
  if (missing.length > 0) return call.misuse(`${missing.map(({ name }) => `${name}=`).join(', ')} is missing`);
  const values = Object.fromEntries(parameters.map(({ name, standard = '' }) => [name, given[name] ?? standard]));
  const workingCopy = await call.context.workingCopy();
  if (!workingCopy.ok) return call.refuse(workingCopy.problem);
  const { session } = workingCopy.value;
  // The draft is the configuration with the changes that are not yet committed. After an error it is reset to this.
  const before = session.draft.root;
  const hasDraft = session.isChanged;
  for (const line of clusterScript.lines(values, nodes)) {
    const { error: fault } = session.run(line);
    if (fault === undefined) continue;
    session.draft.restore(before);
    return reportLineError(call.context, fault, sourceOfLine(line));
  }
  // A commit would also include the user's own uncommitted changes, so it is left to them.
  if (hasDraft)
    return call.answer(
      {},
      'The statements were added to your draft. Review it with "show changed", then run "commit".\n',
    );
  // The arguments are removed, because `commit` would read them as its own.
  const code = await commit({ ...call, words: [] });
  // Statements that were not committed are taken out of the draft, so that no later commit includes them.
  if (code !== exitCodes.ok || call.context.options.dryRun) session.draft.restore(before);
  return code;
}
