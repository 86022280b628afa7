import { expect, it, vi } from 'vitest';
import { healthy } from '../../cli/fixtures.ts';

vi.mock('preact/hooks', () => ({ useEffect: () => {}, useState: (value: unknown) => [value] }));

/** The page has its own settings for the type checker, which must not follow this import. */
const panel: string = '../../../../src/web/panels/verdict.tsx';

function textOf(node: unknown): string {
  if (Array.isArray(node)) return node.map(textOf).join('');
  if (typeof node !== 'object' || node === null) return typeof node === 'string' ? node : '';
  const { type, props } = node as { type: unknown; props: { children?: unknown } };
  return textOf(typeof type === 'function' ? type(props) : props.children);
}

it('shows on the web page when each host last passed, unless the page is outdated', async () => {
  const { VerdictPanel } = await import(panel);
  const status = { ...healthy, rehearsal: { isOn: true, isChosen: true, passedMs: { node2: 1000 } } };
  const page = (isStale: boolean): string =>
    textOf(VerdictPanel({ live: { isStale, receivedMs: 0, view: { nowMs: 301_000, own: { status } } } }));
  expect(page(false)).toContain('Last passed rehearsal: node1 never, node2 5 min ago');
  expect(page(true)).not.toContain('rehearsal');
});

it.each([
  ['left', 'left'],
  ['dead', 'silent'],
  ['never', 'never-seen'],
  ['deaf', 'deaf'],
])('names an absent peer once on the web page: %s', async (condition, protection) => {
  const { VerdictPanel } = await import(panel);
  const reasons = [`condition-peer-${condition}`, `protection-peer-${protection}`].map((code) => ({
    ...{ state: 'degraded', code, text: 'node2 is absent.', advice: '' },
  }));
  const status = { ...healthy, cluster: { verdict: { state: 'degraded', canFailOver: false, reasons } } };
  const page = textOf(VerdictPanel({ live: { isStale: false, receivedMs: 0, view: { nowMs: 0, own: { status } } } }));
  expect(page.match(/is absent/g)).toHaveLength(1);
});
