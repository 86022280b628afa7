/** Reads and writes the options with which a unit starts `pairbeat serve`. */
import { isIPv6 } from 'node:net';
import { parseArgs } from 'node:util';
import { parseListenAddress } from '../../../protocol/serve-options.ts';

const text = { type: 'string' } as const;
const known = {
  listen: text,
  peer: text,
  users: text,
  'peer-cert': text,
  'tls-cert': text,
  'tls-key': text,
  'metric-labels': text,
  actions: { type: 'boolean' },
  private: { type: 'boolean' },
  host: { type: 'string', multiple: true },
} as const;

export type ServerOptions = {
  readonly [Name in Exclude<keyof typeof known, 'actions' | 'private' | 'host'>]?: string | undefined;
} & { readonly [Name in 'actions' | 'private']?: boolean | undefined } & { readonly host?: readonly string[] };

export const readOptions = (args: readonly string[]): ServerOptions =>
  parseArgs({ args: [...args], options: known, strict: false }).values as ServerOptions;

export const endpointOf = ({ listen = '' }: ServerOptions): { readonly address: string; readonly port: number } =>
  parseListenAddress(listen) ?? { address: '127.0.0.1', port: 9664 };

export const authorityOf = (host: string, port: number): string => `${isIPv6(host) ? `[${host}]` : host}:${port}`;

export function environmentText({ listen, ...options }: ServerOptions): string {
  const quoted = (word: string): string => (/[\s"'\\]/.test(word) ? `'${word.replace(/['\\]/g, '\\$&')}'` : word);
  const words = Object.entries(options).flatMap(([name, given]) =>
    [given ?? []].flat().flatMap((value) => (typeof value === 'string' ? [`--${name}`, quoted(value)] : `--${name}`)),
  );
  return `# Written by "pairbeat add web" for pairbeat-web.service. These lines override /etc/default/heartbeat.
PAIRBEAT_LISTEN=${listen}
PAIRBEAT_WEB_OPTIONS="${words.join(' ').replace(/["\\$`]/g, '\\$&')}"
`;
}
