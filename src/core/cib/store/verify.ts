/**
 * Checks a version file of the configuration store before it is used, whether it came from the peer or from disk.
 *
 * version-file.ts verifies the checksums. This file also checks the document: its size, its encoding, and that its
 * `<cib>` element has the same version number as the file's entry.
 *
 * The entry is an XML comment after the document, which records the version's number, digest and origin.
 */
import { decodeText } from '../../transport/codec/bytes.ts';
import { documentBytesMax } from './parts.ts';
import { readRootVersion } from './root-element.ts';
import { versionText } from './version.ts';
import { decodeVersionFile, type Sha256, type VersionFile } from './version-file.ts';

/** Returns the document's text, or undefined if it is not valid UTF-8. */
export function decodeDocument(document: Uint8Array): string | undefined {
  return decodeText(document, 0, document.length);
}

/** Returns the decoded file if it passes all checks. */
export function verifiedVersion(bytes: Uint8Array, sha256: Sha256): VersionFile | undefined {
  const file = decodeVersionFile(bytes, sha256);
  if (file === undefined || file.document.length > documentBytesMax) return undefined;
  const text = decodeDocument(file.document);
  const version = text === undefined ? undefined : readRootVersion(text);
  return version !== undefined && versionText(version) === versionText(file.entry.version) ? file : undefined;
}
