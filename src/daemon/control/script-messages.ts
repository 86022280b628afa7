/**
 * Handles the messages that scripts write to the FIFO in the state directory, as they could with Heartbeat. A command
 * is carried out like one from the control sockets, and other permitted messages are sent to the cluster. The FIFO has
 * no return channel, so every refusal is logged. The rate of messages is limited.
 *
 * Messages have Heartbeat's classic text format, in which `t` is the type. Agents set transient node attributes with
 * `pbattribute`, and permanent ones with `pbpermanent`. A `receipt` is an ID whose confirmation the script waits for.
 */
import type { Problem, Result } from '../../core/base/result.ts';
import type { RequestedChange } from '../../core/node/attributes/reserved-attributes.ts';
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
  /** The path of the FIFO. */
  readonly file: string;
  readonly driver: Pick<Driver, 'command'>;
  readonly administration: Administration;
  readonly attributeRefusal: (change: RequestedChange) => Problem | undefined;
  /** Queues a permanent attribute for the CIB, and returns whether it was accepted. Undefined in haresources mode. */
  readonly keepPermanent: ((request: PermanentChange) => boolean) | undefined;
  /** Called when a command that carried a `receipt` has been accepted. */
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
/** A message is written in one call, so a writer that pauses this long in the middle of one has died. */
const incompleteMessageTimeoutMs = 5000;
const messagesPerSecond = 50;
/**
 * An attribute update counts as this fraction of a message, because it is cheap and many agents send one in every
 * monitor.
 */
const attributeShare = 0.1;

/**
 * Opens the FIFO, and returns a function that closes it. If it cannot be opened, the error is logged and the daemon
 * runs without it.
 */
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
  // The rate limit counts per second: the current second, the messages received in it, and those that were dropped.
  let second = 0;
  let taken = 0;
  let dropped = 0;

  function handleItem(item: ClassicItem): void {
    // The stream's parser has skipped text that is not a valid message.
    if (item.kind === 'refused') {
      log.write('warning', { code: 'fifo-text-refused', fields: { file, bytes: item.bytes, reason: item.reason } });
      return;
    }
    if (!withinLimit(isAttribute(textOf(item.message, 't')) ? attributeShare : 1)) return;
    const request = readScriptMessage(item.message);
    const refusal = request.ok ? refusalOf(request.value) : undefined;
    if (!request.ok) log.write('warning', request.problem);
    else if (refusal !== undefined) log.write('warning', refusal);
    // The result is ignored: a script whose attribute was not queued notices that, and commits the change itself.
    else if (request.value.kind === 'permanent') options.keepPermanent?.(request.value.change);
    else void execute(request.value, textOf(item.message, 'receipt'));
  }

  function refusalOf(request: ScriptRequest): Problem | undefined {
    // Without a node, a permanent change is a cluster option.
    if (request.kind === 'permanent' && request.change.node !== undefined)
      return options.attributeRefusal(request.change);
    if (request.kind === 'command' && request.command.verb === 'attribute')
      return options.attributeRefusal(request.command);
    return undefined;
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
    const problem = await submit(request);
    if (problem === undefined) return receipt === undefined ? undefined : options.received(receipt);

    log.write('warning', {
      code: 'fifo-command-refused',
      fields: { verb: verbOf(request), reason: describeLine(problem) },
    });
  }

  /** Passes the request on to be carried out. Resolves with the reason for a refusal, or with undefined. */
  function submit(request: Command): Promise<Problem | undefined> {
    const { administration } = options;
    // A `command` goes to the daemon's main loop, `node` sets a node's weight or site, and `nodes` adds or deletes
    // nodes.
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
