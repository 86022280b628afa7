/** The digests that outputs show tell configurations apart, but confirm no guess of a password. */
import { expect, it } from 'vitest';
import { maskEmbeddedSecrets } from '../../../../src/core/base/secret.ts';
import { linesForPeer, shownDigest, shownPeerDigest } from '../../../../src/daemon/configuration/shown-digest.ts';
import { maskMessage } from '../../../../src/io/log/masked-message.ts';
import { parse, parseAdded } from '../../core/config/parsing.ts';

const files = (password: string, key = 'k'.repeat(32)) =>
  parse({ haresources: `node1 db::password=${password}\n`, authkeys: `auth 1\n1 sha256 ${key}\n` }).configuration!;

it('is the real digest only without secrets and variables', () => {
  const all = [parse().configuration!, parseAdded('env LOGIN=x\n').configuration!, files('x')];
  expect(all.map((one) => shownDigest(one) === one.digest)).toEqual([true, false, false]);
});

it('depends on the password and the cluster key', () => {
  const all = [files('a'), files('a'), files('b'), files('a', 'l'.repeat(32))];
  expect(new Set(all.map(shownDigest)).size).toBe(3);
});

it('depends on neither if the key is short', () => {
  expect(shownDigest(files('a', 'short'))).toBe(shownDigest(files('b', 'brief')));
});

it('shows whether the peer differs, but not its real digest', () => {
  const [own, peer] = [files('a', 'short'), files('b', 'short')];
  const [shown, real] = [shownDigest(own).slice(0, 16), peer.digest.slice(0, 16)];
  expect(shownPeerDigest(own, own.digest.slice(0, 16), undefined)).toBe(shown);
  for (const lines of [undefined, peer.digestLines, linesForPeer(peer)])
    expect([shown, real]).not.toContain(shownPeerDigest(own, real, lines));
});

it('sends the peer lines that differ with the password, and do not contain it', () => {
  const lines = linesForPeer(files('hunter2'));
  expect(lines.join()).not.toContain('hunter2');
  expect(lines).not.toEqual(linesForPeer(files('hunter3')));
  expect(lines.map(maskEmbeddedSecrets)).toEqual(files('hunter2').digestLines.map(maskEmbeddedSecrets));
});

it('does not log the digest of a lost version', () => {
  const { digest } = files('a');
  expect(JSON.stringify(maskMessage({ code: 'configuration-diverged', fields: { digest } }))).not.toContain(digest);
});
