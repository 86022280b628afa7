/** The top of the page: the daemon's verdict in one sentence with its age, its reasons, and a few facts. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { VerdictReason } from '../../protocol/cluster-model.ts';
import { repeatsAbsence, shownAndHidden } from '../../protocol/contact.ts';
import { modelOf } from '../../protocol/model-of-status.ts';
import { type RehearsalView, rehearsalViewOf } from '../../protocol/rehearsal-view.ts';
import type { StatusReport } from '../../protocol/status.ts';
import { type Label, verdictLabel } from '../data/cluster.ts';
import { ageText, countText, durationText } from '../data/format.ts';
import type { LiveView } from '../data/use-view.ts';
import { Icon, State } from '../parts/state.tsx';

const reasonsShown = 2;

export function VerdictPanel({ live }: { readonly live: LiveView }): JSX.Element {
  const { status, problem, summary } = live.view?.own ?? {};
  const { tone, text } = headline(live);
  const isCurrent = !live.isStale && problem === undefined;
  const reasons = status !== undefined && isCurrent ? modelOf(status).verdict.reasons : [];
  const [shown, hidden] = shownAndHidden(
    reasons.filter((one) => !one.followsFrom && !repeatsAbsence(one, reasons)),
    reasonsShown,
  );
  const title = `${text} ${status?.node ?? ''} – Pairbeat`;
  useEffect(() => {
    document.title = title;
  }, [title]);
  return (
    <section id="verdict" class={`verdict ${tone}`} aria-label="Verdict">
      <Icon tone={tone} />
      <div>
        <div class="verdict-head">
          <h1 aria-live="polite">{text}</h1>
          {status && <Age live={live} node={status.node} />}
        </div>
        {live.isStale && (
          <p class="reason">
            The page shows the last state that it has received, and keeps trying. Open the page of the other node, or
            run “pairbeat status”.
          </p>
        )}
        {!live.isStale && problem && <Reason text={problem.text} advice={problem.advice} />}
        {summary && isCurrent && (
          <Reason
            text={`Serving: ${summary.serving.join(' and ') || 'no node'}.`}
            advice="Sign in to see the details."
          />
        )}
        {shown.map(reasonOf)}
        {hidden.length > 0 && (
          <details>
            <summary>{countText(hidden.length, 'more reason')}</summary>
            {hidden.map(reasonOf)}
          </details>
        )}
        {status && isCurrent && <Facts status={status} nowMs={live.view!.nowMs} />}
      </div>
    </section>
  );
}

/** A verdict that is not current is never shown, because a dead node must not look healthy. */
function headline({ view, isStale }: LiveView): Label {
  if (isStale) return { tone: 'unknown', text: 'The server does not answer, so the state is unknown.' };
  if (view === undefined) return { tone: 'unknown', text: 'Connecting…' };
  const { status, problem, summary } = view.own;
  if (problem !== undefined) return { tone: 'unknown', text: 'The daemon does not answer, so the state is unknown.' };
  const verdict = status === undefined ? summary : modelOf(status).verdict;
  return verdict === undefined ? { tone: 'unknown', text: 'Connecting…' } : verdictLabel(verdict);
}

function Age({ live: { view, receivedMs }, node }: { readonly live: LiveView; readonly node: string }): JSX.Element {
  const [, setTick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTick((tick) => tick + 1), 1000);
    return () => clearInterval(timer);
  }, []);
  const ageMs = (view?.own.ageMs ?? 0) + performance.now() - receivedMs;
  return (
    <span class="age">
      as {node} saw it {ageText(ageMs)} ago
    </span>
  );
}

const reasonOf = ({ text, advice }: VerdictReason): JSX.Element => <Reason text={text} advice={advice} />;

function Reason({ text, advice }: Pick<VerdictReason, 'text' | 'advice'>): JSX.Element {
  return (
    <p class="reason">
      {text} <span class="muted">{advice}</span>
    </p>
  );
}

const protectionTones = { PROTECTED: 'good', UNPROTECTED: 'warning', 'CANNOT FAIL OVER': 'bad' } as const;

function Facts({ status, nowMs }: { readonly status: StatusReport; readonly nowMs: number }): JSX.Element {
  const { protection, quorum, lastFailover, lastDrill } = status;
  const rehearsal = rehearsalViewOf(status);
  const isListed = modelOf(status).verdict.reasons.some(({ text }) => text === protection.reason);
  return (
    <>
      {protection.state === 'UNPROTECTED' && !isListed && (
        <Reason text={protection.reason} advice={protection.advice} />
      )}
      {status.fencingGaps?.warning && <p class="reason">{status.fencingGaps.warning}</p>}
      <ul class="facts">
        <li title={protection.reason}>
          <State tone={protectionTones[protection.state]} text={protection.state} />
        </li>
        {quorum && (
          <li title={quorum.reason}>
            <State tone={quorum.quorate ? 'good' : 'bad'} text={quorum.quorate ? 'Quorum' : 'No quorum'} />
          </li>
        )}
        {lastFailover && lastFailover.kind !== 'start' && (
          <li>
            Last failover {ageText(lastFailover.agoMs)} ago, in {durationText(lastFailover.totalMs)}
            {lastFailover.cause && `, because ${lastFailover.cause}`}
          </li>
        )}
        <li title={lastDrill?.text ?? 'Run "pairbeat drill" to try a switchover.'}>
          {lastDrill === undefined ? 'No drill yet' : <State {...drillLabel(lastDrill, nowMs)} />}
        </li>
        {rehearsal && <li>{rehearsalText(rehearsal, nowMs)}</li>}
      </ul>
      {status.upgrade?.note && <p class="reason muted">{status.upgrade.note}</p>}
    </>
  );
}

function rehearsalText({ passes }: RehearsalView, nowMs: number): string {
  const texts = passes.map(({ node, atMs }) => `${node} ${atMs ? `${ageText(nowMs - atMs)} ago` : 'never'}`);
  return `Last passed rehearsal: ${texts.join(', ')}`;
}

function drillLabel({ outcome, atMs, outageMs }: NonNullable<StatusReport['lastDrill']>, nowMs: number): Label {
  const outage = outageMs === undefined ? '' : `, outage ${durationText(outageMs)}`;
  return {
    tone: outcome === 'passed' ? 'good' : 'bad',
    text: `Drill ${outcome} ${ageText(nowMs - atMs)} ago${outage}`,
  };
}
