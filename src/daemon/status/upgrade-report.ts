/** Finds what a new pair has and this one lacks, for the note of the status and for `pairbeat upgrade`. */
import { residentRevision } from '../../core/agent-kit/resident.ts';
import { jsonParser } from '../../core/base/json.ts';
import type { Engine } from '../../core/engine.ts';
import { settingAttribute } from '../../core/health/report.ts';
import type { NodeState } from '../../core/node/state.ts';
import { hostFiles } from '../../io/agent-host/host-files.ts';
import { recordedHost } from '../../io/agent-host/host-launch.ts';
import { installedBuild } from '../../io/files/installed-build.ts';
import { messageAttribute } from '../../protocol/postgresql.ts';
import { findingCodes } from '../../protocol/readiness.ts';
import type { StatusReport } from '../../protocol/status.ts';
import { type Feature, featureNames } from '../../protocol/upgrade.ts';
import { servicesOf } from '../requests/services.ts';
import type { StatusInputs } from './status-report.ts';

/** The build of the node's daemon, followed by ` outdated` if its agent host runs another. */
export const buildAttribute: string = '#host-build';

const ownBuild = installedBuild();
const parseMessage = jsonParser({
  type: 'object',
  properties: { revision: { type: 'number' }, isPlain: { type: 'boolean' } },
});

export function buildAttributeValue(runDir: string): string {
  const host = recordedHost(hostFiles(runDir));
  return host === undefined || host.build === ownBuild ? ownBuild : `${ownBuild} outdated`;
}

const managersOf = (
  { groups }: NodeState,
  attributes: ReadonlyMap<string, string>,
): { revision?: number; isPlain?: boolean }[] =>
  groups.flatMap(({ key }) => {
    const text = attributes.get(messageAttribute(key));
    const message = text === undefined ? undefined : parseMessage(text);
    return message?.ok ? [message.value] : [];
  });

/** An instance manager of PostgreSQL outlives even the agent host. */
const hasOutdatedManager = (node: NodeState, attributes: ReadonlyMap<string, string>): boolean =>
  managersOf(node, attributes).some(({ revision = 0 }) => revision < residentRevision);

export function upgradeReport(
  node: NodeState,
  {
    unitGuard,
    rehearsal,
    readiness,
    isWitnessOpen,
    configuration,
    transport,
  }: Partial<StatusInputs & Pick<Engine, 'transport'>>,
): Pick<StatusReport, 'upgrade'> {
  const { attributes, options, peer } = node;
  if (!attributes.hidden.has(buildAttribute)) return {};
  const nodes = [
    { name: options.self, published: attributes.hidden },
    ...(peer.presence === 'up' ? [{ name: options.peer, published: attributes.peerHidden }] : []),
  ].flatMap((one) => {
    const [build, mark] = one.published.get(buildAttribute)?.split(' ') ?? [];
    return build ? [{ ...one, build, isOutdated: mark === 'outdated' || hasOutdatedManager(node, one.published) }] : [];
  });
  // A node publishes a setting only after a command has chosen it.
  const isChosen = (name: string): boolean => attributes.hidden.has(name) || attributes.peerHidden.has(name);
  const units = servicesOf(node).flatMap(({ unit }) => unit ?? []);
  const hasFinding = (code: string): boolean =>
    readiness?.some(({ findings }) => findings.some((one) => one.code === code)) === true;
  const isLacking: Record<Feature, boolean> = {
    guard: unitGuard?.isChosen === false && !unitGuard.isOn,
    health: !isChosen(settingAttribute),
    requests: !isChosen('#host-requests') && units.some((unit) => unit.endsWith('.service')),
    rehearsal: rehearsal?.isChosen === false && units.length > 0,
    encryption:
      transport?.authentication.keys.some(
        ({ index, method }) =>
          /^sha(256|512)$/.test(method) &&
          [transport.authentication.sendIndex, transport.peer?.signsWith].includes(index),
      ) === true,
    witness: isWitnessOpen === true,
    mail: configuration?.alerting.isUnverifiedByDefault === true,
    // A manager of release 1.3.0 does not report this.
    database: nodes.some(({ published }) => managersOf(node, published).some(({ isPlain = true }) => isPlain)),
    web: hasFinding(findingCodes.openPage),
    volumes: hasFinding(findingCodes.plainVolume),
    mounts: hasFinding(findingCodes.exemptProject),
  };
  const lacks = (Object.keys(isLacking) as Feature[]).filter((feature) => isLacking[feature]);
  const outdated = nodes.flatMap(({ name, isOutdated }) => (isOutdated ? name : [])).sort();
  const names = lacks.map((feature) => featureNames[feature]).join(', ');
  const actions = [
    ...(outdated.length > 0 ? [`renew the agent host on ${outdated.join(' and ')}`] : []),
    ...(lacks.length > 0 ? [`turn on ${names.replace(/.*, /, '$&and ')}`] : []),
  ];
  // The guard changes nothing without a unit, and the command needs Pairbeat on both nodes.
  const matters = outdated.length > 0 || lacks.some((feature) => feature !== 'guard' || unitGuard?.units.length !== 0);
  const open = isWitnessOpen ? `Others can vote at the witness ${configuration?.witness?.addresses.join(', ')}. ` : '';
  const note = `${open}Run "pairbeat upgrade" to ${actions.join(', and to ')}.`;
  const builds = Object.fromEntries(nodes.map(({ name, build }) => [name, build]));
  return { upgrade: { builds, outdated, lacks, ...(matters && peer.product !== 'heartbeat' && { note }) } };
}
