/** Reads the files that hold the administrator's choices on one host, and writes them on a new one. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type Result, success } from '../../../core/base/result.ts';
import { changesBetween, type Entry } from '../../../core/kept-files/entries.ts';
import { loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import { type Contents, readTree } from '../../../io/kept-files/read-tree.ts';
import { TreeWriter } from '../../../io/kept-files/write-tree.ts';
import { problemOf } from '../files/inspect.ts';
import { type RunProgram, readUnits, runProgram } from '../init/systemd.ts';
import { castDevicesOf } from '../replace/needs.ts';
import type { NodeContext, NodeStep, StepTable } from '../runner/node-steps.ts';

export interface Image {
  readonly node: string;
  readonly host: string;
  /** The keys match `savedTree`. */
  readonly trees: Readonly<Record<string, readonly Entry[]>>;
  /** The files in Base64, by their digests. */
  readonly contents: Readonly<Record<string, string>>;
  /** Those of `serverUnits` that start at boot. */
  readonly enabled: readonly string[];
  /** The devices of its broadcast and multicast links. */
  readonly devices: readonly string[];
  /** The files in ha.d that are as a package has installed them. */
  readonly packaged: readonly string[];
}

const settings =
  /(unit-guard|health-failover|requests|rehearsal-(setting|accepted)|compared|data-folders|unit-records|init)\.json(\.previous)?|data-judged|accepted-[\w-]+/;
/** A backup can name no other path. The identity, the promises and the records of data belong to the old hosts. */
export const savedTree: RegExp = new RegExp(
  `^(ha\\.d|default/heartbeat|state/(${settings.source})|units/pairbeat-(web|serve)\\.service\\.d)$`,
);
export const serverUnits: readonly string[] = ['pairbeat-web.service', 'pairbeat-serve.service'];

export type Places = NodeContext & { readonly unitDir: string };

const defaultsOf = (haDir: string): string => join(haDir, '../default');

function pathOf({ haDir, stateDir, unitDir }: Places, key: string): string {
  const [kind, name = ''] = key.split('/');
  const folder =
    kind === 'state' ? stateDir : kind === 'units' ? unitDir : kind === 'default' ? defaultsOf(haDir) : haDir;
  return join(existsSync(folder) ? realpathSync(folder) : folder, name);
}

export function explained<Value>(node: string, work: () => Value): Result<Value> {
  try {
    return success(work());
  } catch (error) {
    return { ok: false, problem: problemOf(node, error) };
  }
}

export async function readImage(places: Places, run: RunProgram = runProgram): Promise<Result<Image>> {
  const { node, haDir, stateDir, unitDir } = places;
  const { configuration } = await loadConfiguration({ haDir }, { awaitedDevices: 'any' });
  const conffiles = await run(['dpkg-query', '--show', `--showformat=\${Conffiles}\n`]);
  // A host may have no systemd.
  const units = await readUnits(run, serverUnits);
  const enabled = units.ok ? units.value.flatMap(({ id, isEnabled }) => (isEnabled ? id : [])) : [];
  return explained(node, () => {
    const keysIn = (kind: string, folder: string): string[] =>
      (existsSync(folder) ? readdirSync(folder) : []).map((name) => `${kind}/${name}`);
    const keys = [
      'ha.d',
      ...keysIn('default', defaultsOf(haDir)),
      ...keysIn('state', stateDir),
      ...keysIn('units', unitDir),
    ];
    const files: Contents = new Map();
    const entriesOf = (key: string): Entry[] =>
      readTree(pathOf(places, key), files).entries.map(({ mtimeMs, ctimeMs, birthtimeMs, ...entry }) => entry);
    const trees = Object.fromEntries(keys.filter((key) => savedTree.test(key)).map((key) => [key, entriesOf(key)]));
    const contents = Object.fromEntries([...files].map(([digest, bytes]) => [digest, bytes.toString('base64')]));
    const isPackaged = ({ name, content }: Entry): boolean =>
      conffiles.ok
        ? conffiles.value.includes(
            ` ${join(haDir, name)} ${createHash('md5')
              .update(files.get(content) ?? '')
              .digest('hex')}`,
          )
        : name === 'shellfuncs';
    const packaged = trees['ha.d']!.filter(isPackaged).map(({ name }) => name);
    const devices = castDevicesOf(configuration?.links ?? []);
    return { node, host: hostname().toLowerCase(), trees, contents, enabled, devices, packaged };
  });
}

/** The packages of the new host may be later ones, so their files in `folder` take the place of the saved ones. */
export function withInstalled(image: Image, folder: string): Image {
  const contents = { ...image.contents };
  const entries = image.trees['ha.d']!.map((entry) => {
    const path = join(folder, entry.name);
    if (!image.packaged.includes(entry.name) || !existsSync(path)) return entry;
    contents[path] = readFileSync(path, 'base64');
    return { ...entry, content: path };
  });
  return { ...image, contents, trees: { ...image.trees, 'ha.d': entries } };
}

/** Throws if an owner is missing. It follows no link, and deletes no other file. */
export function writeImage(places: Places, { trees, contents }: Image, isDryRun: boolean = false): void {
  const files: Contents = new Map(Object.entries(contents).map(([key, text]) => [key, Buffer.from(text, 'base64')]));
  for (const [key, entries] of Object.entries(trees)) {
    const [writer, changes] = [new TreeWriter(pathOf(places, key), files), changesBetween([], entries)];
    writer.checkOwners(changes);
    if (!isDryRun) writer.apply(changes);
  }
}

/** Random bytes of this size fit into one message. */
export const pieceBytes: number = 38_000;

/** Each piece is cut from a new image. If a file changes in between, the checksum of gzip shows that. */
export const imageSteps: StepTable<{ readonly read: NodeStep<{ readonly offset: number }, string> }> = {
  name: 'backup',
  on: (context) => ({
    async read({ offset }) {
      const image = await readImage({ ...context, unitDir: '/etc/systemd/system' });
      return image.ok
        ? success(gzipSync(JSON.stringify(image.value)).toString('base64', offset, offset + pieceBytes))
        : image;
    },
  }),
};
