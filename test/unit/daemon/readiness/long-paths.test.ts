import { expect, it } from 'vitest';
import { formatFindings } from '../../../../src/core/findings/report.ts';
import { OwnReport } from '../../../../src/daemon/readiness/own-report.ts';
import { describeLine } from '../../../../src/messages/catalogue.ts';

const advice = 'Create it, or correct the unit.';
const textWith = (depth: number): string => `shop.service needs /srv${'/folder'.repeat(depth)}/shop.conf. ${advice}`;

it.each([55, 500])('the status keeps the advice and the name of a file that lies %i folders deep', (depth) => {
  const outcome = { checked: [], findings: [{ level: 'warning' as const, text: textWith(depth) }] };
  const [finding] = new OwnReport((text) => text).update({ units: outcome }, 0).findings;
  const line = describeLine({ code: 'readiness-finding', fields: { nodes: 'node2', text: finding!.text } });
  expect(line).toContain('node2: shop.service needs /srv/folder');
  expect(line).toContain(`/shop.conf. ${advice}`);
});

it("an agent's finding keeps its advice too", () => {
  expect(formatFindings([{ level: 'warning', text: textWith(500) }])).toContain(`/shop.conf. ${advice}`);
});
