/**
 * The working copy of `crm configure`: one reading of the CIB, with the session that edits its configuration.
 *
 * It lives from the first `configure` line until `commit` or `refresh`. It validates the draft against the CIB schema
 * and the resource agents, and builds the whole document to commit. It does not notice changes by other users; the
 * commit detects those.
 *
 * The draft is the `<configuration>` element as the session has changed it so far.
 */
import { checkCharacters } from '../../../core/cib/characters.ts';
import { checkLimits, fileLimits } from '../../../core/cib/limits/limits.ts';
import type { Cib, RawElement } from '../../../core/cib/model.ts';
import { type CibFinding, hasCibErrors, validateCib } from '../../../core/cib/validate.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { describe } from '../../../messages/catalogue.ts';
import {
  type AgentCheckResult,
  type AskAgent,
  agentAttributesOf,
  checkAgainstAgents,
  type ListAgents,
  ticketErrors,
  withAdvisedTimeouts,
} from './agents.ts';
import type { Remark } from './cursor.ts';
import { idsInside } from './draft.ts';
import { containsElement, element, idOf } from './elements.ts';
import { ConfigureSession } from './session.ts';

export interface ValidationResult {
  readonly errors: readonly string[];
  readonly remarks: readonly Remark[];
}

interface InstalledAgents {
  readonly askAgent: AskAgent;
  readonly agents: { readonly list: ListAgents };
}

const sections = ['crm_config', 'nodes', 'resources', 'constraints'] as const;

export class WorkingCopy {
  readonly session: ConfigureSession;
  readonly #root: RawElement;

  /** @param root - the `<cib>` element as it was read. */
  constructor(root: RawElement) {
    this.#root = root;
    this.session = new ConfigureSession(configurationIn(root) ?? emptyConfiguration());
  }

  /**
   * Returns the whole document as it would be committed, or undefined if the draft is not a readable CIB. `validate`
   * gives the reason.
   */
  document(): { readonly cib: Cib; readonly root: RawElement } | undefined {
    const others = this.#root.children.filter(({ name }) => name !== 'configuration');
    const root = { ...this.#root, children: [this.session.draft.root, ...others] };
    const parsed = parseCib(writeXml(root));
    return parsed.ok ? { cib: parsed.value.cib, root } : undefined;
  }

  /**
   * Returns the errors and warnings from CIB validation and from the agents' meta-data.
   * @param isWhole - if false, unchanged primitives are not checked against their agents, and existing warnings are not
   * repeated.
   */
  validate({ askAgent, agents }: InstalledAgents, isWhole = false): ValidationResult {
    const { draft, committed } = this.session;
    // `committed` is the configuration without the draft's changes.
    const isChanged = (object?: RawElement): boolean => object !== undefined && !containsElement(committed, object);
    const shouldCheck = (resource: RawElement): boolean => {
      const { template } = resource.attributes;
      return isWhole || isChanged(resource) || (template !== undefined && isChanged(draft.find(template)));
    };
    const parsed = parseCib(writeXml(element('cib', {}, [draft.root])));
    if (!parsed.ok) return { errors: [describe(parsed.problem).what], remarks: [] };
    const characters = checkCharacters(draft.root);
    if (!characters.ok) return { errors: [describe(characters.problem).what], remarks: [] };
    const limited = checkLimits(parsed.value.positions.root, fileLimits, () => element('cib', {}, [committed]));
    if (!limited.ok) return { errors: [describe(limited.problem).what], remarks: [] };
    const findings = validateCib(parsed.value.cib);
    const known = new Set(isWhole ? [] : warningsIn(committed));
    const errors = hasCibErrors(findings)
      ? findings.filter(({ severity }) => severity === 'error').map((finding) => describe(finding).what)
      : [];
    const agentCheck = checkAgainstAgents(draft, askAgent, agents.list, shouldCheck);
    const validationWarnings = warningsOf(findings, new Set(agentCheck.warnings)).filter((text) => !known.has(text));
    return {
      // `failedContainers` reports groups, clones and bundles whose statements failed, since their members would run
      // separately. `ticketErrors` reports ticket constraints that need fencing while it is disabled.
      errors: [...new Set([...this.session.failedContainers, ...errors, ...agentCheck.errors, ...ticketErrors(draft)])],
      remarks: [...new Set([...agentCheck.warnings, ...validationWarnings])].map((text) => ({
        level: 'WARNING',
        text,
      })),
    };
  }

  /** Implements `validate-all`: checks a primitive, or all primitives inside a group or clone, against their agents. */
  checkResource(resource: RawElement, { askAgent, agents }: InstalledAgents): AgentCheckResult {
    const ids = new Set([idOf(resource), ...idsInside(resource)]);
    return checkAgainstAgents(this.session.draft, askAgent, agents.list, (primitive) => ids.has(idOf(primitive)));
  }

  /**
   * Implements `default-timeouts`.
   * @returns an error message, or undefined on success.
   */
  applyAdvisedTimeouts(ids: readonly string[], askAgent: AskAgent): string | undefined {
    const { draft } = this.session;
    const changed: RawElement[] = [];
    for (const id of ids) {
      const resource = draft.find(id);
      if (resource === undefined) return `object ${id} does not exist`;
      if (resource.name !== 'primitive' && resource.name !== 'template') return `${id} is not a primitive`;
      const { class: agentClass = '', provider = '', type = '' } = agentAttributesOf(draft, resource);
      const facts = askAgent(agentClass, provider, type);
      if (facts?.actions === undefined) return `${id}: its agent does not advise any timeouts`;
      changed.push(withAdvisedTimeouts(resource, facts));
    }
    for (const resource of changed) draft.replace(idOf(resource), resource);
    return undefined;
  }
}

const warningsIn = (configuration: RawElement): readonly string[] => {
  const parsed = parseCib(writeXml(element('cib', {}, [configuration])));
  return parsed.ok ? warningsOf(validateCib(parsed.value.cib), new Set()) : [];
};

/**
 * Returns the validation warnings as texts. They concern settings that are accepted but have no effect, such as a
 * misspelt property.
 * @param agentWarnings - the warnings of the agent check. One that is among them is not repeated.
 */
const warningsOf = (findings: readonly CibFinding[], agentWarnings: ReadonlySet<string>): readonly string[] =>
  findings
    .filter(({ severity, fields }) => {
      const same = `${fields['owner']}: unknown attribute '${fields['option']}'`;
      return severity === 'warning' && !agentWarnings.has(same);
    })
    .map((finding) => [describe(finding).what, describe(finding).meaning].filter(Boolean).join(' '));

export const configurationIn = (root: RawElement): RawElement | undefined =>
  root.name === 'configuration' ? root : root.children.find(({ name }) => name === 'configuration');

export const emptyConfiguration = (): RawElement =>
  element(
    'configuration',
    {},
    sections.map((name) => element(name, {})),
  );
