/** Gives a volume and its services to Pacemaker, with the stock agents and the fence handler of the DRBD recipe. */
import type { KernelHost } from '../../system/hosts/kernels/host.ts';
import type { KernelSite } from '../../system/hosts/kernels/site.ts';
import { serviceAddress } from '../../system/tasks/pair.ts';
import { drbdOn, minorOn, until } from '../../system/tasks/volume/pair.ts';
import { folder } from '../../system/tasks/volume/services.ts';
import { ocf, primitive, set } from '../cib.ts';
import { corosyncConf } from '../databases/pacemaker.ts';

const handlers: string = `handlers {
    fence-peer "/usr/lib/drbd/crm-fence-peer.sh --role Promoted --timeout 86400 --dc-timeout 86400";
    after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh --role Promoted";
  }`;

/** Debian 13's handler misreads how Pacemaker 3 marks a fenced node, and would wait for its whole timeout. */
async function correctHandler(host: KernelHost): Promise<void> {
  const path = '/usr/lib/drbd/crm-fence-peer.sh';
  const text = (await host.read(path)).replace('in_ccm=$x ;;', () => 'in_ccm=$x; [ "$x" != 0 ] || in_ccm=false ;;');
  await host.write(path, text, 0o755);
}

/** Nothing starts before the constraints are there. */
const sections = (minor: string): readonly string[] => [
  `<crm_config>${set('cluster_property_set', 'cib-bootstrap-options', { 'stonith-action': 'off', 'stop-all-resources': 'true' })}</crm_config>`,
  `<op_defaults>${set('meta_attributes', 'op-options', { timeout: '240s' })}</op_defaults>`,
  `<rsc_defaults>${set('meta_attributes', 'rsc-options', { 'resource-stickiness': '100' })}</rsc_defaults>`,
  `<resources>
    ${primitive('strip', 'class="stonith" type="fence_strip"', { pcmk_host_list: 'node1 node2' }, [])}
    <clone id="disk-pair">
      ${set('meta_attributes', 'disk-options', { promotable: 'true', notify: 'true', interleave: 'true' })}
      ${primitive('disk', ocf('linbit', 'drbd'), { drbd_resource: 'r0' }, ['interval="9s" role="Promoted"', 'interval="10s" role="Unpromoted"'])}
    </clone>
    <group id="service">
      ${primitive('files', ocf('heartbeat', 'Filesystem'), { device: `/dev/drbd${minor}`, directory: folder, fstype: 'ext4', options: 'sync' })}
      ${primitive('address', ocf('heartbeat', 'IPaddr2'), { ip: serviceAddress, cidr_netmask: '24', nic: 'eth0' })}
      ${primitive('nginx', 'class="systemd" type="nginx"', {})}
      ${primitive('mariadb', 'class="systemd" type="mariadb"', {})}
    </group>
  </resources>`,
  `<constraints>
    <rsc_colocation id="with-primary" score="INFINITY" rsc="service" with-rsc="disk-pair" with-rsc-role="Promoted"/>
    <rsc_order id="primary-first" first="disk-pair" first-action="promote" then="service" then-action="start"/>
  </constraints>`,
];

/** DRBD keeps its disks and its timeouts. */
export async function handToPacemaker(site: KernelSite, tokenMs: number): Promise<void> {
  const [node1] = site.hosts;
  const minor = await minorOn(node1);
  const resource = (await node1.read(`/etc/drbd.d/pairbeat-${minor}.res`))
    .replace(`resource pairbeat-${minor}`, 'resource r0')
    .replace(/handlers \{.*?\n {2}\}/s, handlers);
  await node1.must(['/usr/lib/pairbeat/bin/crm', '--wait', 'resource', 'stop', 'mysql-clone']);
  await site.both(async (host) => {
    await host.must(['dpkg', '--purge', 'pairbeat']);
    await host.write('/etc/drbd.d/r0.res', resource);
    await correctHandler(host);
    await host.write('/etc/corosync/corosync.conf', corosyncConf(site, tokenMs));
    // Under load, Pacemaker runs one action at a time. So it is shown an idle machine.
    // BindReadOnlyPaths would hide its mounts from the services.
    await host.write('/etc/idle-loadavg', '0.00 0.00 0.00 1/100 100\n');
    const unit = '[Service]\nExecStartPre=mount --bind /etc/idle-loadavg /proc/loadavg\n';
    await host.write('/etc/systemd/system/pacemaker.service.d/idle.conf', unit);
    await host.must(['sh', '-ec', 'systemctl enable corosync pacemaker; sync']);
  });
  await site.both((host) => host.must(['systemctl', 'start', 'pacemaker']));
  await until('both nodes are online', () => seesBoth(node1));
  for (const input of sections(minor))
    await node1.must(['cibadmin', '--modify', '--allow-create', '--scope', 'configuration', '--xml-pipe'], { input });
  await node1.must(['crm_attribute', '--name', 'stop-all-resources', '--delete']);
}

const seesBoth = async (host: KernelHost): Promise<boolean> =>
  (await host.run(['crm_mon', '-1', '--output-as=xml'])).stdout.match(/<node name=.* online="true"/g)?.length === 2;

export async function settlePacemaker(site: KernelSite): Promise<void> {
  const [node1] = site.hosts;
  await site.powerOn();
  await until('both copies are current', async () =>
    (await site.both(drbdOn)).every((state) => /cs:Connected .* ds:UpToDate\/UpToDate/.test(state)),
  );
  await until('the fence handler has removed its constraint', async () => {
    const { code, stdout } = await node1.run(['cibadmin', '--query', '--scope', 'constraints']);
    return code === 0 && !stdout.includes('drbd-fence-by-handler');
  });
  await node1.must(['crm_resource', '--clear', '--resource', 'service']);
  await node1.must(['crm_resource', '--wait']);
  await site.both((host) => host.must(['sync']));
}
