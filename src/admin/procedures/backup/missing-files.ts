/** Names the files and data of the services that a backup lacks, and that the new hosts may lack too. */
import { digestOfEntries } from '../../../io/kept-files/read-tree.ts';
import { parseRecord } from '../../../readiness/compare/record.ts';
import { type DataFolder, parseFolders } from '../../../readiness/data/record.ts';
import type { Backup } from './backup-file.ts';
import type { Image } from './image.ts';

const textOf = ({ trees, contents }: Image, name: string): string =>
  Buffer.from(contents[trees[`state/${name}`]?.[0]?.content ?? ''] ?? '', 'base64').toString();

function foldersOn(image: Image): DataFolder[] {
  const folders = parseFolders(textOf(image, 'data-folders.json'));
  return folders.ok ? folders.value : [];
}

/** Nothing shows whether the folders of these units on a new host have their data. */
export const unitsWithData = ({ images, needs }: Backup): string[] =>
  needs.units.filter((unit) => images.some((image) => foldersOn(image!).some((one) => one.unit === unit)));

function unsavedOn(image: Image): string[] {
  const [{ node }, record] = [image, parseRecord(textOf(image, 'compared.json'))];
  const data = [...new Set(foldersOn(image).map(({ folder }) => folder))].join(', ');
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
