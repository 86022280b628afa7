/** Tests reading and committing the CIB of a running cluster: its content, permissions, and concurrent commits. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { cibFile } from '../../../src/admin/cib-file.ts';
import type { Result } from '../../../src/core/base/result.ts';
import { upgradeSchema } from '../../../src/core/cib/schema-version.ts';
import { createPlainFiles } from '../../../src/io/files/plain-files.ts';
import type { FromPlanner } from '../../../src/io/planner/messages.ts';
import { CibService, type CibUser } from '../../../src/planner/cib-service.ts';
import { committedText, readDocument } from '../../../src/planner/configuration-file.ts';
import { ConfigurationManager } from '../../../src/planner/configuration-manager.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { PlannerProcess } from '../../../src/planner/planner-process.ts';
import type { CibCommit, CibRead } from '../../../src/protocol/cib-messages.ts';
import { soon } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { ask, cibOf, environment, node, nowS } from './cluster.ts';

const root: CibUser = { name: 'root', isRoot: true };
const alice: CibUser = { name: 'alice', isRoot: false };
const database = `<primitive id="db" class="ocf" provider="heartbeat" type="Dummy">
  <instance_attributes id="db-p"><nvpair id="db-pass" name="passwd" value="s3cret"/></instance_attributes></primitive>`;

let folder: string;
let manager: ConfigurationManager;
let service: CibService;

beforeEach(async () => {
  folder = temporaryDirectory();
  await open();
});

async function open(): Promise<void> {
  manager = new ConfigurationManager(createPlainFiles(folder), { changed() {}, problem() {}, send() {} });
  await manager.open({ node: 'node1', peer: 'node2' });
  const planService = new PlanService(cibOf(database), environment);
  const reason = 'no socket';
  const failure = {
    resource: 'db',
    task: 'monitor',
    intervalMs: 10_000,
    exitCode: 7,
    count: 2,
    ageMs: 0,
    reason,
  } as const;
  const here = node('node1', { db: 'running' }, { failures: [failure], attributes: { pingd: '100' } });
  service = new CibService({
    store: manager.store!,
    commit: (candidate) => manager.commit(candidate),
    confirmationLeftMs: () => manager.confirmationLeftMs,
    situation: () => Promise.resolve(ask(here, node('node2', {}, { state: 'gone' }))),
    withStatus: (cib, situation) => planService.withStatus(cib, situation, nowS),
    nodes: ['node1', 'node2'],
    now: () => '2026-01-01T00:00:00Z',
  });
}

async function read(reader = root): Promise<CibRead> {
  return valueIn((await service.answer({ ask: 'read' }, reader)) as Result<CibRead>);
}
const commit = (text: string, base: string, reader = root): Promise<Result<unknown>> =>
  service.answer({ ask: 'commit', text, base, tool: 'crm' }, reader);

function valueIn<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

async function withDatabase(): Promise<CibRead> {
  const { text, base } = await read();
  valueIn(await commit(text.replace('<resources/>', `<resources>${database}</resources>`), base));
  return read();
}

it('includes the exit reason of a failure', async () => {
  expect((await withDatabase()).text).toContain('exit-reason="no socket"');
});

it('begins with a configuration that names both nodes', async () => {
  const { text, base } = await read();
  expect(base).toBe('');
  expect(text).toContain('<node id="1" uname="node1"/>');
  expect(text).toContain('<node id="2" uname="node2"/>');
});

it('returns the configuration with a status section, and does not commit the status', async () => {
  const { text } = await withDatabase();
  expect(text).toMatch(/<node_state in_ccm="true" .* id="1" uname="node1"/);
  expect(text).toContain('name="fail-count-db#monitor_10000" value="2"');
  expect(text).toContain('name="pingd" value="100"');
  expect(text).toContain('operation="start"');
  expect(text).toContain('update-client="crm"');
  const { base } = await read();
  const again = valueIn((await commit(text, base)) as Result<CibCommit>);
  expect(again.version).toBe('0.2.0');
});

describe("an operator's export", () => {
  async function exported(): Promise<string> {
    await withDatabase();
    return (await read(alice)).text;
  }
  const refusal = { problem: { code: 'configuration-masked-secret', fields: { name: 'passwd' } } };

  it('is refused from root, however its stars are spelled', async () => {
    const text = await exported();
    for (const spelled of [text, text.replaceAll('*', '&#42;')])
      expect(await commit(spelled, (await read()).base)).toMatchObject(refusal);
  });

  it('is not run as the cib.xml of a new node', async () => {
    const [fresh, sent] = [temporaryDirectory(), [] as FromPlanner[]];
    writeFileSync(join(fresh, 'cib.xml'), await exported());
    await new PlannerProcess(createPlainFiles(fresh), { node: 'node1' }, (message) => void sent.push(message)).open();
    expect(sent[0]).toMatchObject(refusal);
    expect(sent.map(({ type }) => type)).not.toContain('configured');
  });

  it('can be saved in a CIB file, unless that has the real secret', async () => {
    const file = cibFile(join(temporaryDirectory(), 'shadow.xml'));
    const save = async (text: string) => file.commit(text, valueIn(await file.read()).base, 'cibadmin');
    const masked = await exported();
    valueIn(await save(masked));
    valueIn(await save((await read()).text));
    expect(await save(masked)).toMatchObject(refusal);
  });
});

describe('an option that is unsafe to ignore', () => {
  const guest = '<meta_attributes id="db-m"><nvpair id="db-guest" name="remote-node" value="guest"/></meta_attributes>';
  const withGuest = (text: string): string => text.replace('</primitive>', `${guest}</primitive>`);

  it('is refused in a commit that adds it', async () => {
    const { text, base } = await withDatabase();
    const problem = { code: 'crm-option-unsafe', fields: { option: 'remote-node', owner: 'db' } };
    expect(await commit(withGuest(text), base)).toMatchObject({ ok: false, problem });
    expect((await read()).base).toBe(base);
  });

  const withProperty = (name: string, value: string) => (text: string) =>
    text.replace(
      '<crm_config/>',
      `<crm_config><cluster_property_set id="o"><nvpair id="p" name="${name}" value="${value}"/></cluster_property_set></crm_config>`,
    );

  it.each([
    ['remote-node', withGuest, 'crm-option-unsafe'],
    ['stonith-watchdog-timeout', withProperty('stonith-watchdog-timeout', '10s'), 'crm-watchdog-no-witness'],
  ])('opens, runs and stays editable if release 0373321f has stored %s', async (name, withOption, code) => {
    const before = await withDatabase();
    expect(await commit(withOption(before.text), before.base)).toMatchObject({
      problem: { code },
    });
    // That release passed such a document to the store unchecked.
    const document = committedText(valueIn(readDocument(withOption(before.text))));
    valueIn(
      await manager.commit({ document, parent: before.base, who: 'root', when: '2026-01-01T00:00:00Z', tool: 'crm' }),
    );

    const sent: FromPlanner[] = [];
    const names = { node: 'node1', peer: 'node2' };
    await new PlannerProcess(createPlainFiles(folder), names, (message) => void sent.push(message)).open();
    expect(sent[0]).toMatchObject({ type: 'configured', configured: { configuration: { resources: [{ id: 'db' }] } } });

    await open();
    const { text, base } = await read();
    valueIn(await commit(text.replace('value="s3cret"', 'value="other"'), base));
    expect((await read()).text).toContain(`name="${name}"`);
  });

  it('loads from a cib.xml, and leaves the configuration editable', async () => {
    writeFileSync(join(folder, 'cib.xml'), withGuest((await withDatabase()).text));
    await manager.reload();
    const { text, base } = await read();
    expect(text).toContain('remote-node');
    valueIn(await commit(text.replace('<primitive id="db"', '<primitive id="renamed"'), base));
  });
});

describe('an unconfirmed commit', () => {
  const confirm = (reader = root): Promise<Result<unknown>> => service.answer({ ask: 'confirm', tool: 'crm' }, reader);
  async function changeFor(confirmWithinMs: number): Promise<void> {
    const { text, base } = await withDatabase();
    const changed = text.replace('value="s3cret"', 'value="other"');
    valueIn(await service.answer({ ask: 'commit', text: changed, base, tool: 'crm', confirmWithinMs }, root));
  }

  it('is shown to readers, and stays once it is confirmed', async () => {
    await changeFor(60_000);
    const { pending } = await read();
    expect(pending).toMatchObject({ version: '0.4.0', before: '0.2.0', who: 'root' });
    expect(pending!.leftMs).toBeGreaterThan(0);
    expect(await confirm(alice)).toMatchObject({ problem: { code: 'cib-root-needed' } });
    valueIn(await confirm());
    expect((await read()).pending).toBeUndefined();
    expect((await read()).text).toContain('value="other"');
    expect(await confirm()).toMatchObject({ problem: { code: 'crm-nothing-to-confirm' } });
  });

  it('warns the author of a commit that blocks its rollback', async () => {
    await changeFor(60_000);
    const { text, base } = await read();
    const more = valueIn((await commit(text.replace('value="other"', 'value="third"'), base)) as Result<CibCommit>);
    expect(more.notice).toMatchObject({ code: 'configuration-blocks-rollback', fields: { who: 'root' } });
    valueIn(await confirm());
    const later = await read();
    const last = await commit(later.text.replace('value="third"', 'value="fourth"'), later.base);
    expect((valueIn(last) as CibCommit).notice?.code).not.toBe('configuration-blocks-rollback');
  });

  it('is rolled back even if it was the first version', async () => {
    const { text, base } = await read();
    const first = text.replace('<resources/>', `<resources>${database}</resources>`);
    valueIn(await service.answer({ ask: 'commit', text: first, base, tool: 'crm', confirmWithinMs: 60_000 }, root));
    expect((await read()).pending).toMatchObject({ who: 'root' });
  });

  it('is rolled back if it is not confirmed', async () => {
    await changeFor(1);
    await soon(async () => expect((await read()).text).toContain('value="s3cret"'));
    expect((await read()).pending).toBeUndefined();
  });
});

it('refuses a commit that is based on an outdated version, and lists the changes since', async () => {
  const { text, base } = await withDatabase();
  valueIn(await commit(text.replace('value="s3cret"', 'value="other"'), base));
  expect(await commit(text.replace('id="db"', 'id="dx"'), base)).toMatchObject({
    problem: { code: 'configuration-stale', fields: { based: '0.2.0', current: '0.4.0' } },
  });
});

it('refuses an invalid configuration, and names the error', async () => {
  const { text, base } = await withDatabase();
  const broken = text.replace(
    '<constraints/>',
    '<constraints><rsc_location id="l" rsc="nobody" node="node1" score="1"/></constraints>',
  );
  expect(await commit(broken, base)).toMatchObject({
    problem: { code: 'crm-configuration-invalid', fields: { errors: 1, first: expect.stringContaining('nobody') } },
  });
});

describe('a member of haclient', () => {
  it('reads everything but passwords', async () => {
    await withDatabase();
    const { text, base } = await read(alice);
    expect(text).not.toContain('s3cret');
    expect(base).not.toBe((await read()).base);
    expect(text).toContain('id="db-pass"');
  });

  it('does not learn passwords from the list of concurrent changes', async () => {
    await withDatabase();
    const [mine, roots] = [await read(alice), await read()];
    valueIn(await commit(roots.text.replace('value="s3cret"', 'value="an&gt;other"'), roots.base));
    const refused = await commit(mine.text, mine.base, alice);
    expect(refused).toMatchObject({ problem: { code: 'configuration-stale' } });
    expect(JSON.stringify(refused)).toContain('passwd');
    expect(JSON.stringify(refused)).not.toMatch(/s3cret|other/);
  });

  it('can move and stop resources, and the passwords stay unchanged', async () => {
    await withDatabase();
    const { text, base } = await read(alice);
    const stopped = text.replace(
      '</primitive>',
      '<meta_attributes id="db-m"><nvpair id="db-r" name="target-role" value="Stopped"/></meta_attributes></primitive>',
    );
    valueIn(await commit(stopped, base, alice));
    const after = await read();
    expect(after.text).toContain('value="Stopped"');
    expect(after.text).toContain('value="s3cret"');
  });

  it.each([
    ['another agent', 'type="Dummy"', 'type="anything"'],
    ['another parameter', 'name="passwd"', 'name="binfile"'],
    ['another value', 'value="********"', 'value="mine"'],
    [
      'a cluster option',
      '<crm_config/>',
      '<crm_config><cluster_property_set id="o"><nvpair id="p" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>',
    ],
    [
      'an order to fence a node',
      '<node id="2" uname="node2"/>',
      '<node id="2" uname="node2"><instance_attributes id="n"><nvpair id="t" name="terminate" value="true"/></instance_attributes></node>',
    ],
  ])('does not become root by %s', async (_, from, to) => {
    await withDatabase();
    const { text, base } = await read(alice);
    expect(text).toContain(from);
    expect(await commit(text.replace(from, to), base, alice)).toMatchObject({ problem: { code: 'cib-root-needed' } });
  });
});

describe('the schema', () => {
  const stored = (): string => new TextDecoder().decode(manager.store!.state.current!.document);
  const named = /^<cib (?=[^>]*validate-with="pacemaker-3.9")(?=[^>]*crm_feature_set="3.16.1")/;

  it('is named for readers, without changing the stored configuration', async () => {
    expect((await read()).text).toMatch(named);
    expect((await withDatabase()).text).toMatch(named);
    expect(stored()).not.toContain('validate-with');
  });

  it.each(['pacemaker-3.0', 'none'])('is the latest in place of %s from an earlier release', async (schema) => {
    const { text, base } = await read();
    valueIn(await commit(text.replace('pacemaker-3.9', schema).replace(' crm_feature_set="3.16.1"', ''), base));
    expect(stored()).toContain(schema);
    expect((await read()).text).toMatch(named);
  });

  it('is one in which an old option has its effect, until an upgrade converts the option', async () => {
    const { text, base } = await read();
    const option =
      '<cluster_property_set id="o"><nvpair id="p" name="is-managed-default" value="false"/></cluster_property_set>';
    valueIn(await commit(text.replace('<crm_config/>', `<crm_config>${option}</crm_config>`), base));
    const old = await read();
    expect(old.text).toContain('validate-with="pacemaker-2.10"');
    valueIn(await commit(committedText(upgradeSchema(valueIn(readDocument(old.text)))!), old.base));
    expect((await read()).text).toMatch(named);
    expect(stored()).toMatch(/<rsc_defaults>.*name="is-managed" value="false"/s);
    expect(stored()).not.toContain('is-managed-default');
  });
});

it('tells an operator whose commit root has overtaken to read again, and not to become root', async () => {
  const before = await withDatabase();
  const { text, base } = await read(alice);
  valueIn(await commit(before.text.replace('type="Dummy"', 'type="Stateful"'), before.base));
  expect(await commit(text, base, alice)).toMatchObject({ problem: { code: 'configuration-stale' } });
});
