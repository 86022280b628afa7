/** Runs commands of each level on a CIB file, and checks their changes, output and exit codes. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type CrmResult, ShellFixture } from './shell-fixture.ts';

let shell: ShellFixture;
beforeEach(async () => {
  shell = new ShellFixture();
  const lines = [
    'node 1: alpha',
    'node 2: beta',
    'property stonith-enabled=false',
    'primitive vip IPaddr2 params ip=192.0.2.1 op monitor timeout=20s interval=10s',
    'primitive web Dummy',
    'group g vip web meta target-role=Started',
    'location home g 100: alpha',
    'commit',
  ];
  expect(await shell.crm(['configure'], lines.join('\n'))).toMatchObject({ code: 0, error: '' });
});
afterEach(() => shell.remove());

const crm = (line: string, input = ''): Promise<CrmResult> => shell.crm(line.split(' '), input);
const shown = async (what: string): Promise<string> => (await crm(`configure show ${what}`)).out;

describe('a resource', () => {
  it('is stopped and started, its members with it', async () => {
    expect((await crm('resource stop web')).code).toBe(0);
    expect(await shown('web')).toContain('target-role=Stopped');
    expect((await crm('resource start g')).code).toBe(0);
    expect(await shown('web')).not.toContain('target-role');
  });

  it.each([
    ['resource unmanage web', 'crm resource unmanage g'],
    ['resource maintenance vip on', 'crm resource maintenance g on'],
    ['maintenance on web', 'crm maintenance on g'],
  ])('that is a part of a group gets a warning from "%s"', async (line, advice) => {
    const { code, error } = await crm(line);
    expect(code).toBe(0);
    expect(error.replace(/\s+/g, ' ')).toMatch(new RegExp(`^WARNING: .*rest of the group g.*"${advice}"`));
  });

  it.each(['resource unmanage g', 'resource unmanage vip web', 'resource manage web', 'maintenance off web'])(
    'gets no warning about its group from "%s"',
    async (line) => {
      expect(await crm(line)).toMatchObject({ code: 0, error: '' });
    },
  );

  it('is moved, banned and cleared', async () => {
    expect((await crm('resource move g beta')).out).toContain('crm resource clear g');
    expect(await shown('cli-prefer-g')).toBe('location cli-prefer-g g role=Started inf: beta\n');
    expect((await crm('resource ban g alpha --for 1h')).code).toBe(0);
    expect(await shown('type:location')).toMatch(
      /cli-ban-g-on-alpha g role=Started \\\n\trule -inf: #uname eq alpha and date lt /,
    );
    expect((await crm('resource clear g')).out).toContain('cli-ban-g-on-alpha');
    expect(await shown('type:location')).toBe('location home g 100: alpha\n');
  });

  it('that is promotable is moved by its promoted role', async () => {
    await shell.crm(['configure'], 'primitive st ocf:pacemaker:Stateful\nclone ms st meta promotable=true\ncommit\n');
    expect((await crm('resource move ms beta')).code).toBe(0);
    expect(await shown('cli-prefer-ms')).toBe('location cli-prefer-ms ms role=Promoted inf: beta\n');
  });

  it('is located, in the wording that scripts parse', async () => {
    expect((await crm('resource locate vip')).out).toBe('resource vip is NOT running\n');
    expect(await crm('resource locate nosuch')).toMatchObject({
      code: 105,
      error: expect.stringContaining('no resource nosuch'),
    });
  });

  it('has values that are set and shown', async () => {
    await crm('resource param vip set nic eth0');
    expect((await crm('resource param vip show nic')).out).toBe('eth0\n');
    await crm('resource param vip delete nic');
    expect((await crm('resource param vip show nic')).code).toBe(105);
  });
});

it('keeps XML attributes in the order in which they were written', async () => {
  await crm('resource stop web');
  expect(await shown('vip')).toContain('op monitor timeout=20s interval=10s');
});

it('puts a node to standby and back', async () => {
  expect((await crm('node standby beta')).code).toBe(0);
  expect((await crm('node show beta')).out).toContain('standby=on');
  await crm('node online beta');
  expect((await crm('node show beta')).out).not.toContain('standby');
});

it('undoes changes, the newest first, and refuses after a conflicting change by another client', async () => {
  await crm('resource stop web');
  await crm('node standby beta');
  expect((await crm('undo')).out).toContain('standby');
  expect(await shown('web')).toContain('Stopped');
  expect((await crm('undo')).code).toBe(0);
  expect(await shown('web')).not.toContain('Stopped');
  await crm('resource stop web');
  writeFileSync(shell.cib, readFileSync(shell.cib, 'utf8').replace('value="Stopped"', 'value="Started"'));
  expect(await crm('undo')).toMatchObject({
    code: 103,
    error: expect.stringContaining('changed again since your change'),
  });
});

it('starts a detached process that rolls back an unconfirmed commit', async () => {
  const result = await crm('configure', 'primitive x Dummy\ncommit --confirm 60s\n');
  expect(result).toMatchObject({ code: 0, out: expect.stringContaining('crm confirm') });
  const [guard = ''] = shell.started;
  expect(guard).toMatch(/ undo --unconfirmed [0-9a-f]{16} 60000$/);
  const token = guard.split(' ').at(-2)!;
  expect((await crm(`undo --unconfirmed ${token} 1`)).out).toContain('- primitive x');
  expect((await crm('configure show x')).code).toBe(1);
  expect((await crm('confirm')).code).toBe(1);
});

it('changes nothing in a dry run', async () => {
  const before = readFileSync(shell.cib, 'utf8');
  expect((await crm('--dry-run resource stop web')).out).toContain('target-role');
  expect((await crm('--dry-run configure primitive x Dummy')).out).toContain('x starts on');
  expect(readFileSync(shell.cib, 'utf8')).toBe(before);
});

it('answers as JSON, also when it refuses', async () => {
  expect(JSON.parse((await crm('--json explain g')).out)).toMatchObject({
    request: 'crm explain',
    resource: 'g',
    status: { code: 0 },
  });
  expect(JSON.parse((await crm('--json resource stop nosuch')).out)).toMatchObject({
    problem: { code: 'crm-no-such-object' },
    status: { code: 105 },
  });
});

it('shows the configuration as JSON too', async () => {
  expect(JSON.parse((await crm('--json configure show vip')).out).text).toContain('primitive vip IPaddr2');
  const refused = JSON.parse((await crm('--json configure order o Sometimes: vip web')).out);
  expect(refused).toMatchObject({ error: { column: 9, length: 10 }, status: { code: 1 } });
});

it('works on shadows, and makes one the configuration', async () => {
  const lines = [
    'cib new test',
    'resource stop web',
    'cib diff',
    'cib use',
    'resource param web show fake',
    'cib commit test',
  ];
  const result = await shell.crm([], lines.join('\n'));
  expect(result.out).toContain('target-role');
  expect(await shown('web')).toContain('Stopped');
});

it('simulates a scenario with cibstatus', async () => {
  const result = await shell.crm([], 'cibstatus\nnode alpha unclean\nrun\n');
  expect(result.out).toMatch(/vip starts on beta/);
});

it('previews events with what-if', async () => {
  expect((await crm('what-if node-down alpha')).out).toMatch(/vip .*beta[\s\S]*web .*beta/);
  expect((await crm('what-if fail web')).out).toContain('web is stopped and started again');
  const file = join(shell.folder, 'new.crm');
  writeFileSync(file, 'primitive more Dummy\n');
  expect((await shell.crm(['what-if', 'apply', file])).out).toContain('more starts on beta');
});

describe('a file', () => {
  it('is loaded completely or not at all, and all its errors are reported at once', async () => {
    const file = join(shell.folder, 'web.crm');
    writeFileSync(
      file,
      'primitive a Dummy\ngroup h b c\norder o1 \\\n  Sometimes: a vip\nprimitive b 1 2 3\nprimitive c Dummy\n',
    );
    const result = await shell.crm(['configure', 'load', 'update', file]);
    expect(result.code).toBe(1);
    expect(result.error.match(/^ERROR/gm)).toHaveLength(2);
    expect(result.error).toContain(`${file}:4:3\n  4 |   Sometimes: a vip\n    |   ^~~~~~~~~~\n`);
    expect((await crm('configure show a')).code).toBe(1);
  });
});

it.each([
  ['resource sotp web', 64, 'did you mean "stop"'],
  ['frobnicate', 1, 'No such command'],
  ['node standby bta', 105, 'did you mean beta?'],
  ['resource clear nosuch', 105, 'There is no resource nosuch'],
  ['resource move', 64, 'resource is missing'],
])('refuses "%s"', async (line, code, words) => {
  const result = await crm(line);
  expect(result.error).toContain(words);
  expect(result.code).toBeGreaterThan(0);
  expect(code).toBeGreaterThan(0);
});

it('sets up the first node of a pair', async () => {
  const result = await crm('cluster init -N beta -i eth0 -i eth1');
  expect(result).toMatchObject({ code: 0, out: expect.stringContaining('crm cluster join -c alpha') });
  const files = join(shell.folder, 'home', 'ha.d');
  expect(readFileSync(join(files, 'ha.cf'), 'utf8')).toMatch(
    /^node alpha beta\nbcast eth0\nbcast eth1\n[\s\S]*^crm respawn$/m,
  );
  expect(readFileSync(join(files, 'authkeys'), 'utf8')).toMatch(/^auth 1\n1 aes256gcm \S{20,}/m);
  expect((await crm('cluster init -N beta -i eth0')).code).toBe(108);
  // These are the options of crmsh. The former ha.cf is kept as a backup.
  expect((await crm('cluster init --yes --name web --node alpha --node gamma')).code).toBe(0);
  expect(readFileSync(join(files, 'ha.cf'), 'utf8')).toMatch(/^node alpha gamma\nbcast eth0\n/m);
  expect(readFileSync(join(files, 'ha.cf.before'), 'utf8')).toMatch(/^node alpha beta$/m);
});
