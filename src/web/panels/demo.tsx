/** The controls of `pairbeat demo --web`, beside a live plot of which node answers a client. */
import type { JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type uPlot from 'uplot';
import type { DemoView, Refusal } from '../../protocol/web-api.ts';
import { PageContext } from '../data/context.ts';
import { durationText } from '../data/format.ts';
import { request } from '../data/request.ts';
import { RefusalText } from '../parts/answer.tsx';
import { Panel } from '../parts/panel.tsx';
import { axisStyle, colour, Plot } from '../parts/plot.tsx';

const shownMs = 60_000;

export function DemoPanel({
  demo,
  nodes,
}: {
  readonly demo: DemoView;
  readonly nodes: readonly string[];
}): JSX.Element {
  const { session, isStale } = useContext(PageContext);
  const [refusal, setRefusal] = useState<Refusal>();
  const press = async (button: string): Promise<void> => {
    const reply = await request('api/demo', { method: 'POST', body: { button }, token: session?.user?.token });
    setRefusal(reply.ok ? undefined : reply.refusal);
  };
  const groups = [...new Set(demo.buttons.map(({ group }) => group))];
  const answering = demo.answers.at(-1)?.node;
  const summary = answering === undefined ? `Nobody answers ${demo.address}.` : `${answering} answers ${demo.address}.`;
  return (
    <Panel id="demo" title="Break something">
      <div class="demo">
        <div>
          {groups.map((name) => (
            <fieldset key={name} class="tools" disabled={isStale}>
              <legend class="muted">{name}</legend>
              {/* A button has no key, so that it keeps the focus when its opposite replaces it. */}
              {demo.buttons
                .filter(({ group }) => group === name)
                .map(({ id, label }) => (
                  <button type="button" onClick={() => press(id)}>
                    {label}
                  </button>
                ))}
            </fieldset>
          ))}
          {refusal && <RefusalText refusal={refusal} />}
        </div>
        <div>
          <p>
            <strong>{summary}</strong>{' '}
            {demo.lastOutageMs !== undefined && (
              <span class="muted">The last outage took {durationText(demo.lastOutageMs)}.</span>
            )}
          </p>
          <AnswerPlot answers={demo.answers} nodes={nodes} />
        </div>
      </div>
    </Panel>
  );
}

/** Draws one lane for each node, and one for the questions that got no answer. */
function AnswerPlot({
  answers,
  nodes,
}: Pick<DemoView, 'answers'> & { readonly nodes: readonly string[] }): JSX.Element {
  const lanes = [undefined, ...nodes.toReversed()];
  const endMs = answers.at(-1)?.atMs ?? 0;
  const data: uPlot.AlignedData = [
    answers.map(({ atMs }) => (atMs - endMs) / 1000),
    ...lanes.map((lane, height) => answers.map(({ node }) => (node === lane ? height : null))),
  ];
  const options = (): Omit<uPlot.Options, 'width' | 'height'> => ({
    cursor: { show: false },
    scales: { x: { time: false, range: [-shownMs / 1000, 0] }, y: { range: [-0.5, lanes.length - 0.5] } },
    axes: [
      {
        ...axisStyle(),
        size: 26,
        values: (_plot, seconds) => seconds.map((value) => (value === 0 ? 'now' : `${value} s`)),
      },
      { ...axisStyle(), size: 76, splits: [...lanes.keys()], values: lanes.map((lane) => lane ?? 'no answer') },
    ],
    series: [
      {},
      ...lanes.map((lane) => {
        const stroke = colour(lane === undefined ? 'bad' : 'good');
        return { stroke, width: 7, points: { show: true, size: 7, fill: stroke, space: 0 } };
      }),
    ],
  });
  return (
    <Plot
      label="The answers to the client in the last minute"
      height={120}
      data={data}
      options={options}
      optionsKey={nodes.join()}
    />
  );
}
