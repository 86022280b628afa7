/**
 * `pairbeat shares`: shows and moves the shares of a CLUSTERIP address. Both nodes serve such an address: its clients
 * are divided into numbered shares, and each share is a resource that runs on one node. For one address, the command
 * prints this node's shares and accepts `+N` and `-N`, like the former /proc/net/ipt_CLUSTERIP/ADDRESS.
 */
import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import {
  type ClusterAddressPart,
  clusterAddressKey,
  clusterAddressPartOf,
  clusterAddressType,
  readClusterAddress,
} from '../../../core/config/resources/cluster-address.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { fail, succeed } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface SharedAddress {
  readonly address: string;
  /**
   * The node that receives the address's packets and forwards the peer's. It is absent if both nodes receive every
   * packet.
   */
  readonly director?: string;
  /** The share numbers of each node. */
  readonly shares: Readonly<Record<string, readonly number[]>>;
}

const changePattern = /^([+-])(\d{1,2}|director)$/;

export function addShares(program: Command, session: Session): void {
  const command = program
    .command('shares')
    .argument(
      '[address...]',
      'a CLUSTERIP address, then optionally +N to take share N, -N to hand it to the peer, +director or -director',
    )
    // `-3` and `-director` look like options.
    .allowUnknownOption()
    .description('show or move the shares of a CLUSTERIP address');
  withCommonOptions(command).action(async ([address, ...changes]: readonly string[] = [], options: CommonOptions) => {
    const invocation = invocationOf(session, 'shares', options);
    const { runDir } = directoriesOf(session, options);
    // A malformed change is refused before any share has moved.
    const malformed = changes.find((change) => !changePattern.test(change));
    if (malformed !== undefined)
      return session.finish(fail(invocation, { code: 'share-change-invalid', fields: { change: malformed } }));
    for (const change of changes) {
      const problem = await applyChange(runDir, address!, change);
      if (problem !== undefined) return session.finish(fail(invocation, problem));
    }
    const status = await ask(runDir, 'status', {});
    if (!status.ok) return session.finish(fail(invocation, status.problem));
    const found = sharedAddresses(status.value).filter((entry) => address === undefined || entry.address === address);
    if (found.length === 0 && address !== undefined)
      return session.finish(fail(invocation, unknownAddress(address, status.value)));
    const { node } = status.value;
    session.finish(
      succeed(invocation, { node, addresses: found }, () =>
        address === undefined ? tableOf(found) : `${(found[0]?.shares[node] ?? []).join(',')}\n`,
      ),
    );
  });
}

async function applyChange(runDir: string, address: string, change: string): Promise<Problem | undefined> {
  const status = await ask(runDir, 'status', {});
  if (!status.ok) return status.problem;
  const wanted = readChange(address, change, status.value);
  if (!wanted.ok) return wanted.problem;
  const { verb, key } = wanted.value;
  // The scope `all` covers groups of either preferred node, and `groups` narrows it to this share. With `wait`, the
  // daemon answers only when the move has ended or failed, so the timeout is switched off with 0.
  const answer = await ask(runDir, verb, { scope: 'all', groups: [key], wait: true }, { timeoutMs: 0 });
  return answer.ok ? undefined : answer.problem;
}

function readChange(
  address: string,
  change: string,
  status: StatusReport,
): Result<{ readonly verb: 'takeover' | 'standby'; readonly key: string }> {
  const match = changePattern.exec(change);
  if (match === null) return failure('share-change-invalid', { change });
  const part: ClusterAddressPart = match[2] === 'director' ? 'director' : Number(match[2]);
  // The daemon treats each share as a resource group of its own, with a key such as `192.168.1.100#3`.
  const key = clusterAddressKey(address, part);
  const group = status.groups.find((entry) => entry.key === key);
  if (group === undefined) {
    // In crm mode the shares are clone instances. The scheduler places those, so this command refuses to move them.
    const instance = status.groups.find(({ resources }) => {
      const share = partOfClone(resources[0]);
      return share?.ip === address && (share.part === part || (part === 'director' && share.leads === true));
    });
    if (instance !== undefined) return failure('share-of-clone', { share: part, address, instance: instance.key });
    return sharedAddresses(status).some((entry) => entry.address === address)
      ? failure('share-unknown', { share: part, address })
      : { ok: false, problem: unknownAddress(address, status) };
  }
  // `holdings` is the state of the share on each node.
  const isHere = group.holdings[status.node] === 'running';
  if (isHere === (match[1] === '+'))
    return failure(isHere ? 'share-here-already' : 'share-not-here', { share: part, address });
  // As with `hb_takeover` and `hb_standby`, `takeover` fetches the share, and `standby` hands it to the peer.
  return success({ verb: match[1] === '+' ? 'takeover' : 'standby', key });
}

export function sharedAddresses({ groups, nodes }: Pick<StatusReport, 'groups' | 'nodes'>): readonly SharedAddress[] {
  const found = new Map<string, { director?: string; readonly shares: Record<string, number[]> }>();
  for (const { key, holdings, resources } of groups) {
    const share: ReturnType<typeof partOfClone> = clusterAddressPartOf(key) ?? partOfClone(resources[0]);
    if (share === undefined) continue;
    const entry = found.get(share.ip) ?? { shares: Object.fromEntries(nodes.map(({ name }) => [name, []])) };
    found.set(share.ip, entry);
    for (const [node, state] of Object.entries(holdings)) {
      if (state !== 'running') continue;
      if (share.part === 'director' || share.leads === true) entry.director = node;
      if (share.part !== 'director') entry.shares[node]?.push(share.part);
    }
  }
  return [...found].map(([address, entry]) => ({ address, ...entry }));
}

/**
 * Finds the address and share of a clone instance in crm mode, whose key does not contain them. `written` is its
 * resource in haresources notation. `leads` marks the share whose node is also the director.
 */
function partOfClone(
  written = '',
): { readonly ip: string; readonly part: ClusterAddressPart; readonly leads?: true } | undefined {
  const prefix = `${clusterAddressType}::`;
  const address = written.startsWith(prefix) ? readClusterAddress([written.slice(prefix.length)]) : undefined;
  if (address?.ok !== true || address.value.part === undefined) return undefined;
  const { ip, part, leads } = address.value;
  return { ip, part, ...(leads === true ? { leads } : {}) };
}

function unknownAddress(address: string, status: StatusReport): Problem {
  const addresses = sharedAddresses(status).map((entry) => entry.address);
  return { code: 'shared-address-unknown', fields: { address, addresses: addresses.join(' ') } };
}

function tableOf(addresses: readonly SharedAddress[]): string {
  if (addresses.length === 0) return 'No CLUSTERIP address is configured.\n';
  return addresses
    .map(({ address, director, shares }) =>
      [
        `${address}${director === undefined ? '' : `  director on ${director}`}`,
        ...Object.entries(shares).map(([node, own]) => `  ${node}  ${own.length === 0 ? 'nothing' : own.join(',')}`),
        '',
      ].join('\n'),
    )
    .join('');
}
