/**
 * Formats the "Keys:" line of `pairbeat status`: the authkeys key that each node signs with, and the keys that the peer
 * accepts. It warns if the peer runs Heartbeat 3, and does not support this node's method.
 */
import type { KeysOfNode, NodeReport, StatusReport } from '../../../protocol/status.ts';
import type { Terminal } from '../../common/terminal.ts';
import { paint, wrap } from '../../common/text.ts';

export function keysText(terminal: Terminal, { nodes }: StatusReport): string {
  const [self, other] = [nodes.find((node) => node.self), nodes.find((node) => !node.self)];
  if (self?.keys === undefined) return '';
  const parts = [`${self.name} ${signs(self.keys)}`];
  if (other?.keys !== undefined) parts.push(peerPart(other, other.keys));
  // The peer cannot read this node's packets.
  const unread = other?.product === 'heartbeat' && !isKnownToHeartbeat(self.keys);
  if (unread) parts.push(`${other.name} runs Heartbeat 3 and CANNOT READ the packets of ${self.name}`);
  const text = wrap(`Keys: ${parts.join('; ')}.`, terminal.columns, '  ', '');
  return unread ? paint(terminal, 'bad', text) : text;
}

function signs({ signsWith, accepts }: KeysOfNode): string {
  const method = accepts?.find(({ index }) => index === signsWith)?.method;
  return `signs with ${signsWith}${method === undefined ? '' : ` (${method})`}`;
}

function isKnownToHeartbeat({ signsWith, accepts }: KeysOfNode): boolean {
  const method = accepts?.find(({ index }) => index === signsWith)?.method ?? '';
  return ['sha1', 'md5', 'crc'].includes(method);
}

function peerPart({ name }: NodeReport, keys: KeysOfNode): string {
  if (keys.accepts === undefined) return `${name} ${signs(keys)} and does not report which keys it accepts`;
  // `other` means that the peer's key of this number has a different method or secret.
  const listed = keys.accepts.map(({ index, agreement }) =>
    agreement === 'other' ? `${index} (a different key!)` : index,
  );
  return `${name} accepts ${listed.join(', ')} and ${signs(keys)}`;
}
