/** Tests that the state of an earlier release stays readable after fields are renamed or moved. */
import { expect, it } from 'vitest';
import { createAliaser } from './present-names.ts';

it('shows renamed and moved fields with their current values, and hides them from the old code', () => {
  const addAliases = createAliaser([
    { in: 'fencing', from: 'proof', to: 'evidence' },
    { in: 'fencing', from: 'evidence', to: 'outcome.evidence' },
    { in: 'crm', from: 'asked', to: 'question' },
    { in: 'groups.*', from: 'marked', to: 'takenUnfenced' },
  ]);
  const node = { fencing: { proof: 1 }, groups: [{ marked: false }] };
  addAliases(node);
  node.fencing.proof = 2;
  node.groups.push({ marked: true });
  addAliases(node);
  expect(node).toHaveProperty('fencing.outcome.evidence', 2);
  expect(node).toHaveProperty('groups.1.takenUnfenced', true);
  expect(structuredClone(node)).toEqual({ fencing: { proof: 2 }, groups: [{ marked: false }, { marked: true }] });
});
