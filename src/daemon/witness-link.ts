/**
 * The daemon's link to the witness that the configuration names at the moment. It starts the client process, and
 * replaces it when a reload names another witness.
 */
import { isDeepStrictEqual } from 'node:util';
import type { WitnessConfiguration } from '../core/config/runtime/witness.ts';
import type { WitnessAnswer, WitnessRequest } from '../core/lease/witness-request.ts';
import type { Witness } from '../ports/witness.ts';

export class WitnessLink implements Witness {
  /** The last answer has shown that a client without credentials could take the vote. */
  isOpen = false;
  readonly #configured: () => WitnessConfiguration | undefined;
  readonly #connect: (configuration: WitnessConfiguration) => Witness;
  #current: { readonly configuration: WitnessConfiguration; readonly client: Witness } | undefined;

  constructor(
    configured: () => WitnessConfiguration | undefined,
    connect: (configuration: WitnessConfiguration) => Witness,
  ) {
    this.#configured = configured;
    this.#connect = connect;
  }

  /** Follows the configuration. An unchanged witness keeps its client, because qnetd's vote ends with the connection. */
  update(): void {
    const configuration = this.#configured();
    if (isDeepStrictEqual(configuration, this.#current?.configuration)) return;
    this.close();
    if (configuration !== undefined) this.#current = { configuration, client: this.#connect(configuration) };
  }

  async ask(request: WitnessRequest, timeoutMs: number, agreedId?: string): Promise<WitnessAnswer> {
    this.update();
    const answer = await this.#current?.client.ask(request, timeoutMs, agreedId);
    if (answer?.ok) this.isOpen = answer.isOpen === true;
    return answer ?? { ok: false, problem: { code: 'witness-no-answer', fields: {} } };
  }

  close(): void {
    this.#current?.client.close();
    this.#current = undefined;
    this.isOpen = false;
  }
}
