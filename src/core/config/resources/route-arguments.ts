/** Reads `Route::DESTINATION[::DEVICE][::GATEWAY[::SOURCE]][::NAME=VALUE...]` of haresources as the agent's parameters. */
import { failure, type Result, success } from '../../base/result.ts';
import { isIPv4Address } from '../syntax/values.ts';

const positional = ['destination', 'device', 'gateway', 'source'] as const;
const names = [...positional, 'table', 'metric', 'onlink', 'prepend', 'family'] as const;

export type RouteParameter = (typeof names)[number];
export type RouteParameters = Readonly<Partial<Record<RouteParameter, string>>>;

export function routeParameters(args: readonly string[]): Result<RouteParameters> {
  const wrong = (reason: string): Result<never> => failure('parameter-wrong', { reason });
  // A named value may be an IPv6 address, which has been split at its `::`.
  const [head = '', ...named] = `::${args.join('::')}`.split(/::(?=\w+=)/);
  const values = head.split('::').slice(1);
  // haresources drops an empty argument, so a gateway may stand in the place of the device.
  const order = positional.filter((name) => name !== 'device' || !isIPv4Address(values[1] ?? ''));
  if (values.length > order.length)
    return wrong(`"${args.join('::')}" has too many parts. Write Route::DESTINATION::DEVICE::GATEWAY::SOURCE.`);
  const parameters = new Map(
    order.slice(0, values.length).map((name, at): [string, string] => [name, values[at] ?? '']),
  );
  for (const pair of named) {
    const name = pair.slice(0, pair.indexOf('='));
    if (!names.some((known) => known === name)) return wrong(`Route has no parameter ${name}.`);
    if (parameters.has(name)) return wrong(`The parameter ${name} is given twice.`);
    parameters.set(name, pair.slice(name.length + 1));
  }
  return success(Object.fromEntries(parameters));
}

/** The values that the built-in agent reads as yes. */
export const isRouteFlagSet = (value = ''): boolean => /^(true|yes|on|1)$/i.test(value);
