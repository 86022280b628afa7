/** Tests the measurement behind the verb `linkQuality`, on two real transports with a simulated network and clock. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { linkTestView } from '../../../../src/core/transport/links/link-test.ts';
import { LinkQualityMeter } from '../../../../src/daemon/control/link-quality.ts';
import { linkA, linkB, ms, Pair } from '../../core/transport/harness.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function measured(capabilities = ['probe']) {
  const pair = new Pair({ links: [linkA, linkB], capabilities });
  pair.start('node1', 'node2').run(ms(500));
  pair.network = () => [700];
  const begin = vi.fn((durationMs: number) => pair.give('node1', { type: 'linkTest', nowUs: pair.nowUs, durationMs }));
  const transport = pair.members.node1.state;
  const meter = new LinkQualityMeter({ transport, begin, nowMs: () => pair.nowUs / 1000 });
  const pass = async (seconds: number, isAsking = true): Promise<void> => {
    for (let step = 0; step < seconds * 4; step++) {
      if (isAsking) meter.report();
      pair.run(ms(250));
      await vi.advanceTimersByTimeAsync(250);
    }
  };
  return { pair, meter, begin, pass, transport };
}

describe('the quality of the links', () => {
  it('has one probe a second, however often it is asked for, and keeps a minute', async () => {
    const { meter, pass } = measured();
    expect(meter.report()).toEqual([]);
    await pass(3);
    const quality = { roundTripMs: 1.4, loss: 0, recentMs: [1.4, 1.4, 1.4] };
    expect(meter.report()).toEqual([linkA, linkB].map((link) => ({ link, ...quality })));
    await pass(70);
    expect(meter.report()[0]?.recentMs).toHaveLength(60);
  });

  it('shows the loss of one link, and of all links to a silent peer', async () => {
    const { pair, meter, pass } = measured();
    await pass(2);
    pair.network = ({ link }) => (link === linkB ? [] : [700]);
    await pass(2);
    expect(meter.report()).toMatchObject([{ loss: 0 }, { loss: 0.5, recentMs: [1.4, 1.4, null, null] }]);
    pair.network = () => [];
    await pass(61);
    expect(meter.report()[0]).toEqual({ link: linkA, loss: 1, recentMs: Array(60).fill(null) });
  });

  it('stops probing soon after the last question, and then has no timer', async () => {
    const { meter, begin, pass } = measured();
    await pass(2, false);
    expect(begin).not.toHaveBeenCalled();
    meter.report();
    await pass(20, false);
    expect(begin).toHaveBeenCalledTimes(6);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('is unknown for a peer that answers no probes', async () => {
    const { meter, pass } = measured([]);
    await pass(3);
    expect(meter.report()).toEqual([]);
  });

  it('leaves a real link test its exact counts, and resumes afterwards', async () => {
    const { meter, begin, pass, transport } = measured();
    await pass(1.5);
    const test = meter.pausedDuring(async () => {
      begin(2000);
      await new Promise((resolve) => setTimeout(resolve, 3000));
      return linkTestView(transport);
    });
    await pass(5.5);
    expect((await test)?.links).toMatchObject(Array(2).fill({ sent: 20, reached: 20, answered: 20 }));
    expect(meter.report()[0]).toMatchObject({ loss: 0, recentMs: [1.4, 1.4, 1.4, 1.4] });
  });
});
