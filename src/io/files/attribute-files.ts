/**
 * Publishes the transient node attributes as small files in the run directory, one per attribute: `reboot/NODE/NAME`.
 * Resource agents call `crm_attribute` and similar commands in their monitors. The shell script behind those
 * (`src/commands/quick.sh`) reads these files, which avoids starting Node.js for a tenth of a second. The files are
 * valid only while the daemon runs, and readers check that.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. It writes the permanent attributes
 * (`forever`), the cluster options (`crm_config`) and the node IDs (`ids`) into the same directory. A hidden attribute
 * is one set with `attrd_updater --private`, and only root can read its file. A receipt is an ID that a script sends
 * with its change, and then waits for in `reboot/.receipts`.
 */

import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { holdsSecret } from '../../core/base/secret.ts';
import { isInternalCheckAttribute } from '../../core/checks/report.ts';
import { ledgerAttribute } from '../../core/health/report.ts';

export interface InheritedAttribute {
  readonly name: string;
  readonly value: string;
  readonly isHidden?: boolean;
}

export interface AttributeFiles {
  /**
   * This node's attributes, as an earlier daemon of this boot left them. The new daemon starts with them, so that they
   * survive its restart.
   */
  readonly inherited: readonly InheritedAttribute[];
  /** Writes an attribute's file, or removes it if there is no value. */
  write(attribute: {
    readonly node: string;
    readonly name: string;
    readonly value?: string;
    readonly isHidden?: boolean;
  }): void;
  /**
   * Confirms to a script that its change has been applied. The script cannot rely on the value, which may already have
   * changed again.
   */
  writeReceipt(receipt: string): void;
}

/**
 * Removes the files for permanent attributes that the previous daemon's planner wrote. It is called before the new
 * planner starts.
 */
export function forgetPermanentFiles(directory: string): void {
  for (const folder of ['forever', 'crm_config', 'ids'])
    rmSync(join(directory, folder), { recursive: true, force: true });
}

/**
 * Clears the previous daemon's transient attributes, which may be out of date. The planner's files are not touched,
 * because it may have written them already.
 */
export function createAttributeFiles(
  directory: string,
  { self, peer }: { readonly self: string; readonly peer: string },
  failed: (error: NodeJS.ErrnoException) => void,
): AttributeFiles {
  const attempt = (work: () => void): void => {
    try {
      work();
    } catch (error) {
      failed(error as NodeJS.ErrnoException);
    }
  };
  let inherited: readonly InheritedAttribute[] = [];
  attempt(() => {
    inherited = attributesIn(join(directory, 'reboot', self));
    rmSync(join(directory, 'reboot'), { recursive: true, force: true });
    for (const node of [self, peer]) mkdirSync(join(directory, 'reboot', node), { recursive: true, mode: 0o755 });
    // The script learns the names of the two nodes from these files.
    writeFileSync(join(directory, 'self'), `${self}\n`);
    writeFileSync(join(directory, 'peer'), `${peer}\n`);
  });
  const replace = (file: string, line: string, mode = 0o644): void => {
    const temporary = join(directory, 'reboot', '.new');
    rmSync(temporary, { force: true });
    writeFileSync(temporary, `${line}\n`, { mode });
    renameSync(temporary, file);
  };
  let receipts: readonly string[] = [];
  return {
    inherited,
    write({ node, name, value, isHidden = false }) {
      const file = join(directory, 'reboot', node, fileNameOf(name));
      if (value === undefined) attempt(() => rmSync(file, { force: true }));
      else attempt(() => replace(file, value, isHidden ? hiddenMode : modeOfValue(name, value)));
    },
    writeReceipt(receipt) {
      // The receipt comes from a script's message. Anything but a short ID could corrupt the space-separated list.
      if (!/^[\d.-]{1,40}$/.test(receipt)) return;
      receipts = [...receipts, receipt].slice(-receiptsMax);
      attempt(() => replace(join(directory, 'reboot', '.receipts'), receipts.join(' ')));
    },
  };
}

/** The number of receipts that are kept, far more than scripts run at one time. */
const receiptsMax = 64;
/** The file mode by which a hidden attribute is recognized after a restart. */
const hiddenMode = 0o600;

/**
 * Returns the mode of a file with an attribute's value. Agents read ordinary attributes as the user of their service.
 * Only root reads a secret or a check's output, whose mode must differ from `hiddenMode`.
 */
export const modeOfValue = (name: string, value: string): number =>
  holdsSecret(name, value) || isInternalCheckAttribute(name) ? 0o400 : 0o644;

function attributesIn(folder: string): InheritedAttribute[] {
  if (!existsSync(folder)) return [];
  // Dot files are bookkeeping. Names with `#` are internal attributes, of which only the ledger and those of
  // node health and of checks are inherited.
  const files = readdirSync(folder).filter(
    (file) =>
      !/^[.#]/.test(file) || file.startsWith('#health') || file === ledgerAttribute || isInternalCheckAttribute(file),
  );
  return files.map((file) => {
    const path = join(folder, file);
    const isHidden = (statSync(path).mode & 0o777) === hiddenMode;
    const value = readFileSync(path, 'utf8').replace(/\n$/, '');
    return { name: nameOfFile(file), value, ...(isHidden ? { isHidden } : {}) };
  });
}

/** Escapes the characters of an attribute name that cannot appear in a file name. */
export function fileNameOf(name: string): string {
  return name.replace(/[%/]/g, encodeURIComponent).replace(/^\./, '%2E');
}

export function nameOfFile(file: string): string {
  return decodeURIComponent(file);
}
