/** Tests that the store takes no stars in the place of a secret. */
import { expect, it } from 'vitest';
import { checkNoNewMasks } from '../../../../../src/core/cib/masked-secrets.ts';
import { cib, Pair } from './pair.ts';

const pairOf = (name: string, value: string, id = 'p'): string =>
  `<nvpair id="${id}" name="${name}" value="${value}"/>`;
const stored = cib(pairOf('password', 'only-a-test') + pairOf('args', '-p only-a-test -v', 'q'));

function commitOn(node: 'alpha' | 'beta', setting: string): Pair {
  const pair = new Pair();
  pair.alpha.commit(stored);
  pair.meet();
  pair[node].commit(cib(setting));
  pair.run();
  return pair;
}

it.each([
  pairOf('password', '******'),
  pairOf('password', '********'),
  pairOf('password', '******', 'renamed'),
  pairOf('login', '******', 'new'),
  pairOf('url', 'postgres://******@other/shop'),
  pairOf('url', 'postgres://app:******@db/shop'),
  pairOf('options', 'rw,password=******,user=a'),
  pairOf('args', '-p ****** -v', 'q'),
  '<recipient id="r" value="******"/>',
  '<expression id="e" attribute="token" operation="eq" value="******"/>',
])('refuses %s on either node', (setting) => {
  for (const node of ['alpha', 'beta'] as const) {
    const pair = commitOn(node, setting);
    expect(pair[node].lastAnswer()).toMatchObject({ problem: { code: 'configuration-masked-secret' } });
    expect(pair.alpha.document + pair.beta.document).not.toContain('***');
  }
});

it.each([pairOf('banner', '****** hello ******'), pairOf('password', 'a******b'), '<!-- ****** -->'])(
  'stores %s',
  (setting) => {
    expect(commitOn('beta', setting).alpha.document).toContain(setting);
  },
);

it('accepts the stars that an earlier release has stored, but no further ones', () => {
  const old = pairOf('password', '******');
  expect(checkNoNewMasks(cib(old + pairOf('a', '1', 'q')), () => cib(old)).ok).toBe(true);
  expect(checkNoNewMasks(cib(old + pairOf('password', '******', 'q')), () => cib(old)).ok).toBe(false);
});
