import { expect, it, vi } from 'vitest';
import { readDocument } from '../../../src/planner/configuration-file.ts';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';

vi.mock('../../../src/planner/prepare-configuration.ts', async (original) => {
  const real = await original<typeof import('../../../src/planner/prepare-configuration.ts')>();
  return { ...real, prepareConfiguration: vi.fn(real.prepareConfiguration) };
});

const dummy = (id: string): string => `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy"/>`;
const cibWith = (resources: string): string =>
  `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration><crm_config/>` +
  `<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources>${resources}</resources><constraints/></configuration><status/></cib>`;

it('accepts as many resources as the reports of the nodes can hold, and refuses more', () => {
  const many = (count: number): string => Array.from({ length: count }, (_, at) => dummy(`d${at}`)).join('');
  expect(readDocument(cibWith(many(512)))).toMatchObject({ ok: true });
  expect(readDocument(cibWith(many(513)))).toMatchObject({
    ok: false,
    problem: { code: 'crm-configuration-too-many', fields: { resources: 513, limit: 512 } },
  });
});

it('refuses a configuration that cannot be prepared, instead of crashing', () => {
  vi.mocked(prepareConfiguration).mockImplementationOnce(() => {
    throw new Error('a fault');
  });
  expect(readDocument(cibWith(dummy('d')))).toMatchObject({
    ok: false,
    problem: { code: 'crm-configuration-invalid', fields: { errors: 1 } },
  });
});
