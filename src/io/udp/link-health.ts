/**
 * Condenses the open and send errors of one link (a UDP or serial path to the peer) into a few reports. A problem is
 * reported when it begins or changes, and once a minute while it lasts, with the number of lost packets. The recovery
 * is reported only after a second without errors, so a link that fails intermittently stays troubled.
 */
import type { Problem } from '../../core/base/result.ts';
import { type LinkId, type Microseconds, usPerSecond } from '../../core/base/types.ts';

export interface LinkHealth {
  /** Records the result of opening the link: the problem, or undefined on success. */
  opened(problem: Problem | undefined): void;
  /** Records the result of sending one packet: the name of the error, or undefined on success. */
  sent(error: string | undefined): void;
  /** True while the link cannot be opened or has not recovered from a send error. The UDP adapter retries meanwhile. */
  readonly troubled: boolean;
}

export interface LinkHealthHandlers {
  linkProblem(link: LinkId, problem: Problem): void;
  linkRecovered(link: LinkId): void;
}

const repeatAfterUs = 60 * usPerSecond;
/** Sending must work for this long before the link counts as recovered. */
const recoveryUs = usPerSecond;

export function createLinkHealth(link: LinkId, nowUs: () => Microseconds, handlers: LinkHealthHandlers): LinkHealth {
  let openProblem: Problem | undefined;
  let sendError: string | undefined;
  let lastFailureUs = 0;
  let lastReportUs = 0;
  let lost = 0;
  /**
   * The code and error of the last reported problem, or undefined if there is none whose recovery is still to report.
   */
  let reported: string | undefined;

  const report = (problem: Problem): void => {
    const now = nowUs();
    const { error = '' } = problem.fields;
    const problemKey = `${problem.code} ${error}`;
    if (problemKey === reported && now - lastReportUs < repeatAfterUs) return;
    reported = problemKey;
    lastReportUs = now;
    handlers.linkProblem(link, problem);
  };
  const reportRecovery = (): void => {
    if (reported === undefined || openProblem !== undefined || sendError !== undefined) return;
    reported = undefined;
    handlers.linkRecovered(link);
  };

  return {
    opened(problem) {
      openProblem = problem;
      if (problem !== undefined) report({ ...problem, fields: { ...problem.fields, link } });
      reportRecovery();
    },
    sent(error) {
      if (error === undefined && sendError === undefined) return;
      if (error === undefined) {
        if (nowUs() - lastFailureUs < recoveryUs) return;
        sendError = undefined;
        lost = 0;
        reportRecovery();
        return;
      }
      sendError = error;
      lastFailureUs = nowUs();
      lost += 1;
      report({ code: 'link-send-failed', fields: { link, error, lost } });
    },
    get troubled() {
      return openProblem !== undefined || sendError !== undefined;
    },
  };
}
