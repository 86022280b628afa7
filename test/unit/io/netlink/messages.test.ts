import { endianness } from 'node:os';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NetworkAddress, NetworkRoute } from '../../../../resource-agents/context.ts';
import { bytesOfAddress } from '../../../../resource-agents/ipaddr/address-text.ts';
import * as messages from '../../../../src/io/netlink/messages.ts';
import { ability } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const bytes = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text.replace(/\s/g, ''), 'hex'));
const address: NetworkAddress = {
  index: 3,
  family: 'ipv4',
  address: bytesOfAddress('192.168.1.100')!,
  prefixLength: 24,
  secondary: false,
  label: 'eth0:0',
  broadcast: bytesOfAddress('192.168.1.255')!,
};

// Netlink uses host byte order, and the bytes below are those of a little-endian machine.
describe('netlink messages, byte by byte', () => {
  needs(ability('a little-endian processor', () => endianness() === 'LE'));
  it('adds an IPv4 address with label and broadcast', () => {
    const body = messages.encodeAddress(address);
    expect(hex(body)).toBe(
      '02180000' +
        '03000000' +
        '08000200c0a80164' +
        '08000100c0a80164' +
        '08000400c0a801ff' +
        '0b000300657468303a300000',
    );
    expect(hex(messages.encodeRequest(20, 0x605, 7, body))).toBe(`3c000000140005060700000000000000${hex(body)}`);
  });

  it('adds an IPv6 address without duplicate address detection, which would delay it', () => {
    const ipv6: NetworkAddress = {
      index: 2,
      family: 'ipv6',
      address: bytesOfAddress('fd00::1')!,
      prefixLength: 64,
      secondary: false,
    };
    const value = 'fd000000000000000000000000000001';
    expect(hex(messages.encodeAddress(ipv6))).toBe(`0a40020002000000${'14000200'}${value}${'14000100'}${value}`);
  });

  it('reads its own address back', () => {
    expect(messages.decodeAddress(messages.encodeAddress(address))).toEqual(address);
  });

  it('takes the local end of a point-to-point link, and sees secondary addresses', () => {
    const body = bytes('02200100 05000000 08000100 0a000001 08000200 0a000002');
    expect(messages.decodeAddress(body)).toMatchObject({
      index: 5,
      address: bytesOfAddress('10.0.0.2'),
      secondary: true,
    });
  });

  it('reads a link', () => {
    const body = bytes('00000100 02000000 03000000 00000000 0900030065746830 00000000 0a00010002aabbccddee0000');
    expect(messages.decodeLink(body)).toEqual({
      index: 2,
      name: 'eth0',
      hardware: Uint8Array.of(2, 0xaa, 0xbb, 0xcc, 0xdd, 0xee),
      up: true,
      loopback: false,
      ethernet: true,
    });
  });

  it('does not announce on loopback, point-to-point and NOARP links', () => {
    const link = (type: string, flags: string) =>
      messages.decodeLink(
        bytes(`0000${type} 02000000 ${flags} 00000000 0900030065746830 00000000 0a00010002aabbccddee0000`),
      );
    expect(link('0403', '09000000')).toMatchObject({ loopback: true, ethernet: false });
    expect(link('0100', '81000000')).toMatchObject({ ethernet: false });
    expect(link('fe02', '01000000')).toMatchObject({ ethernet: false });
  });

  it('reads connected and gateway routes, with their table if it is not the main one', () => {
    const connected = '02180000 fe02fd01 00000000 08000f00fe000000 08000100c0a80100 0800040002000000';
    expect(messages.decodeRoute(bytes(connected))).toEqual({
      family: 'ipv4',
      destination: bytesOfAddress('192.168.1.0'),
      prefixLength: 24,
      index: 2,
      viaGateway: false,
      metric: 0,
      protocol: 2,
    });
    const gateway = '02000000 fe030001 00000000 08000500c0a80101 0800040002000000 0800060064000000';
    expect(messages.decodeRoute(bytes(gateway))).toMatchObject({
      prefixLength: 0,
      viaGateway: true,
      gateway: bytesOfAddress('192.168.1.1'),
      metric: 100,
    });
    const local = '02200000 ff02fe01 00000000 08000100c0a80164 0800040002000000';
    expect(messages.decodeRoute(bytes(local))).toMatchObject({ table: 255 });
    // A broadcast route.
    expect(messages.decodeRoute(bytes('02200000 fe02fd03 00000000 08000100c0a801ff 0800040002000000'))).toBeUndefined();
  });

  it('marks a source route, and reads back what it has written', () => {
    const route: NetworkRoute = {
      family: 'ipv4',
      destination: bytesOfAddress('10.9.0.0')!,
      prefixLength: 17,
      index: 2,
      viaGateway: true,
      metric: 4077,
      protocol: 77,
      gateway: bytesOfAddress('192.168.1.1')!,
      source: bytesOfAddress('192.168.1.100')!,
      onlink: true,
      table: 700,
    };
    const read = messages.decodeRoute(messages.encodeSourceRoute({ ...route, metric: 1, protocol: 3 }));
    expect(read).toEqual(route);
    expect(messages.isSourceRoute(read!)).toBe(true);
    expect(messages.isSourceRoute({ ...route, metric: 0 })).toBe(false);
    expect(messages.isSourceRoute({ ...route, protocol: 3 })).toBe(false);
  });

  it('encodes an ordinary route without a metric, and without a device if it has a gateway', () => {
    const route: NetworkRoute = {
      family: 'ipv4',
      destination: bytesOfAddress('10.9.0.0')!,
      prefixLength: 16,
      index: 0,
      viaGateway: true,
      metric: 0,
      gateway: bytesOfAddress('192.168.1.1')!,
    };
    // Type 1, protocol 3, table 254; destination, table, gateway.
    const fixed = '02100000 fe030001 00000000';
    expect(messages.encodeRoute(route)).toEqual(bytes(`${fixed} 080001000a090000 08000f00fe000000 08000500c0a80101`));
  });

  it('names errors, and takes zero for an acknowledgement', () => {
    expect(messages.errorName(bytes('efffffff'))).toBe('EEXIST');
    expect(messages.errorName(bytes('00000000'))).toBeUndefined();
  });

  it('splits a datagram into messages and stops at an invalid length', () => {
    const one = messages.encodeRequest(24, 0, 1, bytes('0102'));
    const two = messages.encodeRequest(3, 0, 2, bytes(''));
    const padded = Uint8Array.from([...one, 0, 0, ...two]);
    expect(messages.decodeMessages(padded).map((message) => [message.type, message.sequence])).toEqual([
      [24, 1],
      [3, 2],
    ]);
    expect(messages.decodeMessages(one.subarray(0, 17))).toEqual([]);
  });
});

it('never throws on arbitrary bytes', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), (input) => {
      messages.decodeMessages(input);
      messages.decodeLink(input);
      messages.decodeAddress(input);
      messages.decodeRoute(input);
    }),
  );
});
