/**
 * Runs the checks of ha.cf and pairbeat.conf that depend on more than one line, after both files have been parsed.
 * `parse-configuration.ts` calls it. The checks of nodes, links, failback and logging are here; the others have their
 * own files.
 */

import { effectiveFacility, effectiveFailback, namesLogFile } from '../build-configuration.ts';
import type { Reporter } from '../findings.ts';
import { wholeFile } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { FindingCode } from '../messages/finding-texts.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';
import { nearestNode } from '../syntax/nearest-node.ts';
import { checkBuiltInPrograms } from './built-in-programs.ts';
import { checkFencing } from './fencing.ts';
import { checkPingNodes } from './ping-nodes.ts';
import { checkManager, resourceManagerOf } from './resource-manager.ts';
import { checkTiming } from './timing.ts';

export function checkDirectives(
  haCf: ParsedDirectives,
  tuning: ParsedDirectives,
  host: HostFacts,
  reporter: Reporter,
): void {
  checkNodes(haCf, host, reporter);
  checkLinks(haCf, reporter);
  checkTiming(haCf, tuning, reporter);
  checkManager(haCf, reporter);
  // In crm mode, stickiness and location constraints decide about failback.
  if (resourceManagerOf(haCf) !== 'crm') checkFailback(haCf, reporter);
  checkBuiltInPrograms(haCf, effectiveFailback(haCf), reporter);
  checkPingNodes(haCf, host, reporter);
  checkFencing(haCf, tuning, host, reporter);
  const useLogd = haCf.scalars.get('use_logd');
  if (useLogd?.value === false && effectiveFacility(haCf) === 'none' && !namesLogFile(haCf))
    reporter.report('logging-none', useLogd.place);
}

function checkNodes({ nodes, pingNodes }: ParsedDirectives, host: HostFacts, reporter: Reporter): void {
  const names = nodes.map((node) => node.name);
  const first = nodes[0];
  if (first === undefined) {
    // If this node's name is on a `ping` line instead of a `node` line, the message points that out.
    const known = pingNodes.some(({ name }) => name.toLowerCase() === host.nodeName);
    const code = known ? 'nodes-missing-but-pinged' : 'nodes-missing';
    reporter.report(code, wholeFile('ha.cf'), { node: host.nodeName });
    return;
  }
  if (!names.includes(host.nodeName)) {
    const nearest = nearestNode(host.nodeName, names) ?? '';
    reporter.report('node-self-missing', first.place, { node: host.nodeName, nodes: names.join(', '), nearest });
  }
  if (nodes.length === 1) reporter.report('node-alone', first.place, { node: first.name });
  if (nodes.length > 2) reporter.report('nodes-too-many', nodes[2]!.place, { count: nodes.length });
}

function checkLinks(haCf: ParsedDirectives, reporter: Reporter): void {
  const { links, unsupported } = haCf;
  // If a link line had an error, that has been reported, and the lack of links is only its consequence.
  if (links.length > 1 || (links.length === 0 && haCf.linkErrors > 0)) return;
  if (links.length === 1) {
    reporter.report('link-single', links[0]!.place, { link: links[0]!.link.id });
  } else if (unsupported.length > 0) {
    // The only link lines are of types that Pairbeat cannot open.
    const media = [...new Set(unsupported.map((medium) => medium.name))].join(', ');
    reporter.report('links-unsupported-only', unsupported[0]!.place, { media });
  } else {
    reporter.report(whyNoLink(haCf), wholeFile('ha.cf'));
  }
}

function whyNoLink({ ownAddressLinks, pingNodes }: ParsedDirectives): FindingCode {
  // A `ucast` line with this node's own address is meant for the peer, and makes no link here.
  if (ownAddressLinks > 0) return 'links-own-only';
  return pingNodes.length > 0 ? 'links-ping-only' : 'links-missing';
}

/**
 * Reports the outdated ways to configure failback. `nice_failback` is the predecessor of `auto_failback`. The mode
 * `legacy` acts like `on`, but disables ipfail and uses the old protocol with a Heartbeat 3 peer.
 */
function checkFailback({ scalars, invalid }: ParsedDirectives, reporter: Reporter): void {
  // An invalid value has been reported already, and the intended mode is unknown.
  if (invalid.has('auto_failback') || invalid.has('nice_failback')) return;
  const failback = scalars.get('auto_failback');
  const nice = scalars.get('nice_failback');
  if (nice !== undefined) {
    const fields = { value: nice.written, meaning: nice.value === true ? 'off' : 'legacy' };
    reporter.report('nice-failback', nice.place, fields);
  }
  if (failback === undefined && nice?.value !== true) {
    reporter.report('auto-failback-legacy', wholeFile('ha.cf'), {
      written: 'no auto_failback line, which means legacy',
    });
  } else if (failback?.value === 'legacy') {
    reporter.report('auto-failback-legacy', failback.place, { written: 'auto_failback legacy' });
  }
}
