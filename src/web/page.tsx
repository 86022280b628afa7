/**
 * Lays out the page. It renders the status that the daemon reports (protocol/cluster-model.ts), and computes no verdict
 * of its own. Preact inserts every value as text, so no name or message can become markup.
 */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { modelOf } from '../protocol/model-of-status.ts';
import type { PageSession, PageView } from '../protocol/web-api.ts';
import { PageContext, type ProposedAction } from './data/context.ts';
import { useReply } from './data/request.ts';
import { useView } from './data/use-view.ts';
import { Account } from './panels/account.tsx';
import { ActionDialog } from './panels/action-dialog.tsx';
import { BothViewsPanel } from './panels/both-views.tsx';
import { DemoPanel } from './panels/demo.tsx';
import { ReadinessPanel } from './panels/readiness.tsx';
import { ResourcesPanel } from './panels/resources.tsx';
import { FilesPanel, SettingsPanel } from './panels/settings.tsx';
import { TimelinePanel } from './panels/timeline.tsx';
import { TopologyPanel } from './panels/topology.tsx';
import { VerdictPanel } from './panels/verdict.tsx';
import { VersionsPanel } from './panels/versions.tsx';
import { WhatIfPanel } from './panels/what-if.tsx';

export function Page(): JSX.Element {
  const [token, setToken] = useState<string>();
  const live = useView(token);
  const { view } = live;
  const [proposed, propose] = useState<ProposedAction>();
  /** Counts the sign-ins, sign-outs and actions, after which every answer is asked for again. */
  const [changes, setChanges] = useState(0);
  const countChange = (): void => setChanges((count) => count + 1);
  // A session may have ended because it was idle, or because the server was restarted.
  const reply = useReply<PageSession>('api/session', `${changes} ${live.isStale} ${view?.revision}`);
  const session = reply?.ok === true ? reply.value : undefined;
  useEffect(() => {
    if (session?.user !== undefined) setToken(session.user.token);
  }, [session?.user?.token]);
  const isStale = live.isStale || view?.own.problem !== undefined;
  const revision = `${view?.revision} ${changes} ${session?.user?.name}`;
  const closeAction = (): void => {
    propose(undefined);
    countChange();
  };
  return (
    <PageContext.Provider value={{ session, revision, isStale, propose }}>
      <header>
        <span class="brand">
          <svg viewBox="0 0 32 16" aria-hidden="true">
            <path d="M1 8h6l3-6 4 12 3-9 2 3h12" />
          </svg>
          Pairbeat
        </span>
        {session && <Account session={session} onChange={countChange} />}
      </header>
      <main class={live.isStale ? 'stale' : ''}>
        <VerdictPanel live={live} />
        {view?.demo && <DemoPanel demo={view.demo} nodes={nodeNames(view)} />}
        {view?.areViewsApart && <BothViewsPanel view={view} />}
        {view && <StatusPanels view={view} />}
      </main>
      {proposed && <ActionDialog {...proposed} token={session?.user?.token} onClose={closeAction} />}
    </PageContext.Provider>
  );
}

const nodeNames = ({ own }: PageView): string[] => (own.status?.nodes ?? []).map(({ name }) => name).sort();

function StatusPanels({ view: { own, links, nowMs } }: { readonly view: PageView }): JSX.Element | null {
  const { status } = own;
  if (status === undefined) return null;
  const model = modelOf(status);
  return (
    <div class={own.problem === undefined ? 'panels' : 'panels stale'}>
      <div class="stack">
        <TopologyPanel status={status} model={model} links={links} />
        <ReadinessPanel status={status} model={model} />
      </div>
      <ResourcesPanel status={status} model={model} />
      <TimelinePanel nowMs={nowMs} />
      <div class="stack">
        <WhatIfPanel status={status} model={model} />
        <VersionsPanel canUndo={status.resourceManager === 'crm'} />
      </div>
      <FilesPanel nodes={status.readiness ?? []} />
      <SettingsPanel status={status} />
    </div>
  );
}
