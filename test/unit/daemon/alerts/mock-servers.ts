/** Servers on loopback for the tests of alerts. Each is closed when its test ends. */
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { onTestFinished } from 'vitest';

/** Resolves to the port. */
export async function listening(server: Server, port = 0): Promise<number> {
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve, reject) => server.once('error', reject).listen(port, '127.0.0.1', resolve));
  return (server.address() as AddressInfo).port;
}

export interface MailServerOptions {
  /** The reply to RCPT. */
  readonly recipientReply?: string;
  /** With a reply to AUTH, the server offers a login. */
  readonly loginReply?: string;
  /** TLS begins with the connection. */
  readonly isImplicit?: boolean;
  /** With a certificate, the server offers STARTTLS. */
  readonly tls?: { readonly key: string; readonly cert: string };
}

/** Creates a mail server that collects the lines that it receives. */
export function mailServer(received: string[], options: MailServerOptions = {}): Server {
  const { recipientReply = '250 ok', tls, loginReply, isImplicit } = options;
  const offer = loginReply === undefined ? '' : '250-ok\r\n250-AUTH PLAIN\r\n';
  const replies: Readonly<Record<string, string>> = {
    EHLO: offer + (tls === undefined ? '250 ok' : '250-ok\r\n250 STARTTLS'),
    AUTH: loginReply ?? '503 not offered',
    STAR: tls === undefined ? '502 not implemented' : '220 go on',
    RCPT: recipientReply,
    DATA: '354 go on',
    QUIT: '221 bye',
  };
  function serve(socket: Socket): void {
    let inData = false;
    let rest = '';
    socket.on('error', () => {});
    socket.on('data', (data) => {
      const lines = (rest + data.toString()).split('\r\n');
      rest = lines.pop() ?? '';
      for (const line of lines) {
        received.push(line);
        if (inData && line !== '.') continue;
        const command = line.slice(0, 4).toUpperCase();
        socket.write(`${replies[command] ?? '250 ok'}\r\n`);
        inData = command === 'DATA';
        if (command === 'STAR' && tls !== undefined)
          serve(new TLSSocket(socket.removeAllListeners('data'), { isServer: true, ...tls }));
      }
    });
  }
  return createServer((plain) => {
    const socket = isImplicit ? new TLSSocket(plain, { isServer: true, ...tls }) : plain;
    socket.write('220 ready\r\n');
    serve(socket);
  });
}
