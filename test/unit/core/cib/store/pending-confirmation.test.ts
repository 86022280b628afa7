/** Tests what the stores of both nodes record about a commit that awaits `crm confirm`. */

import { expect, it } from 'vitest';
import { unconfirmedChanges } from '../../../../../src/core/cib/store/confirmation.ts';
import { fileOfVersion } from '../../../../../src/core/cib/store/history.ts';
import { versionText } from '../../../../../src/core/cib/store/version.ts';
import { cib, OneStore, Pair } from './pair.ts';

const unconfirmedOf = ({ state }: OneStore): string | undefined => {
  const unconfirmed = state.current?.entry.unconfirmed;
  return unconfirmed === undefined
    ? undefined
    : `${versionText(unconfirmed.version)} back to ${versionText(unconfirmed.beforeVersion)} after ${unconfirmed.withinMs}`;
};

it('later commits inherit the deadline', () => {
  const store = new OneStore('alpha', 0);
  store.commit(cib('<a/>'));
  store.commit(cib('<b/>'), { confirmWithinMs: 60_000 });
  expect(unconfirmedOf(store)).toBe('0.4.0 back to 0.2.0 after 60000');
  store.commit(cib('<c/>'));
  expect(unconfirmedOf(store)).toBe('0.4.0 back to 0.2.0 after 60000');
  store.commit(cib('<d/>'), { confirmWithinMs: 5000 });
  store.restart();
  expect(unconfirmedOf(store)).toBe('0.8.0 back to 0.2.0 after 5000');
});

it('a confirmation creates a version although nothing else changes', () => {
  const store = new OneStore('alpha', 0);
  store.commit(cib('<a/>'));
  store.commit(cib('<b/>'), { confirmWithinMs: 60_000 });
  store.commit(store.document, { resolvesUnconfirmed: true });
  expect([unconfirmedOf(store), store.state.current?.entry.version.epoch]).toEqual([undefined, 6]);
  store.commit(cib('<c/>'));
  expect(unconfirmedOf(store)).toBeUndefined();
});

it('both nodes know of an unconfirmed commit, and either can confirm it', () => {
  const pair = new Pair();
  pair.meet();
  pair.alpha.commit(cib('<a/>'));
  pair.run();
  pair.beta.commit(cib('<b/>'), { confirmWithinMs: 60_000 });
  pair.run();
  expect([unconfirmedOf(pair.alpha), unconfirmedOf(pair.beta)]).toEqual(
    Array(2).fill('0.4.0 back to 0.2.0 after 60000'),
  );
  pair.alpha.commit(pair.alpha.document, { resolvesUnconfirmed: true });
  pair.run();
  expect([unconfirmedOf(pair.alpha), unconfirmedOf(pair.beta)]).toEqual([undefined, undefined]);
});

it('the version to revert to is kept, however many commits follow', () => {
  const store = new OneStore('alpha', 0);
  store.commit(cib('<a/>'));
  store.commit(cib('<b/>'), { confirmWithinMs: 60_000 });
  for (let number = 0; number < 100; number++) store.commit(cib(`<c${number}/>`));
  const { before } = store.state.current!.entry.unconfirmed!;
  expect([...store.state.files.values()].some(({ entry }) => entry.digest === before)).toBe(true);
});

it.each([
  ['alpha', 'beta'],
  ['beta', 'alpha'],
] as const)('an unconfirmed commit on %s alone reaches %s with the version to revert to', (first, later) => {
  const pair = new Pair();
  pair[first].commit(cib('<a/>'));
  pair[first].commit(cib('<b/>'), { confirmWithinMs: 60_000 });
  pair.meet();
  pair.run();
  const { current } = pair[later].state;
  expect(current?.entry.digest).toBe(pair[first].state.current?.entry.digest);
  expect(fileOfVersion(pair[later].state, current!.entry.unconfirmed!.before)).toBeDefined();
});

/** Makes unconfirmed commits, each followed by an ordinary one. Returns the digests around each. */
function commitInterleaved(store: OneStore, count: number): { from: string; to: string }[] {
  store.commit(cib('<a/>'));
  return Array.from({ length: count }, (_, number) => {
    store.commit(cib(`<b${number}/>`), { confirmWithinMs: 60_000 });
    const { parent: from, digest: to } = store.state.current!.entry;
    store.commit(cib(`<c${number}/>`));
    return { from, to };
  });
}

it('a node that joins late gets the versions around each change, however many commits followed', () => {
  const pair = new Pair();
  const changes = commitInterleaved(pair.alpha, 6);
  for (let number = 0; number < 70; number++) pair.alpha.commit(cib(`<d${number}/>`));
  pair.meet();
  pair.beta.restart();
  expect(pair.beta.state.current?.entry.unconfirmed?.changes).toEqual(changes);
  for (const digest of changes.flatMap(Object.values)) expect(fileOfVersion(pair.beta.state, digest)).toBeDefined();
});

it('refuses a seventh separate unconfirmed change', () => {
  const store = new OneStore('alpha', 0);
  commitInterleaved(store, 6);
  expect(store.commit(cib('<e/>'), { confirmWithinMs: 1 })).toMatchObject({
    problem: { code: 'configuration-confirm-first' },
  });
});

it('finds the changes in a history of release 1.0.0, which does not list them', () => {
  const store = new OneStore('alpha', 0);
  const changes = commitInterleaved(store, 2);
  const { files, current } = store.state;
  for (const { entry } of [...files.values(), current!]) Reflect.deleteProperty(entry.unconfirmed ?? {}, 'changes');
  expect(unconfirmedChanges(files, current!.entry)).toEqual(changes);
});
