/**
 * Describes the events, effects and evidence recorded in a journal, one line each, for `pairbeat replay` and `pairbeat
 * timeline`. An event is an input of the node's state machine, an effect is its output, and evidence is the reason why
 * a start was safe.
 *
 * A generation is the increasing number of one run of a daemon. The field `t` is the type of a message. The agent host
 * is the separate process that runs resource agents and can outlive the daemon.
 */
import type { NodeEffect } from '../../core/node/effects.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import { textOf } from '../../core/transport/codec/message.ts';
import { describe, describeLine } from '../../messages/catalogue.ts';

/** Describes evidence from a journal of any release. A kind that this release does not know is shown by its name. */
export function evidenceText(evidence: { readonly kind: string }, peer: string): string {
  const fields: Record<string, string | number | boolean> = { peer };
  for (const [name, value] of Object.entries(evidence)) {
    if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') fields[name] = value;
  }
  return describe({ code: `evidence-${evidence.kind}`, fields }).what;
}

export function eventText(event: NodeEvent): string {
  switch (event.type) {
    case 'message':
      return `message "${textOf(event.message, 't') ?? '?'}" from ${event.from}`;
    case 'operationResult':
      return `result of operation ${event.result.id}: ${event.result.outcome}${event.result.reason === undefined ? '' : ` (${event.result.reason})`}`;
    case 'peerHeard':
      return `${event.node} is alive${event.returning ? ' again' : ''}, generation ${event.generation}`;
    case 'peerSilent':
      return `${event.node} has been silent for ${((event.nowUs - event.lastHeardUs) / 1000).toFixed(1)} ms`;
    case 'command':
      return `command ${event.command.verb} from ${event.who}`;
    case 'boot':
      return `the daemon starts, generation ${event.generation}`;
    // A stall is a time in which the daemon did not run, for example because the machine was frozen.
    case 'stall':
      return `this node stalled for ${(event.gapUs / 1000).toFixed(0)} ms`;
    case 'linkState':
      return `link ${event.link} to ${event.node} is ${event.up ? 'up' : 'dead'}`;
    // The answer to a `persist` effect, which writes a small state file.
    case 'recordPersisted':
      return `record ${event.recordId} is ${event.ok ? '' : 'not '}on disk`;
    default:
      return splitCamelCase(event.type);
  }
}

export function effectText(effect: NodeEffect, peer: string): string {
  switch (effect.type) {
    // `written` is the resource as haresources spells it.
    case 'operation': {
      const { action, resource, group } = effect.operation;
      const why = effect.evidence === undefined ? '' : `: ${evidenceText(effect.evidence, peer)}`;
      return `${action} ${resource.written} (${group})${why}`;
    }
    case 'releaseAddresses':
      return `release ${effect.operations.map(({ resource }) => resource.written).join(' ') || 'no addresses'} at once`;
    case 'log':
      return `log ${effect.level}: ${describeLine(effect.message)}`;
    case 'send':
      return `say "${textOf(effect.message, 't') ?? '?'}"${detail(effect.message.fields)}`;
    // Sets the status and the fields that this node's keepalives carry from now on.
    case 'advertise':
      return `advertise to the peer: ${effect.status}${detail(effect.fields)}`;
    case 'persist':
      return `write ${effect.name}: ${effect.content}`;
    // The answer to an operator's command. One that is not `final` only says that the work has begun.
    case 'reply':
      return `answer request ${effect.requestId}: ${effect.ok ? 'ok' : (effect.problem?.code ?? 'no')}${effect.final ? '' : ' (accepted)'}`;
    // A note of an important step, which the timeline shows.
    case 'record':
      return `milestone ${effect.record.kind}`;
    case 'exit':
      return `exit with ${effect.code}${effect.keepHost ? ', keep the agent host' : ''}`;
    case 'fence':
      return `fence ${effect.target} with ${effect.device} (${effect.action})`;
    default:
      return splitCamelCase(effect.type);
  }
}

function detail(fields: readonly { readonly name: string; readonly value: string | Uint8Array }[]): string {
  const shown = fields.flatMap(({ name, value }) =>
    typeof value === 'string' && name !== 't' ? `${name}=${value}` : [],
  );
  return shown.length === 0 ? '' : ` (${shown.join(' ')})`;
}

/** Turns a type name into lower-case text: `linkState` becomes `link state`. */
function splitCamelCase(type: string): string {
  return type.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}
