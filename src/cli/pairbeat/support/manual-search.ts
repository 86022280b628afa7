/** Ranks the pages of the manual for keywords or a whole question. */
import MiniSearch from 'minisearch';
import type { ManualPage } from '../../../admin/local/manual-pages.ts';
import { inlineText } from './page-text.ts';

export type Match = Omit<ManualPage, 'markdown'> & { readonly excerpt?: string };

/** The manual's words, each with those that users type for it, above all users of keepalived, Pacemaker and Patroni. */
const synonyms: Readonly<Record<string, RegExp>> = {
  'service address vip': /\b(vip|(virtual|floating|shared).?ip|(the|service) address)/,
  address: /\bip(s|addr2?)?\b/,
  'active primary': /\b(master|leader)/,
  'passive replica': /\b(slave|secondary|follower|backup (node|server|state))/,
  'failback stickiness location': /preempt|\b(fail|mov|switch|fall)\w*.?back|\bprefer/,
  'move standby': /\b(switch.?over|relocat)/,
  colocation: /\b(same node|together|sync.group)/,
  fencing: /\b(stonith|idrac|ilo\b)/,
  witness: /\b(qdevice|arbit|tie.?break|dcs|third (node|server))/,
  'heartbeat link': /\b(vrrp\b|ring\d?\b|knet|totem)/,
  deadtime: /\b(advert.int|token|ttl|loop.wait|faster)/,
  'split brain': /\b(both|two|dual)\b.*\b(master|primar(y|ies)|leader)|\bvip\b.*\bboth/,
  check: /\b(track|vrrp).(script|process)/,
  connectivity: /\b(track.interface|pingd|ethmonitor|uplink)/,
  'rotate key': /\b(auth.pass|authkey\b|shared secret)/,
  hook: /\b(callback|notify)/,
  'alert mail': /\b(e-?mail|notifi)/,
  maintenance: /\b(pause|freeze)/,
  patch: /\b(updates|unattended)/,
  guest: /\b(vms?\b|virtual machine|vmware|esxi|kvm)/,
  site: /\bdata.?cent/,
  postgresql: /\b(postgres\b|patroni|pg_|psql)/,
  rejoin: /\b(reinit|rewind)/,
  add: /\b(set.?up|creat)/,
  remove: /\b(delete|uninstall|destroy)/,
  grow: /\b(resiz|enlarg|extend)/,
  'web page': /\b(gui|ui|hawk|pcsd)\b/,
};
const stopWords: ReadonlySet<string> = new Set(
  `a an the i my me we our you your it its this that there is are was be been do does did can could should would will have has s t
  how what why when which where who if to of in on at for from with by as and or but so any get want need way possible`.split(
    /\s+/,
  ),
);
const stems: Map<string, string> = new Map();
const stemOf = (word: string): string =>
  word.replace(/(?<=...)(at(e|ion|ing)|ing|ally|i?e|y|(?<!s)(?=s))[ds]?$/, '').replace(/(?<=..)([a-z])\1$/, '$1');
const wordsOf = (text: string): string[] =>
  (text.toLowerCase().match(/[a-z\d]+/g) ?? [])
    .filter((word) => !stopWords.has(word))
    .map((word) => stems.getOrInsertComputed(word, stemOf));

/** Joined neighbours are terms too, so that a phrase counts more, and "fail over" finds "failover". */
function termsOf(text: string): string[] {
  const words = wordsOf(text);
  return words.concat(words.slice(1).map((word, index) => words[index] + word));
}

/** The tasks on a pair from `init` come first. The lists of all messages and options contain almost every word. */
function weightOf(topic: string): number {
  if (/^reference\/(problems|findings|(crm-)?commands)$/.test(topic)) return 0.4;
  return /^(reference|migrate)/.test(topic) ? 0.7 : 1;
}

/** Scores each paragraph, list item and table row with its headings. A page counts by its two best ones. */
export function searchManual(pages: readonly ManualPage[], question: string): Match[] {
  const passages = pages.flatMap(({ topic, title, markdown }) =>
    markdown.split(/^(?=#{2,} )/m).flatMap((section) => {
      const [heading = '', ...texts] = section.replace(/^\|.*\n\|-.*/gm, '').split(/\n+(?=[|-]|\d+\. )|\n\n/);
      return texts.filter((text) => /\w/.test(text)).map((text) => ({ topic, title, heading, text }));
    }),
  );
  const words = wordsOf(question);
  const added = Object.entries(synonyms).flatMap(([ours, theirs]) =>
    theirs.test(question.toLowerCase()) ? termsOf(ours) : [],
  );
  const wanted = new Set([...termsOf(question), ...added]);
  // The index serves one question, and is built much faster without the other terms.
  const index = new MiniSearch({
    fields: ['text'],
    tokenize: termsOf,
    processTerm: (term) => wanted.has(term) && term,
  });
  for (const [id, { topic, title, heading, text }] of passages.entries())
    index.add({ id, text: `${topic} ${title} ${heading} `.repeat(2) + text.replace(/\]\(.*?\)/g, '') });
  const hits = index.search([...wanted].join(' '), {
    tokenize: (text) => text.split(' '),
    boostTerm: (term) => (words.includes(term) || added.includes(term) ? 1 : 0.5),
    bm25: { k: 2, b: 0.7, d: 0 },
  });
  // If the manual lacks half of the words, hits for the other words are accidental.
  const found = new Set(hits.flatMap(({ terms }) => terms));
  if (added.length === 0 && 2 * words.filter((word) => found.has(word)).length <= words.length) return [];
  // MiniSearch multiplies a score by the number of terms, which favours the common words of a question.
  const scored = hits.map(({ id, score, terms }) => ({ ...passages[id]!, score: score / terms.length }));
  scored.sort((a, b) => b.score - a.score);
  const groups = [...Map.groupBy(scored, ({ topic }) => topic).values()];
  const scoreOf = ([best, next]: typeof scored): number =>
    weightOf(best!.topic) * (best!.score + 0.4 * (next?.score ?? 0));
  groups.sort((a, b) => scoreOf(b) - scoreOf(a));
  return groups.map((group) => {
    // Commands would be wrong if their lines were joined and wrapped.
    const { topic, title, heading, text } = group.find(({ text }) => !text.includes('```')) ?? {
      ...group[0]!,
      text: '',
    };
    const lead = heading.replace(/^# .*|^#+ /, '').replace(/[^?]$/, '$&:');
    const excerpt = inlineText(`${lead} ${text.replace(/^(-|\d+\.|\|) | \|$/g, '')}`);
    return { topic, title, excerpt: excerpt.replace(/\s+/g, ' ').trim() };
  });
}
