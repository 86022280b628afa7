/**
 * Tests enrolment with the real corosync-qnetd-certutil. A stand-in for ssh runs each command in a mount namespace, in
 * which temporary folders replace /etc/corosync/qnetd and /run.
 */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { QnetdCredentials } from '../../../../../src/io/witness/qnetd/credentials.ts';
import { type Enrolment, enrolOverSsh } from '../../../../../src/io/witness/qnetd/enrolment.ts';
import { openQnetd } from '../../../../../src/io/witness/qnetd/qnetd-witness.ts';
import { mountNamespace } from '../../../../support/abilities.ts';
import { needs } from '../../../../support/needs.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { holderAfter } from '../conformance.ts';
import { holdTimeouts } from './held-timers.ts';
import { qnetdPrograms, startQnetd } from './qnetd-server.ts';

const sshStandIn = `#!/bin/sh
for command; do :; done
cd "$(dirname "$0")/.."
echo 'Welcome to the witness'
exec unshare --mount sh -c 'mount --bind etc /etc/corosync/qnetd && mount -n --bind run /run && TMPDIR=$PWD/tmp exec sh -c "$1"' sh "$command"
`;

describe('enrolment over ssh', () => {
  needs(...qnetdPrograms, mountNamespace);
  let host: string;
  const inDatabase = (name: string): string => join(host, 'etc/nssdb', name);
  const install = (name: string, script: string): void =>
    writeFileSync(join(host, 'bin', name), script, { mode: 0o755 });
  const enrol = (changes: Partial<Enrolment> = {}) =>
    enrolOverSsh({ destination: 'witness', name: 'web', owner: 'alpha beta', ...changes });
  const enrolled = async (changes: Partial<Enrolment> = {}): Promise<QnetdCredentials> => {
    const result = await enrol(changes);
    if (!result.ok) throw new Error(JSON.stringify(result.problem));
    return result.value;
  };

  beforeEach(() => {
    host = temporaryDirectory();
    for (const folder of ['bin', 'etc', 'run/corosync-qnetd', 'tmp'])
      mkdirSync(join(host, folder), { recursive: true });
    install('ssh', sshStandIn);
    vi.stubEnv('PATH', `${join(host, 'bin')}:${process.env['PATH']}`);
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    const leftovers = readdirSync(join(host, 'tmp'));
    rmSync(host, { recursive: true, force: true });
    expect(leftovers).toEqual([]);
  });

  it('creates a CA once, and returns credentials with which the server gives its vote', async () => {
    const credentials = await enrolled();
    expect((await enrolled({ name: 'mail' })).ca).toBe(credentials.ca);
    const server = await startQnetd();
    onTestFinished(() => server.close());
    const configuration = server.configurationFor('web');
    await server.stop();
    for (const name of ['cert9.db', 'key4.db']) cpSync(inDatabase(name), join(server.directory, name));
    await server.start();
    for (const [name, text] of Object.entries(credentials))
      writeFileSync(join(configuration.credentialsDirectory, `${name}.pem`), text);
    const witness = openQnetd(configuration, { self: 'alpha', peer: 'beta' });
    onTestFinished(() => witness.close());
    expect(await holderAfter(witness, 'claim')).toBe('self');
  });

  it("refuses another pair's name and changes nothing, but renews its own from either node", async () => {
    const { cert } = await enrolled();
    const signed = readFileSync(inDatabase('cluster-web.crt'));
    expect(await enrol({ owner: 'gamma delta' })).toMatchObject({ problem: { code: 'qnetd-name-signed' } });
    expect(readFileSync(inDatabase('cluster-web.crt'))).toEqual(signed);
    expect((await enrolled()).cert).not.toBe(cert);
    await enrolled({ owner: 'the other node', previousCertificate: cert });
    await enrolled();
  });

  it('refuses the name of a connected cluster', async () => {
    holdTimeouts();
    const server = await startQnetd({ keepsSilentMembers: true });
    onTestFinished(() => server.close());
    symlinkSync(join(server.directory, 'socket'), join(host, 'run/corosync-qnetd/corosync-qnetd.sock'));
    const other = openQnetd(server.configurationFor('web'), { self: 'gamma', peer: 'delta' });
    await holderAfter(other, 'claim');
    onTestFinished(() => other.close());
    expect(await enrol()).toMatchObject({ problem: { code: 'qnetd-name-in-use' } });
    expect(readdirSync(join(host, 'etc'))).toEqual([]);
  });

  it('keeps the earlier certificate and the CA when signing fails', async () => {
    await enrolled();
    rmSync(inDatabase('key4.db'));
    const files = () => ['cluster-web.crt', 'qnetd-cacert.crt'].map((name) => readFileSync(inDatabase(name)));
    const before = files();
    expect(await enrol()).toMatchObject({ problem: { code: 'qnetd-signing-failed' } });
    expect(await enrol({ name: 'mail' })).toMatchObject({ problem: { code: 'qnetd-signing-failed' } });
    expect(files()).toEqual(before);
    expect(readdirSync(inDatabase('.'))).not.toContain('cluster-mail.crt');
  });

  it('uses sudo for a user other than root', async () => {
    install('id', '#!/bin/sh\necho 1000\n');
    install('sudo', '#!/bin/sh\necho "sudo: a password is required" >&2; exit 1\n');
    expect(await enrol()).toMatchObject({ problem: { fields: { reason: 'sudo: a password is required' } } });
    install('sudo', '#!/bin/sh\nshift; exec "$@"\n');
    await enrolled();
  });

  it("reports ssh's own failure", async () => {
    install('ssh', '#!/bin/sh\necho "Permission denied (publickey)." >&2; exit 255\n');
    expect(await enrol()).toMatchObject({
      problem: { code: 'qnetd-ssh-failed', fields: { reason: 'Permission denied (publickey).' } },
    });
  });

  it.each(['', '../web', '-web', 'my web', 'web\nx', '$HOME', 'x'.repeat(65)])('refuses the name %j', async (name) => {
    expect(await enrol({ name })).toMatchObject({ problem: { code: 'qnetd-name-invalid' } });
  });
});
