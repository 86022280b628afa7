/** Compares the CPU time at two sizes. Eight times the resources take eight times as long, or 64 times if the growth is quadratic. */
import { expect, it } from 'vitest';
import { previewCluster } from '../../../../../src/admin/preview/preview.ts';
import { load } from '../../../../../src/cli/crm/configure/load.ts';
import { WorkingCopy } from '../../../../../src/cli/crm/configure/working-copy.ts';
import { previewOf } from '../../../../../src/cli/crm/levels/configure-commit.ts';
import type { Result } from '../../../../../src/core/base/result.ts';
import { parseCib } from '../../../../../src/core/cib/xml.ts';
import { emptyPair, pairStatements, resourceNames, shapes } from '../../../../bench/size-shapes.ts';
import { agents } from '../shell-fixture.ts';

function valueOrThrow<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(result.problem.code);
  return result.value;
}

const empty = valueOrThrow(parseCib(emptyPair));

function loaded(statements: readonly string[]): WorkingCopy {
  const workingCopy = new WorkingCopy(empty.positions.root);
  expect(load(workingCopy.session, 'update', statements.join('\n')).faults).toEqual([]);
  return workingCopy;
}

function expectLinear(work: (count: number) => void): void {
  const timeOf = (count: number): number => {
    const before = process.cpuUsage();
    work(count);
    const { user, system } = process.cpuUsage(before);
    return user + system;
  };
  // Eight small runs are as much work as one large run.
  const small = Array.from({ length: 8 }, () => timeOf(90)).reduce((sum, time) => sum + time);
  expect(timeOf(720) / small).toBeLessThan(3);
}

it.each(['groups', 'long-group', 'chain'] as const)('edits and previews the shape %s in linear time', (shape) => {
  expectLinear((count) => {
    const statements = [...pairStatements, ...shapes[shape](count)];
    const workingCopy = loaded(statements);
    const { session } = workingCopy;
    expect(load(session, 'replace', statements.join('\n')).faults).toEqual([]);
    expect(workingCopy.validate({ askAgent: agents, agents: { list: () => [] } }).errors).toEqual([]);
    expect(previewOf(empty, workingCopy.document()!.cib).actions).toHaveLength(count);
    for (const id of resourceNames(count)) session.run(`delete ${id}`);
    expect(session.draft.objects().map(({ name }) => name)).toEqual(['node', 'node']);
  });
});

const placedCount = (statements: readonly string[]): number =>
  valueOrThrow(previewCluster(loaded(statements).document()!.cib)).simulation.report.actions.length;

it('places a chain that is longer than the call stack', () => {
  const ids = resourceNames(3000);
  const statements = [...ids.map((id) => `primitive ${id} Dummy`), `colocation c inf: ${ids.toReversed().join(' ')}`];
  expect(placedCount(statements)).toBe(3000);
});

it('places resources that are connected by more paths than can be followed one by one', () => {
  const pairs = Array.from({ length: 40 }, (_, at) => `( ${resourceNames(2, 2 * at).join(' ')} )`);
  expect(placedCount([...shapes.bare(80), `colocation c inf: ${pairs.join(' ')}`])).toBe(80);
});
