/** The history of the configuration. Each version opens to show how it differs from the one before. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Answer, ConfigurationVersions } from '../../protocol/web-api.ts';
import { timeText } from '../data/format.ts';
import { useReply, withQuery } from '../data/request.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Asked, CommandLine, Details, ReplyView } from '../parts/answer.tsx';
import { Panel } from '../parts/panel.tsx';

export function VersionsPanel({ canUndo }: { readonly canUndo: boolean }): JSX.Element {
  const [open, setOpen] = useState<string>();
  const undo = canUndo && <ActionButton label="Undo" title="Undo your last change" action={{ kind: 'undo' }} />;
  return (
    <Panel id="versions" title="Configuration history" tools={undo}>
      <Details>
        <Asked<ConfigurationVersions> path="api/versions">
          {({ versions, note }) => (
            <>
              {versions.length === 0 && <p class="muted">No changes are recorded.</p>}
              <ol class="versions scroll">
                {versions.map(({ version, atMs, who, tool }) => (
                  <li key={version}>
                    <button
                      type="button"
                      class="disclosure"
                      aria-expanded={open === version}
                      onClick={() => setOpen(open === version ? undefined : version)}
                    >
                      {version}
                    </button>
                    <span class="muted">{[atMs && timeText(atMs), who, tool].filter(Boolean).join(' · ')}</span>
                    {open === version && <Difference version={version} />}
                  </li>
                ))}
              </ol>
              {note && <p class="muted">{note}</p>}
            </>
          )}
        </Asked>
      </Details>
    </Panel>
  );
}

const lineClasses: Readonly<Record<string, string>> = { '+': 'added', '-': 'removed' };

function Difference({ version }: { readonly version: string }): JSX.Element {
  const reply = useReply<Answer>(withQuery('api/difference', { version }));
  return (
    <ReplyView reply={reply}>
      {({ command, lines }) => (
        <div class="output">
          <CommandLine command={command} />
          <pre class="difference">
            {lines.map((line) => (
              <span class={lineClasses[line.charAt(0)] ?? ''}>{line}</span>
            ))}
          </pre>
        </div>
      )}
    </ReplyView>
  );
}
