import { expect, it } from 'vitest';
import { guardianMarginMs } from '../../../../src/core/config/runtime/guardian-margin.ts';
import { guardianSettingsOf } from '../../../../src/daemon/configuration/guardian-settings.ts';
import { parse } from '../../core/config/parsing.ts';

it('derives the margin from the deadtime that the peer applies', () => {
  const configuration = parse({}).configuration!;
  expect(guardianSettingsOf(configuration).marginMs).toBe(guardianMarginMs(configuration.timing.deadtimeMs));
  expect(guardianSettingsOf(configuration, 2000)).toMatchObject({ deadtimeMs: 2000, marginMs: 200 });
});

it('uses guardian_margin from pairbeat.conf if it is set', () => {
  const configuration = parse({ pairbeatConf: 'guardian_margin 900ms\n' }).configuration!;
  expect(guardianSettingsOf(configuration).marginMs).toBe(900);
});
