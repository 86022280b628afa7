/**
 * What scripts wrote into the FIFO, carried out: a command goes the way that the tools' commands go, everything else that
 * is allowed goes to the cluster. There is nobody to answer to, so every refusal is a line in the log.
 */
import type { Problem, Result } from '../../core/base/result.ts';
import {
  type PermanentChange,
  readScriptMessage,
  type ScriptRequest,
} from '../../core/node/clients/script-messages.ts';
import {
  abandonClassicStream,
  type ClassicItem,
  createClassicStream,
  hasPartialInput,
  readClassicStream,
} from '../../core/transport/codec/classic-stream.ts';
import { textOf } from '../../core/transport/codec/message.ts';
import { openFifo } from '../../io/files/fifo.ts';
import { describeLine } from '../../messages/catalogue.ts';
import type { Log } from '../../ports/log.ts';
import type { Driver } from '../driver/driver.ts';
import type { Administration } from './cluster-administration.ts';

export interface ScriptMessagesOptions {
  /** For the log. */
  readonly file: string;
  readonly driver: Pick<Driver, 'command'>;
  readonly administration: Administration;
  /** Where there is a configuration to commit it to. */
  readonly keepPermanent: ((request: PermanentChange) => boolean) | undefined;
  /** A command that came with a `receipt` was taken. */
  readonly received: (receipt: string) => void;
  readonly log: Log;
  readonly nowMs: () => number;
}

type Command = Exclude<ScriptRequest, { readonly kind: 'permanent' }>;

export interface ScriptMessages {
  data(bytes: Uint8Array): void;
  close(): void;
}

const who = 'a script (fifo)';
/** A message is written with one call; whoever takes this long in the middle of one has died. */
const incompleteMessageTimeoutMs = 5000;
const messagesPerSecond = 50;
/** Of a message: agents of many resources change attributes in their monitors, and that costs little. */
const attributeShare = 0.1;

/** Opens the FIFO; the answer closes it. Without one the daemon runs all the same. */
export function openScriptFifo(options: ScriptMessagesOptions): () => void {
  const { file, log } = options;
  const messages = createScriptMessages(options);
  const opened = openFifo(file, {
    data: (bytes) => messages.data(bytes),
    failed: (problem) => log.write('error', problem),
  });
  if (!opened.ok) {
    log.write('error', opened.problem);
    return () => {};
  }
  return () => {
    opened.value.close();
    messages.close();
  };
}

export function createScriptMessages(options: ScriptMessagesOptions): ScriptMessages {
  const { file, log } = options;
  const stream = createClassicStream();
  let incompleteTimer: NodeJS.Timeout | undefined;
  let second = 0;
  let taken = 0;
  let dropped = 0;

  function handleItem(item: ClassicItem): void {
    if (item.kind === 'refused') {
      log.write('warning', { code: 'fifo-text-refused', fields: { file, bytes: item.bytes, reason: item.reason } });
      return;
    }
    if (!withinLimit(isAttribute(textOf(item.message, 't')) ? attributeShare : 1)) return;
    const request = readScriptMessage(item.message);
    if (!request.ok) log.write('warning', request.problem);
    // Whoever asked sees that it was not taken, and commits for himself.
    else if (request.value.kind === 'permanent') options.keepPermanent?.(request.value.wish);
    else void execute(request.value, textOf(item.message, 'receipt'));
  }

  function withinLimit(share: number): boolean {
    const now = Math.floor(options.nowMs() / 1000);
    if (now !== second) {
      if (dropped > 0)
        log.write('warning', { code: 'fifo-flood', fields: { file, limit: messagesPerSecond, dropped } });
      [second, taken, dropped] = [now, 0, 0];
    }
    taken += share;
    if (taken <= messagesPerSecond) return true;
    dropped++;
    return false;
  }

  async function execute(request: Command, receipt: string | undefined): Promise<void> {
    const problem = await problemOf(request);
    if (problem === undefined) return receipt === undefined ? undefined : options.received(receipt);

    log.write('warning', {
      code: 'fifo-command-refused',
      fields: { verb: verbOf(request), reason: describeLine(problem) },
    });
  }

  function problemOf(request: Command): Promise<Problem | undefined> {
    const { administration } = options;
    switch (request.kind) {
      case 'command':
        return options.driver.command(request.command, who).accepted;
      case 'node':
        return administration.setNode(request, who).then(failed);
      case 'nodes':
        return Promise.resolve(
          failed(
            request.verb === 'addNode'
              ? administration.addNodes(request.nodes)
              : administration.deleteNodes(request.nodes, who),
          ),
        );
    }
  }

  return {
    data(bytes) {
      clearTimeout(incompleteTimer);
      for (const item of readClassicStream(stream, bytes)) handleItem(item);
      if (!hasPartialInput(stream)) return;
      incompleteTimer = setTimeout(() => {
        for (const item of abandonClassicStream(stream)) handleItem(item);
      }, incompleteMessageTimeoutMs);
      incompleteTimer.unref();
    },
    close: () => clearTimeout(incompleteTimer),
  };
}

const isAttribute = (type: string | undefined): boolean => type === 'pbattribute' || type === 'pbpermanent';

const failed = (result: Result<void>): Problem | undefined => (result.ok ? undefined : result.problem);

function verbOf(request: Command): string {
  if (request.kind === 'command') return request.command.verb;
  return request.kind === 'nodes' ? request.verb : 'setNode';
}
