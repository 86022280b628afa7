/**
 * The size limits of the wire format, which the codecs and the sender enforce. Every length is checked against them
 * before it is used, because a packet is untrusted until its MAC is verified, and may be wrong even then. An unchecked
 * netstring length caused CVE-2006-3121 in Heartbeat.
 */
export const wireLimits = {
  /** No UDP datagram is larger. Heartbeat's status messages have about 310 bytes. */
  receivedBytes: 65_536,
  /** Fits into one IPv4 datagram (65,507 bytes), with a margin. */
  sentBytes: 60_000,
  /**
   * The UDP payload that fits an MTU of 1280 under IPv6, and so under IPv4. Larger messages travel in parts (parts.ts).
   */
  datagramBytes: 1232,
  /** The same for an MTU of 576 under IPv4, used on links that drop the usual size (path-probe.ts). */
  smallDatagramBytes: 548,
  /** The most parts of one message. */
  parts: 512,
  /** The largest expanded size of a compressed message, which is Heartbeat's limit for a message. */
  expandedBytes: 262_144,
  fields: 64,
  nameBytes: 128,
  /** The most decimal digits in a netstring's length. */
  lengthDigits: 5,
  /** The longest MAC text: `15 ` and the 128 hexadecimal digits of HMAC-SHA512. */
  macTextBytes: 131,
} as const;
