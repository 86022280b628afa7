import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { bytesOfAddress } from '../../../../resource-agents/ipaddr/address-text.ts';
import {
  advertiserOf,
  arpProbe,
  arpSenderProbing,
  arpSenderUsing,
  gratuitousArp,
  hardwareText,
  internetChecksum,
  neighbourProbe,
  unsolicitedAdvertisement,
} from '../../../../src/io/raw-socket/frames.ts';

const hardware = Uint8Array.of(0x02, 0xaa, 0xbb, 0xcc, 0xdd, 0xee);
const stranger = Uint8Array.of(0x02, 1, 2, 3, 4, 5);
const ipv4 = bytesOfAddress('192.168.1.100')!;
const ipv6 = bytesOfAddress('2001:db8::1:2:3')!;
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

it('announces an IPv4 address by an ARP request for itself with an empty target (RFC 5227 section 3)', () => {
  expect(hex(gratuitousArp('request', hardware, ipv4))).toBe(
    'ffffffffffff02aabbccddee0806' + '0001080006040001' + '02aabbccddeec0a80164' + '000000000000c0a80164',
  );
});

it('announces it by an ARP reply too', () => {
  expect(hex(gratuitousArp('reply', hardware, ipv4))).toBe(
    'ffffffffffff02aabbccddee0806' + '0001080006040002' + '02aabbccddeec0a80164' + '02aabbccddeec0a80164',
  );
});

it('probes an IPv4 address without a sender address (RFC 5227 section 2.1.1)', () => {
  expect(hex(arpProbe(hardware, ipv4))).toBe(
    'ffffffffffff02aabbccddee0806' + '0001080006040001' + '02aabbccddee00000000' + '000000000000c0a80164',
  );
});

it('announces an IPv6 address by a neighbour advertisement with the override flag (RFC 4861 section 7.2.6)', () => {
  const frame = unsolicitedAdvertisement(hardware, ipv6);
  expect(hex(frame.subarray(0, 14))).toBe('33330000000102aabbccddee86dd');
  expect(hex(frame.subarray(14, 54))).toBe(
    '6000000000203aff' + '20010db8000000000000000100020003' + 'ff020000000000000000000000000001',
  );
  expect(hex(frame.subarray(54, 56))).toBe('8800');
  expect(hex(frame.subarray(58))).toBe('20000000' + '20010db8000000000000000100020003' + '020102aabbccddee');
  expect(verifies(frame)).toBe(true);
});

it('probes an IPv6 address from the unspecified address to its solicited-node group (RFC 4862 section 5.4.2)', () => {
  const frame = neighbourProbe(hardware, ipv6);
  expect(hex(frame.subarray(0, 14))).toBe('3333ff02000302aabbccddee86dd');
  expect(hex(frame.subarray(14, 54))).toBe(
    '6000000000183aff' + '00000000000000000000000000000000' + 'ff0200000000000000000001ff020003',
  );
  expect(hex(frame.subarray(54, 56))).toBe('8700');
  expect(hex(frame.subarray(58))).toBe('00000000' + '20010db8000000000000000100020003');
  expect(verifies(frame)).toBe(true);
});

it('computes the checksum of RFC 1071', () => {
  // The example of RFC 1071 section 3: the sum of these is ddf2.
  expect(internetChecksum(Uint8Array.of(0x00, 0x01, 0xf2, 0x03, 0xf4, 0xf5, 0xf6, 0xf7))).toBe(~0xddf2 & 0xffff);
  expect(internetChecksum(Uint8Array.of(0x12))).toBe(~0x1200 & 0xffff);
});

it('recognises the user of an IPv4 address in a request and in a reply', () => {
  expect(arpSenderUsing(gratuitousArp('reply', stranger, ipv4), ipv4)).toEqual(stranger);
  expect(arpSenderUsing(gratuitousArp('request', stranger, ipv4), ipv4)).toEqual(stranger);
  expect(arpSenderUsing(gratuitousArp('reply', stranger, ipv4), bytesOfAddress('192.168.1.101')!)).toBeUndefined();
  expect(arpSenderUsing(arpProbe(stranger, ipv4), ipv4)).toBeUndefined();
});

it('recognises the advertiser of an IPv6 address', () => {
  const message = unsolicitedAdvertisement(stranger, ipv6).subarray(54);
  expect(advertiserOf(message, ipv6)).toEqual(stranger);
  expect(advertiserOf(message, bytesOfAddress('2001:db8::9')!)).toBeUndefined();
  expect(advertiserOf(neighbourProbe(stranger, ipv6).subarray(54), ipv6)).toBeUndefined();
  // Without the option the hardware address is unknown, but the address is still in use.
  expect(advertiserOf(message.subarray(0, 24), ipv6)).toEqual(new Uint8Array(6));
});

it('never throws on arbitrary bytes from the network', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
      arpSenderUsing(bytes, ipv4);
      advertiserOf(bytes, ipv6);
    }),
  );
  const looping = unsolicitedAdvertisement(stranger, ipv6).subarray(54);
  looping[25] = 0;
  expect(advertiserOf(looping, ipv6)).toEqual(new Uint8Array(6));
});

it('formats hardware addresses with colons', () => {
  expect(hardwareText(hardware)).toBe('02:aa:bb:cc:dd:ee');
});

/** The checksum over a packet that includes its correct checksum is zero. */
function verifies(frame: Uint8Array): boolean {
  const message = frame.subarray(54);
  const pseudo = new Uint8Array(40 + message.length);
  pseudo.set(frame.subarray(22, 54), 0);
  pseudo[35] = message.length;
  pseudo[39] = 58;
  pseudo.set(message, 40);
  return internetChecksum(pseudo) === 0;
}

it('recognises a competing probe for the same address, but not a probe for another', () => {
  expect(arpSenderProbing(arpProbe(stranger, ipv4), ipv4)).toEqual(stranger);
  expect(arpSenderProbing(arpProbe(stranger, bytesOfAddress('192.168.1.101')!), ipv4)).toBeUndefined();
  expect(arpSenderProbing(gratuitousArp('request', stranger, ipv4), ipv4)).toBeUndefined();
});

it('sets the router flag for a device that forwards', () => {
  const flags = (router: boolean): number => unsolicitedAdvertisement(hardware, ipv6, router)[54 + 4]!;
  expect([flags(false) & 0x80, flags(true) & 0x80]).toEqual([0, 0x80]);
});
