/** Lists the kernel's chains as text, without counters, for a comparison with the peer. */
import { outputOf } from '../system.ts';
import { savedRules } from './saved-rules.ts';

export interface ListedChain {
  /** The family and the name, such as `inet filter`. */
  readonly table: string;
  readonly name: string;
  /** It is set if the kernel calls the chain for a packet that it forwards. */
  readonly isOnPath: boolean;
  readonly drops: boolean;
  readonly rules: readonly string[];
}

const setsMax = 16;
const forwardingHook = /^(prerouting|forward|postrouting)$/i;
/** Such sets hold banned addresses, or change with the traffic. */
const changingSet = /^\s*(flags .*(dynamic|timeout)|timeout |type (ipv[46]_addr|ether_addr)$|typeof \w+ [sd]addr$)/m;
const blocksOf = (text: string, indent: string): string[][] =>
  [...text.matchAll(new RegExp(`^${indent}(\\w+) (.+) \\{.*\\n([^]*?)^${indent}\\}`, 'gm'))].map((one) => one.slice(1));

async function nftChains(listing: string): Promise<ListedChain[]> {
  const chains: ListedChain[] = [];
  let sets = 0;
  for (const [, table = '', content = ''] of blocksOf(listing, '')) {
    const elements = new Map<string, string>();
    // nft lists the sets of a table before its chains.
    for (const [kind = '', name = '', body = ''] of blocksOf(content, '\t')) {
      if (/^(set|map)$/.test(kind) && !changingSet.test(body) && sets++ < setsMax) {
        const listed = await outputOf('nft', '--stateless', 'list', kind, ...table.split(' '), name);
        elements.set(`@${name}`, /elements = (\{[^}]*\})/.exec(listed)?.[1]?.replace(/\s+/g, ' ') ?? '{ }');
      }
      if (kind !== 'chain') continue;
      const lines = body.split('\n').map((line) => line.trim().replace(/@[\w.-]+/g, (set) => elements.get(set) ?? set));
      const [header = '', hook = ''] = /^\s*type \w+ hook (\w+).*/m.exec(body) ?? [];
      const isOnPath = forwardingHook.test(hook) && !/^\tflags .*dormant/m.test(content);
      const rules = lines.filter((line) => !/^(type |comment |$)/.test(line));
      chains.push({ table, name, isOnPath, drops: header.includes('policy drop'), rules });
    }
  }
  return chains;
}

const savedChains = (saved: string, family: string): ListedChain[] =>
  [...saved.matchAll(/^\*(\w+)$(.*?)^COMMIT$/gms)].flatMap(([, table, body = '']) =>
    [...body.matchAll(/^:(\S+) (\S+)/gm)].map(([, name = '', policy]) => ({
      table: `${family} ${table}`,
      name,
      isOnPath: policy !== '-' && forwardingHook.test(name),
      drops: policy === 'DROP',
      rules: body.split('\n').flatMap((line) => (line.startsWith(`-A ${name} `) ? line.slice(name.length + 4) : [])),
    })),
  );

export async function listChains(): Promise<ListedChain[]> {
  // --terse omits the elements of sets, of which a list of banned addresses has very many.
  const listing = await outputOf('nft', '--stateless', '--terse', 'list', 'ruleset');
  let chains = await nftChains(listing);
  for (const family of ['ip', 'ip6'])
    for (const { isInNft, text } of await savedRules(family, listing, /chain (PREROUTING|FORWARD|POSTROUTING) /)) {
      const saved = savedChains(text, family);
      const isSaved = ({ table, name }: ListedChain): boolean =>
        isInNft && saved.some((one) => one.table === table && one.name === name);
      chains = [...chains.filter((chain) => !isSaved(chain)), ...saved];
    }
  return chains;
}
