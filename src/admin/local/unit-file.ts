/** The systemd unit of this installation: the one that comes with the package, with the paths that hold here. */
import { readFileSync } from 'node:fs';
import { productFile } from '../../io/system/product-files.ts';

/** Node.js itself is named too: systemd has no PATH of nvm and its like, and an upgrade of another Node.js changes nothing. */
export function unitFile(name: 'heartbeat' | 'pairbeat-serve'): string {
  const node = process.execPath;
  return readFileSync(productFile(`systemd/${name}.service`), 'utf8')
    .replace(
      /^# The heartbeat daemon[\s\S]*?\n\n/,
      '# Written by "pairbeat unit" for this installation of Pairbeat.\n\n',
    )
    .replaceAll(/\/usr\/local\/bin\/(heartbeat|pairbeat)\b/g, (_whole, program) =>
      [node, productFile(`dist/bin/${program}.js`)].map(escaped).join(' '),
    )
    .replaceAll('/usr/local/lib/node_modules/pairbeat/', productFile(''));
}

/** systemd.service(5), command lines: a blank would end a word, a percent sign or dollar begin a name. */
const escaped = (path: string): string => {
  const text = path.replaceAll('%', '%%').replaceAll('$', '$$$$');
  return /[\s"'\\]/.test(text) ? `"${text.replaceAll('\\', '\\\\').replaceAll('"', '\\"')}"` : text;
};
