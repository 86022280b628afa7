/** The two network managers, and what administrators do with them. Each manages eth0, and a macvlan `lan` on top of it. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Host } from '../../system/hosts/host.ts';
import { clientAddress } from '../../system/hosts/network.ts';

/** A command, or a pause in milliseconds. */
type Step = string | number;

export interface NetworkManager {
  readonly name: string;
  readonly unit: string;
  configure(host: Host): void;
  readonly events: Readonly<Record<string, readonly Step[]>>;
}

const fiveTimes = (...steps: Step[]): Step[] => Array.from({ length: 5 }, () => steps).flat();

/** The files are in /run, so that a reboot removes them. */
const networkd: NetworkManager = {
  name: 'networkd',
  unit: 'systemd-networkd',
  configure(host) {
    const write = (name: string, ...lines: string[]): void =>
      host.write(`/run/systemd/network/${name}`, `${lines.join('\n')}\n`);
    const network = (device: string, ...lines: string[]): void =>
      write(`${device}.network`, '[Match]', `Name=${device}`, '[Network]', 'IPv6AcceptRA=no', ...lines);
    network('eth0', `Address=${host.address}/24`, `Gateway=${clientAddress}`, 'MACVLAN=lan');
    network('lan', `Address=10.7.7.${host.number}/24`, `Address=fd07::${host.number}/64`);
    write('lan.netdev', '[NetDev]', 'Name=lan', 'Kind=macvlan', '[MACVLAN]', 'Mode=bridge');
  },
  events: {
    restart: ['systemctl restart systemd-networkd'],
    reload: ['touch /run/systemd/network/eth0.network /run/systemd/network/lan.network', 'networkctl reload'],
    reconfigure: ['networkctl reconfigure eth0 lan'],
    'five restarts': fiveTimes('systemctl restart systemd-networkd', 500),
    'link down and up': ['networkctl down eth0', 3000, 'networkctl up eth0'],
    'device recreated': ['networkctl delete lan', 3000, 'systemctl restart systemd-networkd'],
  },
};

const networkManager: NetworkManager = {
  name: 'NetworkManager',
  unit: 'NetworkManager',
  configure(host) {
    const settings = ['[main]', 'no-auto-default=*', 'dns=none', '[keyfile]', 'unmanaged-devices=interface-name:eth1'];
    const device = ['[device]', 'match-device=interface-name:eth0', 'managed=1', 'keep-configuration=no'];
    host.write('/run/NetworkManager/conf.d/test.conf', `${[...settings, ...device].join('\n')}\n`);
    const connection = (name: string, type: string, ...lines: string[]): void => {
      const text = ['[connection]', `id=${name}`, `type=${type}`, `interface-name=${name}`, ...lines].join('\n');
      host.write(`/run/NetworkManager/system-connections/${name}.nmconnection`, `${text}\n`, 0o600);
    };
    const manual = (family: string, address: string): string => `[${family}]\nmethod=manual\naddress1=${address}`;
    connection('eth0', 'ethernet', manual('ipv4', `${host.address}/24,${clientAddress}`), '[ipv6]\nmethod=link-local');
    const addresses = [manual('ipv4', `10.7.7.${host.number}/24`), manual('ipv6', `fd07::${host.number}/64`)];
    connection('lan', 'macvlan', '[macvlan]\nparent=eth0\nmode=2', ...addresses);
  },
  events: {
    restart: ['systemctl restart NetworkManager', 'nm-online --wait-for-startup'],
    reload: ['nmcli connection reload', 'nmcli device reapply eth0', 'nmcli device reapply lan'],
    reconfigure: ['nmcli connection up eth0', 'nmcli connection up lan'],
    'five activations': fiveTimes('nmcli connection up eth0', 500),
    'networking off and on': ['nmcli networking off', 3000, 'nmcli networking on'],
    'device recreated': ['nmcli connection down lan', 3000, 'nmcli connection up lan'],
  },
};

export const managers: readonly NetworkManager[] = [networkd, networkManager];

export async function perform(host: Host, steps: readonly Step[]): Promise<void> {
  for (const step of steps) await (typeof step === 'number' ? sleep(step) : host.must(step.split(' ')));
}

export async function startManager(host: Host, manager: NetworkManager): Promise<void> {
  // The hosts have no udev, and a manager waits for its record of each device. Every new `lan` has the next index.
  for (let index = 1; index < 200; index++) host.write(`/run/udev/data/n${index}`, 'I:1\nE:ID_NET_DRIVER=veth\nV:1\n');
  host.write(`/run/systemd/system/${manager.unit}.service.d/test.conf`, '[Unit]\nStartLimitIntervalSec=0\n');
  manager.configure(host);
  await perform(host, [`systemctl unmask ${manager.unit}`, `systemctl restart ${manager.unit}`]);
}
