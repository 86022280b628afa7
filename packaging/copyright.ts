/**
 * Writes the `copyright` file of the Debian packages. Debian's policy wants all licence terms in that one file, so the
 * terms of the bundled libraries are appended to Pairbeat's own. scripts/bundle.mjs collects them in `LICENSES.txt` files.
 */

export interface BundledLicenses {
  /** The folder of the package that contains the libraries, such as `dist/bin`. */
  readonly folder: string;
  /** The content of its `LICENSES.txt`. */
  readonly text: string;
}

const separator = /\n-{80}\n\n/;

/** Returns `own`, which is in Debian's machine-readable format, with one paragraph more for each folder and library. */
export function copyrightFile(own: string, bundled: readonly BundledLicenses[]): string {
  const termsByLibrary = new Map<string, string>();
  const folders = bundled.map(({ folder, text }) => {
    const libraries = text.split(separator).map((entry) => {
      const [title = '', ...terms] = entry.split(/\r?\n/);
      const name = title.replace(/^@/, '').replace(/[^\w.]+/g, '-');
      termsByLibrary.set(name, terms.join('\n').trim());
      return name;
    });
    const holders = ['2026 the Pairbeat authors', ...new Set(text.match(/^\s*Copyright (\(c\)|©|\d{4}).*$/gim) ?? [])];
    return [
      `Files: ${folder}/*`,
      `Copyright: ${holders.map((holder) => holder.trim()).join('\n ')}`,
      `License: ${['Expat', ...libraries].join(' and ')}`,
    ].join('\n');
  });
  const licenses = [...termsByLibrary].map(([name, terms]) => `License: ${name}\n${indented(terms)}`);
  return `${[own.trimEnd(), ...folders, ...licenses].join('\n\n')}\n`;
}

/** Formats text as the continuation lines of a field, in which a single dot stands for an empty line. */
function indented(text: string): string {
  return text
    .split('\n')
    .map((line) => ` ${line.trimEnd() || '.'}`)
    .join('\n');
}
