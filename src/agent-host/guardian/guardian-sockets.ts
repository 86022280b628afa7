/**
 * The sockets and serial ports over which the guardian sends its reports to the peer when the daemon is gone
 * (`guardian-sender.ts`). They only send, and never receive. UDP sockets are opened in advance, when the daemon hands
 * over its links. A serial port belongs to the daemon while that lives, so it is opened for the first report.
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs. `addresses` are further addresses of the peer, which are tried over any route.
 */
import type { DatagramLink, SerialLink } from '../../core/config/configuration.ts';
import { frameForSerial } from '../../core/transport/links/serial-framing.ts';
import { openSerialPort, type SerialPort } from '../../io/serial/serial-port.ts';
import { libc } from '../../io/system/libc.ts';
import { openSenders } from '../../io/udp/senders.ts';
import type { GuardianCredentials } from '../../ports/agents.ts';
import type { GuardianSockets } from './guardian-sender.ts';

export function openGuardianSockets({
  links,
  addresses,
}: Pick<GuardianCredentials, 'links' | 'addresses'>): GuardianSockets {
  const datagram = links.filter((link): link is DatagramLink => link.kind !== 'serial');
  const senders = openSenders(datagram, addresses);
  const serial = links.filter((link): link is SerialLink => link.kind === 'serial');
  const ports = new Map<SerialLink, SerialPort>();

  const portOf = (link: SerialLink): SerialPort | undefined => {
    // Serial ports are driven through the C library. If it cannot be loaded, no report is sent over them.
    const native = libc();
    const openPort = ports.get(link);
    if (openPort !== undefined || native === undefined) return openPort;
    // Received frames are ignored. A broken port is forgotten, so that the next report opens it again.
    const opened = openSerialPort(native, link, { frame: () => undefined, broken: () => void ports.delete(link) });
    if (opened.ok) ports.set(link, opened.value);
    return opened.ok ? opened.value : undefined;
  };

  return {
    // Both arguments hold the same report. Serial links use a line-based format, which is encoded only if needed.
    send(datagrams, encodeForSerial) {
      for (const datagram of datagrams) senders.send(datagram);
      if (serial.length === 0) return;
      const frame = frameForSerial(encodeForSerial());
      for (const link of serial) portOf(link)?.send(frame);
    },
    close() {
      senders.close();
      for (const port of ports.values()) port.close();
    },
  };
}
