import { describe, expect, it } from 'vitest';
import { activeDigest, activeVersion, currentDigest } from '../../../../../src/core/cib/store/state.ts';
import { cib, type OneStore, Pair } from './pair.ts';

const secondUs = 1_000_000;
const activeText = ({ state }: OneStore): string => new TextDecoder().decode(activeVersion(state)?.document);
const codes = ({ reports }: OneStore): string[] => reports.map(({ code }) => code);

describe.each([
  ['the coordinator', 'alpha', 'beta', 'disk-full'],
  ['the coordinator', 'alpha', 'beta', 'disk-read-only'],
  ['the follower', 'beta', 'alpha', 'disk-full'],
] as const)('while %s (%s) cannot write and %s can (%s)', (_, sickName, healthyName, code) => {
  function sickPair(): { pair: Pair; sick: OneStore; healthy: OneStore } {
    const pair = new Pair();
    pair.meet();
    pair.alpha.commit(cib('<first/>'));
    pair.run();
    const [sick, healthy] = [pair[sickName], pair[healthyName]];
    sick.fails = (file) => ({ code, fields: { file, unchanged: true } });
    healthy.commit(cib('<second/>'));
    pair.run();
    return { pair, sick, healthy };
  }

  it('the healthy node commits, and the failing node uses that version without acknowledging it', () => {
    const { sick, healthy } = sickPair();
    expect(healthy.lastAnswer()).toMatchObject({ ok: true, value: { where: 'here' } });
    expect(activeText(sick)).toContain('<second/>');
    expect(sick.document).toContain('<first/>');
    expect(sick.reports).toContainEqual({ code, fields: expect.objectContaining({ node: sickName }) });
  });

  it('the failing node retries the write, even after its peer has left, and reports each event once', () => {
    const { pair, sick } = sickPair();
    pair.part();
    sick.passTime(100 * secondUs);
    sick.fails = () => undefined;
    sick.passTime(10 * secondUs);
    sick.restart();
    expect(sick.document).toContain('<second/>');
    expect(codes(sick).slice(-3)).toEqual([code, 'configuration-unwritten', 'configuration-caught-up']);
  });

  it('the failing node receives the version again after a restart', () => {
    const { pair, sick, healthy } = sickPair();
    pair.part();
    sick.restart();
    pair.meet();
    expect(activeDigest(sick.state)).toBe(currentDigest(healthy.state));
  });

  it('without its peer, the failing node refuses a commit at once and names itself', () => {
    const { pair, sick } = sickPair();
    pair.part();
    const answer = sick.commit(cib('<third/>'), { parent: activeDigest(sick.state) });
    expect(answer).toMatchObject({ ok: false, problem: { code, fields: { node: sickName } } });
  });

  it('a commit on the failing node follows the version of the peer as soon as the disk works', () => {
    const { pair, sick, healthy } = sickPair();
    sick.fails = () => undefined;
    sick.commit(cib('<third/>'), { parent: activeDigest(sick.state) });
    pair.run();
    expect(sick.lastAnswer()).toMatchObject({ ok: true, value: { where: 'both' } });
    expect(healthy.document).toContain('<third/>');
  });

  it('the old version of the failing node does not win after more commits than the ring holds', () => {
    const { pair, sick, healthy } = sickPair();
    sick.stand({ held: 5 });
    for (let number = 0; number < 70; number++) {
      healthy.commit(cib(`<more${number}/>`));
      pair.run();
    }
    pair.part();
    sick.fails = () => undefined;
    sick.restart();
    sick.stand({ held: 5 });
    pair.meet();
    expect(sick.document).toContain('<more69/>');
    expect(codes(healthy)).not.toContain('configuration-diverged');
  });
});

it('a commit on a failing node that is not the coordinator is answered at once as stored on the peer only', () => {
  const pair = new Pair();
  pair.meet();
  pair.beta.fails = (file) => ({ code: 'disk-full', fields: { file, unchanged: true } });
  for (const content of ['<first/>', '<second/>']) {
    pair.beta.commit(cib(content), { parent: activeDigest(pair.beta.state) });
    pair.run();
    expect(pair.beta.lastAnswer()).toMatchObject({ value: { where: 'peer', notice: { fields: { node: 'beta' } } } });
    expect(pair.alpha.document).toContain(content);
  }
});

it('a node that was away for more commits than the ring holds is behind, and has not diverged', () => {
  const pair = new Pair();
  pair.meet();
  pair.alpha.commit(cib('<first/>'));
  pair.run();
  pair.part();
  pair.beta.restart();
  for (let number = 0; number < 70; number++) pair.beta.commit(cib(`<more${number}/>`));
  pair.meet();
  expect(pair.alpha.document).toContain('<more69/>');
});
