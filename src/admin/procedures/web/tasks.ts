/** The tasks `pairbeat add web` and `pairbeat remove web`. */
import { X509Certificate } from 'node:crypto';
import { type Result, success } from '../../../core/base/result.ts';
import { webFiles } from '../../../protocol/web-setup.ts';
import { onBoth } from '../runner/running-pair.ts';
import type { Summary, Task } from '../runner/task.ts';
import { refuseNamesake } from '../settings/namesake.ts';
import { changedNames, isSameFile } from '../settings/settings-files.ts';
import { expiryOf, isSelfMade } from './certificate.ts';
import { isInUse, type WebSurvey, webPath, webSteps } from './node-steps.ts';
import { accountsFile, accountsOf, changeToNoPage, type HostChange } from './plan.ts';
import { type AddWebRequest, type Page, planPages, sitesOf, type WebPlan } from './prepare.ts';
import { changeSteps, checkSteps, visitFromPeer } from './steps.ts';

export interface RemoveWebRequest {
  /** With a name, only this account is removed. */
  readonly user?: string;
  /** The page is meant, although a resource has the name `web`. */
  readonly isPage?: boolean;
}

const fingerprintOf = (pem: string): string => new X509Certificate(pem).fingerprint256;
const nodesOf = (changes: readonly HostChange[]): string => changes.map(({ node }) => node).join(' and ');

/** A target must not move with the service. If the certificate has no such name, the job names the one that it has. */
function prometheusLines(pages: readonly Page[]): string[] {
  const own = pages.map(({ urls }, at) => urls.findLast((url) => !pages[1 - at]?.urls.includes(url)));
  const viewer = pages[0]?.accounts.findLast(({ role }) => role === 'viewer')?.name;
  const isSelfSigned = pages.some(({ certificate }) => isSelfMade(certificate));
  const name = own.includes(undefined) && new URL(pages[0]!.urls[0]!).hostname;
  const tls = [isSelfSigned && `ca_file: ${webFiles.certificate}`, name && `server_name: '${name}'`].filter(Boolean);
  return [
    `For Prometheus, ${viewer ? '' : 'run "pairbeat add web --user prometheus --role viewer", and '}add this job to scrape_configs. Beside prometheus.yml, put the account's password into the file web-password${isSelfSigned ? `, and a copy of ${webPath('certificate')}` : ''}.`,
    '  - job_name: pairbeat',
    '    scheme: https',
    `    tls_config: {${tls.join(', ')}}`,
    `    basic_auth: {username: '${viewer ?? 'prometheus'}', password_file: web-password}`,
    '    static_configs:',
    ...pages.map(({ origin }, at) => `      - targets: ['${new URL(own[at] ?? origin).host}']`),
  ];
}

export function summaryOf({ pages }: WebPlan, heading: string, job: string[] = prometheusLines(pages)): Summary {
  const certificates = [...new Set(pages.map(({ certificate }) => certificate))].flatMap((pem) => {
    const owners = pages.filter(({ certificate }) => certificate === pem);
    const whose = owners.length === pages.length ? 'The certificate' : `The certificate of ${owners[0]?.node}`;
    const kind = isSelfMade(pem) ? 'is self-signed, so a browser warns of it. It ' : '';
    const date = expiryOf(pem).toISOString().slice(0, 10);
    return [`${whose} ${kind}expires on ${date}, and has this SHA-256 fingerprint:`, `  ${fingerprintOf(pem)}`];
  });
  if (pages.some(({ certificate }) => !isSelfMade(certificate)))
    certificates.push('After each renewal of your certificate, repeat this command, because it copies the files.');
  const lists = pages.map(({ accounts }) =>
    accounts
      .map(({ name, role }) => `${name} (${role})`)
      .sort()
      .join(', '),
  );
  const accounts =
    lists[0] === lists[1]
      ? [`Accounts: ${lists[0]}.`]
      : [
          ...pages.map(({ node }, at) => `Accounts on ${node}: ${lists[at]}.`),
          'To put one on both hosts, run "pairbeat add web --user NAME".',
        ];
  return {
    lines: [
      heading,
      ...new Set(pages.flatMap(({ urls }) => urls.map((url) => `  ${url}`))),
      ...certificates,
      ...accounts,
      ...job,
    ],
    data: {
      pages: pages.map(({ node, urls, certificate, accounts: users }) => ({
        node,
        urls,
        fingerprint: fingerprintOf(certificate),
        expires: expiryOf(certificate).toISOString(),
        users,
      })),
    },
  };
}

export const addWebTask: Task<AddWebRequest, WebPlan> = {
  name: 'add web',
  question: 'Go ahead?',

  async check(request, context) {
    const { pair } = context;
    const surveys = await onBoth(pair, webSteps, (steps) => steps.survey({}));
    const sites = surveys.ok ? await sitesOf(pair, surveys.value, request.hosts) : surveys;
    const planned = sites.ok ? await planPages(pair, sites.value, request) : sites;
    if (!planned.ok) return planned;
    const plan = planned.value;
    if (plan.changes.some(({ restarts }) => restarts)) return success({ plan });
    // A server may still use a certificate or settings that were changed by hand.
    const visits = await Promise.all(plan.pages.map((page) => visitFromPeer(pair, page)));
    const changes = plan.changes.map((change, at) => ({ ...change, restarts: !visits[at]?.ok }));
    if (changeSteps({ ...plan, changes }, context).length > 0) return success({ plan: { ...plan, changes } });
    return success({ unchanged: summaryOf(plan, 'The web page is set up already, and answers on both hosts:') });
  },

  describe({ changes, pages, signIn }) {
    const where = (applies: (change: HostChange) => unknown, text: (nodes: string) => string): string[] =>
      changes.some(applies) ? [text(nodesOf(changes.filter(applies)))] : [];
    const { certificate, environment } = webFiles;
    const urls = [...new Set(pages.flatMap((page) => page.urls))];
    const role = pages[0]?.accounts.find(({ name }) => name === signIn?.user)?.role;
    const lines = [
      `Both hosts will serve the web page with TLS, at ${urls.join(', ')}.`,
      ...(signIn ? [`The ${role} ${signIn.user} will have this password on both hosts.`] : []),
      ...where(
        ({ before, after }) => before[certificate] && !isSameFile(before[certificate], after[certificate]),
        (nodes) =>
          `The certificate and the key in ${webPath('certificate')} and ${webFiles.key} on ${nodes} will be replaced.`,
      ),
      ...where(
        ({ before, units }) => !before[environment] && isInUse(units.before.web),
        (nodes) =>
          `The page on ${nodes} was set up by hand. Its options move to ${webPath('environment')}, it will speak only HTTPS, and its metrics will need an account.`,
      ),
      ...where(
        ({ units }) => isInUse(units.before.serve) && !isInUse(units.after.serve),
        (nodes) =>
          `The page replaces pairbeat-serve on ${nodes}. The metrics and health checks will then need HTTPS, and the metrics an account.`,
      ),
    ];
    return { lines, data: { urls } };
  },

  steps: (plan, context) => [...changeSteps(plan, context), ...checkSteps(plan, context)],
  report: async (plan) => summaryOf(plan, 'The web page answers on both hosts:'),
};

/** The user's own certificate stays, because the host may have the only copy of its key. */
function withoutPage(survey: WebSurvey): Result<HostChange> {
  const pem = survey.certificate?.path === webPath('certificate') ? survey.certificate.pem : undefined;
  const kept: readonly string[] = pem !== undefined && isSelfMade(pem) ? [] : [webFiles.key, webFiles.certificate];
  const after = Object.entries(survey.files).map(([name, file]) => [name, kept.includes(name) ? file : null]);
  return success(changeToNoPage(survey, Object.fromEntries(after)));
}

function withoutAccount(survey: WebSurvey, user: string): Result<HostChange> {
  const { node, files, units } = survey;
  const accounts = accountsOf(survey);
  if (!accounts.ok) return accounts;
  const others = accounts.value.filter(({ name }) => name !== user);
  const after =
    others.length === accounts.value.length ? files : { ...files, [webFiles.accounts]: accountsFile(survey, others) };
  return success({
    node,
    before: files,
    after,
    units: { before: units, after: units },
    restarts: false,
    opened: [],
    closed: [],
  });
}

export const removeWebTask: Task<RemoveWebRequest, WebPlan & RemoveWebRequest> = {
  name: 'remove web',
  question: 'Remove it?',

  async check({ user, isPage }, context) {
    const clear = user === undefined && !isPage ? await refuseNamesake(context.pair, 'web') : undefined;
    if (clear?.ok === false) return clear;
    const changes = await onBoth(context.pair, webSteps, async (steps) => {
      const survey = await steps.survey({});
      if (!survey.ok) return survey;
      return user === undefined ? withoutPage(survey.value) : withoutAccount(survey.value, user);
    });
    if (!changes.ok) return changes;
    const plan = { changes: changes.value, pages: [], ...(user !== undefined && { user }) };
    if (changeSteps(plan, context).length > 0) return success({ plan });
    const line = user === undefined ? 'Neither host serves the web page.' : `Neither host has an account ${user}.`;
    return success({ unchanged: { lines: [line], data: {} } });
  },

  describe({ changes, user }) {
    if (user !== undefined) return { lines: [`The account ${user} will be removed, and its sessions end.`], data: {} };
    const deleted = [...new Set(changes.flatMap(changedNames))];
    const lines = ['The web page will stop on both hosts, with its metrics and health checks.'];
    if (deleted.length > 0) lines.push(`These files in /etc/ha.d will be deleted: ${deleted.join(', ')}.`);
    return { lines, data: { deleted } };
  },

  steps: changeSteps,

  async report({ changes, user }) {
    if (user !== undefined) return { lines: [`Neither host has the account ${user} now.`], data: {} };
    const keeping = changes.filter(({ after }) => after[webFiles.key]);
    const lines = ['The web page is off. For metrics without it, run "systemctl enable --now pairbeat-serve".'];
    if (keeping.length > 0) lines.push(`Your own certificate and key stay in /etc/ha.d on ${nodesOf(keeping)}.`);
    return { lines, data: {} };
  },
};
