import { beforeAll, describe, expect, it } from 'vitest';
import { program, stackedRootOverlays } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { cases } from './cases.ts';
import { buildProduct, runOutside } from './outside.ts';

needs(stackedRootOverlays, program('perl', 'perl-base'), program('ip', 'iproute2'), program('pgrep', 'procps'));

describe('a sandbox', () => {
  let product: string;
  beforeAll(async () => {
    product = temporaryDirectory(0o755);
    await buildProduct(product);
  });

  it.each(Object.entries(cases))('%s', async (_, { script, expected }) => {
    const { output, errors } = await runOutside(product, script, 280_000);
    expect(output, errors).toBe(expected);
  });
});
