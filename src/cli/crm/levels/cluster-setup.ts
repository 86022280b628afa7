/** Two machines become a pair: the first one writes ha.cf and makes the key, the second one fetches both. */
import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { authkeysText } from '../../../admin/keygen.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../context/command.ts';

/** Values of an option that may come several times. */
function valuesOf(words: readonly string[], ...names: readonly string[]): string[] {
  return words.flatMap((word, at) => (names.includes(word) && words[at + 1] !== undefined ? [words[at + 1]!] : []));
}

/** As ssh takes it. */
const isHost = (text: string): boolean => /^([A-Za-z0-9_][\w.-]*@)?[A-Za-z0-9][A-Za-z0-9.-]{0,252}$/.test(text);

const isName = (text: string): boolean => /^[A-Za-z0-9][A-Za-z0-9.-]{0,63}$/.test(text);

export async function initCluster(call: Call): Promise<number> {
  const { system, options } = call.context;
  const { directories, localNode: ownNode } = system;
  // crmsh names both nodes, and whom it is to reach them as.
  const nodes = valuesOf(call.words, '-N', '--node', '--nodes').flatMap((names) => names.split(/[\s,]+/));
  const peer = nodes.map((name) => name.replace(/^.*@/, '')).find((name) => name !== '' && name !== ownNode);
  const named = valuesOf(call.words, '-i', '--interface');
  const devices = named.length > 0 ? named : system.interfaces();
  if (peer === undefined || !isName(peer)) return call.misuse('The other node is missing: -N NAME');
  if (devices.length === 0 || !devices.every(isName))
    return call.misuse('No interface has an address here; name one: -i eth0');
  const path = join(directories.haDir, 'ha.cf');
  if (existsSync(path) && !options.force && !call.words.includes('--force'))
    return call.refuse({ code: 'crm-pair-there', fields: { path } });
  const text = haCf([ownNode, peer], devices);
  if (options.dryRun) return call.answer({ haCf: text }, text);
  mkdirSync(directories.haDir, { recursive: true });
  keepFormer(path);
  const written = system.replaceFile(path, text);
  if (!written.ok) return call.refuse(written.problem);
  const keys = join(directories.haDir, 'authkeys');
  if (!existsSync(keys)) {
    const made = system.replaceFile(keys, authkeysText({ method: 'sha256', index: 1 }));
    if (!made.ok) return call.refuse(made.problem);
  }
  const next = `${path} and ${keys} are written; the nodes speak over ${devices.join(' and ')}. Next:
  crm cluster join -c ${ownNode}     on ${peer}
  crm cluster start                 on both
${devices.length === 1 ? 'One link is one cable that may fail: name a second interface with another -i.\n' : ''}`;
  return call.answer({ path, keys }, next);
}

/** --yes is said soon, and somebody's ha.cf is the work of years. */
function keepFormer(path: string): void {
  if (existsSync(path)) copyFileSync(path, `${path}.before`);
}

const haCf = (nodes: readonly string[], devices: readonly string[]): string => `# Written by "crm cluster init".
node ${nodes.join(' ')}
${devices.map((device) => `bcast ${device}\n`).join('')}keepalive 200ms
deadtime 2
warntime 1
initdead 60
auto_failback off
crm respawn
`;

export async function joinCluster(call: Call): Promise<number> {
  const { system, options } = call.context;
  const { haDir } = system.directories;
  const [host] = valuesOf(call.words, '-c', '--cluster-node');
  if (host === undefined || !isHost(host)) return call.misuse('The first node is missing: -c NAME');
  if (existsSync(join(haDir, 'ha.cf')) && !options.force && !call.words.includes('--force'))
    return call.refuse({ code: 'crm-pair-there', fields: { path: join(haDir, 'ha.cf') } });
  const texts: [string, string][] = [];
  for (const name of ['ha.cf', 'authkeys']) {
    const { code, output } = await system.programOutput('ssh', [host, 'cat', `/etc/ha.d/${name}`]);
    if (code !== 0) return call.refuse({ code: 'crm-join-failed', fields: { host, name } });
    texts.push([join(haDir, name), output]);
  }
  const nodes = texts[0]![1].matchAll(/^\s*node\s+(.+)$/gm);
  const isNamed = [...nodes].some(([, names = '']) => names.split(/\s+/).includes(system.localNode));
  if (!isNamed) return call.refuse({ code: 'crm-join-not-named', fields: { host, node: system.localNode } });
  if (options.dryRun) return call.answer({ files: texts.map(([path]) => path) }, 'The files could be fetched.\n');
  mkdirSync(haDir, { recursive: true });
  for (const [path, text] of texts) {
    keepFormer(path);
    const written = system.replaceFile(path, text);
    if (!written.ok) return call.refuse(written.problem);
  }
  return call.answer(
    { files: texts.map(([path]) => path) },
    'This machine belongs to the pair. Start it: crm cluster start\n',
    exitCodes.ok,
  );
}
