import { expect, it } from 'vitest';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { prepareAlerts } from '../../../src/planner/alerts.ts';

function alertsOf(alerts: string) {
  const parsed = parseCib(
    `<cib><configuration><crm_config/><nodes/><resources/><constraints/><alerts>${alerts}</alerts></configuration></cib>`,
  );
  if (!parsed.ok) throw new Error(parsed.problem.code);
  return prepareAlerts(parsed.value.cib);
}
const meta = (id: string, name: string, value: string): string =>
  `<meta_attributes id="${id}"><nvpair id="${id}-1" name="${name}" value="${value}"/></meta_attributes>`;

it('calls an agent once for each recipient, whose settings take precedence', () => {
  const found = alertsOf(`<alert id="a" path="/opt/tell.sh">${meta('m', 'timeout', '15s')}
    <instance_attributes id="i"><nvpair id="i1" name="from" value="ha@example.com"/></instance_attributes>
    <recipient id="r1" value="alice@example.com"/>
    <recipient id="r2" value="bob@example.com">${meta('n', 'timeout', '5s')}</recipient></alert>`);
  expect(found).toMatchObject([
    { file: '/opt/tell.sh', recipient: 'alice@example.com', timeoutMs: 15_000, parameters: { from: 'ha@example.com' } },
    { file: '/opt/tell.sh', recipient: 'bob@example.com', timeoutMs: 5000 },
  ]);
});

it('calls an agent without a recipient too, with the default timeout, and no disabled agent', () => {
  const found = alertsOf(
    `<alert id="a" path="/opt/a.sh"/><alert id="b" path="/opt/b.sh">${meta('m', 'enabled', 'false')}</alert>`,
  );
  expect(found).toEqual([{ kind: 'agent', file: '/opt/a.sh', parameters: {}, timeoutMs: 30_000, isOfCluster: true }]);
});

it('sends an agent only the events that it has selected', () => {
  const select =
    '<select><select_nodes/><select_attributes><attribute id="x" name="pingd"/></select_attributes></select>';
  expect(alertsOf(`<alert id="a" path="/opt/a.sh">${select}</alert>`)).toMatchObject([
    { eventKinds: ['node', 'attribute'], attributes: ['pingd'] },
  ]);
});
