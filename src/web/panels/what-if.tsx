/** Asks what the cluster would do if a node, a link, the witness or a resource failed. Nothing is changed. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { Answer, WhatIfEvent } from '../../protocol/web-api.ts';
import { sortedNodes } from '../data/cluster.ts';
import { withQuery } from '../data/request.ts';
import { Asked, CommandOutput, Details } from '../parts/answer.tsx';
import { Panel } from '../parts/panel.tsx';

interface Question {
  readonly label: string;
  readonly path: string;
}

const question = (label: string, event: WhatIfEvent, subject = ''): Question => ({
  label,
  path: withQuery('api/what-if', { event, subject }),
});

export function WhatIfPanel({
  status,
  model,
}: {
  readonly status: StatusReport;
  readonly model: ClusterModel;
}): JSX.Element {
  const [asked, setAsked] = useState('');
  const links = status.nodes.find(({ self }) => !self)?.links ?? [];
  const questions = [
    ...sortedNodes(model).map(({ name }) => question(`${name} fails`, 'node-down', name)),
    ...links.map(({ link, device }) => question(`${device || link} is cut`, 'link-down', link)),
    question('All links are cut', 'split'),
    ...(status.witness === undefined ? [] : [question('The witness fails', 'witness-down')]),
  ];
  // In haresources mode the resources of a line share one key, and fail together.
  const keys = [...new Set(model.resources.map(({ key }) => key))];
  const failures = keys.map((key) => question(`${key} fails`, 'fail', key));
  return (
    <Panel id="what-if" title="What if">
      <Details>
        <div class="tools">
          {questions.map(({ label, path }) => (
            <button key={path} type="button" aria-pressed={asked === path} onClick={() => setAsked(path)}>
              {label}
            </button>
          ))}
          <select
            aria-label="A resource fails"
            value={failures.some(({ path }) => path === asked) ? asked : ''}
            onChange={(event) => setAsked(event.currentTarget.value)}
          >
            <option value="">A resource fails…</option>
            {failures.map(({ label, path }) => (
              <option key={path} value={path}>
                {label}
              </option>
            ))}
          </select>
        </div>
        <div aria-live="polite">
          {asked === '' ? (
            <p class="muted">Choose an event to see what would follow. This changes nothing.</p>
          ) : (
            <Asked<Answer> path={asked}>{(answer) => <CommandOutput answer={answer} />}</Asked>
          )}
        </div>
      </Details>
    </Panel>
  );
}
