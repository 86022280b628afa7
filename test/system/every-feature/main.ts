/** `npm test -- every-feature`: one pair gains each feature, and keeps all of them through each event. */
import { keepStoredFiles } from '../../compatibility/contract/stories.ts';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import { reportSteps, type Step } from '../hosts/steps.ts';
import { keepEvidence } from '../tasks/database-pair.ts';
import { startSink } from '../tasks/mail-sink.ts';
import * as events from './events.ts';
import * as features from './features.ts';
import { type Feature, installHosts, type Pair, type PairEvent, packages, untilProtected } from './pair.ts';
import { projectUnit } from './project.ts';

/** The test syncs no file of the product, so the first power cut of each host shows what the commands have kept. */
const story: Readonly<Record<string, Feature | PairEvent>> = {
  init: features.nginx,
  'add fencing': features.fencing,
  'remove fencing, and add it again': events.renewFencing,
  'add files': features.files,
  'add service': features.service,
  'a rehearsal names a unit that crashes on the passive host': events.rehearseCrash,
  'add alert': features.alert,
  'the status has the fields of the contract': events.readStatus,
  'add web': features.web,
  'add postgresql': features.postgresql,
  'the readiness check names a masked unit': events.maskUnit,
  'add service with a Compose project': features.compose,
  'a power cut of the primary': events.cutPrimary,
  'a power cut of both hosts directly after a commit': events.cutBothAfterCommit,
  'patch --reboot changes a copied folder, and sends two mails': events.patchWithReboot,
  'replace node2': events.replaceNode2,
  'the new host fences its peer after a power cut in a patch, and mails a PROBLEM': events.cutNode1InPatch,
  'both hosts are rebuilt from a backup': events.rebuild,
};

function stepsOf(pair: Pair): Step[] {
  const added = new Map<string, Feature>();
  async function checkAll(check: 'works' | 'isRemoved'): Promise<string> {
    const checks = [...added].map(([name, feature]) =>
      feature[check](pair).catch((error: Error) => {
        throw new Error(`The check of "${name}" failed: ${error.message}`);
      }),
    );
    await Promise.all(checks);
    return `features: ${added.size}, acknowledged rows: ${pair.database?.clients.acknowledged.length ?? 0}`;
  }
  async function play(name: string, entry: Feature | PairEvent): Promise<string> {
    await (typeof entry === 'function' ? entry(pair) : entry.add(pair));
    if (typeof entry !== 'function') added.set(name, entry);
    const summary = await checkAll('works');
    // The edit of a copied file makes the hosts differ for a moment.
    if ([...added.values()].includes(features.fencing)) await untilProtected(pair);
    return summary;
  }
  return [
    ['the packages are installed', () => installHosts(pair).then(() => undefined)],
    ...Object.entries(story).map(([name, entry]): Step => [name, () => play(name, entry)]),
    ['remove --all', () => events.removeAll(pair).then(() => checkAll('isRemoved'))],
  ];
}

await enterHosts(import.meta.url, { packages }, async (site) => {
  const steps = stepsOf({ site, alerts: [], mails: startSink() });
  const stored = [projectUnit, '/var/lib/heartbeat/files/was-patched'];
  const hasPassed = await keepStoredFiles('every-feature', site.hosts, () => reportSteps(steps), stored);
  if (!hasPassed) await keepEvidence(site, 'every-feature');
  return exitCode();
});
