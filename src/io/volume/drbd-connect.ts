/** Connects a volume through DRBD's netlink interface, because `drbdsetup` takes the secret only as an argument. */
import ipaddr from 'ipaddr.js';
import { failure, type Result, success } from '../../core/base/result.ts';
import { drbdName, netOptions, type VolumeLink } from '../../core/volume/settings.ts';
import * as messages from '../netlink/messages.ts';
import { intBytes, libc, linux, littleEndian } from '../system/libc.ts';

const { encodeAttribute: attribute, requestFlag } = messages;
const [NETLINK_GENERIC, GENL_ID_CTRL, CTRL_CMD_GETFAMILY, NLA_F_NESTED] = [16, 16, 3, 0x8000];
const [DRBD_ADM_CONNECT, DRBD_PROT_C, SS_SUCCESS] = [10, 3, 1];

const text = (value: string): Buffer => Buffer.from(`${value}\0`);
const short = (value: number): Uint8Array => new Uint8Array(Uint16Array.of(value).buffer);
const nested = (type: number, ...parts: Uint8Array[]): Uint8Array =>
  attribute(type | NLA_F_NESTED, Buffer.concat(parts));

/** Returns a `sockaddr_in` or `sockaddr_in6`. */
function socketAddress(ip: string, port: number): Buffer {
  const [bytes, portBytes] = [Buffer.from(ipaddr.parse(ip).toByteArray()), Buffer.of(port >> 8, port & 255)];
  return bytes.length === 4
    ? Buffer.concat([short(linux.AF_INET), portBytes, bytes], 16)
    : Buffer.concat([short(linux.AF_INET6), portBytes, intBytes(0), bytes], 28);
}

/** The numbers of the attributes are those of the kernel's `drbd_genl.h`. */
export const connectRequest = (minor: number, { own, peer, port, secret }: VolumeLink, discards: boolean): Buffer =>
  Buffer.concat([
    ...[Buffer.of(DRBD_ADM_CONNECT, 1, 0, 0), intBytes(-1), intBytes(0)],
    nested(
      2,
      attribute(2, text(drbdName(minor))),
      ...[own, peer].map((ip, at) => attribute(3 + at, socketAddress(ip, port))),
    ),
    nested(
      5,
      ...[attribute(1, text(secret)), attribute(2, text('sha256')), attribute(6, intBytes(DRBD_PROT_C))],
      ...netOptions.map(([, value, type]) => attribute(type, intBytes(value))),
      attribute(25, Buffer.of(Number(discards))),
    ),
  ]);

/** The call blocks while DRBD is busy, so the agent host must not make it. */
export function connectDrbd(...request: Parameters<typeof connectRequest>): Result<void> {
  const refused = (reason: string): Result<never> => failure('netlink-refused', { what: 'connect DRBD', reason });
  const system = libc();
  if (system === undefined) return refused('koffi is missing');
  const socket = system.socket(linux.AF_NETLINK, linux.SOCK_RAW | linux.SOCK_CLOEXEC, NETLINK_GENERIC);
  /** Returns the answer without its generic header, or the name of the error. */
  const ask = (family: number, body: Uint8Array): Uint8Array | string => {
    const [sent, received] = [messages.encodeRequest(family, requestFlag.request, 1, body), Buffer.alloc(8192)];
    const kernel = Buffer.concat([short(linux.AF_NETLINK)], 12);
    if (system.sendto(socket, sent, sent.length, 0, kernel, kernel.length) < 0) return system.lastError();
    const length = system.recvfrom(socket, received, received.length, 0, kernel, intBytes(kernel.length));
    const [answer] = messages.decodeMessages(received.subarray(0, Math.max(0, length)));
    return answer?.type === family ? answer.body.subarray(4) : String(answer && messages.errorName(answer.body));
  };
  const found = ask(GENL_ID_CTRL, Buffer.concat([Buffer.of(CTRL_CMD_GETFAMILY, 1, 0, 0), attribute(2, text('drbd'))]));
  const id = typeof found === 'string' ? undefined : messages.decodeAttributes(found).get(1);
  const answer = id ? ask(messages.viewOf(id).getUint16(0, littleEndian), connectRequest(...request)) : 'ENOENT';
  system.close(socket);
  const code = typeof answer === 'string' ? answer : messages.number(answer.subarray(4, 8));
  return code === SS_SUCCESS ? success(undefined) : refused(`error ${code}`);
}
