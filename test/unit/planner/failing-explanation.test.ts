/** The reason why a resource is stopped is only for display, so a bug in it must not cost the plan. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { createPlainFiles } from '../../../src/io/files/plain-files.ts';
import type { FromPlanner } from '../../../src/io/planner/messages.ts';
import { PlannerProcess } from '../../../src/planner/planner-process.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { ask, node } from './cluster.ts';

vi.mock('../../../src/core/scheduler/explain/explain.ts', () => ({
  explain() {
    throw new Error('broken');
  },
}));

const cib = `<cib admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/><resources>
  <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
    <meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>
  </primitive></resources><constraints/></configuration></cib>`;

it('sends the plan, with the error as the reason', async () => {
  const folder = temporaryDirectory();
  writeFileSync(join(folder, 'cib.xml'), cib);
  const messages: FromPlanner[] = [];
  const planner = new PlannerProcess(createPlainFiles(folder), { node: 'node1' }, (sent) => void messages.push(sent));
  await planner.open();
  const [configuration] = messages.flatMap((sent) => (sent.type === 'configured' ? sent.configured.configuration : []));
  await planner.handle({ type: 'ask', question: { ...ask(node('node1', {})), configuration: configuration!.digest } });
  const idle = [{ resource: 'web', why: expect.stringContaining('Error: broken') }];
  expect(messages.at(-1)).toMatchObject({ type: 'planned', plan: { idle } });
});
