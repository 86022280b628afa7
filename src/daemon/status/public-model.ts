/** Builds the model a second time, from findings without outputs and names of files, for the public status. */
import { type ReadinessFinding, withoutOutput } from '../../protocol/readiness.ts';
import type { StatusReport } from '../../protocol/status.ts';
import { type ModelInputs, modelReport } from './model-report.ts';

const isPrivate = ({ summary, differences }: ReadinessFinding): boolean => (summary ?? differences) !== undefined;

function publicFinding(finding: ReadinessFinding): ReadinessFinding {
  if (!isPrivate(finding)) return finding;
  const { subject: _, ...rest } = finding;
  return rest.differences ? { ...rest, text: 'root can read the details' } : withoutOutput(rest);
}

export function bothModels(inputs: ModelInputs): Pick<StatusReport, 'publicModel'> & ReturnType<typeof modelReport> {
  const complete = modelReport(inputs);
  if (!inputs.readiness?.some(({ findings }) => findings.some(isPrivate))) return complete;
  const readiness = inputs.readiness.map((node) => ({ ...node, findings: node.findings.map(publicFinding) }));
  const { cluster, condition, protection } = modelReport({ ...inputs, readiness });
  const resourceTexts = [...new Map(differingTexts(complete.cluster.resources, cluster.resources))];
  return { ...complete, publicModel: { verdict: cluster.verdict, condition, protection, resourceTexts } };
}

function differingTexts(complete: unknown, open: unknown): [string, string][] {
  if (typeof complete === 'string') return complete === open ? [] : [[complete, String(open ?? '')]];
  const parts = new Map(Object.entries(open ?? {}));
  return Object.entries(complete ?? {}).flatMap(([name, part]) => differingTexts(part, parts.get(name)));
}
