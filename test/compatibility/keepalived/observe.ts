/** Reads what a cluster manager has done to a host, from the kernel and from the scripts' logs. */
import ipaddr from 'ipaddr.js';
import { expectEqual } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import type { Aspects, NodeFacts } from './judge.ts';
import { callsOf } from './recorder.ts';
import type { Script, Subject } from './sample.ts';

type Fields = Readonly<Record<string, unknown>>;
type Device = { readonly ifname: string; readonly addr_info: readonly Fields[] };

/** These change with time. The flags `deprecated` and `dynamic` show the lifetimes. */
const transientFields = ['valid_life_time', 'preferred_life_time', 'tentative'];

function aspectsOf(fields: Fields, omitted: readonly string[]): Aspects {
  const kept = Object.entries(fields).filter(([name]) => !omitted.includes(name));
  return Object.fromEntries(
    kept.map(([name, value]) => [name, typeof value === 'string' ? value : JSON.stringify(value)]),
  );
}

/** The kernel takes the last address of a network as its broadcast address, whether or not that is configured. */
function addressAspects(address: Fields): Aspects {
  const { local, prefixlen, broadcast } = address;
  const isImplied =
    broadcast !== undefined && broadcast === ipaddr.IPv4.broadcastAddressFromCIDR(`${local}/${prefixlen}`).toString();
  return aspectsOf(address, isImplied ? [...transientFields, 'broadcast'] : transientFields);
}

/** Without a gateway, the scopes link and global lead to the same device. */
function describeRoute(route: Fields): string {
  const omitted = ['dst', 'protocol', ...(route['scope'] === 'link' && !('gateway' in route) ? ['scope'] : [])];
  return Object.entries(aspectsOf(route, omitted)).flat().join(' ').replace(' flags []', '');
}

export async function networkFacts(host: Host): Promise<NodeFacts> {
  const input = 'address show\nroute show table all\nrule show\n';
  const { code, stdout, stderr } = await host.exec(['ip', '-json', '-batch', '-'], { input });
  expectEqual(code, 0, `ip lists the addresses and routes ${stderr}`);
  const [devices, routes, rules] = JSON.parse(`[${stdout.trim().split('\n').join()}]`) as [
    Device[],
    Fields[],
    Fields[],
  ];
  const facts: Partial<Record<Subject, Aspects>> = {};
  for (const { ifname, addr_info } of devices) {
    for (const address of addr_info.filter(({ local }) => !String(local).startsWith('fe80:')))
      facts[`address ${address['local']}`] = { device: ifname, ...addressAspects(address) };
  }
  // The kernel's own routes follow from the addresses. For the others, `protocol` only names the program that added them.
  for (const route of routes.filter(({ protocol }) => protocol !== 'kernel')) {
    const subject: Subject = `route ${route['dst']}`;
    // The order matters, because the kernel uses the first route to a destination. A copy of a route has no effect.
    const texts = new Set([...(facts[subject]?.['routes']?.split(', then ') ?? []), describeRoute(route)]);
    facts[subject] = { routes: [...texts].join(', then ') };
  }
  for (const rule of rules) facts[`rule ${rule['src']}`] = aspectsOf(rule, ['protocol']);
  return facts;
}

/** Returns the last call of each track script, and the last call of each notify script within the step. */
export function scriptFacts(host: Host, scripts: readonly Script[], step: number): NodeFacts {
  const facts: Partial<Record<Subject, Aspects>> = {};
  for (const { name, keyword } of scripts) {
    const call = callsOf(host, name).findLast((one) => keyword === 'script' || one.step === step);
    if (call === undefined) continue;
    const { user, args } = call;
    const [state = '', priority = ''] = args.slice(-2);
    facts[`script ${name}`] =
      keyword === 'notify' && /^(INSTANCE|GROUP)$/.test(args.at(-4) ?? '')
        ? { user, arguments: JSON.stringify(args.slice(0, -2)), state, priority }
        : { user, arguments: JSON.stringify(args) };
  }
  return facts;
}
