/**
 * The example keys from manuals, sample files and tutorials, in lower case. The parser of authkeys reports them as
 * weak, because an attacker would try them first.
 */
export const placeholderKeys: readonly string[] = [
  'hi!',
  'hello!',
  'hello',
  'secret',
  'mysecret',
  'my_secret',
  'secretkey',
  'mysecretkey',
  'yoursecretkey',
  'your_secret_key',
  'setyourkeyhere',
  'somepassword',
  'mypassword',
  'yourpassword',
  'password',
  'changeme',
  'test',
  'testlab',
  'labsecret',
  'heartbeat',
  'linux-ha',
  'key',
  'sha1key',
  'thisisasamplekeyanythingalphanumericisgoodhere',
  'replace-this-with-a-key-from-pairbeat-keygen',
];
