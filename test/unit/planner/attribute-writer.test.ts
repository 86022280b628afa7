/** Tests that every permanent attribute set by an agent is committed, in as few commits as possible. */
import { beforeEach, expect, it } from 'vitest';
import { failure, type Problem } from '../../../src/core/base/result.ts';
import type { Candidate } from '../../../src/core/cib/store/state.ts';
import { createPlainFiles } from '../../../src/io/files/plain-files.ts';
import { AttributeWriter } from '../../../src/planner/attribute-writer.ts';
import { ConfigurationManager } from '../../../src/planner/configuration-manager.ts';
import type { PendingAttribute } from '../../../src/ports/planner.ts';
import { soon } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const empty = `<cib admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/>
  <resources/><constraints/></configuration></cib>`;

let folder: string;
let manager: ConfigurationManager;
let writer: AttributeWriter;
let settled: number[];
let problems: Problem[];
let commits: Candidate[];
/** Is called before each commit. If it returns a problem, the commit fails with that. */
let meddle: (() => Promise<Problem | undefined>) | undefined;

beforeEach(async () => {
  folder = temporaryDirectory();
  [settled, problems, commits, meddle] = [[], [], [], undefined];
  manager = new ConfigurationManager(createPlainFiles(folder), { changed() {}, problem() {}, send() {} });
  await manager.open({ node: 'node1', peer: 'node2' });
  await manager.commit({ document: empty, parent: '', who: 'root', when: '', tool: 'test' });
  writer = new AttributeWriter({
    state: () => manager.store!.state,
    commit: async (candidate) => {
      commits.push(candidate);
      const problem = await meddle?.();
      return problem === undefined ? manager.commit(candidate) : { ok: false, problem };
    },
    nodes: ['node1', 'node2'],
    now: () => '',
    settled: (ids) => void settled.push(...ids),
    problem: (problem) => void problems.push(problem),
    retryAfterMs: 1,
  });
});

const status = (id: number, node: string, value: string): PendingAttribute => ({ id, node, name: 'db-status', value });
const document = (): string => new TextDecoder().decode(manager.store!.state.current!.document);
const valuesIn = (text: string): string[] => [...text.matchAll(/name="db-status" value="(\w+)"/g)].map(([, v]) => v!);

it('commits all queued attributes together, and nothing if they are unchanged', async () => {
  writer.setPending([status(1, 'node1', 'LATEST'), status(2, 'node2', 'DISCONNECT')]);
  await writer.whenIdle();
  expect(valuesIn(document())).toEqual(['LATEST', 'DISCONNECT']);
  expect(document()).toContain('<instance_attributes id="nodes-1">');
  writer.setPending([status(3, 'node1', 'LATEST')]);
  await writer.whenIdle();
  expect(settled).toEqual([1, 2, 3]);
  expect(commits).toHaveLength(1);
});

it('commits attributes that arrive during a commit afterwards, and only the last of several values', async () => {
  meddle = async () => {
    meddle = undefined;
    writer.setPending([status(2, 'node1', 'SECOND')]);
    writer.setPending([status(3, 'node1', 'THIRD')]);
    return undefined;
  };
  writer.setPending([status(1, 'node1', 'FIRST')]);
  await writer.whenIdle();
  expect(commits.map((commit) => valuesIn(String(commit.document)))).toEqual([['FIRST'], ['THIRD']]);
  expect(settled).toEqual([1, 3]);
});

it('does not set a settled attribute again while the daemon still lists it', async () => {
  writer.setPending([status(1, 'node1', 'OLD')]);
  await writer.whenIdle();
  const changed = document().replace('value="OLD"', 'value="BYHAND"');
  const parent = manager.store!.state.current!.entry.digest;
  await manager.commit({ document: changed, parent, who: 'root', when: '', tool: 'crm' });
  writer.setPending([status(1, 'node1', 'OLD'), status(2, 'node2', 'NEW')]);
  await writer.whenIdle();
  expect(valuesIn(document())).toEqual(['BYHAND', 'NEW']);
});

it('keeps the changes of a concurrent commit', async () => {
  meddle = async () => {
    meddle = undefined;
    const parent = manager.store!.state.current!.entry.digest;
    const other = empty.replace('<resources/>', '<resources><primitive id="web" class="lsb" type="web"/></resources>');
    await manager.commit({ document: other, parent, who: 'root', when: '', tool: 'crm' });
    return undefined;
  };
  writer.setPending([status(1, 'node1', 'LATEST')]);
  await writer.whenIdle();
  expect(document()).toContain('id="web"');
  expect(valuesIn(document())).toEqual(['LATEST']);
});

it('retries a failed write, and reports it once', async () => {
  let refusals = 3;
  meddle = async () => (refusals-- > 0 ? failure('disk-failed', { file: 'cib.xml' }).problem : undefined);
  writer.setPending([status(1, 'node1', 'LATEST')]);
  await soon(() => expect(settled).toEqual([1]));
  expect(valuesIn(document())).toEqual(['LATEST']);
  expect(problems).toMatchObject([{ code: 'disk-failed' }]);
});

it('drops attributes on the second attempt if the key is weak, because an agent is waiting', async () => {
  meddle = async () => failure('configuration-weak-key').problem;
  writer.setPending([status(1, 'node1', 'LATEST')]);
  await writer.whenIdle();
  expect(settled).toEqual([]);
  await soon(() => expect(settled).toEqual([1]));
  expect(problems).toMatchObject([{ code: 'configuration-weak-key' }]);
  expect(valuesIn(document())).toEqual([]);
});

it('commits the other attributes if one makes the configuration invalid', async () => {
  const invalid = { id: 1, set: 'no id', name: 'db_REPL_INFO', value: 'node1' };
  writer.setPending([invalid, status(2, 'node1', 'LATEST')]);
  await writer.whenIdle();
  expect(settled).toEqual([1, 2]);
  expect(valuesIn(document())).toEqual(['LATEST']);
  expect(problems).toHaveLength(1);
});

it('drops a masked secret, and commits the attributes that were queued with it', async () => {
  writer.setPending([{ id: 1, name: 'token', value: '******' }, status(2, 'node1', 'LATEST')]);
  await writer.whenIdle();
  expect([settled, valuesIn(document())]).toEqual([[1, 2], ['LATEST']]);
  expect(problems).toMatchObject([{ code: 'configuration-masked-secret' }]);
});
