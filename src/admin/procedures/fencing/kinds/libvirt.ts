/** A KVM hypervisor on which `virsh` runs over ssh. */
import { type Result, success } from '../../../../core/base/result.ts';
import { type Kind, type Login, type Machine, macsIn } from './kind.ts';
import { runClient } from './run.ts';

const uuidPattern = /^[\da-f-]{36}$/gm;
/** The agent reports every state that it does not recognize as off, also a translated one. Other users than root would get their own session. */
const remoteEnvironment = ['env', 'LC_ALL=C', 'TERM=dumb', 'LIBVIRT_DEFAULT_URI=qemu:///system'];
const prompt = 'pairbeat-fencing:';

const sshOptions = ({ folder }: Login): string[] =>
  [
    `UserKnownHostsFile=${folder}/known_hosts`,
    'GlobalKnownHostsFile=/root/.ssh/known_hosts',
    'StrictHostKeyChecking=accept-new',
    'NumberOfPasswordPrompts=1',
    'ConnectTimeout=10',
    'LogLevel=ERROR',
  ].flatMap((option) => ['-o', option]);

/** The hypervisor's shell reads `words`, so they contain only constants and UUIDs. */
function virsh(login: Login, ...words: string[]): Promise<Result<string>> {
  const { folder, host, port = 22, user, secret } = login;
  const method =
    'sshKey' in secret ? ['-o', 'BatchMode=yes', '-i', `${folder}/key`] : ['-o', 'PubkeyAuthentication=no'];
  const destination = ['-p', String(port), '-l', user, '--', host];
  return runClient(
    login,
    ['ssh', ...sshOptions(login), ...method, ...destination, ...remoteEnvironment, 'virsh', ...words],
    {
      SSH_ASKPASS: `${folder}/print-password`,
      SSH_ASKPASS_REQUIRE: 'force',
    },
  );
}

export function guestsIn(xml: string): Machine[] {
  return xml.split('</domain>').flatMap((domain) => {
    const [, name, uuid] = /<name>(.*)<\/name>\s*<uuid>([\da-f-]{36})<\/uuid>/.exec(domain) ?? [];
    if (name === undefined || uuid === undefined) return [];
    // The agent passes a name to a shell unquoted, and `virsh` takes a number for an ID.
    const handle = /^[a-z][\w.-]*$/i.test(name) ? name : uuid;
    return [{ handle, name, uuid, macs: macsIn(domain.match(/<mac address=.*/g)?.join() ?? '') }];
  });
}

export const libvirt: Kind = {
  agent: 'fence_virsh',
  async list(login) {
    const listed = await virsh(login, 'list', '--uuid');
    if (!listed.ok) return listed;
    const commands = listed.value.match(uuidPattern)?.map((uuid) => `dumpxml ${uuid}`);
    const described = commands === undefined ? success('') : await virsh(login, `'${commands.join(';')}'`);
    return described.ok ? success(guestsIn(described.value)) : described;
  },
  async isReadOnly(login, { uuid }) {
    // A running guest cannot be resumed, and libvirt checks the connection's rights first.
    const resumed = await virsh(login, 'resume', uuid);
    return !resumed.ok && /read.only/i.test(String(resumed.problem.fields['detail']));
  },
  restart: (login, { uuid }) => virsh(login, 'reset', uuid),
  parameters: (login, { handle, uuid }, node) => ({
    ip: login.host,
    ...('sshKey' in login.secret
      ? { identity_file: `${login.folder}/key` }
      : { password_script: `${login.folder}/print-password` }),
    ssh_options: [
      ...sshOptions(login),
      '-t',
      ...remoteEnvironment,
      `HISTFILE= PS1=${prompt} bash --noprofile --norc`,
    ].join(' '),
    command_prompt: prompt,
    pcmk_host_map: `${node}:${handle}`,
    // The periodic check then notices a guest that was renamed or deleted. The agent lists only names.
    ...(handle !== uuid && { pcmk_host_check: 'dynamic-list' }),
  }),
};
