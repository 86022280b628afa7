/** Encrypts the TCP port of a volume with the kernel's IPsec (docs/reference/volume.md#encryption). */
import { createHash, hkdfSync } from 'node:crypto';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { failure, type Result } from '../../core/base/result.ts';
import { createReporter } from '../../core/config/findings.ts';
import { parseAuthkeys } from '../../core/config/parse/authkeys.ts';
import { linkFrom, linkRecord, linkText, type VolumeLink } from '../../core/volume/settings.ts';
import { replacePlainFile } from '../files/plain-file.ts';
import { textAt } from '../health/kernel-files.ts';
import { runCommand } from '../netlink/command-tools.ts';
import { deviceIn } from './shared-link.ts';

type Folders = { readonly haDir: string; readonly runDir: string };

/** An IKE daemon counts its IDs from 1. */
const requestId = (port: number): number => 0x7062_0000 + port;
const ip = (words: string): Promise<Result<string>> => runCommand('ip', words.split(' '));

/** Runs commands of `tc` on the link's device. Unlike nftables, `tc` is part of iproute2, and no firewall's reload flushes it. */
async function tc(
  { own, port }: VolumeLink,
  lines: (dev: string, filter: string) => string[],
): Promise<Result<string>> {
  const shown = await ip(`-o address show to ${own}`);
  const device = deviceIn(shown.ok ? shown.value : '');
  if (device === undefined) return failure('command-failed', { command: 'ip', reason: `no device has ${own}` });
  return runCommand(
    'tc',
    ['-batch', '-'],
    `${lines(`dev ${device}`, `egress pref ${30_000 + (port % 10_000)}`).join('\n')}\n`,
  );
}

/** These filters drop plain packets while the policies are missing. Those of former addresses stay, for their connection. */
function addFilters(link: VolumeLink): Promise<Result<string>> {
  const { own, peer, port } = link;
  const [protocol, handle] = [
    own.includes(':') ? 'ipv6' : 'ip',
    createHash('sha256')
      .update(own + peer)
      .digest('hex'),
  ];
  return tc(link, (dev, filter) => [
    `qdisc replace ${dev} clsact`,
    ...[`src_ip ${own} src_port`, `dst_ip ${peer} dst_port`].map(
      (match, at) =>
        `filter replace ${dev} ${filter} handle 0x${handle.slice(0, 6)}${at + 1} protocol ${protocol} flower skip_hw ip_proto tcp ${match} ${port} action drop`,
    ),
  ]);
}

/**
 * The keys outlive the sequence numbers, which repeat after a boot or a memory snapshot. GCM would then repeat its nonces,
 * and a replay window would shut the peer out. So this uses CBC with an HMAC, and TCP rejects the replayed packets.
 */
function additions({ own, peer, port, secret }: VolumeLink, from: string, clusterKeys: readonly string[]): string[] {
  const ends = `src ${from} dst ${from === own ? peer : own}`;
  const mode = `reqid ${requestId(port)} mode transport`;
  const states = [...new Set(clusterKeys)].map((key) => {
    const hex = Buffer.from(hkdfSync('sha256', key, secret, `volume ${port} ${ends}`, 68)).toString('hex');
    const keys = `enc cbc(aes) 0x${hex.slice(8, 72)} auth-trunc hmac(sha256) 0x${hex.slice(72)} 128`;
    return `state add ${ends} proto esp spi 0xf${hex.slice(1, 8)} ${mode} ${keys}${from === own ? ' extra-flag oseq-may-wrap' : ''}`;
  });
  const policy = `${port} dir ${from === own ? 'out' : 'in'} priority ${port} tmpl proto esp ${mode}`;
  return [...states, ...['sport', 'dport'].map((end) => `policy update ${ends} proto tcp ${end} ${policy}`)];
}

/** Like the daemon, the link accepts every key in authkeys, and sends with the selected one. A connection survives this call. */
export async function encryptLink(link: VolumeLink, { haDir, runDir }: Folders): Promise<Result<unknown>> {
  const record = linkRecord(runDir, link.port);
  mkdirSync(dirname(record), { recursive: true, mode: 0o700 });
  // A full /run must not prevent a repair.
  if (textAt(record) !== linkText(link)) replacePlainFile(record, linkText(link), 0o600);
  const guarded = await addFilters(link);
  const { keys = [], sendIndex } = parseAuthkeys(textAt(`${haDir}/authkeys`), createReporter()) ?? {};
  const sending = keys.find(({ index }) => index === sendIndex)?.secret;
  if (!sending) return failure('command-failed', { command: 'ip', reason: 'authkeys has no key' });
  const accepted = keys.flatMap(({ secret }) => secret || []);
  const wanted = [...additions(link, link.peer, accepted), ...additions(link, link.own, [sending])];
  const listed = await ip(`xfrm state list reqid ${requestId(link.port)}`);
  const present = [...(listed.ok ? listed.value : '').matchAll(/^(src \S+ dst \S+)\s+(proto esp spi 0xf\w+)/gm)];
  const lines = [
    ...wanted.filter((line) => !present.some(([, , id]) => line.includes(id!))),
    ...present.flatMap(([, ends, id]) => (wanted.join().includes(id!) ? [] : `state delete ${ends} ${id}`)),
  ];
  // The lines contain keys, so they must not be arguments.
  const added = await runCommand('ip', ['-batch', '-'], lines.map((line) => `xfrm ${line}\n`).join(''));
  return guarded.ok ? added : guarded;
}

/** A closed connection still repeats its unacknowledged data, so everything then stays until the next boot, unless `isForced`. */
export async function releaseLink(port: number, runDir: string, isForced = false): Promise<void> {
  if (!existsSync(linkRecord(runDir, port))) return;
  const unsent = new RegExp(`:${port.toString(16).padStart(4, '0')} (\\S+ )?\\w\\w (?!0{7})\\w{8}:`, 'i');
  if (!isForced && unsent.test(textAt('/proc/net/tcp') + textAt('/proc/net/tcp6'))) return;
  for (const end of ['sport', 'dport']) await ip(`xfrm policy deleteall proto tcp ${end} ${port} priority ${port}`);
  await ip(`xfrm state deleteall reqid ${requestId(port)}`);
  await tc(linkFrom(textAt(linkRecord(runDir, port))), (dev, filter) => [`filter delete ${dev} ${filter}`]);
  rmSync(linkRecord(runDir, port), { force: true });
}

/** Whether a packet of the peer has been decrypted since `encryptLink`. */
export async function hasReceived({ own, port }: VolumeLink): Promise<boolean> {
  const shown = await ip(`-s xfrm state list dst ${own} reqid ${requestId(port)}`);
  return shown.ok && /lifetime current:\s+[1-9]/.test(shown.value);
}
