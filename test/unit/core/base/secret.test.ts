/** The one definition of a secret, and the masking of values and free text. */
import { expect, test, vi } from 'vitest';
import { KnownSecrets } from '../../../../src/core/base/known-secrets.ts';
import { maskRecipient, maskText, maskValue, secretsInRecipient } from '../../../../src/core/base/secret.ts';
import { maskXmlText, secretsInXmlText } from '../../../../src/core/cib/secret.ts';

test.each(['passwd', 'db_pwd', 'community', 'API_TOKEN', 'ssh_key', 'credentials', 'pin', 'master-password'])(
  'the value of %s is a secret',
  (name) => expect(maskValue(name, 'hunter2')).toBe('******'),
);

test.each([
  ['url', 'postgres://app:p@ss@db/x', 'postgres://******@db/x'],
  ['options', 'username=a,password=hunter2,ro', 'username=a,password=******,ro'],
  ['OCF_RESKEY_CRM_meta_notify_key_type', 'post', 'post'],
  ['url', 'postgres://app:ab/cd@db', 'postgres://******@db'],
  ['url', 'redis://:12/c<d@db,amqp://a:1,amqp://u:p/q@b', 'redis://******@db,amqp://a:1,amqp://******@b'],
  ['url', 'http://host:8080/users/@me', 'http://host:8080/users/@me'],
  ['dsn', 'host = db password = x port = 1', 'host = db password = ****** port = 1'],
  ['dsn', "password ='a\\'b' db_pw= c", 'password =****** db_pw= ******'],
  ['dsn', 'password= host=db', 'password= host=db'],
  ['dsn', 'Pwd=a;b&c;User Id=app', 'Pwd=******;User Id=app'],
  ['args', '--db-password x --password-file /f', '--db-password ****** --password-file /f'],
  ['header', 'Authorization: Bearer abc', 'Authorization: Bearer ******'],
  ['json', '{"user":"a","password": "b c"}', '{"user":"a","password": "******"}'],
  ['yaml', 'password: x', 'password: ******'],
  ['said', '/etc/passwd: missing', '/etc/passwd: missing'],
  ['sort_key', 'name', 'name'],
  ['keymap', 'de', 'de'],
  ['resort_key', 'x', '******'],
  ['sort_key_password', 'x', '******'],
  ['master-keycloak', '100', '100'],
  ['OCF_RESKEY_ip', '192.0.2.1', '192.0.2.1'],
])('%s=%s is shown as %s', (name, value, shown) => expect(maskValue(name, value)).toBe(shown));

test('a recipient is shown only if it is a file, a mail address or a host', () => {
  const plain = ['/var/log/alerts', 'ops@example.com', '192.0.2.1:162', 'snmp.example.com'];
  expect(plain.map(maskRecipient)).toEqual(plain);
  expect(['https://example.com/hook', 'uQiRzpo4DXgh'].map(maskRecipient)).toEqual(['******', '******']);
});

test('the token of a webhook is masked without the rest of its address', () => {
  const secrets = secretsInRecipient('https://example.com/services/T0123456789abc');
  expect(maskText('404 for T0123456789abc in services', secrets)).toBe('404 for ****** in services');
});

test('a secret is masked in its escaped spellings, and at the end of a line that was cut', () => {
  const secrets = new KnownSecrets(['a"b&c long']);
  expect(secrets.mask('a\\"b&c long a&quot;b&amp;c long a%22b%26c%20long')).toBe('****** ****** ******');
  expect(secrets.maskCutLine(`${'x'.repeat(295)}a"b&c...`)).toBe(`${'x'.repeat(295)}******...`);
});

test('secrets are found and masked in XML that does not parse', () => {
  const text = `<nvpair value='a&amp;b' name="pwd"/><nvpair name="ip" value="1"/><recipient value="https://x/y"`;
  expect(maskXmlText(text)).toBe(
    `<nvpair value="******" name="pwd"/><nvpair name="ip" value="1"/><recipient value="******"`,
  );
  expect(secretsInXmlText(text)).toEqual(['a&b', 'https://x/y']);
});

test('among thousands of known secrets, a text is searched only for those that it contains', () => {
  const secrets = new KnownSecrets(['xyz', ...Array.from({ length: 4000 }, (_, index) => `token-${index}`)]);
  const searches = vi.spyOn(String.prototype, 'replaceAll');
  const shown = secrets.mask('token-7 token-x atoken-3999b xyz');
  const count = searches.mock.calls.length;
  searches.mockRestore();
  expect(shown).toBe('****** token-x a******b ******');
  expect(count).toBeLessThan(10);
});

test('a configured secret is never forgotten, however many others come and go', () => {
  const secrets = new KnownSecrets();
  secrets.addConfigured('cib', ['former-password']);
  secrets.addConfigured('cib', ['current-password']);
  secrets.addConfigured('files', ['fence-password']);
  expect(secrets.mask('former-password')).toBe('******');
  secrets.add(Array.from({ length: 5000 }, (_, index) => `token-${index}`));
  secrets.add(['one-more']);
  expect(secrets.mask('current-password fence-password former-password')).toBe('****** ****** former-password');
});
