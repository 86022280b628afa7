/**
 * Computes the names of agent calls in the planner, the process that stores the CIB. A call is an agent with its
 * parameters; the daemon knows it only by this name. A name is a digest of an agent and its parameters, so it changes
 * when they do, and is the same on both nodes. Names appear in journals (the daemon's event recordings) and in packets,
 * where an attacker could try to guess a short password from them. So parameters that look like secrets first pass
 * through scrypt, which is slow. `withoutSecrets` does the same for the digest of a whole configuration.
 */

import { createHash, scryptSync } from 'node:crypto';
import { assert } from '../core/base/assert.ts';
import { jsonParser } from '../core/base/json.ts';
import type { RawElement } from '../core/cib/model.ts';

/** The empty schema accepts any JSON. */
const parseDefinition = jsonParser({});

/**
 * The names whose values are hashed. This is part of the protocol, and so cannot follow `core/base/secret.ts`: nodes of
 * different releases must compute the same names and digests.
 */
const isHashedName = (name: string): boolean => /pass|secret|token|cred|key|pin$/i.test(name);

const scryptCost = { N: 4096, r: 8, p: 1 };
const nameDigits = 24;

export class CallNames {
  /** The scrypt results by parameter name and value, so that each secret is hashed only once. */
  readonly #hashes = new Map<string, string>();

  /** @param definition - JSON in which each object with `name` and `value` is a parameter. */
  name(definition: string): string {
    const parsed = parseDefinition(definition);
    assert(parsed.ok, 'the definition of a call must be JSON');
    const text = JSON.stringify(parsed.value, (_, part: unknown) => this.#withoutSecret(part));
    return createHash('sha256').update(text).digest('hex').slice(0, nameDigits);
  }

  /** Returns the element with its secrets replaced by hashes, for the digest of a whole configuration. */
  withoutSecrets(element: RawElement): RawElement {
    const { name, value } = element.attributes;
    const isSecret = element.name === 'nvpair' && name !== undefined && value !== undefined && isHashedName(name);
    const attributes = isSecret ? { ...element.attributes, value: this.#hashSecret(name, value) } : element.attributes;
    return { ...element, attributes, children: element.children.map((child) => this.withoutSecrets(child)) };
  }

  /** Replaces the value of one JSON object by its hash, if the object is a parameter whose name suggests a secret. */
  #withoutSecret(part: unknown): unknown {
    if (typeof part !== 'object' || part === null) return part;
    const { name, value } = part as { readonly name?: unknown; readonly value?: unknown };
    if (typeof name !== 'string' || typeof value !== 'string' || !isHashedName(name)) return part;
    return { ...part, value: this.#hashSecret(name, value) };
  }

  #hashSecret(name: string, value: string): string {
    const key = JSON.stringify([name, value]);
    // The salt cannot be random, because both nodes must compute the same hash.
    const known = this.#hashes.get(key) ?? scryptSync(value, `pairbeat call ${name}`, 16, scryptCost).toString('hex');
    this.#hashes.set(key, known);
    return known;
  }
}
