/** Examines both hosts, and makes the plan of `pairbeat add web`. */
import ipaddr from 'ipaddr.js';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { type Account, accountsMax, createAccount, isPasswordOf, type Role } from '../../../protocol/web-accounts.ts';
import type { SignIn } from '../../../protocol/web-api.ts';
import type { Incoming } from '../../firewall-rules.ts';
import { readModel } from '../rolling/ready.ts';
import type { Both, RunningPair } from '../runner/running-pair.ts';
import type { KeyPair } from './certificate.ts';
import { type WebSurvey, webSteps } from './node-steps.ts';
import {
  accountsOf,
  changeToPage,
  chooseCertificates,
  type HostChange,
  isOnNetwork,
  peerAddressOf,
  type Site,
  type SiteChoices,
  siteOf,
  urlsOf,
} from './plan.ts';
import { authorityOf, endpointOf } from './server-options.ts';

export interface AddWebRequest {
  readonly hosts: readonly string[];
  readonly port?: number;
  readonly certificate?: KeyPair | 'self-signed';
  /** In a dry run the password is empty, which stands for the present one. */
  readonly account?: SignIn & { readonly role?: Role };
  readonly replacesHttp?: boolean;
  /** Makes an existing page private, and keeps its certificate, which clients may have pinned. */
  readonly isUpgrade?: boolean;
}

export interface Page {
  readonly node: string;
  /** The address at which the peer opens the page. */
  readonly origin: string;
  readonly urls: readonly string[];
  readonly certificate: string;
  readonly accounts: readonly Pick<Account, 'name' | 'role'>[];
}

export interface WebPlan {
  readonly changes: readonly HostChange[];
  /** The pages that must work afterwards. */
  readonly pages: readonly Page[];
  readonly signIn?: SignIn;
}

/** This address of RFC 5737 is only compared with the firewall's rules. It stands for a client that no rule names. */
const anyClient = '192.0.2.1';

export async function sitesOf(
  pair: RunningPair,
  [here, there]: Both<WebSurvey>,
  asked: readonly string[],
): Promise<Result<Both<Site>>> {
  const cluster = await readModel(pair);
  if (!cluster.ok) return cluster;
  const moving = cluster.value.resources.flatMap(({ address = '' }) =>
    ipaddr.isValid(address) ? [ipaddr.parse(address).toString()] : [],
  );
  const site = (survey: WebSurvey, peer: WebSurvey): Result<Site> =>
    siteOf(survey, peer, moving, [...asked, ...(survey.options.host ?? [])]);
  const [first, second] = [site(here, there), site(there, here)];
  if (!first.ok) return first;
  return second.ok ? success([first.value, second.value]) : second;
}

function findObstacle(survey: WebSurvey, { replacesHttp }: AddWebRequest): Result<void> {
  const { node, obstacle, gid, options } = survey;
  if (obstacle !== undefined) return failure('web-setup-customized', { node, reason: obstacle });
  if (gid === undefined) return failure('web-setup-no-group', { node });
  const hasHttpClients = isOnNetwork(survey) && options['tls-cert'] === undefined && !replacesHttp;
  return hasHttpClients
    ? failure('web-setup-replaces-http', { node, listen: options.listen ?? '' })
    : success(undefined);
}

/** An account that has this password and role already stays as it is, so that its sessions continue. */
async function accountFor(
  request: AddWebRequest,
  lists: readonly (readonly Account[])[],
): Promise<Account | undefined> {
  if (request.account === undefined) return undefined;
  const { user, password } = request.account;
  const former = lists.flat().find(({ name }) => name === user);
  const role = request.account.role ?? former?.role ?? 'operator';
  return former?.role === role && (password === '' || (await isPasswordOf(former, password)))
    ? former
    : createAccount(user, role, password);
}

function withAccount(accounts: readonly Account[], account: Account | undefined): readonly Account[] {
  if (account === undefined) return accounts;
  const isKnown = accounts.some(({ name }) => name === account.name);
  return isKnown ? accounts.map((one) => (one.name === account.name ? account : one)) : [...accounts, account];
}

/** If the page serves the network already, a rule that admits only some clients is the administrator's choice. */
function incomingOf(site: Site, peer: Site, port: number): Incoming[] {
  const { survey, own } = site;
  const isServing = isOnNetwork(survey) && endpointOf(survey.options).port === port;
  const client = { device: own[0].device, port, protocol: 'tcp', ...(!isServing && { from: anyClient }) } as const;
  const reached = own.find(({ ip }) => ip === peerAddressOf(peer, site));
  const isOtherDevice = reached !== undefined && reached.device !== client.device;
  return [client, ...(isOtherDevice ? [{ ...client, device: reached.device }] : [])];
}

export async function planPages(
  pair: RunningPair,
  sites: Both<Site>,
  request: AddWebRequest,
): Promise<Result<WebPlan>> {
  const surveys = sites.map(({ survey }) => survey);
  const lists: (readonly Account[])[] = [];
  for (const survey of surveys) {
    const [obstacle, accounts] = [findObstacle(survey, request), accountsOf(survey)];
    if (!obstacle.ok) return obstacle;
    if (!accounts.ok) return accounts;
    lists.push(accounts.value);
  }
  const port = request.port ?? endpointOf((surveys.find(isOnNetwork) ?? sites[0].survey).options).port;
  const wanted = { ...request, port, account: await accountFor(request, lists) };
  const certificates = chooseCertificates(sites, wanted, Date.now());
  if (!certificates.ok) return certificates;
  const examined = await Promise.all(
    sites.map((site, at) =>
      pair.on(site.survey.node, webSteps).examinePort({ port, incoming: incomingOf(site, sites[1 - at]!, port) }),
    ),
  );
  const choices: SiteChoices[] = [];
  for (const [at, site] of sites.entries()) {
    const { node, units, options } = site.survey;
    const found = examined[at]!;
    if (!found.ok) return found;
    const isOwnPort = (units.web.isActive || units.serve.isActive) && endpointOf(options).port === port;
    if (found.value.isBound && !isOwnPort) return failure('web-port-taken', { node, port });
    // An account that only one host has may have been removed from the peer on purpose, so lists are not merged.
    const accounts = withAccount(lists[at]!.length > 0 ? lists[at]! : lists[1 - at]!, wanted.account);
    if (accounts.length > accountsMax)
      return failure('usage', { reason: `${node} has ${accountsMax} accounts already.` });
    choices.push({ site, certificate: certificates.value[at]!, accounts, blocks: found.value.blocks });
  }
  return success({
    changes: choices.map((choice, at) => changeToPage(choice, choices[1 - at]!, wanted)),
    pages: choices.map(({ site, certificate, accounts }, at) => ({
      node: site.survey.node,
      origin: `https://${authorityOf(peerAddressOf(sites[1 - at]!, site), port)}`,
      urls: urlsOf(site, certificate.pem, port),
      certificate: certificate.pem,
      accounts: accounts.map(({ name, role }) => ({ name, role })),
    })),
    ...(request.account && { signIn: { user: request.account.user, password: request.account.password } }),
  });
}
