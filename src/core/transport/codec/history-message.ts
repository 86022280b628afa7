/**
 * The names on the wire by which two daemons exchange the events of their histories (daemon/history/exchange.ts). Such
 * a message bypasses the node machine, so it can never influence a decision.
 */
import { type Message, textOf } from './message.ts';

export const historyMessageType = 'pbhistory';
/** The entry in `pbcaps` of a node that reads these messages. Other nodes are sent none. */
export const historyCapability = 'history';
/** The entry in `pbcaps` of a node that reports when a command's records are on its disk, and the field that asks it. */
export const syncCapability = 'sync';

export const isHistoryMessage = (message: Message): boolean => textOf(message, 't') === historyMessageType;
