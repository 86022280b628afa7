/** Derives the verdict's reasons from the findings of the agents and of both nodes' readiness checks. */
import type { Problem } from '../../core/base/result.ts';
import type { VerdictReason } from '../../protocol/cluster-model.ts';
import type { NodeReadiness, ReadinessFinding } from '../../protocol/readiness.ts';
import type { ListedResource } from './model-resources.ts';

export interface VerdictFinding extends ReadinessFinding {
  readonly node: string;
  readonly code: 'agent-finding' | ReturnType<typeof codeOf>;
}

/** A finding about data names its own remedies. */
export const codeOf = ({ differences, folder }: ReadinessFinding): `readiness-${'difference' | 'data' | 'finding'}` =>
  differences ? 'readiness-difference' : folder ? 'readiness-data' : 'readiness-finding';

const isCertain = ({ level }: ReadinessFinding): boolean => level === 'blocker' || level === 'outage';

/** Leaves out the findings that probably follow from another one. `pairbeat readiness` lists those too. */
export function verdictFindings(
  resources: readonly ListedResource[],
  nodes: readonly NodeReadiness[],
): VerdictFinding[] {
  const wanted = new Set(resources.filter(({ shouldRun }) => shouldRun).map(({ id }) => id));
  const ofAgents = resources.flatMap(({ id: resource, findings = [] }) =>
    findings.map((finding): VerdictFinding => ({ ...finding, resource, code: 'agent-finding' })),
  );
  const ofChecks = nodes.flatMap(({ node, findings }) =>
    findings
      .filter(({ resource }) => resource === undefined || wanted.has(resource))
      .map(
        (finding): VerdictFinding => ({
          ...finding,
          node,
          code: codeOf(finding),
        }),
      ),
  );
  const all = [...ofAgents, ...ofChecks].filter(({ level }) => level !== 'note');
  return all.filter((finding) => {
    if (
      finding.code === 'readiness-finding' &&
      !isCertain(finding) &&
      ofAgents.some((other) => isSameDisk(other, finding))
    )
      return false;
    const related = all.filter(
      ({ resource, differences }) => resource === finding.resource && differences === undefined,
    );
    if (finding.differences !== undefined) return !related.some((other) => explains(other, finding));
    if (finding.code === 'agent-finding' || finding.resource === undefined || finding.level === 'outage') return true;
    return (related.find((other) => other.node === finding.node && hides(other, finding)) ?? finding) === finding;
  });
}

function isSameDisk(ofAgent: VerdictFinding, { node, text }: VerdictFinding): boolean {
  const subject = /^(The file system \/.*?) (is|has) /.exec(text)?.[1];
  return subject !== undefined && ofAgent.node === node && ofAgent.text.startsWith(`${subject} with `);
}

/** A blocker also counts beside an outage, because it forbids the restart. */
const hides = (cause: ReadinessFinding, { level }: ReadinessFinding): boolean =>
  level === 'blocker' ? cause.level === 'blocker' : isCertain(cause);

/** The last word of an item's name is its file or setting. */
const explains = (cause: VerdictFinding, { differences = [] }: VerdictFinding): boolean =>
  isCertain(cause) ||
  differences.some((name) => cause.text.includes(name.split(' ').at(-1)!)) ||
  (cause.folder !== undefined && differences.every((name) => name.split(' ').at(-1)!.startsWith(`${cause.folder}/`)));

export function withUnready(
  resources: readonly ListedResource[],
  findings: readonly VerdictFinding[],
): readonly ListedResource[] {
  const blockers = findings.filter(({ level }) => level === 'blocker');
  if (blockers.length === 0) return resources;
  return resources.map((listed) => {
    const on = Object.entries(listed.on).map(([name, there]) => {
      const blocker = blockers.find(({ node, resource = listed.id }) => node === name && resource === listed.id);
      return [name, blocker === undefined ? there : { ...there, unready: blocker.text }];
    });
    return { ...listed, on: Object.fromEntries(on) };
  });
}

/** A finding of both nodes is one reason, and one that an obstacle to a failover quotes is none. */
export function findingReasons(
  findings: readonly VerdictFinding[],
  obstacles: readonly Problem[],
): { readonly state: VerdictReason['state']; readonly problem: Problem }[] {
  const quoted = new Set(obstacles.map(({ fields }) => fields['text']));
  return findings.flatMap((finding) => {
    const { code, resource = '', text, level } = finding;
    const same = findings.filter((other) => other.resource === finding.resource && other.text === text);
    if (level !== 'outage' && quoted.has(text)) return [];
    const nodes = [...new Set(same.map(({ node }) => node))].join(' and ');
    return [{ state: level === 'outage' ? 'down' : 'degraded', problem: { code, fields: { resource, nodes, text } } }];
  });
}
