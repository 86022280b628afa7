/**
 * Assembles the complete output of `crm_simulate` in Pacemaker's text or XML format: the current status, the requested
 * changes, the scores, the planned actions and the resulting status.
 */

import { statusView } from '../../../admin/status-view.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import type { ClusterState } from '../../../core/scheduler/model.ts';
import type { ActionEntry, TransitionEntry } from '../../../core/scheduler/report/report.ts';
import { element } from '../../common/pacemaker/element.ts';
import { failcountsIn } from '../../common/pacemaker/operation-history.ts';
import { Outline } from '../../common/pacemaker/outline.ts';
import { countsText, writeStatus } from '../../common/pacemaker/status-text.ts';
import { statusElement } from '../../common/pacemaker/status-xml.ts';
import { detailElements, type ScoreLine, writeDetails } from './details.ts';
import { hasModifications, modificationsElement, writeModifications } from './modifications.ts';
import type { CrmSimulateOptions } from './options.ts';
import { stepText, writeActions } from './summary-text.ts';
import { actionsElement, stepElement } from './summary-xml.ts';

export interface SimulationResult {
  /** The state that the input CIB describes, before the requested changes. */
  readonly before: ClusterState;
  readonly scores: readonly ScoreLine[];
  /** The summary of the plan, with one entry such as "move" for each affected resource. */
  readonly actions: readonly ActionEntry[];
  /** The single steps that carry out the plan, in their order. */
  readonly transition: readonly TransitionEntry[];
  /** The actions that `--op-fail` made fail, each with its number in the transition and its exit code. */
  readonly failed: readonly { readonly id: number; readonly rc: number }[];
  readonly after: ClusterState;
  /** The error messages that explain a non-zero exit code. */
  readonly errors: readonly string[];
}

export function textOf(options: CrmSimulateOptions, result: SimulationResult): string {
  // With scores or utilization, Pacemaker prints no headings and no bullets.
  const terse = options.show.scores || options.show.utilization;
  // An `Outline` builds the nested `* item` lists of Pacemaker's text output.
  const outline = new Outline(terse);
  const view = statusView(result.before);
  const time = timeText(options, result);
  if (options.quiet) return result.scores.map(({ text }) => `${text}\n`).join('');
  outline.list('Current cluster status', () => {
    writeStatus(outline, view);
    writeDetails(outline, options.show, view, options.show.failcounts ? failcountsIn(result.before) : []);
  });
  if (hasModifications(options)) {
    outline.blank();
    writeModifications(outline, options);
  }
  const status = `${time}${terse ? '' : countsText(view)}${outline.text()}`;
  // The task `show` prints only the status. `run` adds the planned actions, and `simulate` also their steps and result.
  return options.task === 'show' ? status : `${status}${decisionText(options, result, time)}`;
}

/** Returns the line that names the simulated time, or '' if the clock is used. */
function timeText({ now }: CrmSimulateOptions, { before: { cib } }: SimulationResult): string {
  if (now !== undefined) return `Setting effective cluster time: ${now}\n`;
  // A saved scheduler input records its time in `execution-date`, in seconds since 1970. The simulation uses that time.
  const recordedS = Number(cib.attributes['execution-date'] ?? '0');
  if (!(recordedS > 0)) return '';
  const date = new Date(recordedS * 1000).toISOString().slice(0, 19).replace('T', ' ');
  return `Using the original execution date of: ${date}Z\n`;
}

function decisionText(options: CrmSimulateOptions, result: SimulationResult, time: string): string {
  const terse = options.show.scores || options.show.utilization;
  const outline = new Outline(terse);
  outline.blank();
  if (terse) {
    for (const { text } of result.scores) outline.item(text);
    outline.blank();
  }
  outline.list('Transition Summary', () => writeActions(outline, result.actions));
  if (options.task === 'run') return outline.text();
  outline.blank();
  outline.list('Executing Cluster Transition', () => {
    for (const entry of result.transition) outline.item(stepText(entry));
  });
  const failures = result.failed.map(({ id, rc }) => `Pretending action ${id} failed with rc=${rc}\n`);
  const revised = new Outline(terse);
  const view = statusView(result.after);
  revised.blank();
  revised.list('Revised Cluster Status', () => {
    writeStatus(revised, view);
    writeDetails(revised, options.show, view, options.show.failcounts ? failcountsIn(result.after) : []);
  });
  return `${outline.text()}${failures.join('')}${time}${revised.text()}`;
}

export function xmlOf(options: CrmSimulateOptions, result: SimulationResult, request: string, code: number): string {
  const children: RawElement[] = [];
  if (!options.quiet) children.push(statusOf('cluster_status', options, result.before));
  if (!options.quiet && hasModifications(options)) children.push(modificationsElement(options));
  if (options.show.scores || options.show.utilization)
    children.push(
      element(
        'allocations_utilizations',
        {},
        result.scores.map((line) => line.element),
      ),
    );
  if (options.task !== 'show' && !options.quiet) children.push(actionsElement(result.actions));
  if (options.task === 'simulate' && !options.quiet) {
    children.push(element('transition', {}, result.transition.map(stepElement)));
    children.push(statusOf('revised_cluster_status', options, result.after));
  }
  return resultXml(request, children, code, result.errors);
}

function statusOf(name: string, { show }: CrmSimulateOptions, cluster: ClusterState): RawElement {
  const view = statusView(cluster);
  return statusElement(name, view, detailElements(show, view, show.failcounts ? failcountsIn(cluster) : []));
}

/** Wraps the output in Pacemaker's result document. `request` is the command line, and `code` the exit code. */
export function resultXml(
  request: string,
  children: readonly RawElement[],
  code: number,
  errors: readonly string[],
): string {
  const list = errors.map((text) => ({ name: 'error', attributes: {}, children: [], text }));
  const message = code === 0 ? 'OK' : 'Error occurred';
  const status = element('status', { code, message }, list.length === 0 ? [] : [element('errors', {}, list)]);
  return writeXml(element('pacemaker-result', { 'api-version': '2.25', request }, [...children, status]));
}
