/** `link`: how the two nodes reach each other. */
import { join } from 'node:path';
import { ask } from '../../../client/connection.ts';
import { age } from '../../common/text.ts';
import type { Call, Level } from '../context/command.ts';
import { editorOf } from './configure-edit.ts';
import { delegated } from './delegated.ts';

export const link: Level = {
  name: 'link',
  aliases: ['links', 'transport', 'corosync'],
  summary: 'the heartbeat links between the nodes, and the files they come from',
  commands: [
    {
      keyword: 'status',
      aliases: ['show', 'list'],
      usage: '',
      summary: 'each link, whether it works, and when the other node was last heard on it',
      examples: ['status'],
      run: status,
    },
    delegated({
      keyword: 'test',
      usage: '[--seconds SECONDS]',
      summary: 'sends over every link for some seconds, and counts what arrives',
      argv: ['link-test'],
    }),
    delegated({ keyword: 'observe', summary: 'the packets of the pair, as they come', argv: ['observe'] }),
    {
      keyword: 'edit',
      usage: '',
      hasNoDryRun: true,
      summary: 'opens ha.cf in your editor, and checks it; "reload" and "push" are up to you',
      examples: ['edit'],
      run: async (call) => {
        const { runProgram, directories } = call.context.system;
        const [program = 'vi', ...argv] = editorOf(call.context);
        const code = await runProgram(program, [...argv, join(directories.haDir, 'ha.cf')]);
        return code === 0 ? runProgram('pairbeat', ['check']) : code;
      },
    },
    delegated({ keyword: 'check', summary: 'what is wrong in the files of this node', argv: ['check'] }),
    delegated({
      keyword: 'diff',
      summary: 'in what the files of the two nodes differ',
      argv: ['check', '--peer'],
    }),
    delegated({
      keyword: 'push',
      summary: 'copies the files of this node to the other one',
      argv: ['push-config'],
      hasNoDryRun: true,
    }),
    delegated({
      keyword: 'reload',
      summary: 'has the files of this node read again',
      argv: ['reload'],
      hasNoDryRun: true,
    }),
  ],
};

async function status(call: Call): Promise<number> {
  const answer = await ask(call.context.system.directories.runDir, 'status', {});
  if (!answer.ok) return call.refuse(answer.problem);
  const peers = answer.value.nodes.filter(({ self }) => !self);
  const links = peers.flatMap((node) => node.links.map((each) => ({ node: node.name, ...each })));
  const lines = links.map(({ node, device, up, lastHeardMs }) => {
    const heard = lastHeardMs === undefined ? 'never heard' : `heard ${age(lastHeardMs)} ago`;
    return `${device} to ${node}: ${up ? 'up' : 'DOWN'}, ${heard}\n`;
  });
  return call.answer({ links }, lines.join(''));
}
