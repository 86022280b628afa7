/** Opens the files that `keepStoredFiles` has kept from the stories on whole hosts. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { parseStages } from '../../../src/admin/procedures/add-witness/host-steps.ts';
import { valuesOf } from '../../../src/admin/procedures/fencing/devices.ts';
import { generated } from '../../../src/admin/procedures/init/compose-unit.ts';
import { credentialsIn, decode } from '../../../src/admin/procedures/witness/witness-files.ts';
import { allPrimitives } from '../../../src/core/cib/lookup.ts';
import type { Cib } from '../../../src/core/cib/model.ts';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { volumesIn } from '../../../src/core/volume/configured.ts';
import { drbdFile, drbdText, parametersOf, settingsFault } from '../../../src/core/volume/settings.ts';
import { withStoredSecrets } from '../../../src/io/fencing/stored-secrets.ts';
import { readMarks } from '../../../src/io/kept-files/marks.ts';
import { preparedWatchdog, watchdogFiles } from '../../../src/readiness/host/watchdog-check.ts';
import { devicePassword } from '../../support/fence-devices/mocks.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { expectOpensWhole } from './record-readers.ts';
import { isAtLeast, releases, storedFilesArchive, unpackStoredFiles } from './releases.ts';
import { expectTasksResumable } from './task-records.ts';

const recordings = releases.flatMap((release) => {
  const folder = dirname(storedFilesArchive(release, 'stories/any'));
  return (existsSync(folder) ? readdirSync(folder) : []).map((file) => ({ release, story: basename(file, '.tar.gz') }));
});

/** The tasks that the recording of each story must contain. */
const tasksOf: Readonly<Record<string, readonly string[]>> = {
  'every-feature': [
    ...['add fencing', 'remove fencing', 'add files', 'add service', 'add alert', 'add web'],
    ...['patch', 'replace', 'remove --all'],
  ],
  volume: ['add volume'],
  witness: ['add witness'],
  'fencing-agent': ['add fencing AGENT'],
};

describe.each(recordings)('the files of release $release from the story $story', ({ release, story }) => {
  let folder: string;
  beforeAll(() => {
    folder = temporaryDirectory();
    unpackStoredFiles(release, `stories/${story}`, folder);
  });

  /** Returns the folder that holds `name`, for each version of that file. */
  function foldersWith(name: string): string[] {
    const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
      path.endsWith(`/${name}`),
    );
    expect(paths, name).not.toEqual([]);
    return paths.sort().map((path) => join(folder, path.slice(0, -name.length)));
  }
  const textsOf = (name: string): string[] => foldersWith(name).map((one) => readFileSync(join(one, name), 'utf8'));

  it('each task opens whole at every step, and its plan gives as many steps as it had', async () => {
    const names = await expectTasksResumable(foldersWith('procedure.json'));
    expect(names).toEqual(expect.arrayContaining([...tasksOf[story]!]));
  });

  if (story === 'every-feature')
    it.each(['compared.json', 'files.json', 'files/state.json', 'files/undo.json'])(
      '%s opens whole in every version',
      async (name) => {
        for (const one of foldersWith(name)) await expectOpensWhole(one, name);
      },
    );

  if (story === 'every-feature' && isAtLeast(release, '1.3.0')) {
    it('the unit of a Compose project names its project and file', () => {
      for (const unitDir of foldersWith('compose-wiki.service'))
        expect(generated(unitDir, 'compose-wiki.service')).toEqual({
          name: 'wiki',
          file: '/srv/wiki/compose.yaml',
          isExempt: release === '1.3.0',
        });
    });

    it('a patched host still doubts its copied files', () => {
      for (const stateDir of foldersWith('files/was-patched')) expect(readMarks({ stateDir })).toEqual(['patched']);
    });
  }

  if (story === 'witness') {
    it('the former and the new settings of a witness open', () => {
      for (const text of textsOf('witness-change.json')) {
        expect(parseStages(text)).toEqual({ ok: true, value: JSON.parse(text) });
        const { armed, after } = JSON.parse(text);
        expect(decode(armed['ha.cf'])).toContain('watchdog /dev/null');
        expect(credentialsIn(after)['cert.pem']).toContain('BEGIN CERTIFICATE');
      }
    });

    it('a prepared watchdog keeps its device, and the paths of its files', () => {
      for (const root of foldersWith(watchdogFiles.record.slice(1))) expect(preparedWatchdog(root)).toBe('/dev/null');
      for (const path of [watchdogFiles.unit, watchdogFiles.dropIn]) expect(textsOf(path.slice(1))).not.toContain('');
    });
  }

  if (story === 'fencing-agent')
    it("each device's reference in the CIB leads to its password", () => {
      for (const xml of textsOf('cib.xml')) {
        const { resources } = (parseCib(xml) as { value: { cib: Cib } }).value.cib.configuration;
        const devices = allPrimitives(resources).filter((one) => one.class === 'stonith');
        expect(devices).toHaveLength(2);
        for (const device of devices) {
          const reference = valuesOf(device)['password']!;
          const haDir = resolve(foldersWith(reference.replace('file:/etc/ha.d/', ''))[0]!);
          const values = { password: reference.replace('/etc/ha.d', haDir) };
          const parameters = { form: 'named', values } as const;
          const opened = withStoredSecrets({ name: device.id, type: 'fence_eps', kind: 'agent', parameters }, haDir);
          expect(opened.parameters).toMatchObject({ values: { password: devicePassword } });
        }
      }
    });

  if (story === 'volume')
    it('a volume keeps its parameters, and its name, device, secret, disks and addresses in DRBD', () => {
      const identityIn = (text: string): unknown =>
        text.match(/^resource \S+|device minor \d+|meta-disk \w+|shared-secret "\w+"|^ {2}on .*/gm);
      for (const xml of textsOf('cib.xml')) {
        const volumes = volumesIn((parseCib(xml) as { value: { cib: Cib } }).value.cib);
        expect(volumes).not.toEqual([]);
        for (const { id: _, clone: __, ...settings } of volumes) {
          expect(settingsFault(settings)).toBeUndefined();
          for (const [name, value] of Object.entries(parametersOf(settings)))
            if (xml.includes(`name="${name}"`)) expect(xml).toContain(`name="${name}" value="${value}"`);
          const present = identityIn(drbdText(settings, { node: 'node1', hostname: 'node1' }));
          for (const text of textsOf(drbdFile(settings.minor).slice(1))) expect(present).toEqual(identityIn(text));
        }
      }
    });
});
