/** A KVM hypervisor on which `virsh` runs over ssh. */
import { type Result, success } from '../../../../core/base/result.ts';
import { type Kind, type Login, type Machine, macsIn, passwordScript } from './kind.ts';
import { runClient } from './run.ts';

const uuidPattern = /^[\da-f-]{36}$/gm;
/** Without these, `virsh` translates its answers, and shows users other than root only their own session. */
const remoteEnvironment = ['env', 'LC_ALL=C', 'TERM=dumb', 'LIBVIRT_DEFAULT_URI=qemu:///system'];
const prompt = 'pairbeat-fencing:';

/**
 * The agent reports as off every answer that it does not know, and also a guest that continues elsewhere or later.
 * This function stands for `virsh` in its session. It passes only real states, and lists no guest that has migrated.
 * It also lists a saved guest as `saved/NAME`. A restart of libvirt turns the reason `migrated` into `unknown`.
 */
const strictVirsh = `() { case $1 in
domstate) case $(command virsh domstate --reason "$2" 2>/dev/null) in
  "shut off (migrated)"*|"shut off (saved)"*|"shut off (unknown)"*) echo "error: the guest may have been migrated or saved" ;;
  "shut off"*) echo "shut off" ;;
  running*|idle*|paused*|pmsuspended*|crashed*|"in shutdown"*) echo running ;;
  *) echo "error: the state is unknown" ;;
  esac ;;
list) command virsh list --all | while read -r id name state; do
  reason=$([[ $id = - ]] && command virsh domstate --reason "$name")
  [[ $reason =~ migrated|unknown ]] || echo "$id $name $state"
  [[ $reason =~ saved ]] && for word in "$name" $(command virsh domuuid "$name"); do echo "- saved/$word shut off"; done
  done; true ;;
*) command virsh "$@" ;;
esac; }`;

const sshScript = `#!/bin/sh
exec ssh "$@" -t "$(cat <<'END'
${remoteEnvironment.join(' ')} HISTFILE= PS1=${prompt} 'BASH_FUNC_virsh%%=${strictVirsh}' bash --noprofile --norc
END
)"
`;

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
  scripts: { ...passwordScript, 'agent-ssh': sshScript },
  async list(login) {
    const listed = await virsh(login, 'list', '--state-running', '--uuid');
    if (!listed.ok) return listed;
    const commands = listed.value.match(uuidPattern)?.map((uuid) => `dumpxml ${uuid}`);
    const described = commands === undefined ? success('') : await virsh(login, `'${commands.join(';')}'`);
    return described.ok ? success(guestsIn(described.value)) : described;
  },
  async isReadOnly(login, { uuid }) {
    // A running guest cannot be resumed, and libvirt checks the connection's rights first.
    const resumed = await virsh(login, 'resume', uuid);
    return !resumed.ok && /read.only|access denied/i.test(String(resumed.problem.fields['detail']));
  },
  restart: (login, { uuid }) => virsh(login, 'reset', uuid),
  parameters: (login, { handle, uuid }, node) => ({
    ip: login.host,
    ...('sshKey' in login.secret
      ? { identity_file: `${login.folder}/key` }
      : { password_script: `${login.folder}/print-password` }),
    ssh_path: `${login.folder}/agent-ssh`,
    ssh_options: sshOptions(login).join(' '),
    command_prompt: prompt,
    pcmk_host_map: `${node}:${handle}`,
    // The periodic check then notices a guest that was renamed, migrated or deleted. The agent lists only names.
    ...(handle !== uuid && { pcmk_host_check: 'dynamic-list' }),
  }),
};
