/**
 * Implements `cibadmin --patch`, which applies a patch in the format of Pacemaker's `crm_diff`, and the MD5 digests of
 * `cibadmin -5` and `-6`.
 */
import { createHash } from 'node:crypto';
import type { MutableElement } from '../../../admin/cib-session.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import type { Refusal } from './cib-changes.ts';
import { findByXpath, type Match } from './xpath.ts';

const versionNames = ['admin_epoch', 'epoch'] as const;

/**
 * Applies the patch in place. It returns `old` if the patch was made from another version. After a refusal, `root` may
 * be half changed, and must be discarded.
 */
export function applyPatch(root: MutableElement, patch: MutableElement): Refusal | undefined {
  const source = patch.children.find(({ name }) => name === 'version')?.children.find(({ name }) => name === 'source');
  // `num_updates` is not compared, because it counts changes of the status.
  const isSameVersion = versionNames.every((name) => source?.attributes[name] === (root.attributes[name] ?? '0'));
  if (patch.name !== 'diff' || source === undefined || !isSameVersion) return 'old';
  for (const change of patch.children.filter(({ name }) => name === 'change'))
    if (!applyChange(root, change)) return 'missing';
  return undefined;
}

/**
 * Applies one `<change>` to the element `at` its path. Returns false if there is none, or if the change is malformed.
 */
function applyChange(root: MutableElement, { attributes, children }: MutableElement): boolean {
  const { operation, path = '', position = '' } = attributes;
  const match = firstMatch(root, path);
  if (match === undefined) return false;
  const { at, ancestors } = match;
  const siblings = ancestors.at(-1)?.children ?? [];
  switch (operation) {
    case 'create':
      at.children.splice(insertionIndex(at.children, position), 0, ...children);
      return true;
    case 'delete':
      siblings.splice(siblings.indexOf(at), 1);
      return true;
    case 'move':
      siblings.splice(siblings.indexOf(at), 1);
      siblings.splice(insertionIndex(siblings, position), 0, at);
      return true;
    case 'modify': {
      const result = children.find(({ name }) => name === 'change-result')?.children[0];
      if (result === undefined) return false;
      at.attributes = { ...result.attributes };
      return true;
    }
    default:
      return false;
  }
}

function firstMatch(root: MutableElement, path: string): Match | undefined {
  const found = findByXpath(root, path);
  return found.ok ? found.value[0] : undefined;
}

const insertionIndex = (siblings: readonly MutableElement[], position: string): number =>
  /^\d+$/.test(position) ? Math.min(Number(position), siblings.length) : siblings.length;

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');

/** Serializes without indentation, which must not affect the digest. */
const inOneLine = (root: RawElement): string => writeXml(root).replace(/\n */g, '');

/** The digest of `cibadmin -5`. It hashes the XML with a leading space and a final newline. */
export const diskDigest = (root: RawElement): string => md5(` ${inOneLine(root)}\n`);

/** These attributes name the last writer. Since feature set 3.0.1, they are not part of the digest. */
const origin: ReadonlySet<string> = new Set(['cib-last-written', 'update-origin', 'update-client', 'update-user']);

/** The digest of `cibadmin -6`, which Pacemaker's nodes compare. For old feature sets it equals `diskDigest`. */
export function wireDigest(root: RawElement): string {
  const { crm_feature_set: featureSet = '' } = root.attributes;
  if (featureSet === '' || featureSet.localeCompare('3.0.0', 'en', { numeric: true }) <= 0) return diskDigest(root);
  const attributes = Object.fromEntries(Object.entries(root.attributes).filter(([name]) => !origin.has(name)));
  return md5(inOneLine({ ...root, attributes }));
}
