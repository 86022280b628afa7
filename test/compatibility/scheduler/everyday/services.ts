/** Typical services of a two-node cluster, with their constraints. They can be combined freely. */

export interface Service {
  readonly title: string;
  /** Primitives by where they run: on the home node, on both, or on both with one promoted at home. */
  readonly single?: readonly string[];
  readonly cloned?: readonly string[];
  readonly promotable?: readonly string[];
  readonly resources: string;
  readonly constraints?: string;
}

/** Returns a primitive as an administrator would write it, with a monitor. */
export function primitive(id: string, type: string, more = ''): string {
  const operations = `<operations><op id="${id}-monitor-10s" name="monitor" interval="10s" timeout="20s"/></operations>`;
  return `<primitive id="${id}" class="ocf" provider="heartbeat" type="${type}">${more}${operations}</primitive>`;
}

export function stateful(id: string): string {
  const operation = (role: string, seconds: number): string =>
    `<op id="${id}-monitor-${seconds}s" name="monitor" interval="${seconds}s" timeout="20s" role="${role}"/>`;
  return `<primitive id="${id}" class="ocf" provider="linbit" type="drbd"><operations>${operation('Promoted', 11)}${operation('Unpromoted', 10)}</operations></primitive>`;
}

const meta = (id: string, pairs: Readonly<Record<string, string>>): string =>
  `<meta_attributes id="${id}-meta">${Object.entries(pairs)
    .map(([name, value]) => `<nvpair id="${id}-meta-${name}" name="${name}" value="${value}"/>`)
    .join('')}</meta_attributes>`;

export const services: readonly Service[] = [
  {
    title: 'a group',
    single: ['shop-ip', 'shop-fs', 'shop-web'],
    resources: `<group id="shop">${primitive('shop-ip', 'IPaddr2')}${primitive('shop-fs', 'Filesystem')}${primitive('shop-web', 'apache')}</group>`,
  },
  {
    title: 'a group that prefers a node',
    single: ['mail-ip', 'mail'],
    resources: `<group id="mailing">${primitive('mail-ip', 'IPaddr2')}${primitive('mail', 'postfix')}</group>`,
    constraints: '<rsc_location id="mailing-home" rsc="mailing" node="node1" score="50"/>',
  },
  {
    title: 'two primitives that keep apart',
    single: ['cron', 'batch'],
    resources: `${primitive('cron', 'Dummy')}${primitive('batch', 'Dummy')}`,
    constraints: '<rsc_colocation id="batch-not-with-cron" rsc="batch" with-rsc="cron" score="-50"/>',
  },
  {
    title: 'a service with its address',
    single: ['dns-ip', 'dns'],
    resources: `${primitive('dns-ip', 'IPaddr2')}${primitive('dns', 'named')}`,
    constraints:
      '<rsc_colocation id="dns-with-ip" rsc="dns" with-rsc="dns-ip" score="INFINITY"/><rsc_order id="ip-before-dns" first="dns-ip" then="dns"/>',
  },
  {
    title: 'a clone',
    cloned: ['ntp'],
    resources: `<clone id="ntp-clone">${primitive('ntp', 'Dummy')}</clone>`,
  },
  {
    title: 'a cloned file system with a service on it',
    cloned: ['dlm', 'gfs'],
    single: ['files'],
    resources: `<clone id="storage-clone">${meta('storage-clone', { interleave: 'true' })}<group id="storage">${primitive('dlm', 'controld')}${primitive('gfs', 'Filesystem')}</group></clone>${primitive('files', 'nfsserver')}`,
    constraints:
      '<rsc_colocation id="files-with-storage" rsc="files" with-rsc="storage-clone" score="INFINITY"/><rsc_order id="storage-before-files" first="storage-clone" then="files"/>',
  },
  {
    title: 'a promotable pair',
    promotable: ['cache'],
    resources: `<clone id="cache-clone">${meta('cache-clone', { promotable: 'true' })}${stateful('cache')}</clone>`,
  },
  {
    title: 'a replicated disk with a database on it',
    promotable: ['drbd'],
    single: ['db-fs', 'db-ip', 'db'],
    resources: `<clone id="drbd-clone">${meta('drbd-clone', { promotable: 'true', notify: 'true' })}${stateful('drbd')}</clone><group id="database">${primitive('db-fs', 'Filesystem')}${primitive('db-ip', 'IPaddr2')}${primitive('db', 'pgsql')}</group>`,
    constraints:
      '<rsc_colocation id="database-with-drbd" rsc="database" with-rsc="drbd-clone" with-rsc-role="Promoted" score="INFINITY"/><rsc_order id="drbd-before-database" first="drbd-clone" first-action="promote" then="database" then-action="start"/>',
  },
];
