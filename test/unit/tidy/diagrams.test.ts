/** Checks that the diagrams in docs/diagrams match the state machines. `UPDATE_GOLDEN=1` regenerates them. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fenceRequestMachine } from '../../../src/core/node/fencing/request-machine.ts';
import { groupMachine } from '../../../src/core/node/groups/group-machine.ts';
import { handoverMachine } from '../../../src/core/node/haresources/handover-machine.ts';
import { membershipMachine } from '../../../src/core/node/membership/membership-machine.ts';
import { legends } from './diagram-legends.ts';
import { diagramOf } from './diagrams.ts';

const folder = join(import.meta.dirname, '../../../docs/diagrams');

it.each([
  ['node', 'The membership of a node', membershipMachine],
  ['group', 'The states of a group on one node', groupMachine],
  ['handover', 'The states of a handover', handoverMachine],
  ['fencing', 'The states of a request to fence the peer', fenceRequestMachine],
] as const)('docs/diagrams/%s.md matches its state machine', (name, title, machine) => {
  const path = join(folder, `${name}.md`);
  const legend = legends[name] ?? {};
  expect(Object.keys(legend).sort()).toEqual(Object.keys(machine.states).sort());
  const drawn = diagramOf(machine, title, legend);
  if (process.env['UPDATE_GOLDEN'] === '1') writeFileSync(path, drawn);
  expect(readFileSync(path, 'utf8')).toBe(drawn);
  // The diagram shows every state with a transition that leaves it.
  for (const state of Object.keys(machine.states)) expect(drawn).toContain(`${state} -->`);
});
