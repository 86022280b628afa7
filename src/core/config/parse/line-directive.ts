/**
 * Handles the directives whose arguments belong together, such as `ucast`, `mcast`, `respawn`, `apiauth` and `stonith`.
 * It checks that the required arguments are present, and passes the line to the parser for that directive.
 */

import { unsupportedMedia } from '../directives/links.ts';
import type { Directive } from '../directives.ts';
import type { Line, Word } from '../syntax/lexer.ts';
import { endOfLine } from '../syntax/lexer.ts';
import { parseAlert } from './alert-line.ts';
import { parseApiauth } from './apiauth-line.ts';
import { reportDirectiveStatus } from './directive-status.ts';
import { parseFenceLine } from './fence-line.ts';
import { linkArguments, parseLink } from './link-line.ts';
import { parseMonitorInterval } from './monitor-intervals.ts';
import type { ParserContext } from './parsed-directives.ts';
import { parsePingGroup } from './ping-line.ts';
import { parseRespawnLine } from './respawn-line.ts';
import { parseWitnessLine } from './witness-line.ts';

export function parseLineDirective(
  context: ParserContext,
  directive: Directive,
  name: Word,
  words: readonly Word[],
  line: Line,
): void {
  const { reporter, result } = context;
  // `watchdog` has no named arguments, so it gets the same message as any directive without its value.
  if (directive.name === 'watchdog' && words.length === 0) {
    reporter.report('value-missing', name, { directive: name.text, usage: directive.usage });
    return;
  }
  const missing = requiredArguments(directive)[words.length];
  if (missing !== undefined) {
    reporter.report('arguments-missing', endOfLine(line), {
      directive: directive.name,
      missing,
      usage: directive.usage,
    });
    // Counting the error keeps a later check from also reporting that there are no links.
    if (directive.name in linkArguments) result.linkErrors += 1;
    return;
  }
  // These are Heartbeat's link types that Pairbeat cannot open. A later check names them if no other link exists.
  if (unsupportedMedia.includes(directive.name)) result.unsupported.push({ name: directive.name, place: name });
  if (directive.name === 'ping_group') parsePingGroup(context, words);
  if (directive.name in linkArguments)
    parseLink(context, directive.name, words, `${directive.name} ${directive.usage}`);
  else if (directive.name === 'respawn' || directive.name === 'failfast') parseRespawnLine(context, directive, words);
  else if (directive.name === 'apiauth') parseApiauth(context, words);
  else if (directive.name === 'watchdog') parseWatchdog(context, words);
  else if (directive.name === 'witness') parseWitnessLine(context, directive, line);
  else if (directive.name === 'monitor_interval_of') parseMonitorInterval(context, directive, words);
  else if (directive.name.startsWith('alert_')) parseAlert(context, directive, words);
  else if (directive.name.startsWith('stonith')) parseFenceLine(context, directive, words);
  // This reports a directive that Pairbeat ignores or refuses, unless its first argument makes it harmless.
  reportDirectiveStatus(reporter, directive, name, words[0]?.text);
}

function requiredArguments(directive: Directive): readonly string[] {
  switch (directive.name) {
    case 'ping_group':
      return ['name', 'address'];
    case 'respawn':
    case 'failfast':
      return ['user', 'program'];
    case 'apiauth':
      return ['client', 'uid= or gid='];
    case 'monitor_interval_of':
      return ['resource, group or type', 'time'];
    case 'alert_mail':
      return ['address'];
    case 'alert_webhook':
      return ['url'];
    case 'alert_agent_user':
      return ['user'];
    case 'alert_agent':
      return ['file'];
    case 'stonith':
      return ['type'];
    case 'stonith_host':
      return ['host', 'type'];
    default:
      return linkArguments[directive.name] ?? [];
  }
}

/** Stores the first watchdog device. Any further one, on this line or another, is reported. */
function parseWatchdog({ host, reporter, result }: ParserContext, words: readonly Word[]): void {
  for (const device of words) {
    const first = result.firstPlaces.get('watchdog');
    if (first !== undefined) reporter.report('directive-once', device, { directive: 'watchdog', line: first.line });
    else if (host.fileKind?.(device.text) === 'missing')
      reporter.report('watchdog-device', device, { device: device.text });
    result.firstPlaces.set('watchdog', device);
    result.watchdog ??= device.text;
  }
}
