/** Notes that the page from `pairbeat add web` does not run, is open to everyone, or that clients would refuse its certificate. */
import { X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import { orElse } from '../../io/health/kernel-files.ts';
import { findingCodes, type ReadinessFinding } from '../../protocol/readiness.ts';
import { renewalMs, selfSignedName, webFiles } from '../../protocol/web-setup.ts';
import type { Check } from '../check.ts';
import { propertyOf, showUnits, type UnitProperties } from '../unit-properties.ts';
import { isRunning } from '../units/unit.ts';
import { textOf } from '../units/unit-files.ts';

const unit = 'pairbeat-web.service';
/** An authority's certificate may be valid for only a few weeks. */
const ownNoticeMs = 14 * 86_400_000;

/** Nothing renews the certificate by itself, because clients may have pinned it. */
export function certificateFindings(haDir: string, addresses: readonly string[]): ReadinessFinding[] {
  const settings = textOf(join(haDir, webFiles.environment));
  const certificate =
    settings && orElse(undefined, () => new X509Certificate(textOf(join(haDir, webFiles.certificate))));
  if (!certificate) return [];
  const { issuer, validTo, subjectAltName = '' } = certificate;
  const isSelfMade = issuer.startsWith(`CN=${selfSignedName} `);
  // The clients of a certificate without addresses open the page by a name.
  const isOpenedByAddress = subjectAltName.includes('IP Address:') && /LISTEN=(0\.0\.0\.0|\[::\]):/.test(settings);
  const missing = isOpenedByAddress
    ? addresses.filter((address) => !certificate.checkIP(address.replace(/%.*/, '')))
    : [];
  const leftMs = Date.parse(validTo) - Date.now();
  const date = new Date(validTo).toISOString().slice(0, 10);
  const faults = [
    leftMs <= (isSelfMade ? renewalMs : ownNoticeMs) && `${leftMs < 0 ? 'expired on' : 'is valid only until'} ${date}`,
    missing.length > 0 && `does not cover ${missing.join(', ')}, so a client that verifies it fails there`,
  ].filter(Boolean);
  const remedy = isSelfMade
    ? 'Run "pairbeat add web" to make a new one, and copy that to each client that has the old one'
    : 'Run "pairbeat add web --cert FILE --key FILE" with a new one';
  const text = `The certificate of the web page ${faults.join(', and ')}. ${remedy}.`;
  return faults.length === 0 ? [] : [{ level: 'note', subject: webFiles.certificate, text }];
}

export function stoppedPageFindings(properties: UnitProperties): ReadinessFinding[] {
  const text = `The web page is set up, but ${unit} is not running. Run "systemctl enable --now pairbeat-web", and see "journalctl -u pairbeat-web" if it fails. To end the page, run "pairbeat remove web".`;
  const isStarting = propertyOf(properties, 'Job') !== '';
  return isRunning(properties) || isStarting ? [] : [{ level: 'note', subject: unit, text }];
}

export function openPageFindings(settings: string): ReadinessFinding[] {
  const text = 'The web page shows its status and metrics without a sign-in. Run "pairbeat upgrade" to close it.';
  return /^[^#\n]*--private\b/m.test(settings) ? [] : [{ level: 'note', code: findingCodes.openPage, text }];
}

export const webCheck: Check = {
  name: 'web',
  async run({ directories: { haDir }, clusterAddresses, heartbeatUnit }) {
    const settings = textOf(join(haDir, webFiles.environment));
    const hasPage = heartbeatUnit !== undefined && settings !== '';
    const stopped = (await showUnits(hasPage ? [unit] : [])).flatMap(stoppedPageFindings);
    const open = hasPage && stopped.length === 0 ? openPageFindings(settings) : [];
    return { checked: [], findings: [...stopped, ...open, ...certificateFindings(haDir, clusterAddresses)] };
  },
};
