/**
 * An attacker on the lab's service network who can record packets, forge addresses and send at a high rate, but does
 * not know the key. It records the pair's packets and then sends one kind of flood to the whole link:
 *
 *     garbage     random bytes, half of them after the real beginning of a packet
 *     replay      recorded packets, from the attacker's address and many ports
 *     spoofed     recorded packets with their original sender; each node also gets its own packets back
 *     forged      as spoofed, with one bit changed, which only the MAC reveals
 *     strangers   garbage from a new address in every packet
 *     oversized   recorded packets padded with noise to 60,000 bytes
 *     mixed       all of them in rotation
 *
 * It sends 64 frames per sendmmsg(2) call on a packet socket. It uses its own hardware address, because forging a
 * node's would attack the switch.
 *
 * Usage: flood-main DEVICE OWN_MAC OWN_ADDRESS BROADCAST KIND PACKETS_PER_SECOND SECONDS
 */
import { randomBytes } from 'node:crypto';
import { createWaiter, fastBootClock, runAtRealTimePriority } from '../../../../src/demo/lab/libc.ts';
import { openFrameSocket } from './frame-socket.ts';
import { type Recorded, readRecorded, type UdpFrame, udpFrames } from './frames.ts';

const [, , device = 'eth0', ownMac = '', ownAddress = '', broadcast = '', kind = 'mixed', rateText, secondsText] =
  process.argv;
const packetsPerSecond = Number(rateText ?? '20000');
const batch = Math.min(64, Math.ceil(packetsPerSecond / 50));
const seconds = Number(secondsText ?? '2');
const recordedMax = 64;
const recordingUs = 400_000;
/** How long to wait for the first packet on a busy machine. */
const waitTimeoutUs = 20_000_000;
/**
 * The daemons' default priority, so that they share the cores with this program. At a higher one, a daemon can wait
 * behind this program for a whole deadtime, because Linux does not move it to a core where the other daemon runs.
 */
const priority = 1;
const port = 694;
const noise = randomBytes(60_000);
const kinds = ['garbage', 'replay', 'spoofed', 'forged', 'strangers'];

const socket = openFrameSocket(device);
const wait = createWaiter([socket.fd]);
const nowUs = fastBootClock();
const recorded: Recorded[] = [];
let number = 0;

const giveUpUs = nowUs() + waitTimeoutUs;
while (recorded.length === 0 && nowUs() < giveUpUs) record(nowUs() + recordingUs);
if (recorded.length === 0) throw new Error('nothing of the pair was heard');
runAtRealTimePriority(priority);
const beganUs = nowUs();
const sent = attack(beganUs, beganUs + seconds * 1e6);
const tookUs = nowUs() - beganUs;
console.log(JSON.stringify({ kind, recorded: recorded.length, ...sent, tookMs: Math.round(tookUs / 1000) }));

function record(untilUs: number): void {
  while (nowUs() < untilUs) {
    wait(untilUs - nowUs());
    readOn();
  }
}

function readOn(): void {
  for (let frame = socket.read(); frame !== undefined; frame = socket.read()) {
    const heard = readRecorded(frame, port);
    if (heard === undefined) continue;
    recorded.push(heard);
    if (recorded.length > recordedMax) recorded.shift();
  }
}

/**
 * Sends at the given rate, and catches up at most 0.1 s after a stall. It sends the full number of packets even if that
 * takes longer.
 */
function attack(fromUs: number, untilUs: number): { readonly datagrams: number; readonly frames: number } {
  let datagrams = 0;
  let frames = 0;
  let readUs = fromUs;
  for (let now = fromUs; now < untilUs || datagrams <= packetsPerSecond / 10; now = nowUs()) {
    const due = Math.min(((now - fromUs) * packetsPerSecond) / 1e6 - datagrams, packetsPerSecond / 10);
    if (due < batch) {
      wait(((batch - due) * 1e6) / packetsPerSecond);
      continue;
    }
    if (now - readUs > 100_000) {
      readOn();
      readUs = now;
    }
    const chosen = Array.from({ length: batch }, () => nextDatagram());
    datagrams += batch;
    frames += socket.send(chosen.flatMap((datagram) => udpFrames({ ...datagram, sourceMac: ownMac })));
  }
  return { datagrams, frames };
}

function nextDatagram(): Omit<UdpFrame, 'sourceMac'> {
  number += 1;
  const genuine = recorded[number % recorded.length]!;
  const own = { sourceAddress: ownAddress, sourcePort: 1024 + (number % 50_000) };
  const to = { targetAddress: broadcast, targetPort: port };
  switch (kind === 'mixed' ? kinds[number % kinds.length] : kind) {
    case 'replay':
      return { ...to, ...own, bytes: genuine.bytes };
    case 'spoofed':
      return { ...to, ...genuine };
    case 'forged':
      return { ...to, ...genuine, bytes: altered(genuine.bytes) };
    case 'strangers':
      return { ...to, sourceAddress: strangerAddress(), sourcePort: 1024 + (number % 50_000), bytes: garbage(genuine) };
    case 'oversized':
      return { ...to, ...own, bytes: Buffer.concat([genuine.bytes, noise.subarray(0, 60_000 - genuine.bytes.length)]) };
    default:
      return { ...to, ...own, bytes: garbage(genuine) };
  }
}

function strangerAddress(): string {
  return ownAddress.replace(/\d+\.\d+$/, `${number % 251}.${1 + (Math.floor(number / 251) % 250)}`);
}

function garbage(genuine: Recorded): Buffer {
  const length = 1 + ((number * 7919) % 1400);
  const at = (number * 104_729) % (noise.length - length);
  const bytes = Buffer.from(noise.subarray(at, at + length));
  if (number % 2 === 0) genuine.bytes.copy(bytes, 0, 0, Math.min(20, length));
  return bytes;
}

function altered(bytes: Buffer): Buffer {
  const copy = Buffer.from(bytes);
  const position = (number * 31) % copy.length;
  copy[position] = copy[position]! ^ (1 << (number % 8));
  return copy;
}
