/**
 * The drawing of the pair: both nodes with their addresses and fence devices, the heartbeat links between them, the
 * witness, and the ping nodes. It is laid out with CSS, so that it turns upright on a narrow screen.
 */
import type { JSX } from 'preact';
import type { ClusterModel, ClusterNode } from '../../protocol/cluster-model.ts';
import type { NodeReport, StatusReport } from '../../protocol/status.ts';
import type { LinkQuality } from '../../protocol/web-api.ts';
import { type WitnessReport, witnessSummary } from '../../protocol/witness-status.ts';
import { type Label, nodeLabel, sortedNodes } from '../data/cluster.ts';
import { ageText, countText, durationText } from '../data/format.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Panel } from '../parts/panel.tsx';
import { Icon, State } from '../parts/state.tsx';

interface Props {
  readonly status: StatusReport;
  readonly model: ClusterModel;
}

const addressesShown = 6;

export function TopologyPanel({
  status,
  model,
  links,
}: Props & { readonly links: readonly LinkQuality[] }): JSX.Element {
  const [first, second] = sortedNodes(model);
  const peerLinks = status.nodes.find(({ self }) => !self)?.links ?? [];
  return (
    <Panel id="topology" title="Nodes and links">
      <div class="pair">
        {status.witness && <Witness witness={status.witness} names={[first?.name, second?.name]} />}
        {first && <NodeCard node={first} status={status} model={model} />}
        <ul class="links" aria-label="Heartbeat links">
          {peerLinks.map((link) => (
            <Link key={link.link} link={link} quality={links.find((each) => each.link === link.link)} />
          ))}
        </ul>
        {second && <NodeCard node={second} status={status} model={model} />}
      </div>
      {status.pingNodes !== undefined && status.pingNodes.length > 0 && (
        <ul class="facts centred" aria-label="Ping nodes">
          {status.pingNodes.map(({ name, status: state }) => (
            <li key={name}>
              <State {...pingLabel(name, state)} />
            </li>
          ))}
        </ul>
      )}
    </Panel>
  );
}

function pingLabel(name: string, state: string): Label {
  if (state === 'ping') return { tone: 'good', text: `${name} answers pings` };
  return state === 'dead'
    ? { tone: 'bad', text: `${name} does not answer` }
    : { tone: 'unknown', text: `${name} has not answered yet` };
}

function NodeCard({ node, status, model }: Props & { readonly node: ClusterNode }): JSX.Element {
  const { name, online, standby } = node;
  const served = model.resources.filter(({ servingOn }) => servingOn.includes(name));
  const addresses = [...new Set(served.flatMap(({ address }) => address ?? []))];
  const lastHeardMs = status.nodes.find((report) => report.name === name)?.lastHeardMs;
  const silence = lastHeardMs === undefined ? 'Not heard' : `Last heard ${ageText(lastHeardMs)} ago`;
  const serves = served.length === 0 ? 'Serves nothing' : `Serves ${countText(served.length, 'resource')}`;
  return (
    <article class={`node ${online ? '' : 'offline'} ${served.length > 0 ? 'serving' : ''}`} aria-label={name}>
      <h3>{name}</h3>
      <State {...nodeLabel(node)} />
      <p class="muted">{online ? serves : silence}</p>
      <ul class="addresses">
        {addresses.slice(0, addressesShown).map((address) => (
          <li key={address}>{address}</li>
        ))}
        {addresses.length > addressesShown && <li>and {addresses.length - addressesShown} more</li>}
      </ul>
      <ul class="devices">
        {[...(online || name === status.node ? [] : fencedLabels(status)), ...fenceLabels(status, name)].map(
          (label) => (
            <li key={label.text}>
              <State {...label} />
            </li>
          ),
        )}
      </ul>
      <div class="tools">
        {!standby && (
          <ActionButton
            label="Standby"
            title={`Put ${name} in standby`}
            action={{ kind: 'standby', node: name, isOn: true }}
          />
        )}
        {/* In haresources mode the Standby button is a single handover, which this one reverses. */}
        {(standby || status.resourceManager === 'haresources') && (
          <ActionButton
            label="Online"
            title={`Bring ${name} online`}
            action={{ kind: 'standby', node: name, isOn: false }}
          />
        )}
      </div>
    </article>
  );
}

const confirmations = {
  device: 'Fenced',
  operator: 'An operator confirmed that it is off',
  witness: 'Its lease has ended',
} as const;

/** Says whether the absent peer is known to run nothing. One that has left in good order needs no fencing. */
function fencedLabels({ fencing }: StatusReport): Label[] {
  if (fencing === undefined || fencing.request === 'idle') return [];
  return fencing.request === 'confirmed'
    ? [{ tone: 'good', text: confirmations[fencing.confirmedBy ?? 'device'] }]
    : [{ tone: 'warning', text: 'Not fenced yet' }];
}

const deviceLabels: Readonly<Record<string, Label>> = {
  ok: { tone: 'good', text: 'works' },
  works: { tone: 'good', text: 'works' },
  failing: { tone: 'bad', text: 'fails' },
  lied: { tone: 'bad', text: 'is disabled' },
};

/** Returns the devices that can fence this node. Of those that the peer operates, only the best one is known. */
function fenceLabels({ fencing, node }: StatusReport, target: string): Label[] {
  const ofPeer = fencing?.peer?.device ? [{ name: fencing.peer.device, state: fencing.peer.state }] : [];
  const devices = target === node ? ofPeer : (fencing?.devices ?? []);
  if (target === node && fencing !== undefined && fencing.peer === undefined)
    return [{ tone: 'unknown', text: 'Its fence device is known only to the peer' }];
  if (devices.length === 0) return [{ tone: 'idle', text: 'No fence device' }];
  return devices.map(({ name, state }) => {
    const { tone, text } = deviceLabels[state] ?? { tone: 'unknown', text: 'is untested' };
    return { tone, text: `Fence device ${name} ${text}` };
  });
}

interface LinkProps {
  readonly link: NodeReport['links'][number];
  readonly quality: LinkQuality | undefined;
}

function Link({ link, quality }: LinkProps): JSX.Element {
  return (
    <li class={link.up ? 'link' : 'link down'}>
      <span class="link-name" title={link.link}>
        <Icon tone={link.up ? 'good' : 'bad'} /> {link.device || link.link} {link.up ? 'up' : 'down'}
      </span>
      <span class="wire" />
      <span class="muted">{linkFigures({ link, quality })}</span>
    </li>
  );
}

function linkFigures({ link, quality }: LinkProps): string {
  if (!link.up) return link.lastHeardMs === undefined ? 'never heard' : `silent for ${ageText(link.lastHeardMs)}`;
  if (quality === undefined || quality.recentMs.length === 0) return 'not measured';
  const delay = quality.roundTripMs === undefined ? 'no reply' : durationText(quality.roundTripMs);
  return `${delay}, ${Math.round(quality.loss * 100)} % loss`;
}

interface WitnessProps {
  readonly witness: WitnessReport;
  readonly names: readonly (string | undefined)[];
}

function Witness({ witness, names }: WitnessProps): JSX.Element {
  const [left, right] = names.map((name) => witness.nodes.find((node) => node.name === name)?.reachesWitness === true);
  const tone = witness.reachable === undefined ? 'unknown' : witness.reachable && left && right ? 'good' : 'bad';
  return (
    <div class="witness">
      <span class={left ? 'arm left' : 'arm left down'} />
      <div class="witness-box" title={witness.addresses?.join(', ')}>
        <State tone={tone} text={`Witness ${witness.kind ?? ''}`} />
        <p class="muted">{witnessSummary(witness)}</p>
      </div>
      <span class={right ? 'arm right' : 'arm right down'} />
    </div>
  );
}
