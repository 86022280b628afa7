/** Message texts of the web page's server in `pairbeat serve`, and of its accounts (`pairbeat web-user`). */
import type { MessageTable } from './template.ts';

export const webServerMessages = {
  'web-option-needs-tls': {
    what: '{option} needs a sign-in, and on {address} passwords would cross the network unencrypted.',
    advice: 'Add --tls-cert and --tls-key, or listen on 127.0.0.1 and use an SSH tunnel.',
  },
  'web-option-needs-accounts': {
    what: '{option} needs accounts, but their file[ {path}] does not exist.',
    advice: 'Create one with "pairbeat web-user add NAME --role operator".',
  },
  'web-tls-unusable': {
    what: 'The certificate {certificateFile} and the key {keyFile} cannot be used: {reason}.',
    advice:
      'Both must be readable PEM files that belong together, without a passphrase. For the unit pairbeat-web, a key that only root may read must be /etc/ha.d/web-key.pem. If systemd cannot pass that file on, as in some containers, run "pairbeat add web", or give the group haclient read access to it.',
  },
  'web-users-unreadable': {
    what: 'The accounts in {path} cannot be read ({error}).',
    advice: 'Only root and the group haclient may read them. Use sudo, or the unit pairbeat-web.',
  },
  'web-users-malformed': {
    what: 'Line {line} of {path} is not an account, or repeats a name.',
    meaning: 'Nobody can sign in.',
    advice: 'Delete that line, and add the account again with "pairbeat web-user add".',
  },
  'web-users-unusable': {
    what: 'The server cannot read its file of accounts.',
    meaning: 'Nobody can sign in.',
    advice: 'Run "pairbeat web-user list" as root to check the file, and run the server as the unit pairbeat-web.',
  },
  'web-user-unknown': {
    what: '{path} has no account {name}.',
    meaning: 'Nothing was changed.',
    advice: '"pairbeat web-user list" shows the accounts.',
  },
  'web-password-unusable': { what: 'The password was not accepted: {reason}.', meaning: 'Nothing was changed.' },
  'web-no-accounts': {
    what: 'This server has no accounts to sign in with.',
    advice: 'Run "pairbeat add web", or create one on this node with "pairbeat web-user add NAME".',
  },
  'web-tls-needed': {
    what: 'Signing in over the network needs TLS, which this server does not have.',
    advice:
      'Run "pairbeat add web", start it with --tls-cert and --tls-key, or let it listen on 127.0.0.1 and use an SSH tunnel.',
  },
  'web-rights-missing': {
    what: 'This server lacks the rights of the group haclient, so it shows only what every user may see.',
    advice: 'Run "pairbeat add web", or "systemctl enable --now pairbeat-web".',
  },
  'web-sign-in-needed': { what: 'This needs a sign-in.', advice: 'Sign in. A session ends after 15 idle minutes.' },
  'web-sign-in-refused': { what: 'The name or the password is wrong.' },
  'web-sign-in-limited': { what: 'Too many sign-ins have failed.', advice: 'Try again in {seconds} seconds.' },
  'web-actions-off': {
    what: 'Actions are switched off on this server.',
    advice:
      'Run "pairbeat add web --user NAME". In haresources mode, run "pairbeat web-user add NAME --role operator", and start the server with --actions.',
  },
  'web-viewer-only': {
    what: 'This account is a viewer, and may not run actions.',
    advice: 'Sign in with an account that has the role operator.',
  },
  'web-token-wrong': {
    what: "The request does not have the session's token.",
    meaning: 'Nothing was changed.',
    advice: 'Reload the page.',
  },
  'web-origin-foreign': {
    what: 'The request does not come from the page of this server.',
    meaning: 'Nothing was changed.',
    advice: 'A proxy must pass the Host and Origin headers on unchanged.',
  },
  'web-host-foreign': {
    what: 'This server does not serve the page under the name[ {host}] that was asked for.',
    advice: 'Use its IP address, or start it with --host NAME.',
  },
  'web-request-invalid': { what: 'The request is not valid: {reason}.' },
  'web-json-needed': { what: 'The body of the request must have the type application/json.' },
  'web-body-too-large': { what: 'The body of the request is larger than {limit} bytes.' },
  'web-no-such-route': { what: 'The server has no such route.', advice: 'After an upgrade, reload the page.' },
  'web-method-wrong': { what: 'This route does not accept that HTTP method.' },
  'web-busy': { what: 'The server has too many open pages or requests.', advice: 'Try again in a moment.' },
  'web-fault': { what: 'The server has failed to answer this request.', advice: 'Its log has the error. Report it.' },
  'web-page-missing': {
    what: 'The file {name} of the web page cannot be read.',
    advice: 'Install Pairbeat again. In a source tree, run "npm run build".',
  },
  'web-state-unknown': { what: 'This node reports no state.', advice: 'Sign in to see the reason.' },
  'web-daemon-silent': {
    what: 'The heartbeat daemon on this node has stopped answering.',
    meaning: 'It is hung or overloaded, and the peer may take over.',
    advice: 'Look at the page of the peer, and at "journalctl -u heartbeat" on this node.',
  },
  'web-peer-unreachable': {
    what: "The peer's server at {url} cannot be reached: {reason}.",
    advice:
      'If the peer is up, check its "pairbeat serve". After a change of its certificate or address, repeat "pairbeat add web", or set --peer and --peer-cert here.',
  },
  'web-peer-unusable': {
    what: "The answer of the peer's server at {url} cannot be used: {reason}.",
    advice: "--peer must be the address of the peer's web page.",
  },
  'web-peer-wrong': {
    what: 'The server at {url} belongs to {node}, which is not the peer of this node.',
    advice: "Give --peer the peer's own address, not one that moves with the resources.",
  },
} as const satisfies MessageTable;
