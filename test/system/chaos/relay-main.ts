/**
 * A UDP relay between the two nodes, which delays and reorders packets without kernel support. Both nodes have a
 * `ucast` link to its address. It can also drop, duplicate, corrupt, truncate and replay packets, all from a seed and
 * in bounded memory.
 *
 * Usage: relay-main ADDRESS PORT ADDRESS_OF_ONE ADDRESS_OF_OTHER SEED. `relay.ts` defines its JSON commands.
 */
import { createSocket } from 'node:dgram';
import { createInterface } from 'node:readline';
import { createRandom, nextUint32 } from '../../../src/core/base/random.ts';
import { calmRelay, type RelayCount, type RelayFaults, type RelayOrder } from './relay.ts';

const [, , address = '', portText = '', one = '', other = '', seed = '0'] = process.argv;
const port = Number(portText);
/** The limit on delayed packets. Further ones are dropped, as in a switch. */
const waitingMax = 5000;
const recordedMax = 500;

const random = createRandom(Number(seed));
const recorded: Array<{ readonly bytes: Buffer; readonly to: string }> = [];
const count: RelayCount = { received: 0, sent: 0, lost: 0, delayed: 0, repeated: 0, damaged: 0, cutShort: 0, old: 0 };
let behaviour: RelayFaults = calmRelay;
let waiting = 0;

const socket = createSocket('udp4');
socket.on('message', (bytes, source) => {
  count.received += 1;
  const to = source.address === one ? other : source.address === other ? one : undefined;
  if (to === undefined) return;
  remember(Buffer.from(bytes), to);
  pass(Buffer.from(bytes), to);
});
socket.on('error', () => {});
socket.bind(port, address, () => process.stdout.write(`${JSON.stringify({ event: 'ready' })}\n`));

createInterface(process.stdin)
  .on('line', (line) => {
    const order = JSON.parse(line) as RelayOrder;
    if (order.do === 'mood') behaviour = order.mood;
    process.stdout.write(`${JSON.stringify({ answer: count })}\n`);
  })
  .on('close', () => process.exit(0));

function pass(bytes: Buffer, to: string): void {
  if (chance(behaviour.lossPercent)) {
    count.lost += 1;
    return;
  }
  send(changed(bytes), to);
  if (chance(behaviour.repeatPercent)) {
    count.repeated += 1;
    send(bytes, to);
  }
  if (chance(behaviour.oldPercent)) {
    const old = recorded[nextUint32(random) % recorded.length];
    count.old += 1;
    if (old !== undefined) send(old.bytes, old.to);
  }
}

function changed(bytes: Buffer): Buffer {
  if (chance(behaviour.damagePercent) && bytes.length > 0) {
    const position = nextUint32(random) % bytes.length;
    bytes[position] = bytes[position]! ^ (1 << (nextUint32(random) % 8));
    count.damaged += 1;
  }
  if (!chance(behaviour.cutShortPercent)) return bytes;
  count.cutShort += 1;
  return bytes.subarray(0, nextUint32(random) % (bytes.length + 1));
}

/** Sends a packet after a delay, whose random part reorders packets. */
function send(bytes: Buffer, to: string): void {
  const delayMs = behaviour.delayMs + (behaviour.jitterMs > 0 ? nextUint32(random) % behaviour.jitterMs : 0);
  if (delayMs === 0) return sendNow(bytes, to);
  if (waiting >= waitingMax) {
    count.lost += 1;
    return;
  }
  waiting += 1;
  count.delayed += 1;
  setTimeout(() => {
    waiting -= 1;
    sendNow(bytes, to);
  }, delayMs);
}

function sendNow(bytes: Buffer, to: string): void {
  count.sent += 1;
  socket.send(bytes, port, to, () => {});
}

/** Keeps every tenth packet, so that replays reach far back. */
function remember(bytes: Buffer, to: string): void {
  if (count.received % 10 !== 0) return;
  recorded.push({ bytes, to });
  if (recorded.length > recordedMax) recorded.splice(nextUint32(random) % recordedMax, 1);
}

function chance(percent: number): boolean {
  return percent > 0 && nextUint32(random) % 1000 < percent * 10;
}
