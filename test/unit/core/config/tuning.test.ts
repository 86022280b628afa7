/** Tests that a directive's table entry alone decides its default, its receivers and its behaviour at a reload. */
import { describe, expect, it } from 'vitest';
import type { Configuration } from '../../../../src/core/config/configuration.ts';
import { configurationChanges, reloadableConfiguration } from '../../../../src/core/config/configuration-changes.ts';
import type { Directive } from '../../../../src/core/config/directives.ts';
import { defaultValueOf } from '../../../../src/core/config/parse/directive-value.ts';
import { settingDirectives, settingLine, tuningFor } from '../../../../src/core/config/tuning.ts';
import { parse } from './parsing.ts';

const configurationWith = (pairbeatConf: string): Configuration => parse({ pairbeatConf }).configuration!;
const defaults = configurationWith('');

/** Returns a valid value that differs from the directive's default. */
function otherValue(directive: Directive): string | number | boolean {
  const value = defaultValueOf(directive);
  if (directive.shape.kind === 'choice') return directive.shape.choices.find((choice) => choice !== value)!;
  return typeof value === 'boolean' ? !value : Number(value) + 1;
}

describe.each(settingDirectives)('the directive $name', (directive) => {
  const value = otherValue(directive);
  const changed = configurationWith(`${settingLine(directive, value)}\n`);

  it('changes its own setting and no other', () => {
    expect(changed.tuning).toEqual({ ...defaults.tuning, [directive.setting]: value });
  });

  it('is applied by a reload unless it needs a restart', () => {
    const reloaded = reloadableConfiguration(defaults, changed);
    const effects = configurationChanges(defaults, changed).map(({ effect }) => effect);
    expect(reloaded.tuning).toEqual((directive.needsRestart ? defaults : changed).tuning);
    expect(new Set(effects)).toEqual(new Set([directive.needsRestart ? 'restart' : 'now']));
  });

  it('changes the digest only if both nodes must agree on it', () => {
    expect(changed.digest === defaults.digest).toBe(directive.nodeLocal);
  });
});

describe('tuningFor', () => {
  it('passes the conflict check and the stop timeout to the agent host', () => {
    const { tuning } = configurationWith('conflict_check off\nstop_timeout 7\n');
    expect(tuningFor('agentHost', tuning)).toMatchObject({ conflictCheck: false, stopTimeoutMs: 7000 });
    expect(tuningFor('agentHost', tuning)).not.toHaveProperty('waitForAll');
  });

  it('passes wait_for_all to the fencing rules', () => {
    expect(tuningFor('fencing', configurationWith('wait_for_all off\n').tuning)).toMatchObject({ waitForAll: false });
  });

  it('leaves out a setting that is absent, so that it cannot overwrite a default', () => {
    expect(tuningFor('agentHost', { conflictCheck: false })).toStrictEqual({ conflictCheck: false });
  });
});

it.each(['aa,BB,cc', 'aa, bb cc'])('reads every former host of "replaced_uuids %s", without a finding', (list) => {
  const { configuration, findings } = parse({ pairbeatConf: `replaced_uuids ${list}\n` });
  expect(configuration?.tuning.replacedUuids).toBe('aa,bb,cc');
  expect(findings).toEqual(parse({ pairbeatConf: '' }).findings);
});
