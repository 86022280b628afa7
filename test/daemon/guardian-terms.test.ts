import { expect, it } from 'vitest';
import { guardianMarginMs } from '../../src/core/config/guardian-margin.ts';
import { guardianTerms } from '../../src/daemon/guardian-terms.ts';
import { parse } from '../core/config/parsing.ts';

it('gives the guardian the margin of the deadtime by which the peer counts', () => {
  const configuration = parse({}).configuration!;
  expect(guardianTerms(configuration).marginMs).toBe(guardianMarginMs(configuration.timing.deadtimeMs));
  expect(guardianTerms(configuration, 2000)).toMatchObject({ deadtimeMs: 2000, marginMs: 200 });
});

it('gives it the margin of pairbeat.conf where that has one', () => {
  const configuration = parse({ pairbeatConf: 'guardian_margin 900ms\n' }).configuration!;
  expect(guardianTerms(configuration).marginMs).toBe(900);
});
