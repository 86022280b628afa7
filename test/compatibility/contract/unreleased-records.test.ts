/** Opens handwritten samples of the stored files that no recording of a release has yet. */
import { it } from 'vitest';
import { productFile } from '../../../src/io/system/product-files.ts';
import { expectOpensWhole, unreleasedRecordNames } from './record-readers.ts';

it.each(unreleasedRecordNames)('%s opens whole', (name) =>
  expectOpensWhole(productFile('test/support/data/unreleased'), name),
);
