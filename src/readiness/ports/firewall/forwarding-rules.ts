/** Reduces the rules that apply to forwarded packets to what must be equal on both hosts of a gateway. */
import type { ListedChain } from './listed-chains.ts';

/** The tables, chains and devices of programs that keep their own rules on each host. */
const foreign =
  /\b(f2b-|fail2ban|crowdsec|sshguard|miniupnpd|pairbeat_|wg-quick|docker|podman|netavark|cni[-\d]|kube-|libvirt|virbr|lx[cd]|br-[\da-f]{12})/i;
const ban = /^(ip6? saddr|-s) ([\da-f.:]+(\/32|\/128)?|@\S+) (-j )?(drop|reject)\b/i;
const remarks = /(-m comment --)?\bcomment ("(\\.|[^"\\])*"|\S+)|\bcounter\b( packets \d+ bytes \d+)?/g;
/** A rule may match either host, or forward to it. But replies to the peer's address as a source would not return here. */
const eitherHost = /(?<!(\bsnat\b.*\bto|-j SNAT) .*)\b(OWN|PEER)\b(?!\()/g;
const targetOf = (rule: string): string[] =>
  [...rule.matchAll(/(?:\bjump|\bgoto|-[jg]) ([\w.-]+)/g)].map(([, name = '']) => name);
const verdictOf = (rule: string): string =>
  /(?:^| )(-j .*|(?:accept|drop|reject|masquerade)\b.*)/.exec(rule)?.[1] ?? rule;

/** The order of neighbouring rules with the same verdict has no effect. */
function inFixedOrder(rules: readonly string[]): string[] {
  const runs: string[][] = [];
  for (const [at, rule] of rules.entries())
    if (at > 0 && verdictOf(rules[at - 1]!) === verdictOf(rule)) runs.at(-1)!.push(rule);
    else runs.push([rule]);
  return runs.flatMap((run) => [...new Set(run)].sort());
}

/** Returns the rules by the name of their chain. `aliases` replaces the words that each host has for itself. */
export function forwardingRules(
  chains: readonly ListedChain[],
  aliases: ReadonlyMap<string, string>,
): Map<string, string[]> {
  const alias = (word: string): string => aliases.get(word) ?? word;
  const neutral = (rule: string): string =>
    rule
      .replace(/[\w.:-]+/g, (word) => aliases.get(word) ?? word.replace(/[\d.]+(?=:\d)/, alias))
      .replace(eitherHost, 'HOST')
      .replace(/\{ (.*?) \}/g, (_, members: string) => `{ ${members.split(', ').sort().join(', ')} }`);
  const reached = new Set(chains.filter(({ isOnPath, table, name }) => isOnPath && !foreign.test(`${table} ${name}`)));
  const result = new Map<string, string[]>();
  for (const { table, name, drops, rules } of reached) {
    const own = rules
      .map((rule) => rule.replace(remarks, '').replace(/\s+/g, ' ').trim())
      .filter((rule) => rule !== '' && !foreign.test(rule) && !ban.test(rule));
    const targets = own.flatMap(targetOf);
    for (const chain of chains) if (chain.table === table && targets.includes(chain.name)) reached.add(chain);
    const all = [...inFixedOrder(own.map(neutral)), ...(drops ? ['policy drop'] : [])];
    const key = `${name} of the table "${table}"`;
    if (all.length > 0) result.set(key, [...(result.get(key) ?? []), ...all]);
  }
  return result;
}
