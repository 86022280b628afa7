/** A record holds a plan and the number of a step, so the plans of 1.2.0 must keep their steps in this order. */
import { join } from 'node:path';
import { it } from 'vitest';
import { removeAll } from '../../../../src/admin/procedures/dissolve/remove-all.ts';
import { replaceTask } from '../../../../src/admin/procedures/replace/task.ts';
import type { RecordedTask } from '../../../../src/admin/procedures/runner/task.ts';
import { expectGolden } from '../../../support/golden.ts';

const status = { ok: true, value: { protection: { state: 'PROTECTED' } } };
const context = {
  pair: { nodes: ['node1', 'node2'], directories: { haDir: '/etc/ha.d' }, status: () => status, on: () => ({}) },
};
const volume = { id: 'data', directory: '/srv/data', port: 7789, disks: { node1: '/dev/sdb', node2: '/dev/sdc' } };
const move = (last: number) => ({ former: `10.0.${last}.2`, link: [{}, { ip: `10.0.${last}.3` }] });

async function outlineOf(task: RecordedTask<never>, plan: object): Promise<string> {
  const steps = task
    .steps(plan as never, context as never)
    .map(({ title, undo, isIrreversible, worksWithoutPeer }) =>
      [title, undo && '[undo]', isIrreversible && '[irreversible]', worksWithoutPeer && '[alone]']
        .filter(Boolean)
        .join(' '),
    );
  const notes = new Map([
    ['peer', 'dismissed'],
    ['copy db', 'delete it'],
    ['witness', 'Clean up the witness.'],
  ]);
  const [before, after] = [task.describe(plan as never), await task.report(plan as never, context as never, notes)];
  return `${JSON.stringify({ before, steps, after }, undefined, 2)}\n`;
}

const golden = (name: string): string => join(import.meta.dirname, 'golden', `${name}.txt`);

it('replaces a host of a pair with every feature', async () => {
  const plan = {
    ...{ host: 'new', node: 'node2', proof: 'device', stamp: 'STAMP', needs: { units: [] }, blocks: [[], []] },
    ...{ moves: [move(0)], manual: ['mysql'], hasDevices: true, hasDetour: true, witness: 'etcd' },
    databases: [{ resource: 'db', moves: [move(1)], setAside: ['/var/lib/db'] }],
    volumes: [{ volume, succession: move(2) }],
  };
  expectGolden(golden('replace'), await outlineOf(replaceTask(undefined as never), plan));
});

it('dissolves a pair with every feature', async () => {
  const resources = [
    { kind: 'volume', id: 'data', node: 'node1', volume },
    { kind: 'database', id: 'db', node: 'node2' },
    { kind: 'unit', id: 'nginx', unit: 'nginx.service', node: 'node1', isRunning: true },
    { kind: 'address', id: 'address', ip: '10.0.0.9' },
  ];
  const removal = { resources, dependents: [], addressUsers: [], effects: [] };
  const plan = { folder: '/kept', pair: { removal, hasWitness: true, hasFencing: true } };
  expectGolden(golden('remove-all'), await outlineOf(removeAll, plan));
});
