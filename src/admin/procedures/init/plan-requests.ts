/** Adds the requests to the plan of `pairbeat init`, by asking the units that already run. */
import { parseUrl } from '../../../core/network/client-request.ts';
import { udpWarnings } from '../../../io/requests/udp-replies.ts';
import { requestsFor } from '../../requests.ts';
import type { Both, Host, HostFacts } from './host.ts';
import type { InitPlan, InitRequest } from './plan.ts';

export async function withRequests(
  plan: InitPlan,
  { url }: InitRequest,
  hosts: Both<Host>,
  facts: Both<HostFacts>,
): Promise<InitPlan> {
  if (plan.purpose.units.length === 0) return plan;
  const side = plan.firstNode === plan.nodes[0] ? 0 : 1;
  const { ip } = plan.address;
  const services = facts[side].units.map(({ id }) => ({ unit: id, addresses: [ip, ...(plan.purpose.moreIps ?? [])] }));
  const standIn = ip.includes(':') ? '::1' : '127.0.0.1';
  const answer = await hosts[side].findServices({ services, proposes: url !== false, standIn, checksReplies: true });
  const found = answer.ok ? answer.value : [];
  const known = [
    ...plan.warnings,
    ...found.flatMap(({ unit = '', doubtfulPorts }) => udpWarnings(unit, doubtfulPorts)),
  ];
  if (url === false) return { ...plan, warnings: known };
  const [port, ports] = [parseUrl(url ?? '')?.port, found.flatMap((service) => service.ports)];
  const warnings =
    port === undefined || ports.length === 0 || ports.includes(port)
      ? []
      : [
          `--url has the port ${port}, but the service listens on ${ports.join(', ')}. If the request fails, init undoes the set-up.`,
        ];
  return { ...plan, requests: requestsFor(found, url), warnings: [...known, ...warnings] };
}
