import { describe, expect, it } from 'vitest';
import { withFormerOutputs } from '../../../../src/admin/procedures/rehearsal/host-steps.ts';
import { confirmed } from '../../../../src/admin/procedures/rehearsal/rehearse.ts';
import { outcomeOf } from '../../../../src/protocol/rehearsal.ts';
import { contentOf } from '../../../../src/readiness/compare/content.ts';
import { comparisonOf, differingFiles, sourceOf } from '../../../../src/readiness/rehearsal/compared-files.ts';
import type { Observation, Performance } from '../../../../src/readiness/rehearsal/script.ts';
import { type Comparison, judge } from '../../../../src/readiness/rehearsal/verdict.ts';

const start = (resource: string, isGood = true): Observation => ({
  resource,
  kind: 'start',
  subject: `${resource}.service`,
  result: isGood ? 'runs' : 'does not start',
  isGood,
  ...(!isGood && { output: 'no locale' }),
});
const port = (status: number): Observation => ({
  resource: 'web',
  kind: 'port',
  subject: 'TCP port 80',
  result: `answers ${status}`,
  isGood: status < 500,
});
const test = (isGood: boolean): Observation => ({
  kind: 'test',
  subject: 'the test login',
  result: `${isGood}`,
  isGood,
});
const performed = (observations: Observation[], more: Partial<Performance> = {}): Performance => ({
  observations,
  files: {},
  hasReachedOut: false,
  lacksMemory: false,
  ...more,
});
const judged = (control: Performance, passive: Performance, more: Partial<Comparison> = {}) =>
  judge({ control, passive, nodes: ['node1', 'node2'], doubts: {}, known: [], ...more });
const sound = performed([start('app'), start('web'), port(200)]);

describe('the verdict of a rehearsal', () => {
  it('is a pass if both hosts serve alike', () => expect(outcomeOf(judged(sound, sound))).toBe('passed'));

  it("blames only the unit that does not start, and keeps its error out of the finding's text", () => {
    const [app, web] = judged(sound, performed([start('app', false), start('web'), port(502)]));
    expect(app?.findings).toMatchObject([{ level: 'blocker', output: 'no locale' }]);
    expect(app?.findings[0]?.text).not.toContain('locale');
    expect(web).toMatchObject({ findings: [], reason: 'another unit does not start' });
  });

  it.each([404, 500])('names a port that answers %i in place of 200', (status) => {
    const [, web] = judged(sound, performed([start('app'), start('web'), port(status)]));
    expect(web?.findings).toMatchObject([
      { level: 'warning', text: expect.stringMatching(`200 on node1, but on node2 it answers ${status}$`) },
    ]);
  });

  it('is neither a finding nor a pass if the control fails too', () => {
    const broken = performed([start('web'), port(500)], { hasReachedOut: true });
    expect(judged(broken, broken)).toMatchObject([
      { findings: [], reason: expect.stringContaining('remote database') },
    ]);
    expect(outcomeOf(judged(broken, performed([start('web'), port(200)])))).toBe('not-judged');
  });

  describe('with a backend on another machine', () => {
    const outcome = (unit: string, first: number, second = first, hasReachedOut = true) => {
      const on = (status: number) => performed([{ ...start('web'), subject: unit }, port(status)], { hasReachedOut });
      return outcomeOf(judged(on(first), on(second)));
    };

    it.each([
      ['nginx.service', 502],
      ['haproxy.service', 503],
    ])('is a pass if the proxy %s answers %i on both hosts', (unit, status) =>
      expect(outcome(unit, status)).toBe('passed'),
    );

    it('is no pass for an application, another error, different answers or a local backend', () => {
      const outcomes = [
        outcome('shop.service', 503),
        outcome('nginx.service', 500),
        outcome('nginx.service', 502, 500),
        outcome('nginx.service', 502, 502, false),
      ];
      expect(outcomes).toEqual(Array(4).fill('not-judged'));
    });
  });

  it('blames no unit for a lack of memory', () => {
    const [app] = judged(sound, performed([start('app', false), start('web'), port(200)], { lacksMemory: true }));
    expect(app).toMatchObject({ findings: [], reason: 'node2 has too little free memory' });
  });

  it('is no pass for a unit with a volume, but still names its failed start', () => {
    const doubts = { app: 'a volume' };
    expect(outcomeOf(judged(sound, sound, { doubts }))).toBe('not-judged');
    expect(outcomeOf(judged(sound, performed([start('app', false)]), { doubts }))).toBe('failed');
  });

  it('counts a failed client test as a blocker, and one that a host lacks as no pass', () => {
    const control = performed([start('web'), test(true)]);
    expect(judged(control, performed([start('web'), test(false)]))[1]?.findings).toMatchObject([{ level: 'blocker' }]);
    expect(outcomeOf(judged(control, performed([start('web')])))).toBe('not-judged');
  });

  it('names a client test that cannot run once, whatever else is in doubt', () => {
    const refusing = performed([start('web'), { ...test(false), kind: 'refusal' }]);
    expect(judged(refusing, { ...refusing, lacksMemory: true })[1]?.findings).toMatchObject([
      { level: 'warning', text: 'In a rehearsal, node1 and node2 cannot run the test login' },
    ]);
  });

  it('is no pass if a host lacks memory while an answer differs', () => {
    expect(outcomeOf(judged(sound, performed([start('app'), start('web'), port(404)], { lacksMemory: true })))).toBe(
      'not-judged',
    );
  });

  it('keeps its text while the error differs only in its numbers', () => {
    const failing = (output: string) => judged(sound, performed([{ ...start('app', false), output }]));
    expect(withFormerOutputs(failing('[2] no locale'), failing('[1] no locale'))).toEqual(failing('[1] no locale'));
    expect(withFormerOutputs(failing('[2] no key'), failing('[1] no locale'))).toEqual(failing('[2] no key'));
  });

  it('is no pass without any resource', () => expect(outcomeOf([])).toBe('not-judged'));

  it('leaves a file to the readiness check that already compares it', () => {
    const having = (digest: string) => ({
      ...sound,
      files: { '/etc/app.conf': { digests: digest.split(' ').filter(Boolean), openedBy: 'app' } },
    });
    expect(outcomeOf(judged(having('a'), having('b')))).toBe('failed');
    expect(outcomeOf(judged(having('a'), having('b'), { known: ['/etc/app.conf'] }))).toBe('passed');
    const isCopied = (path: string) => path === '/etc/app.conf';
    expect(outcomeOf(judged(sound, having('new'), { isCopied }))).toBe('passed');
    expect(outcomeOf(judged(sound, having('new')))).toBe('failed');
  });

  it('keeps a finding only if it is repeated, and counts varying results as no pass', () => {
    const [good, bad] = [judged(sound, sound), judged(sound, performed([start('app'), start('web'), port(500)]))];
    expect([confirmed(bad, bad), confirmed(bad, good)].map(outcomeOf)).toEqual(['failed', 'not-judged']);
  });
});

describe('the comparison of the opened files', () => {
  const opened = (files: Record<string, string>) =>
    Object.fromEntries(
      Object.entries(files).map(([path, digest]) => [
        path,
        { digests: digest.split(' ').filter(Boolean), openedBy: 'app' },
      ]),
    );
  const kinds = (control: Record<string, string>, passive: Record<string, string>, unopened = {}) =>
    differingFiles(opened(control), { ...unopened, ...opened(passive) }, true).map(
      ({ kind, path }) => `${kind} ${path}`,
    );

  it('names a missing, a changed and a further configuration file', () => {
    expect(kinds({ '/etc/a.ini': 'a', '/etc/b.ini': 'b' }, { '/etc/b.ini': 'x', '/etc/c.ini': 'c' })).toEqual([
      'missing /etc/a.ini',
      'changed /etc/b.ini',
      'added /etc/c.ini',
    ]);
  });

  it('names a configuration file that is present, but not enabled', () => {
    const file = '/etc/php/mods-available/intl.ini';
    expect(kinds({ [file]: 'a' }, {}, { [file]: { digests: ['a'] } })).toEqual([`unused ${file}`]);
    expect(differingFiles(opened({ [file]: 'a' }), { [file]: { digests: ['a'] } }, false)).toEqual([]);
  });

  it('accepts a file that names both hosts, and one in which each host names itself', () => {
    expect(kinds({ '/etc/peers': 'same self-peer' }, { '/etc/peers': 'same peer-self' })).toEqual([]);
    expect(kinds({ '/etc/bind': 'node1 self' }, { '/etc/bind': 'node2 self' })).toEqual([]);
  });

  it('ignores a file that a short-lived process has opened on one host', () => {
    const uncertain = { '/etc/profile': { digests: ['a'], mayBeOpened: true as const } };
    expect(differingFiles(opened({ '/etc/profile': 'a' }), uncertain, true)).toEqual([]);
    expect(differingFiles(uncertain, opened({ '/etc/profile': 'a' }), true)).toEqual([]);
  });

  it('names an old release, also if the new one lies unused beside it', () => {
    const unused = { '/srv/42/app.py': { digests: ['new'] } };
    expect(kinds({ '/srv/42/app.py': 'new' }, { '/srv/41/app.py': 'old' }, unused)).toEqual(['changed /srv/42/app.py']);
  });

  it('accepts a copy in place of a link, but neither a further copy nor two swapped files', () => {
    const [target, link] = ['/etc/tls/archive/cert1.pem', '/etc/tls/live/cert.pem'];
    expect(kinds({ [target]: 'a' }, { [link]: 'a' }, { [target]: { digests: ['a'] } })).toEqual([]);
    expect(kinds({ [link]: 'a' }, { [target]: 'a' })).toEqual([]);
    expect(kinds({ [target]: 'a' }, { [link]: 'old' })).toEqual([`missing ${target}`, `added ${link}`]);
    expect(kinds({ [target]: 'a' }, { [target]: 'a', [link]: 'a' })).toEqual([`added ${link}`]);
    expect(kinds({ '/etc/x': 'a', '/etc/y': 'b' }, { '/etc/x': 'b', '/etc/y': 'a' })).toHaveLength(2);
  });

  it('takes no lookup table or empty file for the copy of another one', () => {
    const digest = (path: string, text: string) => contentOf(path, Buffer.from(text), new Map()).literal.slice(0, 8);
    for (const [one, other, text] of [
      ['/etc/postfix/virtual.db', '/etc/postfix/transport.db', 'table\0'],
      ['/etc/app/payments.enabled', '/etc/app/maintenance', ''],
    ] as const)
      expect(kinds({ [one]: digest(one, text) }, { [other]: digest(other, text) })).toEqual([
        `missing ${one}`,
        `added ${other}`,
      ]);
  });

  it('accepts an equal release in another folder, a patched library, and a file that is only not opened yet', () => {
    expect(kinds({ '/srv/42/app.py': 'a' }, { '/srv/43/app.py': 'a' })).toEqual([]);
    expect(kinds({ '/usr/lib/libz.so.1.3': '' }, { '/usr/lib/libz.so.1.3.1': '' })).toEqual([]);
    expect(kinds({ '/srv/lazy.py': 'a' }, {}, { '/srv/lazy.py': { digests: ['a'] } })).toEqual([]);
  });

  it.each([
    ['/etc/php/8.4/fpm/conf.d/90-site.ini', 'content'],
    ['/var/www/index.php', 'content'],
    ['/usr/lib/php/20240924/mbstring.so', 'presence'],
    ['/srv/venv/lib/_speedups.so', 'presence'],
    ['/var/lib/redis/dump.rdb', 'none'],
    ['/srv/app/var/cache/container.php', 'none'],
    ['/etc/ld.so.cache', 'none'],
  ])('compares of %s: %s', (path, expected) => expect(comparisonOf(path)).toBe(expected));

  it("takes Python's cached translation for its source", () =>
    expect(sourceOf('/srv/__pycache__/app.cpython-313.pyc')).toBe('/srv/app.py'));
});
