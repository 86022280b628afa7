/**
 * What `crm_simulate` 2.1 lists after its transition, where that is not what will be. Only the tool of that name shows it:
 * decisions, the CIB that it saves and `pairbeat simulate` go by the simulation itself.
 */
import { readFacts } from '../../core/policy/facts/facts.ts';
import { StatusDraft } from '../../core/policy/inject/status-draft.ts';
import type { Decision, Facts, Step } from '../../core/policy/model.ts';
import type { Simulation } from '../../core/policy/simulate.ts';
import { knownName } from '../../core/policy/tables.ts';

/** A monitor that is no longer configured is cancelled after the stop, and its end is recorded like a success of it. */
export function listedAfterwards({ decision, played, after }: Simulation): Facts {
  const cancelled = played.failed.length === 0 ? lateCancellations(decision) : [];
  if (cancelled.length === 0) return after;
  const status = new StatusDraft(played.cib, after.environment.nowS);
  for (const { resource, node, intervalMs } of cancelled)
    if (resource?.kind === 'primitive' && node !== undefined)
      status.record({
        node: node.name,
        resource: knownName(resource),
        agent: resource,
        task: 'monitor',
        intervalMs,
        rc: 0,
      });
  return readFacts(status.finish(), after.environment);
}

/** Only of what is still to run somewhere, on a node that is open; a migration, or a new monitor there, has the last word. */
function lateCancellations({ steps, transition, placement }: Decision): Step[] {
  const migrated = new Set(transition.filter(({ task }) => task === 'migrate_to').map(({ resource }) => resource));
  const watched = new Set(
    transition.filter(({ task, intervalMs }) => task === 'monitor' && intervalMs > 0).map(placeOf),
  );
  return steps.filter((step) => {
    const { task, resource, node, intervalMs } = step;
    if (task !== 'cancel' || resource?.kind !== 'primitive' || migrated.has(resource) || watched.has(placeOf(step)))
      return false;
    if (node?.closed !== undefined || placement.seats.get(resource)?.node === undefined) return false;
    return resource.operations.every((configured) => configured.intervalMs !== intervalMs);
  });
}

const placeOf = ({ resource, node }: Step): string => `${resource?.id} ${node?.name}`;
