/**
 * Knows the secrets of the running daemon, and masks them in what it writes.
 *
 * Most secrets never enter the node machine (the daemon's pure logic), but an agent may print any of them. So the output
 * of programs is masked when it arrives from the agent host. Two kinds do enter it: transient attributes and the
 * arguments in haresources. Those are also masked in the journal, which records the machine's events and state.
 */
import { KnownSecrets } from '../../core/base/known-secrets.ts';
import { maskEmbeddedSecrets, secretsInValue } from '../../core/base/secret.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { attributesInEvent } from '../../core/node/attributes/attributes-in-event.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import { configuredSecrets, secretsInArguments } from './configured-secrets.ts';

export class DaemonSecrets {
  readonly #all = new KnownSecrets();
  /** The secrets that the node machine has seen. */
  readonly inJournal = new KnownSecrets();

  /** Call it before the configuration is put to use, at the start and at each reload. */
  learnConfiguration(configuration: Configuration): void {
    this.#all.addConfigured('files', configuredSecrets(configuration));
    this.inJournal.addConfigured('files', secretsInArguments(configuration));
  }

  /** Adds the secrets of the CIB, which the planner collects. */
  learn(secrets: readonly string[]): void {
    this.#all.addConfigured('cib', secrets);
  }

  /** Call it before the event is recorded or logged. */
  learnEvent(event: NodeEvent): void {
    const secrets = attributesInEvent(event).flatMap(({ name, value }) => secretsInValue(name, value));
    this.#all.add(secrets);
    this.inJournal.add(secrets);
  }

  /** Masks a line of a program's output. */
  readonly maskOutput = (line: string): string => maskEmbeddedSecrets(this.#all.maskCutLine(line));
}
