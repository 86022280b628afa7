/** A real channel on the few fields of the engine that it reads. A test changes them to restart or lose the peer. */
import type { AuthenticationKey } from '../../src/core/config/configuration.ts';
import type { Message } from '../../src/core/transport/codec/message.ts';
import { PeerChannel } from '../../src/daemon/peer/channel.ts';

export class TestLink {
  readonly channel: PeerChannel;
  readonly sent: Message[] = [];
  readonly hidden: Map<string, string> = new Map();
  readonly peer = { presence: 'up', product: 'pairbeat', generation: 1 };
  readonly key: { method: AuthenticationKey['method']; secret: string } = { method: 'sha256', secret: 'shared' };
  readonly engine: never;
  capabilities: string;
  other: Pick<TestLink, 'hidden' | 'receive'> | undefined;
  deliver: (message: Message) => unknown = (message) => this.other?.receive(message);
  receive: (message: Message) => unknown = (message) => this.channel.receive(message);

  constructor(self: string, peer: string, capabilities: string = '') {
    this.capabilities = capabilities;
    const peerHidden = { get: (name: string) => this.other?.hidden.get(name) };
    const node = { options: { self, peer }, peer: this.peer, attributes: { hidden: this.hidden, peerHidden } };
    const authentication = { sendIndex: 1, keys: [Object.assign(this.key, { index: 1 })], weaknesses: [] };
    this.engine = { node, transport: { peer: this, options: {}, authentication } } as never;
    const driver = {
      feed: ({ event }: { event: { message: Message } }) =>
        this.sent.push(event.message) && this.deliver(event.message),
      command: ({ name, value }: { name: string; value?: string }) =>
        value === undefined ? this.hidden.delete(name) : this.hidden.set(name, value),
    };
    this.channel = new PeerChannel({ engine: this.engine, clock: { nowUs: () => 0 }, driver: () => driver as never });
  }
}

export function linkedPair(capabilities: string): [TestLink, TestLink] {
  const [one, two] = [new TestLink('node1', 'node2', capabilities), new TestLink('node2', 'node1', capabilities)];
  [one.other, two.other] = [two, one];
  return [one, two];
}
