/**
 * Runs `pairbeat link-test`, which measures loss and round-trip times on each link while the pair keeps running. The
 * transport, which is the daemon's state machine for packets, sends the probes once `begin` has been called. This file
 * starts the test, waits for it to end, and builds the report.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { failure, type Result, success } from '../../core/base/result.ts';
import { usPerMs } from '../../core/base/types.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { answerTimeoutUs, linkTestView } from '../../core/transport/links/link-test.ts';
import { largeMessages } from '../../core/transport/reliability/datagram-size.ts';
import type { TransportState } from '../../core/transport/state.ts';
import { transportView } from '../../core/transport/view.ts';
import type { LinkTestReport } from '../../protocol/link-test.ts';
import type { LinkQualityMeter } from './link-quality.ts';

export interface LinkTester {
  /** Runs one test. Problem code: `link-test-running`. */
  run(durationMs: number): Promise<Result<LinkTestReport>>;
}

export function createLinkTester(
  configuration: Configuration,
  transport: TransportState,
  begin: (durationMs: number) => void,
  // Without a daemon, nothing else uses the transport's link test.
  meter: Pick<LinkQualityMeter, 'pausedDuring'> = { pausedDuring: (test) => test() },
): LinkTester {
  let running = false;
  return {
    async run(durationMs) {
      if (running) return failure('link-test-running');
      running = true;
      try {
        return await meter.pausedDuring(async () => {
          begin(durationMs);
          // The extra time lets the replies to the last probes arrive.
          await pause(durationMs + answerTimeoutUs / usPerMs);
          return success(linkTestReport(configuration, transport));
        });
      } finally {
        running = false;
      }
    },
  };
}

export function linkTestReport(configuration: Configuration, transport: TransportState): LinkTestReport {
  const view = linkTestView(transport);
  const { peer } = transportView(transport);
  /** Converts to milliseconds with two decimals. */
  const ms = (us: number): number => Math.round(us / 10) / 100;
  return {
    node: configuration.localNode,
    peer: peer?.node ?? '',
    // Whether the peer runs Pairbeat or Heartbeat is known only while its packets arrive.
    product: peer?.heard === 'up' ? peer.product : 'unknown',
    durationMs: view?.durationMs ?? 0,
    keepaliveMs: configuration.timing.keepaliveMs,
    deadtimeMs: configuration.timing.deadtimeMs,
    // Large messages are split into several datagrams, so the pair does not depend on IP fragments.
    ...(largeMessages(transport) === 'parts' ? { avoidsFragments: true } : {}),
    links: (view?.links ?? []).map(({ link, reached, roundTripsUs, ...counts }) => ({
      link,
      device: configuration.links.find(({ id }) => id === link)?.device ?? '',
      // The link's remaining results, such as its numbers of probes and replies, go into the report unchanged.
      ...counts,
      // The number of probes that the peer has received. It is unknown if no reply came back.
      ...(reached === undefined ? {} : { reached }),
      ...(roundTripsUs === undefined
        ? {}
        : {
            roundTripMs: {
              least: ms(roundTripsUs.least),
              median: ms(roundTripsUs.median),
              most: ms(roundTripsUs.most),
            },
          }),
    })),
  };
}
