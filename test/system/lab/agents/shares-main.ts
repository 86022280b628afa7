/**
 * The servers and clients for the CLUSTERIP lab tests.
 *
 * - `shares-main serve ADDRESS NAME` answers each TCP connection and datagram on port 7001 with its name.
 * - `shares-main load ADDRESS RATE FIRST...` opens RATE connections and sends RATE datagrams a second, from each client
 *   address in rotation. When standard input has ended and every client has sent, it prints a `LoadReport` as JSON.
 * - `shares-main hold ADDRESS FROM...` keeps one connection per client address busy, and prints a line at each change.
 */
import { createSocket, type Socket as DatagramSocket } from 'node:dgram';
import { connect, createServer, type Socket } from 'node:net';
import { bootTimeUs } from '../../../../src/demo/lab/libc.ts';

export interface LoadReport {
  readonly connections: { readonly asked: number; readonly answered: number; readonly failed: readonly string[] };
  readonly datagrams: { readonly asked: number; readonly answered: number; readonly twice: number };
  /** The servers that answered each client address, in the order of their first answer. */
  readonly servers: Readonly<Record<string, readonly string[]>>;
  /** The lab times at which a client's datagram was first answered by a different server. */
  readonly changes: readonly { readonly client: string; readonly server: string; readonly atUs: number }[];
  /** The longest time without any answer to a datagram. */
  readonly longestGapMs: number;
  /** The lab time at which the last unanswered datagram was sent. */
  readonly lastLostUs?: number;
  /** The longest stall of the client process itself. */
  readonly stallMs: number;
}

const port = 7001;
const waitTimeoutMs = 15_000;
const lastAnswersMs = 1500;
const tickMs = 5;
const burstMax = 20;
const [, , role = '', address = '', word = '', ...clients] = process.argv;

if (role === 'serve') serve(word);
else if (role === 'load') load(Number(word));
else if (role === 'hold') for (const from of [word, ...clients]) hold(from);

function serve(name: string): void {
  createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', () => socket.write(`${name}\n`));
  }).listen(port, '::', () => process.stdout.write('ready\n'));
  answerDatagrams(name);
}

/** Answers datagrams. A reply must come from the requested address, so the socket is bound once the node has it. */
function answerDatagrams(name: string): void {
  const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
  socket.on('message', (token, from) => socket.send(`${name} ${token}`, from.port, from.address));
  socket.on('error', () => {
    socket.close();
    setTimeout(answerDatagrams, 20, name);
  });
  socket.bind(port, address, () => process.stdout.write('bound\n'));
}

function load(rate: number): void {
  const connections = { asked: 0, answered: 0, failed: [] as string[] };
  const answers = new Map<string, number>();
  const sentUs: number[] = [];
  const servers = new Map<string, Set<string>>();
  const changes: LoadReport['changes'][number][] = [];
  let lastAnswerMs = performance.now();
  let longestGapMs = 0;
  const note = (from: string, server: string): void => {
    const known = servers.get(from) ?? new Set();
    servers.set(from, known.add(server));
  };
  const sockets = clients.map((from): DatagramSocket => {
    const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
    socket.on('error', () => undefined);
    socket.on('message', (answer) => {
      const [server = '', token = ''] = String(answer).split(' ');
      answers.set(token, (answers.get(token) ?? 0) + 1);
      longestGapMs = Math.max(longestGapMs, performance.now() - lastAnswerMs);
      lastAnswerMs = performance.now();
      if (servers.get(from)?.has(server) === false) changes.push({ client: from, server, atUs: bootTimeUs() });
      note(from, server);
    });
    return socket.bind(0, from);
  });
  const open = (from: string): void => {
    connections.asked += 1;
    const socket = connect({ host: address, port, localAddress: from });
    let isOver = false;
    const fail = (reason: string): void => {
      if (!isOver) connections.failed.push(reason);
      isOver = true;
    };
    // Timers run before sockets are read, so after a stall the answer may already be there.
    socket.setTimeout(waitTimeoutMs, () => setImmediate(() => isOver || socket.destroy(new Error('no answer'))));
    socket.on('connect', () => socket.write('?'));
    socket.once('data', (answer) => {
      if (isOver) return;
      isOver = true;
      connections.answered += 1;
      note(from, String(answer).trim());
      socket.end();
    });
    socket.on('error', (error) => fail(error.message));
    socket.on('close', () => fail('closed without an answer'));
  };
  let turn = 0;
  let isToEnd = false;
  let beganMs = performance.now();
  let tickedMs = beganMs;
  let stallMs = 0;
  const timer = setInterval(() => {
    const nowMs = performance.now();
    stallMs = Math.max(stallMs, nowMs - tickedMs - tickMs);
    tickedMs = nowMs;
    const due = Math.min(turn + burstMax, ((nowMs - beganMs) / 1000) * rate);
    // After a stall, skip the missed requests instead of sending them in a burst.
    if (due === turn + burstMax) beganMs = nowMs - ((turn + burstMax) / rate) * 1000;
    for (; turn < due; turn += 1) {
      const at = turn % clients.length;
      open(clients[at]!);
      sentUs.push(bootTimeUs());
      sockets[at]!.send(`${turn}`, port, address);
    }
    if (isToEnd && turn >= clients.length) end();
  }, tickMs);
  process.stdin.resume();
  process.stdin.on('end', () => {
    isToEnd = true;
  });
  const end = (): void => {
    clearInterval(timer);
    setTimeout(report, lastAnswersMs);
  };
  const report = (): void => {
    // Every connection is answered or fails by its timeout.
    if (connections.answered + connections.failed.length < connections.asked) {
      setTimeout(report, lastAnswersMs);
      return;
    }
    const lostUs = sentUs.filter((_, token) => !answers.has(`${token}`));
    const lastLostUs = lostUs.at(-1);
    const twice = [...answers.values()].filter((count) => count > 1).length;
    const told: LoadReport = {
      connections,
      datagrams: { asked: sentUs.length, answered: answers.size, twice },
      servers: Object.fromEntries([...servers].map(([from, names]) => [from, [...names]])),
      changes,
      longestGapMs: Math.round(longestGapMs),
      stallMs: Math.round(stallMs),
      ...(lastLostUs === undefined ? {} : { lastLostUs }),
    };
    process.stdout.write(`${JSON.stringify(told)}\n`, () => process.exit(0));
  };
}

function hold(from: string): void {
  const socket: Socket = connect({ host: address, port, localAddress: from });
  let count = 0;
  socket.on('data', (answer) => {
    count += 1;
    process.stdout.write(`${from} ${String(answer).trim()} ${count}\n`);
  });
  socket.on('error', (error) => process.stdout.write(`${from} lost ${error.message}\n`));
  socket.on('close', () => process.stdout.write(`${from} closed\n`));
  setInterval(() => socket.writable && socket.write('?'), 100);
}
