/** The answers that each release gave to the stories. Only record.ts writes them; `zless` shows them. */
import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { productFile } from '../../../../src/io/system/product-files.ts';
import type { Answer } from '../caller.ts';
import type { Release } from '../releases.ts';
import type { Story } from './stories.ts';

/** The key is `STAGE: REQUEST`. */
export type Recording = Record<string, Answer>;

const fileOf = (release: Release, { mode }: Story): string =>
  productFile(`test/support/data/release-${release}/${mode}-answers.json.gz`);

export const readRecording = (release: Release, story: Story): Recording =>
  JSON.parse(gunzipSync(readFileSync(fileOf(release, story))).toString());

export function writeRecording(release: Release, story: Story, recording: Recording): void {
  writeFileSync(fileOf(release, story), gzipSync(JSON.stringify(recording, undefined, 1), { level: 9 }));
}
