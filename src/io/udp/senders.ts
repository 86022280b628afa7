/**
 * Sends each datagram over all UDP links, without listening on any. The guardian in the agent host uses it to report to
 * the peer, while a hung daemon may still occupy the receiving ports. It reports how far it has got with stopping the
 * resources. If a link's socket is missing or fails, the device is looked up again and the socket is reopened.
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs.
 */
import type { DatagramLink } from '../../core/config/configuration.ts';
import { type Libc, libc, linux } from '../system/libc.ts';
import { lookUpDevice } from './device.ts';
import { encodeSockaddr } from './ipv4.ts';
import { encodeSockaddr6 } from './ipv6.ts';
import { openSendSocket } from './open-socket.ts';
import { createSender, type Sender } from './sender.ts';

export interface Senders {
  send(bytes: Uint8Array): void;
  close(): void;
}

/** `addresses` are additional `address:port` destinations of the peer, reached over any available route. */
export function openSenders(
  links: readonly DatagramLink[],
  addresses: readonly string[] = [],
  native: Libc | undefined = libc(),
): Senders {
  const senders = new Map<DatagramLink, Sender>();
  const unicasts = native === undefined ? [] : addresses.flatMap((to) => openUnicast(native, to) ?? []);

  const open = (link: DatagramLink): Sender | undefined => {
    const device = native === undefined ? undefined : lookUpDevice(native, link.device);
    if (native === undefined || !device?.ok) return undefined;
    const socket = openSendSocket(native, link, device.value);
    if (!socket.ok) return undefined;
    const sender = createSender(native, socket.value);
    senders.set(link, sender);
    return sender;
  };
  const close = (link: DatagramLink): void => {
    senders.get(link)?.close();
    senders.delete(link);
  };

  for (const link of links) open(link);
  return {
    send(bytes) {
      for (const link of links) {
        const known = senders.get(link);
        // `send` returns undefined on success. After an error, or without a socket, the datagram is sent on a new
        // socket.
        if (known?.send(bytes) === undefined && known !== undefined) continue;
        close(link);
        open(link)?.send(bytes);
      }
      for (const unicast of unicasts) unicast.send(bytes);
    },
    close() {
      for (const link of links) close(link);
      for (const unicast of unicasts) unicast.close();
    },
  };
}

function openUnicast(native: Libc, to: string): Sender | undefined {
  const [, address = '', port = ''] = /^\[?([^\]]+)\]?:(\d+)$/.exec(to) ?? [];
  if (address === '') return undefined;
  const isVersion6 = address.includes(':');
  const domain = isVersion6 ? linux.AF_INET6 : linux.AF_INET;
  const fd = native.socket(domain, linux.SOCK_DGRAM | linux.SOCK_NONBLOCK | linux.SOCK_CLOEXEC, 0);
  if (fd < 0) return undefined;
  const destination = isVersion6 ? encodeSockaddr6(address, Number(port), 0) : encodeSockaddr(address, Number(port));
  // `warnings` lists problems with setting up a socket that did not prevent its use. This socket needs no setup.
  return createSender(native, { fd, warnings: [], destination });
}
