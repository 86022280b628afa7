/**
 * The crm shell's `link` level, which takes the place of crmsh's `corosync` level. It shows and tests the heartbeat
 * links between the nodes, and edits and distributes ha.cf, which defines them. Most of its commands run a `pairbeat`
 * command.
 */
import { join } from 'node:path';
import { ask } from '../../../client/connection.ts';
import { age } from '../../common/text.ts';
import type { Call, Level } from '../context/command.ts';
import { editorOf } from './configure-edit.ts';
import { delegated } from './delegated.ts';

export const link: Level = {
  name: 'link',
  aliases: ['links', 'transport', 'corosync'],
  summary: 'inspect the heartbeat links, and edit the files that define them',
  commands: [
    {
      keyword: 'status',
      aliases: ['show', 'list'],
      usage: '',
      summary: 'show whether each link is up, and when it last received a packet from the peer',
      examples: ['status'],
      run: status,
    },
    delegated({
      keyword: 'test',
      usage: '[--seconds SECONDS]',
      summary: 'send test packets over every link, and count those that arrive',
      argv: ['link-test'],
    }),
    delegated({ keyword: 'observe', summary: "show the pair's packets as they arrive", argv: ['observe'] }),
    {
      keyword: 'edit',
      usage: '',
      hasNoDryRun: true,
      summary: 'edit ha.cf and check it; then run "reload" and "push" yourself',
      examples: ['edit'],
      run: async (call) => {
        const { runProgram, directories } = call.context.system;
        const [program = 'vi', ...argv] = editorOf(call.context);
        const code = await runProgram(program, [...argv, join(directories.haDir, 'ha.cf')]);
        return code === 0 ? runProgram('pairbeat', ['check']) : code;
      },
    },
    delegated({ keyword: 'check', summary: "check this node's configuration files", argv: ['check'] }),
    delegated({
      keyword: 'diff',
      summary: 'compare the configuration files of the two nodes',
      argv: ['check', '--peer'],
    }),
    delegated({
      keyword: 'push',
      summary: "copy this node's configuration files to the peer",
      argv: ['push-config'],
      hasNoDryRun: true,
    }),
    delegated({
      keyword: 'reload',
      summary: "reload this node's configuration files",
      argv: ['reload'],
      hasNoDryRun: true,
    }),
  ],
};

async function status(call: Call): Promise<number> {
  const answer = await ask(call.context.system.directories.runDir, 'status', {});
  if (!answer.ok) return call.refuse(answer.problem);
  const peers = answer.value.nodes.filter(({ self }) => !self);
  const links = peers.flatMap((node) => node.links.map((linkStatus) => ({ node: node.name, ...linkStatus })));
  const lines = links.map(({ node, device, up, lastHeardMs }) => {
    const lastPacket = lastHeardMs === undefined ? 'nothing received yet' : `last packet ${age(lastHeardMs)} ago`;
    return `${device} to ${node}: ${up ? 'up' : 'DOWN'}, ${lastPacket}\n`;
  });
  return call.answer({ links }, lines.join(''));
}
