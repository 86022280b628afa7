/**
 * The checks around a patch in `cibadmin --patch` and `crm_diff --patch`, with Pacemaker's exit codes, and the MD5
 * digests of patches and of `cibadmin -5` and `-6`. The patch itself is applied by src/core/cib/patch.
 */
import { createHash } from 'node:crypto';
import type { RawElement } from '../../../core/cib/model.ts';
import type { MutableElement } from '../../../core/cib/mutable-tree.ts';
import { applyPatch, compareSourceVersion } from '../../../core/cib/patch/apply-patch.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { exitCodeText } from '../../common/pacemaker/exit-code-texts.ts';

export interface PatchFailure {
  readonly code: number;
  readonly reason: string;
}

const unfit: PatchFailure = { code: exitCodes.error, reason: 'Application of update diff failed' };

/**
 * Applies the patch in place. After a failure, `root` must be discarded.
 * @param checks - what must match, if the patch names it. For a cluster that is only the `epoch` with `admin_epoch`,
 * because its status, and so its digest, changes without a new version.
 */
export function applyCheckedPatch(
  root: MutableElement,
  patch: RawElement,
  checks: 'all' | 'digest' | 'epoch',
): PatchFailure | undefined {
  const order =
    checks === 'digest'
      ? 0
      : compareSourceVersion(patch, root, checks === 'epoch' ? ['admin_epoch', 'epoch'] : undefined);
  if (order < 0) return { code: exitCodes.old, reason: exitCodeText(exitCodes.old) };
  if (order > 0)
    return { code: exitCodes.error, reason: 'The patch was made from a later version of the configuration' };
  const refusal = applyPatch(root, patch);
  if (refusal === 'malformed') return { code: exitCodes.software, reason: 'Invalid argument' };
  if (refusal === 'unfit') return unfit;
  const { digest } = patch.attributes;
  return checks === 'epoch' || digest === undefined || digest === patchDigest(root) ? undefined : unfit;
}

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');

/** Serializes without indentation and without references beyond U+007E, which must not affect the digest. */
const inOneLine = (root: RawElement): string =>
  writeXml(root)
    .replace(/\n */g, '')
    .replace(/&#(\d{3,4});/g, (_, code: string) => String.fromCharCode(Number(code)));

/** The digest of `cibadmin -5`. It hashes the XML with a leading space and a final newline. */
export const diskDigest = (root: RawElement): string => md5(` ${inOneLine(root)}\n`);

/** These attributes name the last writer. Since feature set 3.0.1, they are not part of the digest. */
const origin: ReadonlySet<string> = new Set(['cib-last-written', 'update-origin', 'update-client', 'update-user']);

/** The digest that a patch gives for its result. */
export function patchDigest(root: RawElement): string {
  const attributes = Object.fromEntries(Object.entries(root.attributes).filter(([name]) => !origin.has(name)));
  return md5(inOneLine({ ...root, attributes }));
}

/** The digest of `cibadmin -6`, which Pacemaker's nodes compare. For old feature sets it equals `diskDigest`. */
export function wireDigest(root: RawElement): string {
  const { crm_feature_set: featureSet = '' } = root.attributes;
  const isOld = featureSet === '' || featureSet.localeCompare('3.0.0', 'en', { numeric: true }) <= 0;
  return isOld ? diskDigest(root) : patchDigest(root);
}
