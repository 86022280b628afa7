/**
 * Computes which clients a firewall admits to a port. It follows a client's first packet and the reply through the
 * rules, for all client addresses at once. No packet could test this, because a passive node lacks the address.
 */
import { complement, everything, intersection, parseRange, type Ranges, union, without } from './ranges.ts';

export interface Packet {
  /** The field that holds the client's address. */
  readonly client: string;
  /** The fields that are known, by their names in nftables. */
  readonly fields: Readonly<Record<string, string>>;
}

/** Returns the clients whose packet matches, or undefined if that is unknown. */
export type Condition = (packet: Packet) => Ranges | undefined;

export type Action =
  { readonly kind: 'accept' | 'drop' | 'return' } | { readonly kind: 'jump' | 'goto'; readonly chain: string };

export interface Rule {
  readonly condition: Condition;
  readonly action: Action;
  /** The ports that a NAT rule names, and its target. An empty address is the host itself. */
  readonly redirect?: { readonly from: readonly number[]; readonly address: string; readonly port: number };
}

export interface Chain {
  readonly rules: Rule[];
  /** The kernel calls a base chain. In a NAT chain, `drop` also stands for a redirection. */
  readonly base?: { readonly hook: string; readonly isNat: boolean; readonly drops: boolean; readonly only: Condition };
}

export interface Table {
  /** The family and the name, such as `inet filter`. */
  readonly name: string;
  readonly tool: string;
  readonly chains: Map<string, Chain>;
}

/** A larger set, such as a public list of banned addresses, is not evaluated. */
export const elementsMax = 1000;

export const unknown: Condition = () => undefined;
export const constant =
  (isTrue: boolean): Condition =>
  () =>
    isTrue ? everything : [];

export const not =
  (condition: Condition): Condition =>
  (packet) => {
    const clients = condition(packet);
    return clients && complement(clients);
  };

export const all =
  (conditions: readonly Condition[]): Condition =>
  (packet) => {
    let clients: Ranges | undefined = everything;
    for (const condition of conditions) {
      const matched = condition(packet);
      if (matched?.length === 0) return matched;
      clients = clients && matched && intersection(clients, matched);
    }
    return clients;
  };

export const any =
  (conditions: readonly Condition[]): Condition =>
  (packet) => {
    const results = conditions.map((condition) => condition(packet));
    if (results.includes(everything)) return everything;
    return results.includes(undefined) ? undefined : union(results.flatMap((clients) => clients ?? []));
  };

/** `value` is a range for an address or a port, and otherwise a name that may end with `*`. */
export const is =
  (field: string, value: string): Condition =>
  ({ client, fields }) => {
    const actual = fields[field];
    if (/^[sd](addr|port)$/.test(field)) {
      const range = parseRange(value);
      if (field === client) return range && [range];
      const member = parseRange(actual ?? '');
      return range && member && (range[0] <= member[0] && member[0] < range[1] ? everything : []);
    }
    // An earlier rule may have exempted the packet from connection tracking.
    if (actual === undefined || value === 'untracked') return undefined;
    return (value.endsWith('*') ? actual.startsWith(value.slice(0, -1)) : actual === value) ? everything : [];
  };

export const hasFlags = (mask: readonly string[], set: readonly string[]): Condition =>
  all(
    mask.map((flag) => {
      const isSet = flag === 'ack' ? is('direction', 'reply') : constant(flag === 'syn');
      return set.includes(flag) ? isSet : not(isSet);
    }),
  );

export interface Request {
  readonly protocol: string;
  readonly address: string;
  readonly port: number;
  readonly device: string;
}

function packetAt(hook: string, { protocol, address, port, device }: Request): Packet | undefined {
  const isReply = hook === 'output' || hook === 'postrouting';
  if (!isReply && !['ingress', 'prerouting', 'input'].includes(hook)) return undefined;
  const [server, client] = isReply ? ['s', 'd'] : ['d', 's'];
  const fields = {
    nfproto: address.includes(':') ? 'ipv6' : 'ipv4',
    l4proto: protocol,
    pkttype: 'host',
    [`${server}addr`]: address,
    [`${server}addr type`]: 'local',
    [`${server}port`]: String(port),
    [`${client}addr type`]: 'unicast',
    [`${client}port`]: '49999',
    [isReply ? 'oifname' : 'iifname']: device,
    state: isReply ? 'established' : 'new',
    direction: isReply ? 'reply' : 'original',
  };
  return { client: `${client}addr`, fields };
}

/** `likely`: a rule that cannot be evaluated matches no client. `possible`: it decides in each client's favour. */
export type Estimate = 'likely' | 'possible';

interface Outcome {
  readonly accepted: Ranges;
  readonly returned: Ranges;
}

/** Each chain is evaluated once, however many rules jump to it. The kernel refuses loops. */
function chainEvaluator({ chains }: Table, packet: Packet, estimate: Estimate): (name: string) => Outcome {
  const outcomes = new Map<string, Outcome>();
  const outcomeOf = (action: Action): Outcome => {
    if ('chain' in action) return outcomes.get(action.chain) ?? evaluate(action.chain);
    return {
      accepted: action.kind === 'accept' ? everything : [],
      returned: action.kind === 'return' ? everything : [],
    };
  };
  const evaluate = (name: string): Outcome => {
    const [accepted, returned]: [Ranges[], Ranges[]] = [[], []];
    let decided: Ranges[] = [];
    for (const { condition, action } of chains.get(name)?.rules ?? []) {
      const matched = condition(packet);
      if (matched === undefined ? estimate === 'likely' : matched.length === 0) continue;
      const outcome = outcomeOf(action);
      // A long list of banned addresses is merged once, and not for each rule.
      if (outcome.accepted.length + outcome.returned.length > 0) {
        decided = [union(decided.flat())];
        const clients = without(matched ?? everything, decided.flat());
        accepted.push(intersection(clients, outcome.accepted));
        if (action.kind !== 'jump') returned.push(intersection(clients, outcome.returned));
      }
      if (matched !== undefined) decided.push(action.kind === 'jump' ? without(matched, outcome.returned) : matched);
    }
    returned.push(complement(union(decided.flat())));
    const outcome = { accepted: union(accepted.flat()), returned: union(returned.flat()) };
    outcomes.set(name, outcome);
    return outcome;
  };
  return evaluate;
}

export interface Refusal {
  readonly table: Table;
  readonly chain: string;
  readonly isNat: boolean;
  readonly clients: Ranges;
}

/** Returns the clients that each base chain refuses. A client must pass all of them. */
export function refusals(tables: readonly Table[], request: Request, estimate: Estimate): Refusal[] {
  return tables.flatMap((table) =>
    [...table.chains].flatMap(([chain, { base }]): Refusal[] => {
      const packet = base && packetAt(base.hook, request);
      if (!base || !packet || !base.only(packet)?.length || (base.isNat && base.hook !== 'prerouting')) return [];
      const { accepted, returned } = chainEvaluator(table, packet, estimate)(chain);
      const clients = complement(base.drops ? accepted : union([...accepted, ...returned]));
      return [{ table, chain, isNat: base.isNat, clients }];
    }),
  );
}
