/** The web page's part of `pairbeat replace`, `pairbeat upgrade` and `pairbeat remove --all`. */
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { type Result, success } from '../../../core/base/result.ts';
import { webFiles } from '../../../protocol/web-setup.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { type Both, onBoth } from '../runner/running-pair.ts';
import type { Notes, TaskContext, TaskStep } from '../runner/task.ts';
import { covers, isSelfMade } from './certificate.ts';
import { isInUse, type WebSurvey, webSteps } from './node-steps.ts';
import { changeToNoPage, type Site } from './plan.ts';
import { planPages, sitesOf, type WebPlan } from './prepare.ts';
import { changeSteps, checkSteps } from './steps.ts';
import { summaryOf } from './tasks.ts';

const parsePlan: JsonParser<WebPlan> = jsonParser({ type: 'object', required: ['changes', 'pages'] });
const nothing: WebPlan = { changes: [], pages: [] };

function planIn(notes: Notes, name: string): WebPlan | undefined {
  const parsed = parsePlan(notes.get(name) ?? '');
  return parsed.ok ? parsed.value : undefined;
}

/** The plan is made when the step begins. It is noted, because a repeated step would find the hosts half changed. */
function plannedStep(
  context: TaskContext,
  title: string,
  makePlan: (surveys: Both<WebSurvey>) => Promise<Result<WebPlan>>,
): Required<Pick<TaskStep, 'title' | 'perform' | 'undo'>> {
  return {
    title,
    async perform(notes) {
      if (planIn(notes, title) === undefined) {
        const surveys = await onBoth(context.pair, webSteps, (steps) => steps.survey({}));
        const made = surveys.ok ? await makePlan(surveys.value) : surveys;
        if (!made.ok) return made;
        notes.set(title, JSON.stringify(made.value));
      }
      const plan = planIn(notes, title) ?? nothing;
      const steps = [...changeSteps(plan, context), ...checkSteps(plan, context)];
      const performed = await inOrder(...steps.map((step) => () => step.perform(notes)));
      // The lines of a step are wrapped, which would break the job's YAML.
      const job = ['"pairbeat add web" prints the job for Prometheus.'];
      if (performed.ok && plan.pages.length > 0)
        for (const line of summaryOf(plan, 'The web page answers on both hosts:', job).lines) context.progress(line);
      return performed;
    },
    undo: (notes) =>
      inOrder(
        ...changeSteps(planIn(notes, title) ?? nothing, context)
          .reverse()
          .map((step) => async () => step.undo?.(notes) ?? success(undefined)),
      ),
  };
}

/** The new host has the survivor's files. A certificate that is only the survivor's is replaced by a self-signed one. */
function asNewHost(site: Site): Site {
  const { certificate: { pem, fault } = {}, ...survey } = site.survey;
  const isUsable =
    pem !== undefined && fault === undefined && (isSelfMade(pem) || site.names.some((name) => covers(pem, name)));
  return isUsable ? site : { ...site, survey };
}

/** The pair works without its page, so a failure here is only a warning. */
export function restoreStep(context: TaskContext, node: string): TaskStep {
  const { pair, warn, interrupted } = context;
  const step = plannedStep(context, `Set up the web page on ${node}, if the pair has one`, async (surveys) => {
    const { files, units } = surveys[surveys[0].node === node ? 1 : 0];
    if (!files[webFiles.environment]) {
      if (isInUse(units.web)) warn({ code: 'web-not-restored', fields: { node } });
      return success(nothing);
    }
    const sites = await sitesOf(pair, surveys, []);
    if (!sites.ok) return sites;
    const prepared = (site: Site): Site => (site.survey.node === node ? asNewHost(site) : site);
    return planPages(pair, [prepared(sites.value[0]), prepared(sites.value[1])], { hosts: [] });
  });
  return {
    ...step,
    async perform(notes) {
      const performed = await step.perform(notes);
      if (performed.ok || interrupted.aborted || performed.problem.code === 'procedure-node-unavailable')
        return performed;
      warn(performed.problem);
      return success(warn({ code: 'web-not-restored', fields: { node } }));
    },
  };
}

/** If a page fails its test afterwards, both get their former settings back. */
export async function makePrivate(context: TaskContext): Promise<Result<unknown>> {
  const notes = new Map<string, string>();
  const step = plannedStep(context, 'Make the web page private', async (surveys) => {
    const sites = await sitesOf(context.pair, surveys, []);
    return sites.ok ? planPages(context.pair, sites.value, { hosts: [], isUpgrade: true }) : sites;
  });
  const performed = await step.perform(notes);
  const undone = performed.ok ? performed : await step.undo(notes);
  if (!undone.ok) context.warn(undone.problem);
  return performed;
}

/** The files stay, because `remove --all` sets the whole configuration directory aside. */
export const dissolveStep = (context: TaskContext): TaskStep =>
  plannedStep(context, 'Stop the web page, if the pair has one', async (surveys) =>
    success({ changes: surveys.map((survey) => changeToNoPage(survey, survey.files)), pages: [] }),
  );
