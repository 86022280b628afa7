/** `resource`: what runs, where it runs, and what is to become of it. */
import { type Result, success } from '../../../core/base/result.ts';
import { findById } from '../../../core/cib/edit.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { Command, Level } from '../context/command.ts';
import { noSuchObject } from '../context/shell-context.ts';
import { obstacleText, type TargetState } from '../preview/obstacle.ts';
import { partlyUnmanagedWarnings } from '../preview/partly-unmanaged.ts';
import { valueCommand } from './attribute-commands.ts';
import { commitChange } from './commit-change.ts';
import { cleanup, failcount, refresh } from './failures.ts';
import { ban, clear, move } from './move.ts';
import { withMeta } from './resource-meta.ts';
import { constraints, list, locate, operations, scores } from './resource-queries.ts';
import { restart } from './restart.ts';
import { secret } from './secret.ts';
import { traceCommand } from './trace.ts';

/** Sets a meta attribute of each resource that is named; of all with none. */
function metaCommand(
  described: Pick<Command, 'keyword' | 'summary' | 'aliases'>,
  name: string,
  value: string | undefined,
  message: string,
  wanted?: TargetState,
): Command {
  return {
    usage: 'RESOURCE ...',
    examples: [`${described.keyword} web`],
    ...described,
    run: (call) => {
      if (call.words.length === 0) return call.misuse('A resource is missing');
      return commitChange(call, (cib) => {
        let changed = cib;
        for (const id of call.words) {
          const next = withMeta(changed, id, name, value);
          if (!next.ok) return next;
          changed = next.value;
        }
        const but = wanted === undefined ? [] : call.words.map((id) => obstacleText(changed, id, wanted));
        const text = `${call.words.join(', ')} ${message}.\n${but.join('')}`;
        const ids = name === 'is-managed' && value === 'false' ? call.words : [];
        const warnings = partlyUnmanagedWarnings(changed, ids, (group) => `crm resource unmanage ${group}`);
        return success({ cib: changed, message: text, data: { resources: call.words }, warnings });
      });
    },
  };
}

const resourceId = (cib: Cib, id: string): Result<string> => {
  const kind = findById(cib, id)?.kind ?? '';
  return /^(primitive|group|clone|template)$/.test(kind) ? success(id) : noSuchObject(id, 'resource');
};

const maintenance: Command = {
  keyword: 'maintenance',
  usage: 'RESOURCE [on|off]',
  summary: 'hands off a resource: neither started nor stopped nor watched',
  examples: ['maintenance web on'],
  run: (call) => {
    const [id, word = 'on'] = call.words;
    if (id === undefined || !/^(on|off)$/.test(word)) return call.misuse('It takes a resource, and on or off');
    return commitChange(call, (cib) => {
      const changed = withMeta(cib, id, 'maintenance', word === 'on' ? 'true' : undefined);
      if (!changed.ok) return changed;
      if (word === 'off') return success({ cib: changed.value, message: `${id} is managed again.\n` });
      const warnings = partlyUnmanagedWarnings(cib, [id], (group) => `crm resource maintenance ${group} on`);
      return success({ cib: changed.value, message: `Hands off ${id}.\n`, warnings });
    });
  },
};

export const resource: Level = {
  name: 'resource',
  aliases: ['rsc'],
  summary: 'what runs where: start, stop, move, clean up, ask why',
  commands: [
    {
      keyword: 'status',
      aliases: ['show', 'list'],
      usage: '[RESOURCE ...]',
      summary: 'all resources, or whether and where one runs',
      examples: ['status', 'status web'],
      run: list,
    },
    {
      keyword: 'locate',
      usage: '[RESOURCE ...]',
      summary: 'where a resource runs',
      examples: ['locate vip'],
      run: locate,
    },
    metaCommand(
      { keyword: 'start', summary: 'has a resource started' },
      'target-role',
      'Started',
      'may run',
      'running',
    ),
    metaCommand(
      { keyword: 'stop', summary: 'has a resource stopped' },
      'target-role',
      'Stopped',
      'is to be stopped',
      'stopped',
    ),
    {
      keyword: 'restart',
      usage: 'RESOURCE ...',
      summary: 'stops a resource, and starts it when it has stopped',
      examples: ['restart web'],
      run: restart,
    },
    metaCommand(
      { keyword: 'promote', summary: 'has a clone promoted on one node' },
      'target-role',
      'Promoted',
      'may be promoted',
      'promoted',
    ),
    metaCommand(
      { keyword: 'demote', summary: 'keeps a clone from being promoted' },
      'target-role',
      'Unpromoted',
      'is not to be promoted',
      'not promoted',
    ),
    {
      keyword: 'move',
      aliases: ['migrate'],
      usage: 'RESOURCE [NODE] [--sticky|--for TIME]',
      summary: 'moves a resource once, and leaves nothing behind',
      examples: ['move web', 'move web beta', 'move web beta --for 1h'],
      run: move,
    },
    {
      keyword: 'ban',
      usage: 'RESOURCE [NODE] [--for TIME]',
      summary: 'keeps a resource off a node until "clear"',
      examples: ['ban web alpha'],
      run: ban,
    },
    {
      keyword: 'clear',
      aliases: ['unmove', 'unmigrate', 'unban'],
      usage: 'RESOURCE [NODE]',
      summary: 'takes away what "move" and "ban" have left',
      examples: ['clear web'],
      run: clear,
    },
    metaCommand(
      { keyword: 'manage', summary: 'the cluster starts and stops it again' },
      'is-managed',
      undefined,
      'is managed',
    ),
    metaCommand(
      { keyword: 'unmanage', summary: 'the cluster neither starts nor stops it; it is still watched' },
      'is-managed',
      'false',
      'is left alone',
    ),
    maintenance,
    {
      keyword: 'cleanup',
      usage: '[RESOURCE] [NODE]',
      summary: 'forgets failures, so that a resource may run where it has failed',
      examples: ['cleanup web'],
      run: cleanup,
    },
    {
      keyword: 'refresh',
      aliases: ['reprobe'],
      usage: '[RESOURCE] [NODE]',
      summary: 'forgets all that is known of a resource, and asks its agent anew',
      examples: ['refresh web'],
      run: refresh,
    },
    {
      keyword: 'failcount',
      usage: 'RESOURCE set|delete|show NODE [VALUE]',
      summary: 'how often a resource has failed on a node',
      examples: ['failcount web show alpha'],
      run: failcount,
    },
    {
      keyword: 'constraints',
      usage: 'RESOURCE',
      summary: 'what ties it to nodes and to other resources',
      examples: ['constraints web'],
      run: constraints,
    },
    {
      keyword: 'scores',
      usage: '[RESOURCE]',
      summary: 'how much speaks for each node',
      examples: ['scores web'],
      run: scores,
    },
    {
      keyword: 'operations',
      usage: '[RESOURCE] [NODE]',
      summary: 'what the agents were asked, and what they answered',
      examples: ['operations web'],
      run: operations,
    },
    traceCommand('trace', 'has an agent write down each step of its script'),
    traceCommand('untrace', 'ends that'),
    valueCommand('meta', 'meta', 'meta attributes of a resource', 'RESOURCE', resourceId),
    valueCommand('param', 'params', 'parameters of a resource', 'RESOURCE', resourceId),
    secret,
    valueCommand('utilization', 'utilization', 'what a resource takes', 'RESOURCE', resourceId),
  ],
};
