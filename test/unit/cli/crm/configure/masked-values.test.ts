/** Loading what `show` has printed never writes its stars over a secret. */
import { expect, test } from 'vitest';
import { element } from '../../../../../src/cli/crm/configure/elements.ts';
import { ConfigureSession } from '../../../../../src/cli/crm/configure/session.ts';
import { configurationText } from '../../../../../src/cli/crm/configure/show.ts';
import type { RawElement } from '../../../../../src/core/cib/model.ts';

const empty = element(
  'configuration',
  {},
  ['crm_config', 'nodes', 'resources', 'constraints'].map((name) => element(name, {})),
);

/** A commit gives every element an ID. */
const withIds = (item: RawElement, id: string): RawElement => ({
  ...item,
  attributes: /^(nvpair|recipient)$/.test(item.name) ? { id, ...item.attributes } : item.attributes,
  children: item.children.map((child, at) => withIds(child, `${id}-${at}`)),
});

function committed(): RawElement {
  const session = new ConfigureSession(empty);
  for (const line of [
    'node 1: alpha attributes ipmi_pwd=hunter1',
    'primitive db Dummy params token=hunter2 url="pg://app:hunter3@db/x"',
    'location near db rule -inf: ipmi_pwd ne hunter7',
    'property repl_secret=hunter4',
    'alert chat /bin/chat to "https://example.com/hunter5" to "/var/log/chat" to "https://example.com/hunter6"',
  ])
    expect(session.run(line).error, line).toBeUndefined();
  return withIds(session.draft.root, 'e');
}

test.each(['update', 'replace'])('load %s keeps every secret', (method) => {
  const previous = committed();
  const { draft } = new ConfigureSession(previous);
  const shown = configurationText(draft);
  expect(shown).not.toContain('hunter');
  const session = new ConfigureSession(method === 'update' ? previous : empty, { replacesExisting: true, previous });
  for (const line of shown.replaceAll('\\\n', '').trim().split('\n'))
    expect(session.run(line).error, line).toBeUndefined();
  expect(configurationText(session.draft, { reveal: true })).toBe(configurationText(draft, { reveal: true }));
});

test.each([
  ['an address that was edited around its stars', 'primitive db Dummy params url="pg://******@other/x"'],
  ['a renamed parameter', 'primitive db Dummy params api_token="******"'],
  ['one of two hidden recipients', 'alert chat /bin/chat to "******"'],
])('%s is refused', (_what, line) => {
  const session = new ConfigureSession(committed(), { replacesExisting: true });
  expect(session.run(line).error?.message).toContain('stands for a hidden secret');
});

test.each([
  'primitive copy Dummy params token="******"',
  'primitive copy Dummy params url="pg://******@db/x"',
  'primitive copy Dummy params options="username=a,password=******,ro"',
  'location far db rule -inf: ipmi_pwd ne "******"',
  'property other_secret="******"',
  'alert copy /bin/chat to "******"',
])('the stars of a new object are refused: %s', (line) => {
  const session = new ConfigureSession(committed());
  expect(session.run(line).error?.message).toContain('--reveal');
  expect(session.isChanged).toBe(false);
});

test('stars that hide no secret are ordinary text', () => {
  const session = new ConfigureSession(committed());
  expect(session.run('primitive motd Dummy params banner="****** hello ******"').error).toBeUndefined();
});
