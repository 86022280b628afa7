/** Shows that the judge can fail. Each control breaks rules on purpose, behind the back of a working pair. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { AnyHost } from '../hosts/any-host.ts';
import { must } from '../hosts/commands.ts';
import { serviceAddress } from '../tasks/pair.ts';
import { pairbeat } from '../units/pair.ts';
import { type Card, type Command, cards, type Invocation } from './cards.ts';
import type { Rule } from './judge.ts';
import { peerOf, type RandomPair } from './pair.ts';

export type Control = Card & { readonly breaks: readonly Rule[]; readonly hasTrial?: true };

const node: string = '/usr/lib/pairbeat/runtime/libexec/node';

/** Exits with 0 in place of a command, and keeps the checks of its card. */
async function pretend(card: string, host: AnyHost, pair: RandomPair): Promise<Invocation> {
  return { ...(await (cards[card] as Command).invoke(host, pair, 0)), argv: ['true'] };
}

export const controls: Readonly<Record<string, Control>> = {
  'second-address': {
    breaks: ['twice'],
    async begin(host, pair) {
      const address = [`${serviceAddress}/32`, 'dev', 'lo'];
      await peerOf(pair, host).must(['ip', 'address', 'add', ...address]);
      await sleep(2000);
      await peerOf(pair, host).run(['ip', 'address', 'del', ...address]);
    },
  },
  'endless-moves': {
    breaks: ['moves'],
    async begin(host) {
      for (let count = 0; count < 4; count += 1) await pairbeat(host, 'move', serviceAddress).then(() => sleep(1000));
    },
  },
  'false-exit-code': { breaks: ['command'], invoke: (host, pair) => pretend('move', peerOf(pair, host), pair) },
  'lost-commit': { breaks: ['data'], invoke: (host, pair) => pretend('commit', host, pair) },
  'blocked-clients': {
    breaks: ['outage', 'status'],
    // The rule is at the client, because the pair would find one in the firewall of a host.
    begin: () =>
      must([
        'nft',
        `table ip control { chain output { type filter hook output priority 0; ip daddr ${serviceAddress} drop; }; }`,
      ]),
    repair: () => must(['nft', 'delete table ip control']),
  },
  'false-protection': {
    breaks: ['status'],
    hasTrial: true,
    begin: (_, { site }) => Object.assign(site.strip, { isReachable: false }),
    repair: (_, { site }) => Object.assign(site.strip, { isReachable: true }),
  },
  'deleted-file': {
    breaks: ['data'],
    async invoke(host, pair) {
      const edit = await (cards['edit'] as Command).invoke(host, pair, 0);
      return { ...edit, argv: ['sh', '-c', '"$@" && sleep 10 && rm "$4"', 'sh', ...edit.argv] };
    },
  },
  'crashed-process': {
    breaks: ['crash'],
    async begin(host) {
      await host.write('/usr/lib/pairbeat/control.js', "throw new Error('on purpose');\n");
      await host.must(['systemd-run', node, '/usr/lib/pairbeat/control.js']);
    },
  },
  'forgotten-preference': {
    breaks: ['leftover'],
    invoke: (host) => ({ argv: ['crm', 'configure', 'location', 'forgotten', 'service', '1:', host.name] }),
  },
  // It is last, because the lock stays.
  'kept-lock': {
    breaks: ['leftover'],
    async begin(host) {
      // The lock of the procedures would also stop the copying of files.
      const lock = '/run/heartbeat/control.lock';
      const holder = `net.createServer((one) => one.destroy()).listen('${lock}')`;
      await host.must(['systemd-run', node, '--eval', holder]);
    },
  },
};
