/** How each service becomes a pair, and what its client asks. `fixtures/NAME.sh` has installed it on both hosts. */
import type { ServiceName } from './case.ts';

export interface Service {
  /** The index of the host that runs `pairbeat init` and then serves. It varies, so that either node gets judged. */
  readonly first: 0 | 1;
  readonly initOptions: string;
  /** A script that runs when the pair has its fence device. */
  readonly add?: string;
  readonly ask: string;
  /** How long a finding may follow after `pairbeat readiness` has returned. */
  readonly lagMs: number;
}

export const packages: readonly string[] = [
  ...['nginx', 'libnginx-mod-http-headers-more-filter', 'haproxy', 'bind9', 'bind9-dnsutils', 'postgresql'],
  ...['locales', 'nftables', 'iptables', 'openssl', 'socat', 'curl', 'openssh-server'],
];

const web: string = 'get http://shop.test/; get https://shop.test/; serial https://shop.test/';
const unit = (name: string, first: 0 | 1, ask: string): Service => ({
  first,
  initOptions: `--address $ADDRESS --service ${name}`,
  ask,
  lagMs: 3000,
});

export const services: Readonly<Record<ServiceName, Service>> = {
  nginx: unit('nginx', 0, web),
  haproxy: unit('haproxy', 1, web),
  dns: unit('named', 0, 'lookup www.shop.test'),
  // The shop writes an order for each request, which its client does not need after a failover.
  shop: { ...unit('shop', 1, 'get http://shop.test:8080/'), add: 'pairbeat readiness accept --always /var/lib/shop' },
  postgresql: {
    first: 0,
    initOptions: '--address 192.168.122.121',
    add: 'pairbeat add postgresql --address $ADDRESS --yes',
    ask: `query "insert into orders values ('tea') returning item"`,
    lagMs: 20_000,
  },
};
