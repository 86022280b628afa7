/**
 * What is known of the nodes, as small files in the run directory: scripts that agents call in their monitors read one with a built-in
 * of the shell, where a program that asks the daemon would take a tenth of a second (shell/attributes.sh). They live as long as the
 * daemon does; who reads them looks whether it is there.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface InheritedAttribute {
  readonly name: string;
  readonly value: string;
  readonly isHidden?: boolean;
}

export interface AttributeFiles {
  /** What an earlier daemon of this boot kept of this node. */
  readonly inherited: readonly InheritedAttribute[];
  /** An attribute as it was last said; without a value it is gone. */
  write(attribute: {
    readonly node: string;
    readonly name: string;
    readonly value?: string;
    readonly isHidden?: boolean;
  }): void;
  /** A script's change is in force, or was: somebody else may have changed it again by the time that it looks. */
  writeReceipt(receipt: string): void;
}

/** What the planner of an earlier daemon has written: before the next one begins. */
export function forgetPermanentFiles(directory: string): void {
  for (const folder of ['forever', 'crm_config', 'ids'])
    rmSync(join(directory, folder), { recursive: true, force: true });
}

/** What an earlier daemon knew of the nodes may be wrong by now. The planner may have written its part already. */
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
      else attempt(() => replace(file, value, isHidden ? hiddenMode : undefined));
    },
    writeReceipt(receipt) {
      if (!/^[\d.-]{1,40}$/.test(receipt)) return;
      receipts = [...receipts, receipt].slice(-receiptsMax);
      attempt(() => replace(join(directory, 'reboot', '.receipts'), receipts.join(' ')));
    },
  };
}

/** Far more than scripts run at a time. */
const receiptsMax = 64;
/** By this a hidden one is known again. */
const hiddenMode = 0o600;

function attributesIn(folder: string): InheritedAttribute[] {
  if (!existsSync(folder)) return [];
  const files = readdirSync(folder).filter((file) => !/^[.#]/.test(file) || file.startsWith('#health'));
  return files.map((file) => {
    const path = join(folder, file);
    const isHidden = (statSync(path).mode & 0o777) === hiddenMode;
    const value = readFileSync(path, 'utf8').replace(/\n$/, '');
    return { name: nameOfFile(file), value, ...(isHidden ? { isHidden } : {}) };
  });
}

/** Names have more characters than a file name may have. */
export function fileNameOf(name: string): string {
  return name.replace(/[%/]/g, encodeURIComponent).replace(/^\./, '%2E');
}

export function nameOfFile(file: string): string {
  return decodeURIComponent(file);
}
