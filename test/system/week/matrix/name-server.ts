/** A DNS server that knows one name. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';

export interface NameServer {
  /** A silent server drops every query, so the resolver waits for its timeout. */
  isSilent: boolean;
}

const headerBytes = 12;

export async function startNameServer(ownAddress: string, name: string, address: string): Promise<NameServer> {
  const server: NameServer = { isSilent: false };
  const socket = createSocket('udp4');
  socket.on('message', (query, from) => {
    if (!server.isSilent) socket.send(answer(query, name, address), from.port, from.address, () => {});
  });
  await once(socket.bind(53, ownAddress), 'listening');
  return server;
}

/** The format is in section 4.1 of RFC 1035. */
function answer(query: Buffer, name: string, address: string): Buffer {
  const nameEnd = query.indexOf(0, headerBytes);
  const labels = name.split('.').map((label) => String.fromCharCode(label.length) + label);
  const isKnown = query.toString('latin1', headerBytes, nameEnd) === labels.join('');
  const hasRecord = isKnown && query.readUInt16BE(nameEnd + 1) === 1;
  const flagsAndCounts = [0x85, isKnown ? 0x80 : 0x83, 0, 1, 0, hasRecord ? 1 : 0, 0, 0, 0, 0];
  const record = hasRecord ? [0xc0, headerBytes, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, ...address.split('.').map(Number)] : [];
  return Buffer.from([
    ...query.subarray(0, 2),
    ...flagsAndCounts,
    ...query.subarray(headerBytes, nameEnd + 5),
    ...record,
  ]);
}
