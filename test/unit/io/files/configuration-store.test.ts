import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Problem } from '../../../../src/core/base/result.ts';
import type { StoreMessage } from '../../../../src/core/cib/store/messages.ts';
import { activeDigest } from '../../../../src/core/cib/store/state.ts';
import {
  type ConfigurationStore,
  openConfigurationStore,
  type StoreHooks,
} from '../../../../src/io/files/configuration-store.ts';
import { createPlainFiles } from '../../../../src/io/files/plain-files.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const asker = { who: 'root', when: 'now', tool: 'crm' };

describe('the configuration store on a real disk', () => {
  const directories: string[] = [];
  afterEach(async () => {
    vi.useRealTimers();
    for (const directory of directories.splice(0)) await rm(directory, { recursive: true });
  });

  async function place(): Promise<string> {
    const directory = temporaryDirectory();
    directories.push(directory);
    return directory;
  }

  it('commits, reads back, and goes back to an earlier version', async () => {
    const directory = await place();
    const store = await opened(directory);
    expect(await store.commit({ document: cib('<a/>'), parent: '', ...asker })).toMatchObject({ ok: true });
    const first = store.state.current!.entry.digest;
    await store.commit({ document: cib('<b/>'), parent: first, ...asker });
    const again = await opened(directory);
    expect(again.versions().map(({ place: where, entry }) => [where, entry.version.epoch])).toEqual([
      ['current', 4],
      ['earlier', 2],
    ]);
    expect(await again.read(first)).toMatchObject({ ok: true, value: { entry: { digest: first } } });
    expect(await again.commitAgain(first, { ...asker, tool: 'crm cib commit' })).toMatchObject({ ok: true });
    expect(await readFile(join(directory, 'cib.xml'), 'utf8')).toMatch(/^<cib admin_epoch="0" epoch="6" [\s\S]*<a\/>/);
    expect(await again.read('0'.repeat(64))).toMatchObject({ problem: { code: 'configuration-version-unknown' } });
  });

  it('reports a damaged earlier version, and continues', async () => {
    const directory = await place();
    const store = await opened(directory);
    await store.commit({ document: cib('<a/>'), parent: '', ...asker });
    const first = store.state.current!.entry.digest;
    await store.commit({ document: cib('<b/>'), parent: first, ...asker });
    await writeFile(join(directory, 'cib-00.xml'), 'rot');
    expect(await store.read(first)).toMatchObject({ problem: { code: 'configuration-version-damaged' } });
    const problems: Problem[] = [];
    const again = await opened(directory, { onProblem: (problem) => problems.push(problem) });
    expect(problems).toMatchObject([
      { code: 'configuration-version-damaged', fields: { file: 'cib-00.xml', used: '0.4.0' } },
    ]);
    expect(again.state.current?.entry.version.epoch).toBe(4);
  });

  it('refuses to start with unreadable files, instead of treating them as empty', async () => {
    const directory = await place();
    await rm(directory, { recursive: true });
    await writeFile(directory, 'a file where a directory should be');
    expect(
      await openConfigurationStore(createPlainFiles(directory), { node: 'alpha', parity: 0 }, hooks()),
    ).toMatchObject({
      ok: false,
      problem: { code: 'file-wrong-type' },
    });
  });

  it('replicates a commit to the peer', async () => {
    const sent: [ConfigurationStore | undefined, StoreMessage][] = [];
    const stores: ConfigurationStore[] = [];
    for (const index of [0, 1] as const) {
      const send = (message: StoreMessage): unknown => sent.push([stores[1 - index], message]);
      stores.push(await opened(await place(), { send }, index));
    }
    const [alpha, beta] = stores as [ConfigurationStore, ConfigurationStore];
    alpha.handle({ type: 'peer', isMember: true, isLocalCoordinator: true });
    beta.handle({ type: 'peer', isMember: true, isLocalCoordinator: false });
    const answer = beta.commit({ document: cib('<a/>'), parent: '', ...asker });
    let isOver = false;
    void answer.finally(() => {
      isOver = true;
    });
    while (!isOver) {
      for (const [to, message] of sent.splice(0)) to?.handle({ type: 'message', message });
      await new Promise(setImmediate);
    }
    expect(await answer).toMatchObject({ ok: true, value: { where: 'both' } });
    expect(alpha.state.current?.bytes).toEqual(beta.state.current?.bytes);
  });

  it('uses each version of the peer while a write hangs, and stores the last one afterwards', async () => {
    let endHang = (): void => {};
    const hang = new Promise<void>((resolve) => {
      endHang = resolve;
    });
    const files = createPlainFiles(await place());
    const replace = vi.fn<typeof files.replace>((name, bytes) => hang.then(() => files.replace(name, bytes)));
    const sent: (() => void)[] = [];
    const alpha = await opened(await place(), {
      send: (message) => sent.push(() => beta.handle({ type: 'message', message })),
    });
    const send = (message: StoreMessage): unknown => sent.push(() => alpha.handle({ type: 'message', message }));
    let nowUs = 0;
    const sick = { ...hooks(), send, nowUs: () => nowUs };
    const result = await openConfigurationStore({ ...files, replace }, { node: 'beta', parity: 1 }, sick);
    if (!result.ok) throw new Error(result.problem.code);
    const beta = result.value;
    const deliverUntil = async (isDone: () => boolean): Promise<void> => {
      while (!isDone()) {
        for (const deliver of sent.splice(0)) deliver();
        await new Promise(setImmediate);
      }
    };
    await alpha.commit({ document: cib('<a/>'), parent: '', ...asker });
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    alpha.handle({ type: 'peer', isMember: true, isLocalCoordinator: true });
    beta.handle({ type: 'peer', isMember: true, isLocalCoordinator: false });
    await deliverUntil(() => replace.mock.calls.length > 0);
    await vi.advanceTimersByTimeAsync(15_000);
    expect(activeDigest(beta.state)).toBe(activeDigest(alpha.state));

    const first = activeDigest(alpha.state);
    const second = alpha.commit({ document: cib('<b/>'), parent: first, ...asker });
    await deliverUntil(() => activeDigest(beta.state) !== first && sent.length === 0);
    expect(await second).toMatchObject({ ok: true, value: { where: 'here', digest: activeDigest(beta.state) } });
    expect(replace).toHaveBeenCalledTimes(1);

    endHang();
    await replace.mock.results[0]!.value;
    await new Promise(setImmediate);
    nowUs = beta.dueUs() + 60_000_000;
    beta.handle({ type: 'tick' });
    await deliverUntil(() => beta.state.job === undefined);
    expect(beta.state.current?.bytes).toEqual(alpha.state.current?.bytes);
  });
});

async function opened(
  directory: string,
  some: Partial<StoreHooks> = {},
  parity: 0 | 1 = 0,
): Promise<ConfigurationStore> {
  const node = parity === 0 ? 'alpha' : 'beta';
  const result = await openConfigurationStore(createPlainFiles(directory), { node, parity }, { ...hooks(), ...some });
  if (!result.ok) throw new Error(result.problem.code);
  return result.value;
}

function hooks(): StoreHooks {
  return { nowUs: () => 0, send: () => {}, onChanged: () => {}, onProblem: () => {} };
}

function cib(content: string): string {
  return `<cib>\n  <configuration>${content}</configuration>\n</cib>\n`;
}
