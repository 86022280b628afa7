/**
 * `pairbeat check --peer`: compares the configuration files on this node with the settings that the peer is running
 * with. It compares effective settings, not text. The local daemon has already received the peer's, so the command
 * itself does not use the network.
 */

import { existsSync } from 'node:fs';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { maskData } from '../../../core/base/secret.ts';
import { withOwnSecrets } from '../../../core/config/masked-lines.ts';
import { differenceOf } from '../../../core/node/membership/configuration-difference.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { exitCodeOf, exitCodes } from '../../../protocol/exit-codes.ts';
import type { ConfigurationDifferenceReport } from '../../../protocol/status.ts';
import { askContactCause, contactCauseText } from '../../common/contact-cause.ts';
import { fail, type Invocation, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import type { PairbeatServices } from '../session.ts';
import { differenceText } from './difference-text.ts';

interface Comparison {
  readonly node: string;
  readonly peer: string;
  readonly difference: ConfigurationDifferenceReport;
}

const notCompared =
  'Settings that may differ between the nodes, such as links, checks, hooks and alerts, were not compared. "pairbeat push-config --dry-run" compares the whole files.';

export async function checkPeer(
  invocation: Invocation,
  services: PairbeatServices,
  directories: Directories,
): Promise<number> {
  const compared = await compare(services, directories);
  if (!compared.ok) {
    const { problem } = compared;
    if (problem.code === 'peer-configuration-unknown' && !invocation.json) {
      const code = fail(invocation, problem);
      invocation.terminal.error(
        contactCauseText(await askContactCause(directories.runDir), invocation.terminal.columns),
      );
      return code;
    }
    // Scripts keep the problem code of earlier releases.
    if (invocation.json || problem.code !== 'observe-configuration-invalid' || existsSync(directories.haDir))
      return fail(invocation, problem);
    const reason = `There is no directory ${directories.haDir}. --peer takes no node name: "pairbeat check --peer" always compares with the other node.`;
    return fail(invocation, { code: 'usage', fields: { reason } }, exitCodeOf(problem));
  }
  const { node, peer, difference } = compared.value;
  // `exitCodes.digest` (104), used below, means that a difference was found.
  const isSame = difference.onlyHere.length + difference.onlyThere.length === 0;
  const noContact = await askContactCause(directories.runDir);
  const text = () =>
    (isSame
      ? `The shared settings in ${directories.haDir} match the active settings of ${peer}.\n`
      : `The files in ${directories.haDir} differ from the active settings of ${peer}:\n${differenceText(invocation.terminal, { here: node, there: peer }, difference)}`) +
    wrap(notCompared, invocation.terminal.columns, '') +
    contactCauseText(noContact, invocation.terminal.columns);
  return succeed(invocation, { node, peer, isSame, difference }, text, isSame ? exitCodes.ok : exitCodes.digest);
}

/** Fails if the daemon or the files cannot be read, or with `peer-configuration-unknown`. */
async function compare(services: PairbeatServices, { haDir, runDir }: Directories): Promise<Result<Comparison>> {
  const answer = await ask(runDir, 'configuration', {});
  if (!answer.ok) return answer;
  const { node, peer } = answer.value;
  // `meaning` is the peer's configuration as normalized lines. `digestLines` is the same for the files here.
  if (peer?.meaning === undefined) return failure('peer-configuration-unknown', { node });
  const files = await services.loadLinks(haDir);
  if (!files.ok) return files;
  const { digest, digestLines } = files.value;
  const visible = differenceOf(digestLines, withOwnSecrets(peer.meaning, digestLines));
  // If only the digests differ, the difference is in one of the masked secrets, so all such lines are listed.
  const isHidden = visible.onlyHere.length + visible.onlyThere.length === 0 && !digest.startsWith(peer.digest);
  const { onlyHere, onlyThere } = isHidden ? differenceOf(digestLines, peer.meaning) : visible;
  // `omitted` counts differing lines that were left out of a shortened list. This list is complete.
  return success({ node, peer: peer.node, difference: maskData({ onlyHere, onlyThere, omitted: 0 }) });
}
