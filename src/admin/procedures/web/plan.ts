/** Decides what the web page of each host should be, and keeps what was set up before. It reads and changes nothing. */
import { X509Certificate } from 'node:crypto';
import { isIP, isIPv6 } from 'node:net';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { type Account, accountsText, parseAccounts } from '../../../protocol/web-accounts.ts';
import { renewalMs, webFiles } from '../../../protocol/web-setup.ts';
import type { FirewallBlock } from '../../firewall.ts';
import { contains } from '../../firewall-rules.ts';
import type { DeviceAddress } from '../init/host.ts';
import {
  changedNames,
  type FileChange,
  fileOf,
  type SettingsFile,
  type SettingsFiles,
  textOf,
} from '../settings/settings-files.ts';
import { covers, expiryOf, isSelfMade, type KeyPair, makeKeyPair } from './certificate.ts';
import { isInUse, type Units, type WebSurvey, webPath } from './node-steps.ts';
import { authorityOf, endpointOf, environmentText } from './server-options.ts';

export type Rule = Pick<FirewallBlock, 'port' | 'open' | 'undo'>;

export interface HostChange extends FileChange {
  readonly units: { readonly before: Units; readonly after: Units };
  readonly restarts: boolean;
  readonly opened: readonly Rule[];
  readonly closed: readonly Rule[];
}

/** A host, and where its page answers. */
export interface Site {
  readonly survey: WebSurvey;
  /** Its addresses that do not move. The first is the one for clients. */
  readonly own: readonly [DeviceAddress, ...DeviceAddress[]];
  /** False if the administrator has limited the page to one address. */
  readonly listensOnAll: boolean;
  /** The names and addresses under which users open the page, those of the pair first. */
  readonly names: readonly string[];
}

export interface Wanted {
  readonly port: number;
  readonly hosts: readonly string[];
  readonly certificate?: KeyPair | 'self-signed' | undefined;
  readonly account?: Account | undefined;
  readonly replacesHttp?: boolean;
  readonly isUpgrade?: boolean;
}

/** `pair` is absent if the host keeps its files. */
export interface Chosen {
  readonly pem: string;
  readonly pair?: KeyPair;
}

const off = { isEnabled: false, isActive: false } as const;
const on = { isEnabled: true, isActive: true } as const;
const leafOf = (chain: string): string => new X509Certificate(chain).toString();
const inNetworkOf = (own: readonly DeviceAddress[], hint = ''): DeviceAddress | undefined =>
  own.find(({ ip }) => ip === hint) ?? own.find(({ ip, prefix }) => contains(`${ip}/${prefix}`, hint));

/** With the page's own settings, `options` say nothing about pairbeat-serve. */
export const isOnNetwork = ({ units, options, files }: WebSurvey): boolean =>
  (isInUse(units.web) || (isInUse(units.serve) && !files[webFiles.environment])) &&
  !/^(localhost$|127\.|::1$)/.test(endpointOf(options).address);

const isOpenPage = ({ files, options }: WebSurvey): boolean => Boolean(files[webFiles.environment]) && !options.private;

export function siteOf(
  survey: WebSurvey,
  peer: WebSurvey,
  moving: readonly string[],
  hosts: readonly string[],
): Result<Site> {
  // An address that both hosts have, as on docker0, belongs to two separate networks.
  const foreign = [...moving, ...peer.addresses.map(({ ip }) => ip)];
  const own = survey.addresses.filter(({ ip }) => !foreign.includes(ip));
  const bound = inNetworkOf(own, endpointOf(survey.options).address);
  const main = bound ?? moving.map((ip) => inNetworkOf(own, ip)).find((one) => one !== undefined) ?? own[0];
  if (main === undefined)
    return failure('web-setup-customized', { node: survey.node, reason: 'the host has no address of its own' });
  const names = [...hosts, ...(bound ? [] : moving), ...survey.names, main.ip];
  const others = bound ? [] : own.filter((one) => one !== main);
  return success({ survey, own: [main, ...others], listensOnAll: bound === undefined, names: [...new Set(names)] });
}

/** A host keeps a certificate that the user has installed. The other hosts share a self-signed one. */
export function chooseCertificates(sites: readonly Site[], wanted: Wanted, nowMs: number): Result<Chosen[]> {
  const given = wanted.certificate;
  const installed = ({ survey: { certificate } }: Site): WebSurvey['certificate'] =>
    wanted.isUpgrade || (given === undefined && !(certificate?.pem && isSelfMade(certificate.pem)))
      ? certificate
      : undefined;
  const names = [...new Set(sites.filter((site) => installed(site) === undefined).flatMap((site) => site.names))];
  const reusable = sites.find(({ survey: { certificate: { pem, path, fault } = {} } }) => {
    if (pem === undefined || fault !== undefined || path !== webPath('certificate') || !isSelfMade(pem)) return false;
    return expiryOf(pem).getTime() - nowMs > renewalMs && names.every((name) => covers(pem, name));
  })?.survey.files;
  const reused = reusable && { chain: textOf(reusable[webFiles.certificate]), key: textOf(reusable[webFiles.key]) };
  // Every visitor reads the certificate, so it has an address of another network only if clients may rely on that.
  const isCovered = (ip: string): boolean =>
    sites.some(({ survey: { certificate: { pem } = {} } }) => pem && isSelfMade(pem) && covers(pem, ip));
  const others = sites.flatMap(({ own }) => own.map(({ ip }) => ip)).filter(isCovered);
  const pair = typeof given === 'object' ? given : (reused ?? makeKeyPair([...new Set([...names, ...others])], nowMs));
  const chosen: Chosen[] = [];
  for (const site of sites) {
    const { node } = site.survey;
    const kept = installed(site);
    if (kept?.fault !== undefined)
      return failure('web-certificate-unusable', { node, path: kept.path, reason: kept.fault });
    const pem = kept?.pem ?? leafOf(pair.chain);
    const isNameless = kept === undefined && !site.names.some((name) => covers(pem, name));
    const missing = isNameless ? site.names.join(' or ') : wanted.hosts.find((name) => !covers(pem, name));
    if (missing !== undefined)
      return failure('web-certificate-names', {
        node,
        missing,
        names: new X509Certificate(pem).subjectAltName ?? 'no name',
      });
    chosen.push(kept === undefined ? { pem, pair } : { pem });
  }
  return success(chosen);
}

export function accountsOf({ node, files }: WebSurvey): Result<readonly Account[]> {
  return parseAccounts(textOf(files[webFiles.accounts]), `${webPath('accounts')} on ${node}`);
}

export function accountsFile({ files, gid }: WebSurvey, accounts: readonly Account[]): SettingsFile {
  const former = files[webFiles.accounts];
  return { ...former, ...fileOf(accountsText(accounts), 0o640), ...(gid !== undefined && { gid }) };
}

/** The peer keeps the name or the network by which this host has reached it so far. */
export function peerAddressOf({ survey }: Site, peer: Site): string {
  const { peer: url = '' } = survey.options;
  const former = URL.canParse(url) ? new URL(url).hostname.replace(/[[\]]/g, '') : '';
  if (peer.listensOnAll && peer.survey.names.includes(former)) return former;
  return (inNetworkOf(peer.own, former) ?? peer.own[0]).ip;
}

export interface SiteChoices {
  readonly site: Site;
  readonly certificate: Chosen;
  readonly accounts: readonly Account[];
  readonly blocks: readonly Rule[];
}

export function changeToPage(
  { site, certificate, accounts, blocks }: SiteChoices,
  peer: SiteChoices,
  wanted: Wanted,
): HostChange {
  const { node, files, options, units } = site.survey;
  const { pair } = certificate;
  const { port } = wanted;
  const everywhere = [...site.names, ...site.own.map(({ ip }) => ip)].some((name) => isIPv6(name)) ? '::' : '0.0.0.0';
  const hosts = [...new Set([...(options.host ?? []), ...wanted.hosts])].filter((name) => !isIPv6(name));
  // A page that is in use without actions gets them only with an operator whom this command names.
  const newAccounts = isInUse(units.web) || files[webFiles.environment] ? [wanted.account] : accounts;
  // The metrics of an existing page stay open until "pairbeat upgrade", because Prometheus has no password yet.
  const staysOpen = !wanted.isUpgrade && [site, peer.site].some(({ survey }) => isOpenPage(survey));
  const environment = environmentText({
    listen: authorityOf(site.listensOnAll ? everywhere : site.own[0].ip, port),
    actions: options.actions === true || newAccounts.some((account) => account?.role === 'operator') || undefined,
    private: options.private || !staysOpen || undefined,
    'tls-cert': (pair ? undefined : options['tls-cert']) ?? webPath('certificate'),
    'tls-key': (pair ? undefined : options['tls-key']) ?? webPath('key'),
    peer: `https://${authorityOf(peerAddressOf(site, peer.site), port)}`,
    'peer-cert': webPath('peerCertificate'),
    host: hosts,
    'metric-labels': options['metric-labels'],
  });
  const known = rulesOf(files);
  const rules = [...known.filter((rule) => rule.port === port), ...blocks];
  const distinct = [...new Map(rules.map(({ open, undo }) => [open.join(), { port, open, undo }])).values()];
  const after = {
    ...files,
    [webFiles.accounts]: accountsFile(site.survey, accounts),
    ...(pair && {
      [webFiles.key]: fileOf(pair.key, 0o600),
      [webFiles.certificate]: fileOf(pair.chain, 0o644),
    }),
    [webFiles.peerCertificate]: fileOf(peer.certificate.pem, 0o644),
    [webFiles.firewall]: distinct.length === 0 ? null : fileOf(`${JSON.stringify(distinct)}\n`, 0o644),
    [webFiles.environment]: fileOf(environment, 0o644),
  };
  const change = { node, before: files, after };
  const readAtStart: readonly string[] = [webFiles.key, webFiles.certificate, webFiles.environment];
  const replacesServe = wanted.replacesHttp || (isOnNetwork(site.survey) && !isInUse(units.web));
  return {
    ...change,
    units: { before: units, after: { web: on, serve: replacesServe ? off : units.serve, hasDropIn: true } },
    restarts: !units.hasDropIn || changedNames(change).some((name) => readAtStart.includes(name)),
    opened: blocks,
    closed: known.filter((rule) => rule.port !== port),
  };
}

/** Returns the change that stops the page, and leaves its files as `after` has them. */
export const changeToNoPage = ({ node, files, units }: WebSurvey, after: SettingsFiles): HostChange => ({
  node,
  before: files,
  after,
  units: { before: units, after: { web: off, serve: units.serve, hasDropIn: false } },
  restarts: false,
  opened: [],
  closed: rulesOf(files),
});

export const urlsOf = ({ names, own }: Site, pem: string, port: number): string[] => {
  const valid = names.filter((name) => covers(pem, name));
  const certified = new X509Certificate(pem).subjectAltName
    ?.match(/(?<=DNS:)\w[\w.-]*/g)
    ?.filter((name) => isIP(name) === 0);
  return (valid.length > 0 ? valid : (certified ?? [own[0].ip])).map((name) => `https://${authorityOf(name, port)}/`);
};

const commands = {
  type: 'array',
  items: { type: 'array', minItems: 1, items: { type: 'string' } },
} as const;

const parseRules: JsonParser<Rule[]> = jsonParser({
  type: 'array',
  items: {
    type: 'object',
    required: ['port', 'open', 'undo'],
    properties: { port: { type: 'integer' }, open: commands, undo: commands },
  },
});

/** A damaged record counts as empty, and no record can make root run another program than a firewall's. */
function rulesOf(files: SettingsFiles): Rule[] {
  const rules = parseRules(textOf(files[webFiles.firewall]));
  return (rules.ok ? rules.value : []).filter(({ open, undo }) =>
    [...open, ...undo].every(([program]) => program === 'ufw' || program === 'firewall-cmd'),
  );
}
