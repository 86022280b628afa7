/** The CIB of a chaos round in crm mode: the same two groups as in haresources, and optionally a promotable clone. */
import { groups, nodeNames, type ProtectionKind, times } from './configuration.ts';

/** The file in which the stock agent `ocf:pacemaker:Stateful` records its role. */
export const roleFile = '/run/chaos-db.state';
export const roleAgent = '/usr/lib/ocf/resource.d/pacemaker/Stateful';
/** The name of the clone's primitive, which also names its promotion score. */
export const roleName = 'db';
export const roleScore = `master-${roleName}`;
/** The group that is colocated with the promoted instance. */
export const groupWithRole = groups[1]!;

const milliseconds = (ms: number): string => `${ms}ms`;

const pairs = (id: string, values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('');

function operation(id: string, name: string, timeoutMs: number): string {
  return `<op id="${id}-${name}" name="${name}" interval="0" timeout="${milliseconds(timeoutMs)}"/>`;
}

function primitive(id: string, agent: string, values: Readonly<Record<string, string>>, monitors: string): string {
  return `<primitive id="${id}" ${agent}><instance_attributes id="${id}-a">${pairs(`${id}-a`, values)}</instance_attributes>
    <operations>${operation(id, 'start', times.startTimeoutMs)}${operation(id, 'stop', times.stopTimeoutMs)}${monitors}</operations></primitive>`;
}

function monitor(id: string, intervalMs = times.monitorIntervalMs, more = ''): string {
  return `<op id="${id}-monitor" name="monitor" interval="${milliseconds(intervalMs)}" timeout="${milliseconds(times.stopTimeoutMs)}" ${more}/>`;
}

/** Returns the CIB, with the same preferred nodes and timeouts as in haresources mode. */
export function cibOf(protection: ProtectionKind, roles: boolean): string {
  const resources = groups.map(({ address, service }) => {
    const ip = `ip-${service}`;
    return `<group id="g-${service}">
      ${primitive(ip, 'class="ocf" provider="heartbeat" type="IPaddr2"', { ip: address, cidr_netmask: '24', nic: 'eth0' }, monitor(ip))}
      ${primitive(service, 'class="heartbeat" type="writer"', { 1: service }, monitor(service))}
    </group>`;
  });
  const homes = groups.map(
    ({ owner, service }) => `<rsc_location id="home-${service}" rsc="g-${service}" node="${owner}" score="100"/>`,
  );
  return `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9">
  <configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options">
      <nvpair id="o1" name="stonith-enabled" value="${protection === 'fence'}"/>
    </cluster_property_set></crm_config>
    <nodes>${nodeNames.map((name, at) => `<node id="${at + 1}" uname="${name}"/>`).join('')}</nodes>
    <resources>${roles ? promotable : ''}${resources.join('')}</resources>
    <constraints>${homes.join('')}${roles ? withRole : ''}</constraints>
  </configuration>
  <status/>
</cib>
`;
}

/** Each monitor needs a different interval. */
const monitors = ['Promoted', 'Unpromoted']
  .map((role, at) => monitor(`${roleName}-${role}`, times.monitorIntervalMs + at, `role="${role}"`))
  .join('');

const promotable = `<clone id="${roleName}-both">
  <meta_attributes id="${roleName}-m">${pairs(`${roleName}-m`, { promotable: 'true', notify: 'true' })}</meta_attributes>
  ${primitive(roleName, 'class="ocf" provider="pacemaker" type="Stateful"', { state: roleFile }, monitors)}
</clone>`;

const withRole = `
  <rsc_colocation id="with-role" rsc="g-${groupWithRole.service}" with-rsc="${roleName}-both" with-rsc-role="Promoted" score="INFINITY"/>
  <rsc_order id="after-role" first="${roleName}-both" first-action="promote" then="g-${groupWithRole.service}" then-action="start"/>`;
