import { expect, it } from 'vitest';
import { noOptimizerFlags } from '../../../../src/io/system/compiler-flags.ts';

it('turns off Maglev in the versions of Node.js that have it', () => {
  expect(noOptimizerFlags('20.19.2')).toEqual(['--no-opt']);
  for (const version of ['22.0.0', '24.1.0', '26.0.0'])
    expect(noOptimizerFlags(version)).toEqual(['--no-opt', '--no-maglev']);
});
