/**
 * Tests the message catalogue: every problem code in the source has a text, the texts use only fields that exist, and
 * the reference pages match.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, describe as group, it } from 'vitest';
import { catalogue, describe, describeLine, templateOf } from '../../../src/messages/catalogue.ts';
import { exitCodeTable, problemsReference } from '../../../src/protocol/problem-reference.ts';
import { expectGolden } from '../../support/golden.ts';

const root = join(import.meta.dirname, '../../..');

interface Source {
  readonly path: string;
  readonly text: string;
}

function sourcesBelow(folder: string): Source[] {
  return (
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .map((name) => join(folder, name))
      // The findings of the configuration parsers have their own texts.
      .filter((path) => !path.startsWith('src/core/config/') && !path.startsWith('src/messages'))
      .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }))
  );
}

const sources = [...sourcesBelow('src'), ...sourcesBelow('resource-agents')];

/** `failure('code', ...)` and `{ code: 'code' ... }`, also behind a condition. */
function codesIn({ text }: Source): string[] {
  const direct = [
    ...text.matchAll(/\bfailure\(\s*'([a-z][a-z0-9-]*)'/g),
    ...text.matchAll(/\bcode: '([a-z][a-z0-9-]*)'/g),
  ];
  const conditional = [...text.matchAll(/\bcode: [^{},\n]*\? '([a-z][a-z0-9-]*)' : '([a-z][a-z0-9-]*)'/g)];
  return [
    ...direct.map((match) => match[1] ?? ''),
    ...conditional.flatMap((match) => [match[1] ?? '', match[2] ?? '']),
  ];
}

/**
 * Hyphenated strings that are not problem codes, such as counters, outcomes and formats. Any other such literal in the
 * core, io or the daemon is assumed to be a code, and needs a text.
 */
const otherHyphenatedWords = new Set(
  `
    a-z
    acknowledge-split
    list-units
    ko-count ping-int ping-timeout connect-int socket-check-timeout max-buffers
    pairbeat-serve
    sandbox-permit
    planned-work
    verdict-planned
    catching-up
    lag-bytes
    lag-seconds
    resource-agent
    no-watchdog
    not-found
    no-slot
    posix-extended
    old-data
    never-twice
    running-twice
    other-disks
    program-exposed
    program-refused
    env-reaches-user
    msgwait-short
    started-on-this-node-by-pairbeat
    timeout-short
    aes-256-gcm
    agent-host
    chacha20-poly1305
    changed-packet-accepted
    daemon-reload
    dynamic-list
    generation-waiting
    given-up
    ha-cluster
    hbapi-clstat
    ip-request
    ip-request-resp
    lha-snmpagent
    longest-silence
    line-ends
    list-unit-files
    lost-track
    meta-data
    missing-segment
    netstring-with-auth
    no-effect
    not-a-message-of-the-node send-queue-full send-delayed
    not-executable
    not-running
    not-sent
    not-started
    pairbeat-identity
    post-start
    post-stop
    pre-start
    pre-stop
    query-cstatus
    rate-limited
    reload-agent
    respond-cstatus
    retransmit-requests
    right-key-rejected
    sourceip-sourceport
    sourceip-sourceport-destport
    stale-generation
    stale-incarnation
    start-failed
    stop-failed
    no-magic-close
    test-failed
    two-keepalives
    utf-8
    validate-all
    warm-up
    weak-watchdog
    while-paused
    wrong-key-accepted
    wrong-result
    check-resize fence-peer new-minor new-resource read-dev-uuid resource-and-stonith resource-only split-brain
    replace-disk volume-handler lvm-activate vdo-vol systemd-detect-virt
    fence-tools pairbeat-placeholder x-pairbeat-peer time-wait control-group
    may-help better-host no-better-host cannot-stop stop-overdue moved-too-often pairbeat-holds-follow
  `
    .trim()
    .split(/\s+/),
);

function hyphenatedIn({ text }: Source): string[] {
  const code = text.replace(/^import .*$/gm, '');
  return [...code.matchAll(/'([a-z]+(?:-[a-z0-9]+)+)'/g)].map((match) => match[1] ?? '');
}

group('the catalogue', () => {
  it('finds the problem codes in the source', () => {
    const all = sources.flatMap(codesIn);
    expect(all).toContain('group-stop-failed');
    expect(all).toContain('device-missing');
    expect(sources.flatMap(hyphenatedIn)).toContain('peer-returned');
    expect(all.length).toBeGreaterThan(100);
  });

  it('has a text for every code in the source', () => {
    const without = sources.flatMap((source) =>
      codesIn(source)
        .filter((code) => templateOf(code) === undefined)
        .map((code) => `${source.path}: ${code}`),
    );
    expect(without).toEqual([]);
  });

  it('has a text for every other string in the core, io and daemon that looks like a code', () => {
    // The CIB and the scheduler use Pacemaker's hyphenated names (no-quorum-policy, on-fail), so they are exempt.
    const watched = sources.filter(({ path }) =>
      /^(src\/(core(?!\/(cib|scheduler|migration)\/)|io|daemon|client)|resource-agents)\//.test(path),
    );
    const without = watched.flatMap((source) =>
      hyphenatedIn(source)
        .filter((word) => templateOf(word) === undefined && !otherHyphenatedWords.has(word))
        .map((word) => `${source.path}: ${word}`),
    );
    expect(without).toEqual([]);
  });

  it('uses only fields that the reporting code supplies', () => {
    const missing = sources.flatMap(({ path, text }) =>
      [
        ...text.matchAll(/(?:\bfailure\(\s*'([a-z-]+)',|\bcode: '([a-z-]+)',\s*fields:)\s*\{([^{}.]|\.(?!\.\.))*\}/g),
      ].flatMap((match) => {
        const code = match[1] ?? match[2] ?? '';
        const literal = match[0].slice(match[0].indexOf('{') + 1, -1);
        const given = [...literal.matchAll(/(?:^|,)\s*(\w+)\s*(?=:|,|$)/g)].map((name) => name[1]);
        return neededBy(code)
          .filter((name) => !given.includes(name))
          .map((name) => `${path}: ${code} without ${name}`);
      }),
    );
    expect(missing).toEqual([]);
  });

  it('has each code once, in whole sentences', () => {
    const codes = Object.values(catalogue).flatMap((words) => Object.keys(words));
    expect(codes.filter((code, index) => codes.indexOf(code) !== index)).toEqual([]);
    const broken = Object.values(catalogue).flatMap((words) =>
      Object.entries(words)
        .filter(
          ([, { what, meaning = '', advice = '' }]) =>
            [what, meaning, advice].some((text) => text !== '' && !/(?:[.?!)]|^\[?\{\w+\}\]?)$/.test(text)) ||
            unbalanced(what + meaning + advice),
        )
        .map(([code]) => code),
    );
    // Chmod commands are shown as they are to be typed.
    expect(broken).toEqual(['agent-not-executable', 'agent-file-unsafe']);
  });

  it('has a row in the message reference for every code', () => {
    const rows = problemsReference().match(/(?<=^\| `)[^`]+(?=` \| \S)/gm);
    expect(rows?.sort()).toEqual(Object.values(catalogue).flatMap(Object.keys).sort());
  });

  it('matches the table in docs/reference/exit-codes.md, which leaves the problems to the message reference', () => {
    expect(problemsReference()).toMatch(/^\| 105 \| no such object \| .*`explain-nothing`/m);
    const path = join(root, 'docs/reference/exit-codes.md');
    const [table, page] = [/^\| code \| meaning \|(\n\|.*)*/m, readFileSync(path, 'utf8')];
    expect(page).toMatch(table);
    expectGolden(
      path,
      page.replace(table, () =>
        exitCodeTable()
          .replace(/[^|\n]*\|$/gm, '')
          .trimEnd(),
      ),
    );
  });
});

/** Returns the required placeholders of a code: those outside square brackets. */
function neededBy(code: string): string[] {
  const { what = '', meaning = '', advice = '' } = templateOf(code) ?? {};
  const certain = `${what} ${meaning} ${advice}`.replace(/\[[^[\]]*\]/g, '');
  return [...certain.matchAll(/\{(\w+)\}/g)].map((match) => match[1] ?? '');
}

function unbalanced(text: string): boolean {
  const rest = text.replace(/\[[^[\]]*\]/g, '').replace(/\{\w+\}/g, '');
  return /[[\]{}]/.test(rest);
}

group('a description', () => {
  it('fills in fields, and omits optional parts whose field is missing', () => {
    const full = describe({ code: 'group-start-failed', fields: { group: 'web', reason: 'no license' } });
    expect(full.what).toBe('web could not be started: no license.');
    expect(full.advice).toContain('"pairbeat cleanup web"');
    expect(describe({ code: 'group-start-failed', fields: { group: 'web', reason: '' } }).what).toBe(
      'web could not be started.',
    );
  });

  it("does not double the full stop of a field's value", () => {
    const said = (reason: string) =>
      describe({ code: 'ra-start-fails', fields: { exitCode: 1, meaning: 'x', said: reason } }).what;
    expect([said('Refused'), said('Refused.'), said('Refused ...')].map((text) => text.slice(-4))).toEqual([
      'sed.',
      'sed.',
      '....',
    ]);
  });

  it('reports an attribute without a value as deleted', () => {
    expect(describe({ code: 'attribute-changed', fields: { name: 'master-db', value: '', former: '100' } }).what).toBe(
      'The attribute master-db of this node is now deleted (it was 100).',
    );
  });

  it('marks a missing required field', () => {
    expect(describe({ code: 'peer-silent', fields: {} }).what).toContain('(peer not given)');
  });

  it('shows an unknown code with its fields', () => {
    expect(describe({ code: 'flux-capacitor-empty', fields: { level: 0 } })).toEqual({
      what: 'flux capacitor empty (level=0).',
      meaning: 'This version of Pairbeat has no text for that code.',
      advice: 'Run "pairbeat explain flux-capacitor-empty" with the same version as the daemon.',
    });
    expect(describe({ code: 'constructor', fields: {} }).what).toBe('constructor.');
  });

  it('removes control characters and truncates long fields', () => {
    const line = describeLine({
      code: 'operation-failed',
      fields: {
        group: 'g',
        resource: 'r',
        action: 'stop',
        outcome: 'failed',
        exitCode: 1,
        reason: `\u001b[2J\n\u202e${'x'.repeat(10_000)}`,
      },
    });
    expect(line).not.toMatch(/[\u0000-\u001f\u202e]/);
    expect(line.length).toBeLessThan(600);
  });

  it("does not expand placeholders inside a field's value", () => {
    expect(describe({ code: 'no-such-group', fields: { group: '{who} [x]' } }).what).toBe(
      'There is no resource or group named {who} [x].',
    );
  });
});
