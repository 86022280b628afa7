/** Tells `crm --dry-run` what the running cluster would start, stop or move after a change of its configuration. */
import { actionsCausedBy, actionText, previewCluster } from '../../../admin/preview/preview.ts';
import type { Cib } from '../../../core/cib/model.ts';

/** The text holds no durations, so the same state always gives the same text. It is empty if the scheduler cannot say. */
export function consequencesText(before: Cib, after: Cib): string {
  const [now, then] = [previewCluster(before), previewCluster(after)];
  if (!now.ok || !then.ok || now.value.assumesNodesUp) return '';
  const actions = actionsCausedBy(now.value, then.value);
  if (actions.length === 0) return 'Nothing would be started, stopped or moved.\n';
  return `This would follow:\n${actions.map((action) => `  ${actionText(action)}\n`).join('')}`;
}
