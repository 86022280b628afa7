/** Names the files and data of the services that a backup lacks, and that the new hosts may lack too. */
import { digestOfEntries } from '../../../io/kept-files/read-tree.ts';
import { parseRecord } from '../../../readiness/compare/record.ts';
import { parseFolders } from '../../../readiness/data/record.ts';
import type { Backup } from './backup-file.ts';
import type { Image } from './image.ts';

function unsavedOn({ node, trees, contents }: Image): string[] {
  const textOf = (name: string): string =>
    Buffer.from(contents[trees[`state/${name}`]?.[0]?.content ?? ''] ?? '', 'base64').toString();
  const [folders, record] = [parseFolders(textOf('data-folders.json')), parseRecord(textOf('compared.json'))];
  const data = folders.ok ? [...new Set(folders.value.map(({ folder }) => folder))].join(', ') : '';
  const own = record.ok ? record.value.ignored.filter((name) => name.startsWith('/')).join(', ') : '';
  return [
    data && `The backup lacks the data that ${node} had in ${data}. Restore it on both hosts.`,
    own && `The backup lacks the accepted paths of ${node}: ${own}. Restore those that its services need.`,
  ].filter(Boolean);
}

/** `found` has the digests of the copied paths on each node. */
export function missingFiles(
  { copied, images }: Backup,
  found: readonly (readonly [string, Backup['copied']])[],
): string[] {
  const ofCopies = Object.entries(copied).flatMap(([path, saved]) => {
    const faults = found.flatMap(([node, { [path]: digest }]) =>
      digest === saved
        ? []
        : digest === digestOfEntries([])
          ? `is missing on ${node}`
          : `differs from the backup on ${node}`,
    );
    const choice = found.every(([, digests]) => digests[path] === found[0]![1][path])
      ? ''
      : ' While the hosts differ, it is not copied until you choose with "pairbeat files keep NODE".';
    return faults.length === 0
      ? []
      : `${path} ${faults.join(' and ')}. The backup lacks its content, so restore it from your own copy.${choice}`;
  });
  return [...ofCopies, ...images.flatMap((image) => unsavedOn(image!))];
}
