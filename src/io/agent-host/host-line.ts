/**
 * One connection of this daemon to its agent host, with the watch over it: the host answers pings, and one that has not
 * answered for the hang limit is given up. After a pause of this process itself nothing is concluded, and the socket is
 * read once more before silence is believed.
 */
import type { Socket } from 'node:net';
import type { Problem } from '../../core/base/result.ts';
import type { Microseconds } from '../../core/base/types.ts';
import type { WatchdogView } from '../../core/config/watchdog.ts';
import type { ServiceView } from '../../core/node/helpers/helper.ts';
import type {
  AddressConflict,
  FenceProbeResult,
  FenceResult,
  GuardianTerms,
  HostHello,
  HostVoice,
  InventoryEntry,
  OperationResult,
} from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { LogLevel } from '../../ports/log.ts';
import { Beats } from './beats.ts';
import { drain } from './drain.ts';
import {
  encodeLine,
  type FromHost,
  type HostSettings,
  hostProtocolVersion,
  lineReader,
  type ToHost,
} from './host-messages.ts';

export interface HostLineHandlers {
  result(result: OperationResult, isFollowed: boolean): void;
  guardianActed(inventory: readonly InventoryEntry[]): void;
  conflict(conflict: AddressConflict): void;
  outdated(id: number, exitCode: number | undefined): void;
  fenced(result: FenceResult): void;
  fenceDeviceProbed(result: FenceProbeResult): void;
  hookEnded(number: number): void;
  services(services: readonly ServiceView[]): void;
  watchdog(watchdog: WatchdogView | undefined): void;
  log(level: LogLevel, message: Problem): void;
  saveLog(): Promise<void>;
  /** Once, and not before a hello has been answered. `superseded`: the host lives and serves another daemon. */
  closed(reason: string, superseded: boolean): void;
}

export interface HostLine {
  /** Undefined when the host does not answer properly within a second. */
  readonly hello: Promise<HostHello | undefined>;
  isOpen(): boolean;
  /** The host can run fence devices (one of an older version cannot). */
  fences(): boolean;
  /** It can ask them whether a machine has power, too. */
  tellsPower(): boolean;
  send(message: ToHost): void;
  /** A keepalive has left. */
  beat(sentUs: Microseconds): void;
  /** Says a last word and closes; `closed` is not called. */
  end(message: ToHost): void;
}

const helloPatienceMs = 1000;
const drainTurns = 3;
/** What the daemon says of them at once the other node may have to start in one step. */
export const resultsTogetherMax = 16;

export function openHostLine(
  socket: Socket,
  terms: GuardianTerms,
  settings: HostSettings,
  clock: Clock,
  handlers: HostLineHandlers,
  voice?: HostVoice,
): HostLine {
  let greeted = false;
  let fences = false;
  let tellsPower = false;
  let answerHello: (hello: HostHello | undefined) => void = () => undefined;
  const hello = new Promise<HostHello | undefined>((resolve) => {
    answerHello = resolve;
  });
  const watch = createWatch(
    // A host at normal priority may wait 200 ms for its turn on a busy machine.
    Math.min(5000, Math.max(1000, terms.deadtimeMs)),
    clock,
    (number) => send({ type: 'ping', number }),
    () => give('the agent host hangs'),
  );
  const send = (message: ToHost): void => {
    if (message.type === 'terms') beats.terms(message.terms);
    if (!socket.destroyed) socket.write(encodeLine(message));
  };
  const beats = new Beats(terms, (sentUs) => send({ type: 'beat', sentUs }));
  const give = (reason: string, superseded = false): void => {
    watch.stop();
    beats.close();
    patience.stop();
    socket.destroy();
    answerHello(undefined);
    if (greeted) handlers.closed(reason, superseded);
    greeted = false;
  };
  const patience = createWatch(
    helloPatienceMs,
    clock,
    () => undefined,
    () => give('no answer'),
  );
  patience.start();

  let inARow = 0;
  const read = lineReader<FromHost>((message, isFollowed) => {
    switch (message.type) {
      case 'hello':
        if (message.version !== hostProtocolVersion) return give('the agent host speaks another version');
        // It would find no agent, and after a change of names say that something has stopped which has not.
        if (settings.calls !== undefined && message.crm !== true) return give('the agent host knows no crm mode');
        patience.stop();
        greeted = true;
        fences = message.fences === true;
        tellsPower = message.power === true;
        if (message.beats !== undefined) beats.share(message.beats);
        watch.start();
        return answerHello(message.hello);
      case 'superseded':
        return give('another daemon has taken over the agent host', true);
      case 'pong':
        return watch.answered();
      case 'hookEnded':
        return handlers.hookEnded(message.number);
      case 'result':
        inARow = isFollowed ? (inARow + 1) % resultsTogetherMax : 0;
        return handlers.result(message.result, inARow > 0);
      case 'guardianActed':
        handlers.guardianActed(message.inventory);
        // Here, since it may have come with the hello: until this is said the host refuses every start.
        return send({ type: 'guardianSeen' });
      case 'saveLog':
        return void handlers.saveLog().then(() => send({ type: 'logSaved' }));
      case 'outdated':
        return handlers.outdated(message.id, message.exitCode);
      case 'fenced':
        return handlers.fenced(message.result);
      case 'fenceDeviceProbed':
        return handlers.fenceDeviceProbed(message.result);
      case 'conflict':
        return handlers.conflict(message.conflict);
      case 'services':
        return handlers.services(message.services);
      case 'watchdog':
        return handlers.watchdog(message.watchdog);
      case 'log':
        return handlers.log(message.level, message.message);
    }
  });
  socket.setEncoding('utf8');
  socket.on('data', (chunk: string) => {
    if (!read(chunk)) give('the agent host sent something that is not a message');
  });
  socket.on('error', () => undefined);
  socket.once('close', () => give('the agent host ended'));
  send({ type: 'hello', version: hostProtocolVersion, terms, settings, ...(voice === undefined ? {} : { voice }) });

  return {
    hello,
    isOpen: () => !socket.destroyed,
    fences: () => fences,
    tellsPower: () => tellsPower,
    send,
    beat: (sentUs) => beats.sent(sentUs),
    end(message) {
      greeted = false;
      watch.stop();
      beats.close();
      socket.end(encodeLine(message));
    },
  };
}

interface Watch {
  start(): void;
  answered(): void;
  stop(): void;
}

/** Pings four times within the limit. */
function createWatch(limitMs: number, clock: Clock, ping: (number: number) => void, hangs: () => void): Watch {
  const intervalMs = limitMs / 4;
  let answeredUs = 0;
  let tickedUs = 0;
  let number = 0;
  let timer: NodeJS.Timeout | undefined;

  const tick = (): void => {
    const nowUs = clock.nowUs();
    // This process was held up itself, and perhaps the whole machine: begin to count anew.
    if (nowUs - tickedUs > 2 * intervalMs * 1000) answeredUs = nowUs;
    tickedUs = nowUs;
    if (nowUs - answeredUs < limitMs * 1000) {
      number += 1;
      ping(number);
      return;
    }
    drain(drainTurns, () => {
      if (timer !== undefined && clock.nowUs() - answeredUs >= limitMs * 1000) hangs();
    });
  };

  return {
    start() {
      answeredUs = tickedUs = clock.nowUs();
      timer = setInterval(tick, intervalMs);
    },
    answered() {
      answeredUs = clock.nowUs();
    },
    stop() {
      clearInterval(timer);
      timer = undefined;
    },
  };
}
