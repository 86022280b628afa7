/** After `init` and `add service`, asks what a failover should do with each new folder of data, and runs that command. */
import { isCopyable } from '../../admin/procedures/init/data-choices.ts';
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

interface StayingFolder {
  readonly resource: string;
  readonly folder: string;
  readonly node: string;
  readonly isHere: boolean;
  readonly isCrmMode: boolean;
}

/** `words` and the folder are the command. */
const choices = [
  { name: 'replicate', effect: 'both hosts get every write', words: ['add', 'volume'], needsCrm: true },
  { name: 'copy', effect: 'only for files that rarely change', words: ['add', 'files'], needsCrm: true },
  { name: 'accept', effect: 'a failover loses this data', words: ['readiness', 'accept', '--always'], needsCrm: false },
  { name: 'stay', effect: 'the unit does not fail over', words: [], needsCrm: false },
] as const;
const attemptsMax = 3;

async function stayingFolders(runDir: string): Promise<StayingFolder[]> {
  const status = await ask(runDir, 'status', {});
  if (!status.ok) return [];
  const { readiness = [], cluster, resourceManager, node: self } = status.value;
  return readiness.flatMap(({ node, findings }) =>
    findings.flatMap(({ folder, resource = '' }) =>
      folder && cluster?.resources.some(({ id, data }) => id === resource && data?.node === node)
        ? { resource, folder, node, isHere: node === self, isCrmMode: resourceManager === 'crm' }
        : [],
    ),
  );
}

async function settle({ terminal, run }: Session, staying: StayingFolder): Promise<number> {
  const { resource, folder, node, isHere, isCrmMode } = staying;
  const question = (text: string): Promise<string | undefined> => askLine(text, terminal.interrupted);
  const canCopy = !isHere || isCopyable(folder);
  const offered = choices.filter(({ name, needsCrm }) => (isCrmMode || !needsCrm) && (name !== 'copy' || canCopy));
  const head = `${resource} keeps data in ${publicText(folder, 200)} on ${node}. What should happen to it?`;
  terminal.out(
    `\n${wrap(head, terminal.columns, '')}${offered.map((one) => `  ${one.name}: ${one.effect}\n`).join('')}`,
  );
  let chosen: (typeof choices)[number] | undefined;
  for (let attempt = 0; chosen === undefined && attempt < attemptsMax; attempt += 1) {
    const answer = (await question('Type one of these words [stay]: '))?.toLowerCase() || 'stay';
    chosen = offered.find(({ name }) => name.startsWith(answer));
  }
  if (chosen === undefined || chosen.name === 'stay') terminal.out(`${resource} stays on ${node}.\n`);
  else if (chosen.needsCrm && !isHere)
    terminal.out(`Run "pairbeat ${chosen.words.join(' ')}" with that folder on ${node}, which has the data.\n`);
  else {
    const device = chosen.name === 'replicate' && (await question('A blank disk such as /dev/sdb, or a size on LVM: '));
    return run([...chosen.words, ...(device ? [device.startsWith('/') ? '--device' : '--size', device] : []), folder]);
  }
  return 0;
}

/** `command` and this function return an exit code. */
export async function withDataQuestions(
  session: Session,
  runDir: string,
  { yes, json, dryRun }: Flags,
  command: () => Promise<number>,
): Promise<number> {
  if (!process.stdin.isTTY || yes || json || dryRun) return command();
  const earlier = (await stayingFolders(runDir)).map(({ resource }) => resource);
  let code = await command();
  for (const staying of code === 0 ? await stayingFolders(runDir) : [])
    if (code === 0 && !earlier.includes(staying.resource)) code = await settle(session, staying);
  return code;
}
