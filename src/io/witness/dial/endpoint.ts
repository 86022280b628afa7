/** Splits a configured address of the witness into its host and port. */

/** @param address - is `HOST:PORT`, `[IPV6]:PORT` or a host alone, or a URL with one of these. */
export function endpointOf(address: string): { readonly host: string; readonly port: number | undefined } {
  const authority = address.replace(/^\w+:\/\/|\/.*/g, '');
  const [, host = authority, port] = /^\[(.+)\](?::(\d+))?$/.exec(authority) ?? /^([^:]+):(\d+)$/.exec(authority) ?? [];
  // A zone after `%` names a device, whose case matters.
  return { host: host.includes('%') ? host : host.toLowerCase(), port: port === undefined ? undefined : Number(port) };
}
