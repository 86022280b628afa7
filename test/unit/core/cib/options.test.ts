import { describe, expect, it } from 'vitest';
import {
  canonicalName,
  canonicalValue,
  isValidValue,
  namesOf,
  optionNamed,
  optionsByScope,
  optionValue,
} from '../../../../src/core/cib/options.ts';
import { clusterOptionsReference } from '../../../../src/protocol/option-reference.ts';

const everyOption = Object.values(optionsByScope).flat();

describe('alternative names and spellings', () => {
  it('are read for cluster properties, where the Pacemaker 3.0 name takes precedence', () => {
    expect(optionNamed('cluster', 'fencing-enabled')).toBe(optionNamed('cluster', 'stonith-enabled'));
    expect(canonicalName('cluster', 'fencing-timeout')).toBe('stonith-timeout');
    expect(optionValue('cluster', { 'fencing-enabled': 'false' }, 'stonith-enabled')).toBe('false');
    expect(optionValue('cluster', { 'stonith-enabled': 'true', 'fencing-enabled': 'false' }, 'stonith-enabled')).toBe(
      'false',
    );
  });

  it('are read for clones, where the old name applies only by itself', () => {
    expect(optionValue('clone', { 'master-max': '2' }, 'promoted-max')).toBe('2');
    expect(optionValue('clone', { 'master-max': '2', 'promoted-max': '1' }, 'promoted-max')).toBe('1');
  });

  it('are read for the values of a choice', () => {
    expect(optionValue('resource', { 'target-role': 'slave' }, 'target-role')).toBe('Unpromoted');
    expect(optionValue('cluster', { 'no-quorum-policy': 'fence' }, 'no-quorum-policy')).toBe('suicide');
    expect(optionValue('cluster', { 'fencing-action': 'poweroff' }, 'stonith-action')).toBe('off');
    expect(canonicalValue(optionNamed('cluster', 'placement-strategy')!, 'toString')).toBe('toString');
  });

  it('yield the default for an unset option, and the plain value for an unknown one', () => {
    expect(optionValue('cluster', {}, 'stonith-enabled')).toBe('true');
    expect(optionValue('resource', {}, 'requires')).toBeUndefined();
    expect(optionValue('resource', { colour: 'red' }, 'colour')).toBe('red');
  });
});

describe('a value', () => {
  it.each([
    ['cluster', 'stonith-enabled', 'on', true],
    ['cluster', 'stonith-enabled', 'perhaps', false],
    ['cluster', 'batch-limit', '-1', true],
    ['cluster', 'batch-limit', '1s', false],
    ['cluster', 'node-health-red', '-INFINITY', true],
    ['resource', 'priority', '12x', false],
    ['resource', 'failure-timeout', '10m', true],
    ['resource', 'failure-timeout', 'soon', false],
    ['cluster', 'load-threshold', '80', false],
    ['resource', 'target-role', 'Master', true],
    ['resource', 'target-role', 'Leader', false],
  ] as const)('of %s option %s: %s is valid: %s', (scope, name, value, valid) => {
    expect(isValidValue(optionNamed(scope, name)!, value)).toBe(valid);
  });
});

describe('the table', () => {
  it('has only valid defaults', () => {
    const wrong = everyOption.filter((option) => option.default !== undefined && !isValidValue(option, option.default));
    expect(wrong.map(({ name }) => name)).toEqual([]);
  });

  it('has no name twice in a scope', () => {
    for (const options of [
      optionsByScope.cluster,
      optionsByScope.resource,
      optionsByScope.group,
      optionsByScope.clone,
      optionsByScope.operation,
      optionsByScope.fencing,
    ]) {
      const names = options.flatMap(namesOf);
      expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
    }
  });

  it('lists the values of each choice, and maps each alias to one of them', () => {
    for (const option of everyOption.filter(({ type }) => type === 'choice')) {
      expect(option.values?.length, option.name).toBeGreaterThan(1);
      for (const word of Object.values(option.valueAliases ?? {})) expect(option.values).toContain(word);
    }
  });

  it('is complete in the reference page', () => {
    const page = clusterOptionsReference();
    const names = everyOption.map(({ name }) => name);
    expect(names.filter((name) => !page.includes(`\n### ${name}:`) && !page.includes(`\`${name}\``))).toEqual([]);
  });
});
