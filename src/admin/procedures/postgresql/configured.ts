/** Finds the PostgreSQL resources of a CIB: those of Pairbeat's agent, of the stock agent or a wrapper of it, and of PAF. */
import type { Cib, Clone, NvSet, Primitive, RuleExpression } from '../../../core/cib/model.ts';
import { parseBoolean, parseRole, parseScore } from '../../../core/cib/values.ts';
import type { InstallationHints } from '../../../postgresql/server/types.ts';
import { parentsOf } from '../../resources.ts';

export interface Database {
  readonly agent: 'PostgreSQL' | 'pgsql' | 'pgsqlms';
  readonly clone: Clone;
  readonly primitive: Primitive;
}

export const valueIn = (sets: readonly NvSet[], name: string): string | undefined =>
  sets.flatMap(({ pairs }) => pairs).find((pair) => pair.name === name)?.value;

export function databasesIn({ configuration }: Cib): Database[] {
  return configuration.resources.flatMap((clone): Database[] => {
    if (clone.kind !== 'clone' || clone.child.kind !== 'primitive') return [];
    const primitive = clone.child;
    const agent = (['PostgreSQL', 'pgsql', 'pgsqlms'] as const).find((type) => type === primitive.type);
    const isPromotable = clone.legacyMaster || parseBoolean(valueIn(clone.meta, 'promotable')) === true;
    return agent !== undefined && isPromotable ? [{ agent, clone, primitive }] : [];
  });
}

export const ownDatabasesIn = (cib: Cib): Database[] => databasesIn(cib).filter(({ agent }) => agent === 'PostgreSQL');

const configOption = /(?:-c\s*|--)config[_-]file=(\S+)/;
const startOptionsOf = ({ params }: Primitive): string =>
  valueIn(params, 'start_opts') ?? valueIn(params, 'start_opt') ?? '';

export function hintsOf({ agent, primitive }: Database): InstallationHints {
  const value = (name: string): string | undefined => valueIn(primitive.params, name);
  const pgdata = value('pgdata') ?? (agent === 'PostgreSQL' ? undefined : '/var/lib/pgsql/data');
  // With PAF's `datadir`, its `pgdata` is the folder of the settings.
  const besideData = value('datadir') === undefined ? undefined : `${pgdata}/postgresql.conf`;
  return {
    pgdata: (value('datadir') ?? pgdata)?.replace(/\/+$/, ''),
    config: value('config') ?? configOption.exec(startOptionsOf(primitive))?.[1] ?? besideData,
    bindir: value('bindir') ?? value('pgctl')?.replace(/\/[^/]*$/, ''),
    systemUser: value('system_user') ?? value('pgdba'),
  };
}

/** Returns the server's command-line options that the settings do not repeat, and that a conversion would lose. */
export const lostOptions = ({ primitive }: Database, port: number): string =>
  startOptionsOf(primitive)
    .replace(configOption, '')
    .replace(new RegExp(`-p\\s*${port}\\b`), '')
    .trim();

/** The file with which the stock agent keeps a former primary from starting. */
export const lockFileOf = ({ agent, primitive }: Database): string | undefined =>
  agent === 'pgsql' ? `${valueIn(primitive.params, 'tmpdir') ?? '/var/lib/pgsql/tmp'}/PGSQL.lock` : undefined;

/** Returns whether a colocation keeps the resource, or its group, with the primary. */
export function followsPrimary(cib: Cib, resource: string, { clone }: { readonly clone: Pick<Clone, 'id'> }): boolean {
  const ids = [resource, ...parentsOf(cib, resource).map(({ id }) => id)];
  return cib.configuration.constraints.some((constraint) => {
    if (constraint.kind !== 'colocation' || (parseScore(constraint.score) ?? 0) <= 0) return false;
    const sets = [
      ...constraint.sets,
      { members: [constraint.primary ?? ''], role: constraint.primaryRole },
      { members: [constraint.dependent ?? ''], role: constraint.dependentRole },
    ];
    return (
      sets.some(({ members, role }) => members.includes(clone.id) && parseRole(role) === 'Promoted') &&
      sets.some(({ members }) => members.some((id) => ids.includes(id)))
    );
  });
}

/** Returns the IDs of the constraints that read an attribute which only the stock agent sets. */
export function rulesOnFormerAttributes({ configuration }: Cib, { primitive: { id } }: Database): string[] {
  const names = [`${id}-status`, `${id}-data-status`, `${id}-receiver-status`];
  const reads = (part: RuleExpression): boolean =>
    part.kind === 'rule' ? part.expressions.some(reads) : part.kind === 'attribute' && names.includes(part.attribute);
  return configuration.constraints.flatMap((constraint) =>
    constraint.kind === 'location' && constraint.rules.some(reads) ? constraint.id : [],
  );
}
