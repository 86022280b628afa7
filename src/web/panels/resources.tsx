/** The table of resources by node. Each row opens to say why the resource runs where it does, and offers its actions. */
import { Fragment, type JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { ClusterModel, ClusterNode, ClusterResource, ResourceOnNode } from '../../protocol/cluster-model.ts';
import { replicationDetail, replicationSummary } from '../../protocol/replication.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { Explanation } from '../../protocol/web-api.ts';
import { resourceLabel, sortedNodes } from '../data/cluster.ts';
import { countText } from '../data/format.ts';
import { withQuery } from '../data/request.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Asked, CommandLine, Details } from '../parts/answer.tsx';
import { Panel } from '../parts/panel.tsx';
import { State } from '../parts/state.tsx';

/** A shorter list needs no filter, and does not scroll. */
const filterFrom = 12;

const rowKey = ({ key, id }: ClusterResource): string => `${key} ${id}`;

export function ResourcesPanel({
  status,
  model,
}: {
  readonly status: StatusReport;
  readonly model: ClusterModel;
}): JSX.Element {
  const [filter, setFilter] = useState('');
  const [openKey, setOpenKey] = useState<string>();
  const nodes = sortedNodes(model);
  const shown = model.resources.filter((resource) => matches(resource, filter.trim().toLowerCase()));
  const isInMaintenance = nodes.every(({ maintenance }) => maintenance);
  const tools = (
    <>
      {(model.resources.length >= filterFrom || filter !== '') && (
        <input
          type="search"
          placeholder="Name, node or state"
          aria-label="Filter the resources"
          value={filter}
          onInput={(event) => setFilter(event.currentTarget.value)}
        />
      )}
      {status.resourceManager === 'crm' && (
        <ActionButton
          label={isInMaintenance ? 'End maintenance' : 'Maintenance'}
          title={isInMaintenance ? 'End the maintenance of the cluster' : 'Put the cluster in maintenance'}
          action={{ kind: 'maintenance', isOn: !isInMaintenance }}
        />
      )}
      <ActionButton label="Clean up" title="Clear the failures of all resources" action={{ kind: 'cleanup' }} />
    </>
  );
  return (
    <Panel id="resources" title="Resources" tools={tools}>
      <div class={model.resources.length >= filterFrom ? 'scroll tall' : ''}>
        <table>
          <thead>
            <tr>
              <th scope="col">Resource</th>
              {nodes.map(({ name }) => (
                <th scope="col" key={name}>
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shown.map((resource) => {
              const key = rowKey(resource);
              const isOpen = key === openKey;
              return (
                <Fragment key={key}>
                  <Row
                    resource={resource}
                    nodes={nodes}
                    isOpen={isOpen}
                    toggle={() => setOpenKey(isOpen ? undefined : key)}
                  />
                  {isOpen && (
                    <tr class="why">
                      <td colSpan={nodes.length + 1}>
                        <Why resource={resource} nodes={nodes} status={status} />
                      </td>
                    </tr>
                  )}
                </Fragment>
              );
            })}
          </tbody>
        </table>
      </div>
      {shown.length === 0 && (
        <p class="muted">{filter === '' ? 'No resources are configured.' : 'No resource matches.'}</p>
      )}
    </Panel>
  );
}

function matches({ id, agent, group, clone, address, servingOn, on }: ClusterResource, filter: string): boolean {
  const words = [id, agent, group, clone, address, ...servingOn, ...Object.values(on).map(({ state }) => state)];
  return filter === '' || words.some((word) => word?.toLowerCase().includes(filter));
}

interface ResourceProps {
  readonly resource: ClusterResource;
  readonly nodes: readonly ClusterNode[];
}

function Row({
  resource,
  nodes,
  isOpen,
  toggle,
}: ResourceProps & { readonly isOpen: boolean; toggle(): void }): JSX.Element {
  const { id, agent, address, group, clone, managed, shouldRun, replication } = resource;
  const parent = group ?? clone;
  const facts = [agent.split(':').at(-1), address, parent === undefined || parent === id ? undefined : `in ${parent}`];
  return (
    <tr class={isOpen ? 'open' : ''}>
      <th scope="row">
        <button type="button" class="disclosure" aria-expanded={isOpen} onClick={toggle}>
          {id}
        </button>
        {!managed && <span class="tag">unmanaged</span>}
        {!shouldRun && <span class="tag">disabled</span>}
        <span class="agent muted">{facts.filter((fact) => fact !== undefined && fact !== id).join(' · ')}</span>
        {replication && (
          <span class="agent" title={replicationDetail(replication)}>
            <State
              tone={replication.redundant ? 'good' : 'bad'}
              text={`Replication: ${replicationSummary(replication)}`}
            />
          </span>
        )}
      </th>
      {nodes.map(({ name }) => (
        <td key={name}>
          <State {...resourceLabel(resource.on[name])} />
          <Failures on={resource.on[name]} />
        </td>
      ))}
    </tr>
  );
}

/** The fail count that stands for INFINITY. */
const infiniteCount = 1_000_000;

function Failures({ on }: { readonly on: ResourceOnNode | undefined }): JSX.Element | null {
  if (on === undefined || on.failCount === 0) return null;
  if (on.failCount >= infiniteCount) return <span class="failures">needs a cleanup</span>;
  const hasLimit = on.failureThreshold !== undefined && on.failureThreshold < infiniteCount;
  return (
    <span class="failures">
      {hasLimit ? `${on.failCount} of ${on.failureThreshold} failures` : countText(on.failCount, 'failure')}
    </span>
  );
}

/** `crm explain` leaves out a node without any score. Beside a node with scores, it needs a line for comparison. */
function withUnscoredNodes(reasons: Explanation['nodes'], nodes: readonly ClusterNode[]): Explanation['nodes'] {
  if (reasons.length === 0) return reasons;
  return nodes.map(
    ({ name }) => reasons.find(({ node }) => node === name) ?? { node: name, text: `${name}: no score applies.` },
  );
}

function Why({ resource, nodes, status }: ResourceProps & { readonly status: StatusReport }): JSX.Element {
  const { id, key, managed, servingOn, survivesLossOf } = resource;
  const lastFailure = status.groups.find((group) => group.key === key)?.lastFailure;
  return (
    <>
      <Details>
        <Asked<Explanation> path={withQuery('api/explain', { resource: key })}>
          {({ sentence, advice, nodes: reasons, command }) => (
            <>
              <p>
                {sentence} <span class="muted">{advice}</span>
              </p>
              <ul class="reasons">
                {withUnscoredNodes(reasons, nodes).map(({ node, text }) => (
                  <li key={node}>{text}</li>
                ))}
              </ul>
              <CommandLine command={command} />
            </>
          )}
        </Asked>
      </Details>
      {lastFailure && <p>Last failure: {lastFailure}</p>}
      <ul class="survival">
        {Object.entries(survivesLossOf).map(([node, survival]) => (
          <li key={node}>
            {survival.answer === 'yes' ? (
              <State tone="good" text={`Survives the loss of ${node}`} />
            ) : (
              <State
                tone={survival.answer === 'no' ? 'bad' : 'unknown'}
                text={`If ${node} is lost: ${survival.reason}`}
              />
            )}
          </li>
        ))}
      </ul>
      <div class="tools">
        {nodes
          .filter(({ name }) => !servingOn.includes(name))
          .map(({ name }) => (
            <ActionButton
              key={name}
              label={`Move to ${name}`}
              title={`Move ${id} to ${name}`}
              action={{ kind: 'move', resource: key, node: name }}
            />
          ))}
        <ActionButton
          label={managed ? 'Maintenance' : 'End maintenance'}
          title={managed ? `Put ${id} in maintenance` : `End the maintenance of ${id}`}
          action={{ kind: 'maintenance', resource: key, isOn: managed }}
        />
        <ActionButton
          label="Clean up"
          title={`Clear the failures of ${id}`}
          action={{ kind: 'cleanup', resource: key }}
        />
      </div>
    </>
  );
}
