/** Shows the copied files, the folders with data that would stay behind, and the pair's settings. */
import type { ComponentChildren, JSX } from 'preact';
import type { CopiedFiles, NodeReadiness } from '../../protocol/readiness.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { Label } from '../data/cluster.ts';
import { Details } from '../parts/answer.tsx';
import { Panel } from '../parts/panel.tsx';
import { State } from '../parts/state.tsx';

type Copies = readonly (CopiedFiles & { readonly node: string })[];

export function FilesPanel({ nodes }: { readonly nodes: readonly NodeReadiness[] }): JSX.Element {
  const copies = nodes.flatMap(({ node, checked }) =>
    checked.flatMap(({ files }) => (files ? { ...files, node } : [])),
  );
  const paths = [...new Set(copies.flatMap((one) => one.paths.map(({ path }) => path)))].map((path) => (
    <>
      <code>{path}</code> <State {...copyLabel(path, copies)} />
    </>
  ));
  const versions = copies
    .flatMap(({ node, versions }) => versions.map(({ name, paths }) => `${name} on ${node}: ${paths.join(', ')}`))
    .sort()
    .reverse();
  const folders = nodes.flatMap(({ node, findings }) =>
    findings.flatMap(({ folder, resource }) => (folder ? `${folder} of ${resource} on ${node}` : [])),
  );
  return (
    <Panel id="files" title="Files and data">
      <Details>
        <dl class="settings">
          <Entry
            name="Copied files"
            items={paths}
            none="None reported. “pairbeat add files PATH” keeps a path equal."
          />
          {versions.length > 0 && <Entry name="Previous versions, by UTC time" items={versions} />}
          <Entry name="Data folders that stay behind in a failover" items={folders} none="None found." />
        </dl>
      </Details>
    </Panel>
  );
}

function copyLabel(path: string, copies: Copies): Label {
  const sides = copies.flatMap(({ node, paths }) =>
    paths.flatMap((one) => (one.path === path ? { ...one, node } : [])),
  );
  const changed = sides.filter(({ agreement }) => agreement === undefined).map(({ node }) => node);
  if (changed.length > 0) return { tone: 'warning', text: `changed on ${changed.join(' and ')}, and not copied` };
  if (sides.length < 2) return { tone: 'unknown', text: 'not compared with the peer' };
  const isEqual = sides[0]?.agreement === sides[1]?.agreement;
  return isEqual ? { tone: 'good', text: 'equal on both hosts' } : { tone: 'warning', text: 'not copied yet' };
}

export function SettingsPanel({ status }: { readonly status: StatusReport }): JSX.Element {
  const { requests = [], alertRecipients = [], unitGuard, healthFailover } = status;
  const sent = requests.map(({ unit, url }) => `${unit}: ${url}`);
  const guarded = unitGuard?.isOn ? [`On for ${unitGuard.units.join(', ') || 'no unit yet'}`] : [];
  const failover = healthFailover?.isOn ? ['On'] : [];
  return (
    <Panel id="settings" title="Settings">
      <Details>
        <dl class="settings">
          <Entry name="Requests that monitor the services" items={sent} none="None reported. See “pairbeat request”." />
          <Entry name="Recipients of alerts" items={alertRecipients} none="None reported. See “pairbeat add alert”." />
          {unitGuard && <Entry name="Unit guard" items={guarded} none="Off. See “pairbeat guard-units”." />}
          <Entry name="Failover from a sick host" items={failover} none="Off. See “pairbeat health-failover”." />
        </dl>
      </Details>
    </Panel>
  );
}

interface EntryProps {
  readonly name: string;
  readonly items: readonly ComponentChildren[];
  readonly none?: string;
}

function Entry({ name, items, none }: EntryProps): JSX.Element {
  return (
    <div>
      <dt>{name}</dt>
      {items.length === 0 ? <dd class="muted">{none}</dd> : items.map((item) => <dd>{item}</dd>)}
    </div>
  );
}
