/** Sets up a device in the test's own network namespace, and reads its addresses as `ip` shows them. */
import { execFileSync } from 'node:child_process';
import type { ResourceConfiguration } from '../../../../src/core/config/configuration.ts';

export const ip = (words: string): string => execFileSync('ip', words.split(' '), { encoding: 'utf8' });
export const forever = 0xffff_ffff;

export function addDevice(): void {
  ip('link add eth0 up type veth peer name far0');
  ip('link set far0 up');
  ip('address add 10.0.0.1/24 dev eth0');
  ip('address add fd00::1/64 dev eth0 nodad');
}

type Shown = { readonly local: string; readonly valid_life_time: number } & Readonly<Record<string, unknown>>;

export const shown = (address: string): Shown | undefined =>
  (JSON.parse(ip('-json address show dev eth0')) as { addr_info: Shown[] }[])[0]?.addr_info.find(
    ({ local }) => local === address,
  );

export const addressResource = (text: string): ResourceConfiguration => ({
  written: text,
  kind: 'script',
  type: 'IPaddr',
  args: [text],
});
