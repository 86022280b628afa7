/**
 * Parses the `witness` line of pairbeat.conf, which has one of two forms:
 *
 *     witness qnetd HOST[:PORT] name=NAME
 *     witness etcd URL[,URL...] name=NAME
 *
 * No finding quotes a word of the line, because a user may have put a password into it. `check/witness.ts` compares the
 * result with the rest of the configuration.
 */
import type { Directive } from '../directives.ts';
import type { Place } from '../findings.ts';
import type { WitnessConfiguration } from '../runtime/witness.ts';
import { endOfLine, type Line, splitWords, type Word } from '../syntax/lexer.ts';
import { isWitnessName, readWitnessAddress, type WitnessAddress } from '../syntax/witness-address.ts';
import type { ParserContext } from './parsed-directives.ts';

export function parseWitnessLine(context: ParserContext, { usage }: Directive, line: Line): void {
  const { host, reporter, result } = context;
  const [directive, kindWord, ...words] = splitWords(line, 'blankOrComma');
  if (directive === undefined) return;
  const first = result.firstPlaces.get('witness');
  if (first !== undefined) {
    reporter.report('directive-once', directive, { directive: 'witness', line: first.line });
    return;
  }
  result.firstPlaces.set('witness', directive);
  const kind = kindWord?.text.toLowerCase();
  if (kind !== 'qnetd' && kind !== 'etcd') {
    reporter.report('witness-kind', kindWord ?? endOfLine(line));
    return;
  }
  const nameWord = words.find(({ text }) => /^name=/i.test(text));
  const addressWords = words.filter((word) => word !== nameWord);
  if (addressWords.length === 0)
    reporter.report('arguments-missing', endOfLine(line), { directive: 'witness', missing: 'address', usage });
  const addresses = parseAddresses(context, kind, addressWords);
  const name = nameWord?.text.slice('name='.length) ?? '';
  if (!isWitnessName(name)) reporter.report('witness-name', nameWord ?? endOfLine(line));
  if (addresses.length === 0 || !isWitnessName(name)) return;
  const configuration = {
    kind,
    addresses: [...new Set(addresses.map(({ text }) => text))],
    name,
    credentialsDirectory: `${host.directory.replace(/\/+$/, '')}/witness`,
  } as const;
  result.witness = { configuration, addresses, place: directive };
}

function parseAddresses(
  { reporter }: ParserContext,
  kind: WitnessConfiguration['kind'],
  words: readonly Word[],
): (WitnessAddress & { readonly place: Place })[] {
  return words.flatMap((word, index) => {
    const address = readWitnessAddress(kind, word.text);
    if (address !== undefined && (kind === 'etcd' || index === 0)) return [{ ...address, place: word }];
    const hasCredentials = /@|^(?:user|pass)\w*=/i.test(word.text);
    reporter.report(hasCredentials ? 'witness-password' : 'witness-address', word, { kind });
    return [];
  });
}
