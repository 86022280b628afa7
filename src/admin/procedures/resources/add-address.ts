/** `pairbeat add address`. The address starts first, and only then takes its place before the services of its group. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { newId, numberedId } from '../../../core/cib/ids.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { findDefinition, withoutInstanceNumber } from '../../resources.ts';
import { addressPrimitive, type ServiceAddress } from '../../setup-files.ts';
import { placeAddress } from '../init/networks.ts';
import { valueIn } from '../postgresql/configured.ts';
import { onBoth, type RunningPair } from '../runner/running-pair.ts';
import type { Task } from '../runner/task.ts';
import { hostSteps } from './host-steps.ts';
import { additionReport, alreadyAdded, followStep, joinStep } from './join-steps.ts';
import { type Addition, checkHarmless, findPlace, placeText, takenIds, withFailureSettings } from './place.ts';
import { readSituation, stateOf, withAddress } from './situation.ts';

export interface AddressRequest {
  readonly address: ServiceAddress;
  readonly with?: string | undefined;
}

export interface NewAddress extends Pick<Addition, 'primitive'> {
  readonly address: ServiceAddress;
  readonly isRouted: boolean;
}

interface AddressPlan extends Addition, NewAddress {
  readonly node: string;
}

export const routedText: string =
  'It is in no network of the hosts. Clients reach it only if your router or provider sends it to the active node.';

/** A parameter that the resource leaves out comes from the routes of each host, so it cannot be compared. */
function differingParameter(cib: Cib, id: string, { prefix, device }: ServiceAddress): string | undefined {
  const found = findDefinition(cib, id);
  const params = found?.kind === 'primitive' ? found.params : [];
  const differs = ([name, typed]: [string, number | string | undefined]): boolean =>
    typed !== undefined && (valueIn(params, name) ?? `${typed}`) !== `${typed}`;
  return Object.entries({ cidr_netmask: prefix, nic: device }).find(differs)?.[0];
}

/** Finds the device of the address, and checks that no machine uses it. The ID is `name`, with a number if that is taken. */
export async function planAddress(
  pair: RunningPair,
  cib: Cib,
  typed: ServiceAddress,
  name: string,
): Promise<Result<NewAddress>> {
  const networks = await onBoth(pair, hostSteps, (steps) => steps.networks({}));
  const placed = networks.ok ? placeAddress(networks.value, typed) : networks;
  if (!placed.ok) return placed;
  const { address, devices, isRouted } = placed.value;
  // The hosts take turns, because a simultaneous probe of the other would count as a claim to the address.
  for (const side of [0, 1] as const) {
    const free = await pair.on(pair.nodes[side], hostSteps).checkAddress({ ip: typed.ip, device: devices[side] });
    if (!free.ok) return free;
  }
  const taken = takenIds(cib);
  const id = taken.has(name) ? numberedId(taken, name, 2) : newId(taken, name);
  return success({ primitive: withFailureSettings(addressPrimitive(id, address), cib), address, isRouted });
}

export const addAddress: Task<AddressRequest, AddressPlan> = {
  name: 'add address',
  question: 'Add the address?',
  async check(request, { pair }) {
    const situation = await readSituation(pair);
    if (!situation.ok) return situation;
    const { cib, cluster } = situation.value;
    const { ip } = request.address;
    const existing = withAddress(cluster, ip);
    if (existing !== undefined) {
      const id = withoutInstanceNumber(existing.id);
      const name = differingParameter(cib, id, request.address);
      if (name !== undefined) return failure('address-differs', { ip, id, name });
      const summary = alreadyAdded(situation.value, id, ip, request);
      return summary.ok ? success({ unchanged: summary.value }) : summary;
    }
    const place = findPlace(situation.value, request, true);
    if (!place.ok) return place;
    const planned = await planAddress(pair, cib, request.address, 'address');
    if (!planned.ok) return planned;
    const addition = { ...planned.value, place: place.value };
    const harmless = checkHarmless(cib, addition);
    const node = stateOf(cluster, place.value.anchor)!.servingOn[0]!;
    return harmless.ok ? success({ plan: { ...addition, node } }) : harmless;
  },
  describe: (plan) => ({
    lines: [
      `${plan.address.ip} will run ${placeText(plan, plan.node)}. No other resource is interrupted.`,
      ...(plan.isRouted ? [routedText] : []),
    ],
    data: { id: plan.primitive.id, address: plan.address, with: plan.place.name, node: plan.node },
  }),
  steps: (plan, context) => [
    followStep(context, plan, `Start ${plan.address.ip} as the resource ${plan.primitive.id}`),
    joinStep(context, plan),
  ],
  report: (plan, context) => additionReport(context, plan, plan.address.ip),
};
