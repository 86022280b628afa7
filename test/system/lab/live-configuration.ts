/** Reads and commits the CIB of a lab node through the planner's socket, as the commands do. */

import { openCib } from '../../../src/admin/open-cib.ts';
import type { CibReading, CibSource } from '../../../src/client/cib-source.ts';
import type { Result } from '../../../src/core/base/result.ts';
import type { Host } from '../../../src/demo/lab/host.ts';

export type Change = (text: string) => string;

const cibOf = async (host: Host): Promise<Result<CibSource>> =>
  openCib({ environment: {}, directories: { runDir: host.path('/run/heartbeat'), stateDir: host.stateDirectory } });

/** Returns the CIB, or `undefined` while the node does not answer. */
export async function readFrom(host: Host): Promise<CibReading | undefined> {
  const cib = await cibOf(host);
  const read = cib.ok && cib.value.isLive ? await cib.value.read() : undefined;
  return read?.ok === true ? read.value : undefined;
}

/** Commits an edit. Returns `committed`, `here` (on this node only), or a problem code. */
export async function change(host: Host, edit: Change): Promise<string> {
  const cib = await cibOf(host);
  const read = cib.ok ? await cib.value.read() : cib;
  if (!cib.ok || !read.ok) return read.ok ? '' : read.problem.code;
  const committed = await cib.value.commit(edit(read.value.text), read.value.base, 'lab');
  if (!committed.ok) return committed.problem.code;
  return committed.value.notice === undefined ? 'committed' : 'here';
}

/** Returns an edit that sets a cluster option without any effect. */
export const withOption =
  (name: string, value: number): Change =>
  (text) =>
    text
      .replace(new RegExp(`<nvpair id="${name}"[^>]*>\\s*`), '')
      .replace(
        '</cluster_property_set>',
        `<nvpair id="${name}" name="lab-${name}" value="${value}"/></cluster_property_set>`,
      );

export const optionIn = (text: string, name: string): number =>
  Number(new RegExp(`name="lab-${name}" value="(\\d+)"`).exec(text)?.[1] ?? 0);
