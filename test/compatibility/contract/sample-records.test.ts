/** Opens handwritten samples of stored files, with optional fields that a recording may lack. */
import { it } from 'vitest';
import { productFile } from '../../../src/io/system/product-files.ts';
import { expectOpensWhole, laterRecordNames } from './record-readers.ts';

it.each(laterRecordNames)('%s opens whole', (name) => expectOpensWhole(productFile('test/support/data/samples'), name));
