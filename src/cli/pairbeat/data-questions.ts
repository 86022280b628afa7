/** After `init` and `add service`, asks what a failover should do with each folder of data, and runs that command. */
import { ask } from '../../client/connection.ts';
import { publicText } from '../../core/base/public-text.ts';
import { wrap } from '../common/text.ts';
import { askLine } from './init/request.ts';
import type { Session } from './session.ts';

interface Flags {
  readonly yes?: boolean;
  readonly json?: boolean;
  readonly dryRun?: boolean;
}

/** `words` and the folder are the command. Only `accept` exists in haresources mode. */
const choices = [
  { name: 'replicate', effect: 'both hosts get every write', words: ['add', 'volume'] },
  { name: 'copy', effect: 'for files that rarely change', words: ['add', 'files'] },
  { name: 'accept', effect: 'each host has its own data', words: ['readiness', 'accept', '--always'] },
] as const;

/** Returns the exit code. `code` is that of the command before, and `run` runs another one. */
export async function askAboutData(
  { terminal, run }: Session,
  runDir: string,
  { yes, json, dryRun }: Flags,
  code: number,
): Promise<number> {
  if (code !== 0 || !process.stdin.isTTY || yes || json || dryRun) return code;
  const status = await ask(runDir, 'status', {});
  if (!status.ok) return code;
  const { readiness = [], cluster, resourceManager, node: self } = status.value;
  const offered = choices.filter(({ name }) => resourceManager === 'crm' || name === 'accept');
  const question = (text: string): Promise<string | undefined> => askLine(text, terminal.interrupted);
  for (const { node, findings } of readiness)
    for (const { folder, resource } of findings) {
      if (folder === undefined || !cluster?.resources.some(({ id, data }) => id === resource && data?.node === node))
        continue;
      const lines = [
        `${resource} keeps data in ${publicText(folder, 200)} on ${node}. What should a failover do with it?`,
        ...offered.map(({ name, effect }) => `  ${name}: ${effect}`),
        `  stay: ${resource} runs only on ${node}`,
      ];
      terminal.out(
        `\n${lines.map((line) => wrap(line.trim(), terminal.columns, '    ', /^ */.exec(line)![0])).join('')}`,
      );
      const answer = (await question('Your choice [stay]: '))?.toLowerCase();
      const chosen = offered.find(({ name }) => answer && name.startsWith(answer));
      if (chosen === undefined) terminal.out(`${resource} stays on ${node}.\n`);
      else if (chosen.name !== 'accept' && node !== self)
        terminal.out(`Run "pairbeat ${chosen.words.join(' ')}" with that folder on ${node}, which has the data.\n`);
      else {
        const device =
          chosen.name === 'replicate' &&
          (await question('A blank disk such as /dev/sdb, or a size on LVM such as 20G: '));
        const storage = device ? [device.startsWith('/') ? '--device' : '--size', device] : [];
        const result = await run([...chosen.words, ...storage, folder]);
        if (result !== 0) return result;
      }
    }
  return code;
}
