/** The fence handler of a volume. DRBD starts it, and reads its exit code. With more words, the agent starts it for its link. */
import { readFileSync } from 'node:fs';
import { runFenceHandler } from '../admin/procedures/volume/fence-peer.ts';
import { linkFrom } from '../core/volume/settings.ts';
import { directoriesFrom } from '../protocol/directories.ts';

const [resource = '', minor = '', runDir, ...words] = process.argv.slice(2);
if (runDir === undefined) {
  process.stderr.write('volume-handler: Invalid request. This program is started by DRBD.\n');
  process.exit(2);
}
if (words.length === 0) process.exit(await runFenceHandler(resource, Number(minor), runDir));
// A takeover waits for the handler, which does not need this code.
const { openLink } = await import('../admin/procedures/volume/open-link.ts');
const link = linkFrom(readFileSync(0, 'utf8'));
const opened = await openLink(Number(minor), link, directoriesFrom({ runDir }, process.env), words);
if (!opened.ok) process.stderr.write(`${Object.values(opened.problem.fields).join(': ').split('\n')[0]}\n`);
process.exit(Number(!opened.ok));
