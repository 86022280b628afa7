/** Shows for each node whether it could serve: what its checks and its agents have found, and what to do about it. */
import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { ClusterModel, ClusterNode } from '../../protocol/cluster-model.ts';
import { lacksRemedy, type NodeReadiness, type ReadinessFinding } from '../../protocol/readiness.ts';
import type { StatusReport } from '../../protocol/status.ts';
import { type Label, sortedNodes, type Tone } from '../data/cluster.ts';
import { PageContext } from '../data/context.ts';
import { countText } from '../data/format.ts';
import { Panel } from '../parts/panel.tsx';
import { State } from '../parts/state.tsx';

interface Props {
  readonly status: StatusReport;
  readonly model: ClusterModel;
}

const levelTones: Readonly<Record<ReadinessFinding['level'], Tone>> = {
  outage: 'bad',
  blocker: 'bad',
  warning: 'warning',
  note: 'idle',
};

const checksShown = 4;

export function ReadinessPanel({ status, model }: Props): JSX.Element {
  return (
    <Panel id="readiness" title="Readiness">
      <div class="views">
        {sortedNodes(model).map((node) => (
          <NodeReadinessCard key={node.name} node={node} status={status} model={model} />
        ))}
      </div>
    </Panel>
  );
}

function NodeReadinessCard({ node, status, model }: Props & { readonly node: ClusterNode }): JSX.Element {
  const { name, online } = node;
  const noDetails = useContext(PageContext).session?.noDetails;
  const result = online ? status.readiness?.find((one) => one.node === name) : undefined;
  const findings = online ? findingsOf(name, result, model) : [];
  const whyUnknown = (): string => {
    if (!online) return `${name} is offline.`;
    if (noDetails !== undefined) return `${noDetails.text} ${noDetails.advice}`;
    return `${name} has reported no checks. It is starting, or runs an earlier release.`;
  };
  return (
    <article aria-label={`The readiness of ${name}`}>
      <h3>
        {name} <State {...readinessLabel(findings, result !== undefined)} />
      </h3>
      {findings.map(({ level, resource, text }) => (
        <p>
          <State tone={levelTones[level]} text={resource === undefined ? level : `${level} for ${resource}`} /> {text}
        </p>
      ))}
      {adviceFor(name, findings).map((advice) => (
        <p class="muted">{advice}</p>
      ))}
      {result === undefined ? <p class="muted">{whyUnknown()}</p> : <Checked checked={result.checked} />}
    </article>
  );
}

function Checked({ checked }: Pick<NodeReadiness, 'checked'>): JSX.Element {
  const items = [...new Set(checked.map(({ resource = 'the host', what }) => `${resource}: ${what}`))];
  if (items.length === 0) return <p class="muted">No check applies to its resources.</p>;
  return (
    <details open={items.length <= checksShown}>
      <summary>{countText(items.length, 'check')}</summary>
      <ul class="muted">
        {items.map((item) => (
          <li key={item}>{item}</li>
        ))}
      </ul>
    </details>
  );
}

/** As in the verdict, a resource that is stopped on purpose does not count. */
function findingsOf(name: string, result: NodeReadiness | undefined, { resources }: ClusterModel): ReadinessFinding[] {
  const wanted = resources.filter(({ shouldRun }) => shouldRun);
  const found: ReadinessFinding[] = [
    ...(result?.findings ?? []).filter(({ resource }) => !resource || wanted.some(({ id }) => id === resource)),
    ...resources.flatMap(({ id, findings = [] }) =>
      findings.filter(({ node }) => node === name).map((finding) => ({ ...finding, resource: id })),
    ),
  ];
  // The model also names the blockers of a sick host, and is all that a visitor without details gets.
  for (const { id, on } of wanted) {
    const { unready: text, unreadyCode: code = '' } = on[name] ?? {};
    if (text !== undefined && !found.some((one) => one.text === text))
      found.unshift({ code, level: 'blocker', resource: id, text });
  }
  return found;
}

function readinessLabel(findings: readonly ReadinessFinding[], hasResult: boolean): Label {
  const tones = findings.map(({ level }) => levelTones[level]);
  if (tones.includes('bad')) return { tone: 'bad', text: 'not ready' };
  if (!hasResult) return { tone: 'unknown', text: 'not known' };
  return tones.includes('warning')
    ? { tone: 'warning', text: 'ready, with warnings' }
    : { tone: 'good', text: 'ready' };
}

function adviceFor(name: string, findings: readonly ReadinessFinding[]): string[] {
  const advice = findings
    .filter(({ level, code, differences }) => level !== 'note' && (differences || lacksRemedy(code)))
    .map(({ differences }) =>
      differences === undefined
        ? `Correct that on ${name}. Then run “pairbeat readiness” to check it.`
        : 'Make both hosts equal. If the difference is intended, run “pairbeat readiness accept”.',
    );
  return [...new Set(advice)];
}
