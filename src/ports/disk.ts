/**
 * The port for the daemon's small durable state files, such as the record of a failed stop. After a crash a file has
 * its old or its new content, never a mixture: S14 (atomic files). The adapter is `src/io/files/durable-file.ts`.
 */
import type { Result } from '../core/base/result.ts';

export interface Disk {
  /**
   * Resolves to undefined if there is no such file. If the checksum does not verify, the previous copy is used; without
   * a good copy, the result is a problem.
   */
  read(name: string): Promise<Result<Uint8Array | undefined>>;
  /** Resolves only when both the content and the name of the file are on disk. */
  write(name: string, bytes: Uint8Array): Promise<Result<void>>;
  remove(name: string): Promise<Result<void>>;
}
