/** Derives the verdict's reasons from the findings of the agents and of both nodes' readiness checks. */
import type { Problem } from '../../core/base/result.ts';
import type { VerdictReason } from '../../protocol/cluster-model.ts';
import { findingCodes, lacksRemedy, type NodeReadiness, type ReadinessFinding } from '../../protocol/readiness.ts';
import type { ListedResource } from './model-resources.ts';

export interface VerdictFinding extends ReadinessFinding {
  readonly node: string;
}

const agentCode = 'agent-finding';

/** Returns the problem that shows a finding of these nodes. */
export function problemOf(finding: ReadinessFinding, nodes: readonly string[], pair: readonly string[]): Problem {
  const { code, resource = '', differences, folder, subject = folder ?? resource, text } = finding;
  const kind = differences ? 'difference' : folder ? 'data' : 'finding';
  const named = nodes.join(' and ');
  const namesNode = resource === '' && pair.some((node) => text.startsWith(`${node} `));
  return {
    code: code === agentCode ? code : `readiness-${kind}`,
    fields: { resource, subject, nodes: namesNode ? '' : named, text, toCorrect: lacksRemedy(code) ? named : '' },
  };
}

const isCertain = ({ level }: ReadinessFinding): boolean => level === 'blocker' || level === 'outage';

/** Leaves out the findings that probably follow from another one. `pairbeat readiness` lists those too. */
export function verdictFindings(
  resources: readonly ListedResource[],
  nodes: readonly NodeReadiness[],
): VerdictFinding[] {
  const wanted = new Set(resources.filter(({ shouldRun }) => shouldRun).map(({ id }) => id));
  const ofAgents = resources.flatMap(({ id: resource, findings = [] }) =>
    findings.map((finding): VerdictFinding => ({ ...finding, resource, code: agentCode })),
  );
  const ofChecks = nodes.flatMap(({ node, findings }) =>
    findings
      .filter(({ resource }) => resource === undefined || wanted.has(resource))
      .map((finding): VerdictFinding => ({ ...finding, node })),
  );
  const all = [...ofAgents, ...ofChecks].filter(({ level }) => level !== 'note');
  return all.filter((finding) => {
    if (finding.code === findingCodes.disk && ofAgents.some((other) => isSameDisk(other, finding))) return false;
    const related = all.filter(
      ({ resource, differences }) => resource === finding.resource && differences === undefined,
    );
    if (finding.differences !== undefined) return !related.some((other) => explains(other, finding));
    if (finding.code === agentCode || finding.resource === undefined || finding.level === 'outage') return true;
    return (related.find((other) => other.node === finding.node && hides(other, finding)) ?? finding) === finding;
  });
}

/** An agent reports only a level and a text, so the first path in that text counts as its subject. */
const isSameDisk = (ofAgent: VerdictFinding, { node, subject }: VerdictFinding): boolean =>
  ofAgent.node === node && ofAgent.text.replace(/^[^/]*/, '').startsWith(`${subject} `);

/** A failed rehearsal shows only an effect, whose cause another check may have found. */
const isCauseOf = (cause: ReadinessFinding, code: string | undefined): boolean =>
  isCertain(cause) && (cause.code !== findingCodes.rehearsal || code === cause.code);

/** A blocker also counts beside an outage, because it forbids the restart. */
const hides = (cause: ReadinessFinding, finding: ReadinessFinding): boolean =>
  finding.level === 'blocker' ? cause.level === 'blocker' : isCauseOf(cause, finding.code);

/** The last word of an item's name is its file or setting. */
const explains = (cause: VerdictFinding, { code, differences = [] }: VerdictFinding): boolean =>
  isCauseOf(cause, code) ||
  differences.some((name) => cause.text.includes(name.split(' ').at(-1)!)) ||
  (cause.folder !== undefined && differences.every((name) => name.split(' ').at(-1)!.startsWith(`${cause.folder}/`)));

/** It reads all findings, because the verdict omits a difference that another finding explains. */
export const withUnloggedData = (resource: ListedResource, nodes: readonly NodeReadiness[] = []): ListedResource =>
  nodes.some(({ findings }) =>
    findings.some((one) => one.resource === resource.id && one.code === findingCodes.unlogged),
  )
    ? { ...resource, hasUnloggedData: true }
    : resource;

export function withUnready(
  resources: readonly ListedResource[],
  findings: readonly VerdictFinding[],
): readonly ListedResource[] {
  const blockers = findings.filter(({ level }) => level === 'blocker');
  if (blockers.length === 0) return resources;
  return resources.map((listed) => {
    const on = Object.entries(listed.on).map(([name, there]) => {
      const blocker = blockers.find(({ node, resource = listed.id }) => node === name && resource === listed.id);
      return [
        name,
        blocker === undefined
          ? there
          : { ...there, unready: blocker.text, ...(blocker.code && { unreadyCode: blocker.code }) },
      ];
    });
    return { ...listed, on: Object.fromEntries(on) };
  });
}

/** A finding of both nodes is one reason, and one that an obstacle to a failover quotes is none. */
export function findingReasons(
  findings: readonly VerdictFinding[],
  obstacles: readonly Problem[],
  pair: readonly string[],
): { readonly state: VerdictReason['state']; readonly problem: Problem }[] {
  const quoted = new Set(obstacles.map(({ fields }) => fields['text']));
  return findings.flatMap((finding) => {
    const { text, level } = finding;
    const same = findings.filter((other) => other.resource === finding.resource && other.text === text);
    if (level !== 'outage' && quoted.has(text)) return [];
    const nodes = [...new Set(same.map(({ node }) => node))];
    return [{ state: level === 'outage' ? 'down' : 'degraded', problem: problemOf(finding, nodes, pair) }];
  });
}
