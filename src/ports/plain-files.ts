/**
 * The port for the files of the configuration store. Other programs read them too, so unlike the files of the `Disk`
 * port they have no checksum header. After a crash a file has its old or its new content, never a mixture: S14 (atomic
 * files). The adapter is `src/io/files/plain-files.ts`.
 */
import type { Result } from '../core/base/result.ts';

export interface PlainFiles {
  /**
   * Resolves to undefined if there is no such file. It reads at most `limitBytes + 1` bytes, so that the caller can
   * detect a larger file.
   */
  read(name: string, limitBytes: number): Promise<Result<Uint8Array | undefined>>;
  /**
   * Resolves only when both the content and the name of the file are on disk. After a failure the file is either old or
   * new. If the problem has the field `unchanged`, it is certainly old.
   */
  replace(name: string, bytes: Uint8Array): Promise<Result<void>>;
  /** Resolves when the removal is on disk. */
  remove(name: string): Promise<Result<void>>;
  /**
   * Makes everything that can be read now durable. A process that crashed may have left renames that are not on disk
   * yet.
   */
  sync(): Promise<Result<void>>;
}
