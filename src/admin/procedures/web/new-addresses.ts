/** Warns when a change of the configuration adds a service address that the web page's certificate lacks. */
import { isIP } from 'node:net';
import type { Cib } from '../../../core/cib/model.ts';
import { certificateFindings } from '../../../readiness/host/web-check.ts';
import { primitivesWithin } from '../../resources.ts';

const addressesIn = ({ configuration }: Cib): string[] =>
  configuration.resources
    .flatMap(primitivesWithin)
    .filter(({ type }) => /^IP(addr2?|v6addr)$/.test(type ?? ''))
    .flatMap(({ params }) => params.flatMap(({ pairs }) => pairs))
    .flatMap(({ name, value = '' }) => (/^ip(v6addr)?$/.test(name ?? '') && isIP(value) !== 0 ? value : []));

export function certificateWarnings(haDir: string, before: Cib, after: Cib): string[] {
  const known = addressesIn(before);
  const added = addressesIn(after).filter((address) => !known.includes(address));
  return added.length === 0 ? [] : certificateFindings(haDir, added).map(({ text }) => text);
}
