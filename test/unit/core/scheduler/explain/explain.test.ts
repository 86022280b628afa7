/** Explains every resource of random CIBs. The planner explains resources in every plan, so this must never throw. */

import { expect, it } from 'vitest';
import { previewCluster } from '../../../../../src/admin/preview/preview.ts';
import { parseCib } from '../../../../../src/core/cib/xml.ts';
import { explain, whyNotOn } from '../../../../../src/core/scheduler/explain/explain.ts';
import { PlanService } from '../../../../../src/planner/plan-service.ts';
import { generate } from '../../../../compatibility/scheduler/random-cib/generate.ts';
import { ask, cibOf, dummy, environment, node, nowS } from '../../../planner/cluster.ts';

function textsFor(seed: number): string[] {
  const parsed = parseCib(generate(seed).xml);
  const preview = parsed.ok ? previewCluster(parsed.value.cib) : parsed;
  if (!preview.ok) throw new Error(`Seed ${seed}: ${preview.problem.code}`);
  const { decision } = preview.value.simulation;
  const { resourceById, nodes } = decision.cluster;
  return [...resourceById.keys()].flatMap((id) =>
    [explain(decision, id), ...nodes.map(({ name }) => whyNotOn(decision, id, name))].flatMap((answer) =>
      answer === undefined
        ? []
        : [`${seed}: ${'text' in answer ? answer.text : answer.sentence} -> ${answer.advice ?? ''}`],
    ),
  );
}

it('gives complete texts, whose advice removes no protection', () => {
  const texts = Array.from({ length: 200 }, (_, index) => textsFor(index + 1)).flat();
  expect(texts.length).toBeGreaterThan(1000);
  expect(texts.filter((text) => /undefined|\?|\{|-> .*(delete|remove|stonith-enabled=false)/i.test(text))).toEqual([]);
});

it.each([
  ['monitor', 0, 'stopped'],
  ['start', 1_000_000, 'start-failed'],
] as const)('quotes the reason of an agent whose %s answers "not installed"', (task, count, presence) => {
  const result = { resource: 'db', task, intervalMs: 0, exitCode: 5, count, ageMs: 0 };
  const failures = [{ ...result, reason: 'no command /opt/pg_ctl' }];
  const names = ['node1', 'node2'];
  const question = ask(...names.map((name) => node(name, { db: presence }, { failures })));
  const answer = explain(new PlanService(cibOf(dummy('db')), environment, names).decide(question, nowS), 'db');
  expect(answer?.sentence).toContain('/opt/pg_ctl');
  expect(answer?.advice).toMatch(/^Check the paths in its parameters/);
});
