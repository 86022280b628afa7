/**
 * Judges the ledger, in which agents, systemd and the observer append what happens, in the order in which it happens.
 * No daemon writes to it. A line is `NODE VERB ARGUMENTS`:
 *
 * - from the agent: `start`, `promote`, `demote` and `stop` when the action begins; `demoted` and `stopped` when it succeeds;
 * - from systemd: `exit RESULT CODE STATUS` when the daemon has exited;
 * - from the observer: `down`, `fence TARGET`, `address-added`, `address-removed` and `address-twice`;
 * - from the operator: `killed PROGRAM`, `lost RESOURCE`, `disk-full`, `disk-freed`, `protect SCOPE` and `release`.
 */
import { clones, groupMembers } from './configuration.ts';
import type { Program, Scope } from './events.ts';

export type Check = 'twice' | 'maintenance' | 'crash' | 'service' | 'idle' | 'claim';

export interface Violation {
  readonly check: Check;
  readonly text: string;
  /** An overloaded machine can cause it too, so it counts only if it comes again when the event is repeated. */
  readonly needsRepeat?: true;
}

interface Protection {
  readonly scope: Scope;
  readonly node: string;
  /** In node maintenance: the exclusive resources that run on the node. */
  readonly held: Set<string>;
}

/** The resources that the scope `unmanaged` takes out of the cluster's management. */
const unmanaged: readonly string[] = ['db', ...groupMembers];
const crashCodes = ['broken-invariant', 'internal-fault', 'host-fault'];
const stackTrace = /^\s+at .*[(\s](file:|node:|\/).*:\d+:\d+\)?$|^FATAL ERROR/;

/** Reads a line of `log_format json`. A line that a power cut has torn has no code. */
export function parseLogLine(line: string): { code: string; reason: string; text: string } {
  try {
    const entry = JSON.parse(line) as { code?: string; text?: string; fields?: { reason?: string } };
    return { code: entry.code ?? '', reason: entry.fields?.reason ?? '', text: entry.text ?? '' };
  } catch {
    return { code: '', reason: '', text: line };
  }
}

export class Judge {
  /** The nodes on which each exclusive resource runs. A promoted role is a resource of its own, `NAME#promoted`. */
  readonly #runs = new Map<string, Set<string>>();
  /** Programs that the operator has killed, and whose end has not been seen yet. */
  readonly #killed = new Set<string>();
  readonly #fullDisks = new Set<string>();
  #protection: Protection | undefined;

  readLedger(line: string): Violation[] {
    const [node = '', verb = '', ...words] = line.split(' ');
    const subject = words[0] ?? '';
    switch (verb) {
      case 'start':
        return [...this.#touch(node, verb, subject), ...this.#begin(node, subject)];
      case 'promote':
        return [...this.#touch(node, verb, subject), ...this.#begin(node, `${subject}#promoted`)];
      case 'stop':
      case 'demote':
        return this.#touch(node, verb, subject);
      case 'demoted':
        return this.#end(node, `${subject}#promoted`);
      case 'stopped':
      case 'lost':
        return this.#end(node, subject, `${subject}#promoted`);
      case 'down':
        return this.#end(node, ...this.#runs.keys());
      case 'address-added':
        this.#begin(node, 'vip');
        return this.#touch(node, 'start', 'vip');
      case 'address-removed':
        return [...this.#touch(node, 'stop', 'vip'), ...this.#end(node, 'vip')];
      case 'address-twice':
        return [{ check: 'twice', text: 'The service address is configured on both nodes.' }];
      case 'fence':
        return this.#fence(node, subject);
      case 'exit':
        // A daemon may refuse to start on a full disk.
        if (subject === 'success' || (subject === 'exit-code' && this.#fullDisks.has(node))) return [];
        return this.#ended(node, 'daemon', words.join(' '), words.includes('KILL'));
      default:
        this.#operate(node, verb, subject);
        return [];
    }
  }

  /** Reads a line of a daemon's log. The log can prove a crash, but it never proves that all is well. */
  readLog(node: string, line: string): Violation[] {
    const { code, reason, text } = parseLogLine(line);
    if (crashCodes.includes(code)) return [{ check: 'crash', text: `${node} logged: ${text}` }];
    // With any other reason, the daemon itself has replaced a process that was too slow.
    if (code === 'planner-lost' && /^(SIG|exit code)/.test(reason))
      return this.#ended(node, 'planner', reason, reason === 'SIGKILL');
    if (code === 'host-lost' && reason === 'the agent host ended') return this.#ended(node, 'agent-host', reason, true);
    return [];
  }

  /** Reads new lines from the standard error of the daemon and its children. */
  readErrors(node: string, lines: readonly string[]): Violation[] {
    const index = lines.findIndex((line) => stackTrace.test(line));
    if (index < 0) return [];
    const excerpt = lines.slice(Math.max(0, index - 1), index + 1).map((line) => line.trim().slice(0, 200));
    return [{ check: 'crash', text: `A process on ${node} printed a stack trace: ${excerpt.join(' ')}` }];
  }

  #operate(node: string, verb: string, subject: string): void {
    if (verb === 'killed') this.#killed.add(`${node} ${subject}`);
    if (verb === 'disk-full') this.#fullDisks.add(node);
    if (verb === 'disk-freed') this.#fullDisks.delete(node);
    if (verb === 'release') this.#protection = undefined;
    if (verb === 'event') this.#killed.clear();
    if (verb === 'protect') {
      const held = [...this.#runs].filter(([, nodes]) => nodes.has(node)).map(([name]) => name);
      this.#protection = { scope: subject as Scope, node, held: new Set(held) };
    }
  }

  #begin(node: string, name: string): Violation[] {
    if ((clones as readonly string[]).includes(name)) return [];
    const nodes = this.#runs.get(name) ?? new Set();
    this.#runs.set(name, nodes.add(node));
    return nodes.size > 1 ? [{ check: 'twice', text: `${name} began on ${node} while it ran on the peer.` }] : [];
  }

  #end(node: string, ...names: string[]): Violation[] {
    for (const name of names) {
      this.#runs.get(name)?.delete(node);
      if (this.#protection?.node === node) this.#protection.held.delete(name);
    }
    return [];
  }

  #touch(node: string, action: string, name: string): Violation[] {
    const protection = this.#protection;
    if (protection === undefined) return [];
    const { scope, held } = protection;
    const isHeld = held.has(action === 'promote' ? `${name}#promoted` : name) && action !== 'stop';
    const isProtected =
      scope === 'cluster' || (scope === 'node' ? node === protection.node || isHeld : unmanaged.includes(name));
    return isProtected ? [{ check: 'maintenance', text: `${node} ran ${action} of ${name} (scope: ${scope}).` }] : [];
  }

  #fence(node: string, target: string): Violation[] {
    const protection = this.#protection;
    if (protection === undefined) return [];
    const text = `${node} fenced ${target} (scope: ${protection.scope}).`;
    if (protection.scope === 'cluster') return [{ check: 'maintenance', text }];
    // Outside maintenance mode, a node that is wholly silent is fenced rightly.
    return target === protection.node ? [{ check: 'maintenance', text, needsRepeat: true }] : [];
  }

  #ended(node: string, program: Program, how: string, mayBeKilled: boolean): Violation[] {
    if (mayBeKilled && this.#killed.delete(`${node} ${program}`)) return [];
    return [{ check: 'crash', text: `The ${program} on ${node} ended by itself (${how}).` }];
  }
}
