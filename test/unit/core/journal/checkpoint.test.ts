import { expect, it } from 'vitest';
import { settingsInPresentNames } from '../../../../src/core/journal/recording/checkpoint.ts';
import { formerNames } from '../../../../src/core/journal/recording/former-names.ts';
import { applyRenames, revertRenames } from '../../../../src/core/journal/recording/renaming.ts';
import type { NodeSettings } from '../../../../src/core/node/settings.ts';
import { nodeOptions } from '../node/lone-node.ts';

const throughJson = (settings: object): NodeSettings => JSON.parse(JSON.stringify(settings));

it('lets a recorded reload without fencing replace the former fencing settings', () => {
  const recorded = throughJson({ ...nodeOptions('node1'), fencing: undefined });
  const options = { fencing: 'former', ...settingsInPresentNames(recorded, formerNames.length) };
  expect(options.fencing).toBeUndefined();
});

it('translates the settings of a reload that an older release recorded', () => {
  const settings = settingsInPresentNames(throughJson({ ...nodeOptions('node1'), unmanaged: true }), 0);
  expect(settings.awaitsCib).toBe(true);
  expect(settings).not.toHaveProperty('unmanaged');
});

it.each([
  [{ pairNeedsProof: false }, { kind: 'silence' }],
  [{ pairNeedsProof: true }, { kind: 'proof' }],
  [
    { pairNeedsProof: true, pairNeedsEnforcement: true },
    { kind: 'proof', needsEnforcement: true },
  ],
])('translates the fencing rule %j of release 1.0.0 in both directions', (flags, pairRule) => {
  const state = { fencing: { ...flags } };
  const renames = formerNames.slice(formerNames.findIndex(({ from }) => from === 'pairNeedsProof'));
  applyRenames(state, renames);
  expect(state.fencing).toEqual({ pairRule });
  revertRenames(state, renames);
  expect(state.fencing).toEqual(flags);
});
