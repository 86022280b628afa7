/** The tasks `pairbeat add alert` and `pairbeat remove alert`. */
import { failure, success } from '../../../core/base/result.ts';
import { isLocalServer } from '../../../core/config/check/alert-login.ts';
import type { MessageTarget } from '../../../daemon/alerts/delivery.ts';
import { onBoth } from '../runner/running-pair.ts';
import type { Task, TaskContext, TaskStep } from '../runner/task.ts';
import { refuseNamesake } from '../settings/namesake.ts';
import { changedNames, changeFiles, type FileChange, type SettingsFiles } from '../settings/settings-files.ts';
import { type AlertSurvey, alertSteps } from './node-steps.ts';
import {
  isSameTarget,
  nameOf,
  type Relay,
  serverOf,
  settingOf,
  targetsOf,
  withAuthorities,
  withoutTargets,
  withRelay,
  withSetting,
  withTarget,
} from './settings.ts';

export interface AddAlertRequest {
  readonly targets: readonly MessageTarget[];
  readonly relay?: Relay;
  readonly sender?: string;
  /** Certificates in PEM form. */
  readonly authorities?: readonly string[];
  /** Sends the test even if nothing changes. */
  readonly tests: boolean;
}

/** Without targets and hosts, every mail address and webhook is removed. */
export interface RemoveAlertRequest {
  readonly targets: readonly MessageTarget[];
  /** The hosts of webhooks, as the log shows them. */
  readonly hosts: readonly string[];
}

export interface AlertPlan {
  readonly targets: readonly MessageTarget[];
  /** `needsReload` is also true if the lines are right, but the daemon has not loaded them. */
  readonly changes: readonly (FileChange & { readonly needsReload: boolean })[];
}

const unique = (targets: readonly MessageTarget[]): MessageTarget[] =>
  targets.filter((target, at) => targets.findIndex((other) => isSameTarget(target, other)) === at);
const listOf = (targets: readonly MessageTarget[]): string => targets.map(nameOf).join(', ');
const dataOf = (targets: readonly MessageTarget[]): object => ({
  recipients: targets.map((one) => (one.kind === 'mail' ? one : { kind: one.kind, host: new URL(one.url).host })),
});

function changeOf(node: string, survey: AlertSurvey, after: SettingsFiles): AlertPlan['changes'][number] {
  const change = { node, before: survey.files, after };
  return { ...change, needsReload: !survey.isApplied || changedNames(change).length > 0 };
}

const configure = ({ changes }: AlertPlan, { pair }: TaskContext): TaskStep[] =>
  changes
    .filter(({ needsReload }) => needsReload)
    .map((change) => {
      const steps = pair.on(change.node, alertSteps);
      return {
        title: `Write and reload the alert settings on ${change.node}`,
        ...changeFiles(change, steps, () => steps.reload({})),
      };
    });

const isLocal = (files: SettingsFiles): boolean => isLocalServer(serverOf(files));

function withRequest({ files, haDir, authorities }: AlertSurvey, request: AddAlertRequest): SettingsFiles {
  const { relay, sender } = request;
  let edited = request.targets.reduce(withTarget, files);
  // The authority of a mail server is given so that its certificate is verified.
  const isVerified = request.authorities !== undefined && relay?.tls === undefined;
  if (relay !== undefined) edited = withRelay(edited, relay);
  if (
    isVerified &&
    (relay !== undefined || !isLocal(edited)) &&
    request.targets.some(({ kind }) => kind === 'mail') &&
    settingOf(edited, 'alert_smtp_tls') !== 'implicit'
  )
    edited = withSetting(edited, 'alert_smtp_tls', 'verify');
  // A request without recipients comes from `pairbeat upgrade`.
  const mails = (request.targets.length > 0 ? request.targets : targetsOf(files)).some(({ kind }) => kind === 'mail');
  if (mails && !isLocal(edited) && !settingOf(edited, 'alert_smtp_tls') && !settingOf(edited, 'alert_smtp_user'))
    edited = withSetting(edited, 'alert_smtp_tls', 'verify');
  if (sender !== undefined) edited = withSetting(edited, 'alert_sender', sender);
  return request.authorities ? withAuthorities(edited, haDir, [...authorities, ...request.authorities]) : edited;
}

function relayText(files: SettingsFiles): string {
  const [server, user] = [serverOf(files), settingOf(files, 'alert_smtp_user')];
  if (user !== undefined) return `${server}, as ${user}, over verified TLS`;
  if (/^(verify|implicit)$/i.test(settingOf(files, 'alert_smtp_tls') ?? '')) return `${server}, over verified TLS`;
  return isLocal(files) ? server : `${server}, which is not verified (see --smtp-tls)`;
}

export const addAlertTask: Task<AddAlertRequest, AlertPlan> = {
  name: 'add alert',
  question: 'Go ahead?',

  async check(request, { pair }) {
    const readsAuthorities = request.authorities !== undefined;
    const surveys = await onBoth(pair, alertSteps, (steps) => steps.survey({ readsAuthorities }));
    if (!surveys.ok) return surveys;
    // Another server, login or sender may refuse the addresses that got mail before.
    const wayOf = (files: SettingsFiles): string => `${relayText(files)} ${settingOf(files, 'alert_sender')}`;
    const rerouted = surveys.value.filter((survey) => wayOf(survey.files) !== wayOf(withRequest(survey, request)));
    const affected = rerouted.flatMap(({ files }) => targetsOf(files).filter(({ kind }) => kind === 'mail'));
    const targets = unique([...request.targets, ...affected]);
    const changes = surveys.value.map((survey, at) =>
      changeOf(pair.nodes[at]!, survey, withRequest(survey, { ...request, targets })),
    );
    if (request.tests || changes.some(({ needsReload }) => needsReload)) return success({ plan: { targets, changes } });
    const line = `Both nodes already send alerts to ${listOf(targets)}. To send another test, add --test.`;
    return success({ unchanged: { lines: [line], data: dataOf(targets) } });
  },

  describe({ targets, changes }) {
    const lines = [`Both nodes will send alerts to ${listOf(targets)}.`];
    const relays = changes.map(({ after }) => relayText(after));
    if (targets.some(({ kind }) => kind === 'mail'))
      lines.push(
        ...(relays[0] === relays[1]
          ? [`All alert mails go through ${relays[0]}.`]
          : changes.map(({ node }, at) => `The alert mails of ${node} go through ${relays[at]}.`)),
      );
    if (
      changes.some(({ before, after }) => settingOf(before, 'alert_smtp_user') && !settingOf(after, 'alert_smtp_user'))
    )
      lines.push('The login at the former mail server is removed, with its password.');
    if (targets.some(({ kind }) => kind === 'webhook'))
      lines.push('The URL of a webhook is a secret, so only root will be able to read pairbeat.conf.');
    return { lines, data: dataOf(targets) };
  },

  steps: (plan, context) => [
    ...configure(plan, context),
    ...plan.changes.flatMap(({ node }) =>
      plan.targets.map((target) => ({
        title: `Send a test from ${node} to ${nameOf(target)}`,
        perform: () => context.pair.on(node, alertSteps).sendTest({ target }),
      })),
    ),
  ],

  report: async ({ targets }) => ({
    lines: [
      `Both nodes send alerts to ${listOf(targets)}. The server accepted a test from each node. Check that both arrive.`,
    ],
    data: {},
  }),
};

export const removeAlertTask: Task<RemoveAlertRequest, AlertPlan> = {
  name: 'remove alert',
  question: 'Remove them?',

  async check({ targets: named, hosts }, { pair }) {
    const clear = named.length + hosts.length === 0 ? await refuseNamesake(pair, 'alert') : undefined;
    if (clear?.ok === false) return clear;
    const surveys = await onBoth(pair, alertSteps, (steps) => steps.survey({ readsAuthorities: false }));
    if (!surveys.ok) return surveys;
    const all = unique(surveys.value.flatMap(({ files }) => targetsOf(files)));
    const onHost = (host: string): MessageTarget[] =>
      all.filter((one) => one.kind === 'webhook' && [new URL(one.url).host, new URL(one.url).hostname].includes(host));
    const shared = hosts.find((host) => onHost(host).length > 1);
    if (shared !== undefined)
      return failure('usage', { reason: `Several webhooks are on ${shared}. Give the URL of one.` });
    const wanted = named.length + hosts.length === 0 ? all : [...named, ...hosts.flatMap(onHost)];
    const isRemoved = (target: MessageTarget): boolean => wanted.some((one) => isSameTarget(one, target));
    const targets = all.filter(isRemoved);
    const changes = surveys.value.map((one, at) =>
      changeOf(pair.nodes[at]!, one, withoutTargets(one.files, isRemoved)),
    );
    if (targets.length > 0) return success({ plan: { targets, changes } });
    const line =
      all.length === 0
        ? 'No mail address or webhook gets alerts.'
        : `No such recipient gets alerts. They go to ${listOf(all)}.`;
    return success({ unchanged: { lines: [line], data: dataOf([]) } });
  },

  describe({ targets, changes }) {
    const lines = [`Alerts will no longer go to ${listOf(targets)}.`];
    if (changes.some(({ before, after }) => settingOf(before, 'alert_smtp') !== settingOf(after, 'alert_smtp')))
      lines.push('No mail address remains, so the settings of the mail server and its password are removed too.');
    return { lines, data: dataOf(targets) };
  },

  steps: configure,

  async report({ changes }) {
    const left = unique(changes.flatMap(({ after }) => targetsOf(after)));
    const line =
      left.length === 0 ? 'No mail address or webhook gets alerts now.' : `Alerts still go to ${listOf(left)}.`;
    return { lines: [line], data: {} };
  },
};
