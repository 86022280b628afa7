/**
 * Shows what each node believes, side by side, while the nodes disagree or cannot hear each other. The peer's view comes
 * from the peer's own server, so it is known even in a split.
 */
import type { JSX } from 'preact';
import { modelOf } from '../../protocol/model-of-status.ts';
import type { NodeView, PageView } from '../../protocol/web-api.ts';
import { nodeLabel, sortedNodes, verdictLabel } from '../data/cluster.ts';
import { ageText } from '../data/format.ts';
import { RefusalText } from '../parts/answer.tsx';
import { Panel } from '../parts/panel.tsx';
import { State } from '../parts/state.tsx';

const namesShown = 8;

const withoutPeer: NodeView = {
  ageMs: 0,
  problem: {
    code: 'no-peer',
    text: 'This server does not know where the page of the other node is.',
    advice: 'Open that page yourself, or start "pairbeat serve" with --peer URL.',
  },
};

export function BothViewsPanel({ view: { own, peer = withoutPeer } }: { readonly view: PageView }): JSX.Element {
  const ownName = own.status?.node ?? peer.status?.nodes.find(({ self }) => !self)?.name ?? 'this node';
  const peerName = peer.status?.node ?? own.status?.nodes.find(({ self }) => !self)?.name ?? 'the other node';
  const views = [
    { name: ownName, view: own },
    { name: peerName, view: peer },
  ].sort((left, right) => left.name.localeCompare(right.name));
  return (
    <Panel id="both-views" title="What each node sees">
      <div class="views">
        {views.map(({ name, view }) => (
          <article key={name} aria-label={`The view of ${name}`}>
            <h3>The view of {name}</h3>
            <OneView view={view} />
          </article>
        ))}
      </div>
    </Panel>
  );
}

function OneView({ view: { status, problem, ageMs } }: { readonly view: NodeView }): JSX.Element {
  if (problem !== undefined || status === undefined)
    return (
      <>
        <State
          tone="unknown"
          text={status === undefined ? 'Unknown' : `Unknown. It last answered ${ageText(ageMs)} ago.`}
        />
        {problem && <RefusalText refusal={problem} />}
      </>
    );
  const model = modelOf(status);
  return (
    <>
      <State {...verdictLabel(model.verdict)} />
      <p class="muted">{model.verdict.reasons[0]?.text}</p>
      <dl>
        {sortedNodes(model).map((node) => {
          const served = model.resources.filter(({ servingOn }) => servingOn.includes(node.name)).map(({ id }) => id);
          const more = served.length > namesShown ? ` and ${served.length - namesShown} more` : '';
          return (
            <div key={node.name}>
              <dt>{node.name}</dt>
              <dd>
                <State {...nodeLabel(node)} />
              </dd>
              <dd>{served.length === 0 ? '' : `serves ${served.slice(0, namesShown).join(', ')}${more}`}</dd>
            </div>
          );
        })}
      </dl>
    </>
  );
}
