/** The parts of the README and the manual that depend on the repository's address. */
import { latestFiles } from './address.ts';

interface Section {
  readonly place: RegExp;
  readonly withoutAddress: string;
  readonly withAddress: (address: string) => string;
}

const code = (...lines: string[]): string => ['```', ...lines, '```'].join('\n');
const aptCommands = (address: string): string =>
  code(
    `sudo curl -fsSLo /etc/apt/sources.list.d/pairbeat.sources ${latestFiles(address)}/pairbeat.sources`,
    'sudo apt update && sudo apt install pairbeat',
  );
const dnfCommands = (address: string): string =>
  code(
    `sudo curl -fsSLo /etc/yum.repos.d/pairbeat.repo ${latestFiles(address)}/pairbeat.repo`,
    'sudo dnf install pairbeat',
  );

const sections: Readonly<Record<string, Section>> = {
  'README.md': {
    place: /^\*\*Install it\*\*.*?(?=\n\n\*\*Run it\*\*)/ms,
    withoutAddress: `**Install it** on both hosts. The package includes its own Node.js, and you [build it once](#build-the-package).

${code('sudo apt install ./pairbeat_*.deb')}`,
    withAddress: (address) =>
      `**Install it** on both hosts. The package includes its own Node.js. There are also [an RPM and a tarball](docs/start/install.md).

${aptCommands(address)}`,
  },
  'docs/start/install.md': {
    place: /(?<=^# Install Pairbeat\n\n).*?(?=\n\n\| File \|)/s,
    withoutAddress: '[Build the packages](#build-the-packages) once, and install one file on both nodes as root.',
    withAddress: (address) => `Add the signed repository on both nodes, and install from it. With apt:

${aptCommands(address)}

With dnf:

${dnfCommands(address)}

\`apt upgrade\` or \`dnf upgrade\` then installs each new release, so read [how to upgrade](../operate/upgrade.md). By default, unattended-upgrades does not use this repository.

You can instead [download one file](${address}/releases/latest), or [build it](#build-the-packages), and install it as root. \`SHA256SUMS.asc\` signs the checksums with the key \`pairbeat.asc\`.`,
  },
};

export const downloadPages: readonly string[] = Object.keys(sections);

/** Returns the text that a page must have for this address. Other pages stay as they are. */
export function withDownload(page: string, text: string, address: string | undefined): string {
  const section = sections[page];
  if (section === undefined) return text;
  if (!section.place.test(text)) throw new Error(`${page} does not contain ${section.place}`);
  return text.replace(section.place, () =>
    address === undefined ? section.withoutAddress : section.withAddress(address),
  );
}
