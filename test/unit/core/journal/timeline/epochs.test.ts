import { describe, expect, it } from 'vitest';
import { groupKey, nodeName } from '../../../../../src/core/base/types.ts';
import type { JournalRecord } from '../../../../../src/core/journal/records.ts';
import { createEpochReader, type Epoch } from '../../../../../src/core/journal/timeline/epochs.ts';
import { mergeEpochs } from '../../../../../src/core/journal/timeline/merged.ts';
import type { NodeEffect } from '../../../../../src/core/node/effects.ts';
import { operationEffect } from '../../../../support/operation-effect.ts';

const second = 1_000_000;
const web = { written: 'web', kind: 'script', type: 'web', args: [] } as const;
const node2 = nodeName('node2');

/** Reads records of node1. Steps are one second apart unless they have a time. */
function epochsOf(
  ...steps: readonly { readonly at?: number; readonly event: object; readonly effects?: readonly NodeEffect[] }[]
) {
  const reader = createEpochReader();
  reader.take({ kind: 'segment', us: 0, format: 1, number: 1, bootId: 'a', wallSeconds: 1000 });
  const state = { node: { options: { self: 'node1', peer: 'node2' } } };
  reader.take({ kind: 'checkpoint', us: 0, state, step: 0, digest: '' });
  steps.forEach(({ at = 0, event, effects = [] }, step) => {
    const us = Math.round(at * second);
    reader.take({ kind: 'event', us, to: 'node', step: step + 1, event: { ...event, nowUs: us }, effects, digest: '' });
    for (const effect of effects) if (effect.type === 'record') reader.take(effect.record as JournalRecord);
  });
  return reader.end();
}

const boot = (running: boolean, at = 0, guardianActed = false) => ({
  at,
  event: {
    type: 'boot',
    generation: 5,
    hello: {
      ...{ hostPid: 1, adopted: running, guardianActed, lastBeatUs: 0 },
      inventory: running ? [{ group: 'web', index: 0, resource: web, state: 'running' }] : [],
    },
  },
});

const operation = (id: number, action: 'start' | 'stop'): NodeEffect =>
  operationEffect({ id, group: groupKey('web'), index: 0, resource: web, action, timeoutMs: 1000 });

const done = (id: number, at: number, outcome = 'done') => ({
  at,
  event: { type: 'operationResult', result: { id, outcome, startedUs: (at - 0.5) * second, finishedUs: at * second } },
});

const codes = (epoch: Epoch | undefined): string[] =>
  (epoch?.moments ?? []).map(({ code }) => code.slice('moment-'.length));

describe('the epochs of a journal', () => {
  it.each([
    [{ said: 'report' }, false],
    [{ digest: 'of an earlier release' }, false],
    [{}, true],
  ])('reports a broken invariant only for a step without an end: %j', (end, isBroken) => {
    const reader = createEpochReader();
    reader.take({ kind: 'segment', us: 0, format: 1, number: 1, bootId: 'a', wallSeconds: 1000 });
    const state = { node: { options: { self: 'node1', peer: 'node2' } } };
    reader.take({ kind: 'checkpoint', us: 0, state, step: 0, digest: '' });
    reader.take({ kind: 'event', us: 0, to: 'node', step: 1, event: { ...boot(false).event, nowUs: 0 }, ...end });
    expect(JSON.stringify(reader.end()).includes('moment-core-broke')).toBe(isBroken);
  });

  it.each([
    ['restart', 'exit'],
    ['stop', 'exit'],
    ['crash', 'journal-ends'],
  ])('tell a daemon that ended by a %s without recording its exit as "%s"', (kind, code) => {
    const next = { at: 9, event: { ...boot(false).event, predecessor: { end: { kind } } } };
    expect(codes(epochsOf(boot(false), next)[0]).slice(0, 3)).toEqual(['boot', code, 'boot']);
  });

  it('show each fence attempt, its outcome, and the start that waited for it', () => {
    const fenced = (at: number, confirmed: boolean): NodeEffect => ({
      type: 'record',
      record: {
        ...{
          kind: 'peerFenced',
          us: at * second,
          node: node2,
          startedUs: 11 * second,
          finishedUs: at * second,
          confirmed,
        },
        ...{ device: 'board', outcome: confirmed ? 'confirmed' : 'unknown', detail: confirmed ? '' : 'no answer' },
      },
    });
    const fence = (attempt: number): NodeEffect => ({
      type: 'fence',
      ...{ attempt, device: 'board', action: 'off', target: node2, timeoutMs: 1000 },
    });
    const silent: NodeEffect = {
      type: 'record',
      record: { kind: 'peerSilent', us: 11 * second, node: node2, lastHeardUs: 1 * second },
    };
    const [epoch] = epochsOf(
      { at: 11, event: { type: 'peerSilent' }, effects: [silent, fence(1)] },
      { at: 12, event: { type: 'fenceResult' }, effects: [fenced(12, false), fence(2)] },
      { at: 13, event: { type: 'fenceResult' }, effects: [fenced(13, true), operation(1, 'start')] },
      done(1, 14),
    );
    expect(codes(epoch)).toEqual([
      'last-heard',
      'peer-silent',
      'fences',
      'fence-failed',
      'fences',
      'fenced',
      'starts',
      'started',
    ]);
    expect(epoch?.moments.find(({ code }) => code === 'moment-fence-failed')?.fields).toMatchObject({
      detail: 'no answer',
    });
    // Ten seconds between the last keepalive and the silence still make one incident.
    expect(mergeEpochs(epoch!, []).incidents).toMatchObject([{ kind: 'crash', from: 'node2', totalMs: 13_000 }]);
  });

  it('knows from when to when a resource ran, across daemons that adopt it', () => {
    const [epoch] = epochsOf(
      boot(false),
      { at: 1, event: { type: 'timer' }, effects: [operation(1, 'start')] },
      done(1, 2),
      boot(true, 5),
      { at: 7, event: { type: 'timer' }, effects: [operation(1, 'stop')] },
      done(1, 8),
    );
    expect(epoch?.held).toEqual([{ resource: 'web', fromUs: 2 * second, toUs: 8 * second, end: 'stopped' }]);
  });

  it('open no span for a failed start, and close spans when the guardian has acted', () => {
    const [epoch] = epochsOf(
      boot(false),
      { at: 1, event: { type: 'timer' }, effects: [operation(1, 'start')] },
      done(1, 2, 'failed'),
      { at: 3, event: { type: 'timer' }, effects: [operation(2, 'start')] },
      done(2, 4),
      boot(false, 9, true),
    );
    expect(epoch?.held).toEqual([{ resource: 'web', fromUs: 4 * second, toUs: 9 * second, end: 'guardian' }]);
    expect(codes(epoch)).toEqual([
      'boot',
      'starts',
      'failed',
      'starts',
      'started',
      'journal-ends',
      'boot',
      'guardian-acted',
      'journal-ends',
    ]);
  });

  it('report no overlap for a resource that may run on both nodes', () => {
    const runs = (evidence: object) => {
      const start = { ...operation(1, 'start'), evidence } as NodeEffect;
      return epochsOf(boot(false), { at: 1, event: { type: 'timer' }, effects: [start] }, done(1, 2), {
        at: 9,
        event: { type: 'timer' },
      });
    };
    const both = (evidence: object) => mergeEpochs(runs(evidence)[0]!, runs(evidence)).both;
    expect(both({ kind: 'peerNeverHeard' })).toMatchObject([{ resource: 'web', ms: 7000 }]);
    expect(both({ kind: 'shared', configuration: 'a' })).toEqual([]);
  });

  it('report an overlap for a resource that is no longer a clone', () => {
    const start = (id: number, kind: string): NodeEffect =>
      ({ ...operation(id, 'start'), evidence: { kind } }) as never;
    const timer = (at: number, ...effects: NodeEffect[]) => ({ at, event: { type: 'timer' } as const, effects });
    const runs = () =>
      epochsOf(
        boot(false),
        ...[timer(1, start(1, 'shared')), done(1, 2), timer(3, operation(2, 'stop')), done(2, 4)],
        ...[timer(5, start(3, 'unprotected')), done(3, 6), timer(9)],
      );
    expect(mergeEpochs(runs()[0]!, runs()).both).toMatchObject([{ resource: 'web', ms: 3000 }]);
  });

  it('begin with every boot of the machine', () => {
    const reader = createEpochReader();
    for (const bootId of ['a', 'a', 'b']) {
      reader.take({ kind: 'segment', us: 5, format: 1, number: 1, bootId, wallSeconds: 1000 });
      reader.take({ kind: 'packets', us: 7, periodUs: 1, links: [], said: { generation: 1, sequence: 1, us: 6 } });
    }
    expect(reader.end().map(({ bootId, sent: said }) => [bootId, said.length])).toEqual([
      ['a', 1],
      ['b', 1],
    ]);
  });
});
