import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createSessions, type Session } from '../../../src/agent-host/sessions.ts';
import { hostProtocolVersion, type MessageToHost } from '../../../src/io/agent-host/host-messages.ts';
import { initialHostSettings } from '../../../src/io/agents/host-settings.ts';
import { until } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

let directory: string;
let path: string;
const sockets: Socket[] = [];
/** The types of the messages that the host has handled. */
let received: MessageToHost['type'][];
let sessions: Session[];

beforeEach(() => {
  directory = temporaryDirectory();
  path = join(directory, 'host.sock');
  received = [];
  sessions = [];
  createSessions(path).listen(
    (session, message) => {
      received.push(message.type);
      sessions.push(session);
    },
    () => undefined,
  );
});

afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy();
});

/** The connection of a fake daemon. Like a suspended daemon, it reads nothing until `read` is called. */
class Daemon {
  readonly socket = connect(path).on('error', (error) => void this.failures.push(error.message));
  readonly failures: string[] = [];
  text = '';

  constructor() {
    sockets.push(this.socket);
    this.socket.on('close', () => void this.failures.push('closed'));
  }

  send(type: string): void {
    const properties = {
      version: hostProtocolVersion,
      terms: { deadtimeMs: 1000, marginMs: 100 },
      settings: initialHostSettings,
      number: 1,
      sentUs: 1,
      keep: false,
    };
    this.socket.write(`${JSON.stringify({ type, ...properties })}\n`);
  }

  read(): void {
    this.socket.on('data', (chunk) => {
      this.text += chunk.toString();
    });
  }
}

async function introduced(): Promise<Daemon> {
  const daemon = new Daemon();
  const before = received.length;
  daemon.send('hello');
  await until(() => received.length > before);
  return daemon;
}

describe('a daemon that was replaced', () => {
  it('is informed, even if it was suspended and writes before it reads', async () => {
    const first = await introduced();
    const second = await introduced();
    first.send('beat');
    first.send('beat');
    second.send('ping');
    await until(() => received.includes('ping'));
    first.send('beat');
    sessions[0]!.send({ type: 'pong', number: 1 });
    sessions[1]!.send({ type: 'pong', number: 2 });
    first.read();
    second.read();
    await until(() => first.text !== '' && second.text !== '');
    expect([first.text, second.text]).toEqual(['{"type":"superseded"}\n', '{"type":"pong","number":2}\n']);
    expect(first.failures).toEqual([]);
    expect(received).toEqual(['hello', 'hello', 'ping']);
  });

  it('is disconnected when there are too many', async () => {
    const first = await introduced();
    for (let count = 0; count < 9; count += 1) await introduced();
    first.read();
    await until(() => first.failures.includes('closed'));
  });
});

it('a client that does not send a hello is disconnected', async () => {
  const stranger = new Daemon();
  stranger.send('beat');
  stranger.read();
  await until(() => stranger.failures.includes('closed'));
  expect(received).toEqual([]);
});
