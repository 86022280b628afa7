/** The messages of `pairbeat add alert` and `pairbeat add web`, and of their removal. */
import type { MessageTable } from './template.ts';

export const alertAndWebSetupMessages = {
  'settings-input-unusable': { what: '{path} cannot be used: {reason}.' },
  'settings-file-edited': {
    what: 'The file {name} in the configuration directory of {node} has been edited since the command read it.',
    meaning: 'The command does not overwrite that edit.',
    advice: 'Repeat the command. If its undo fails for this reason, run "pairbeat resume --abandon" first.',
  },
  'alert-files-unapplied': {
    what: 'The configuration files of {node} have an error, or a change that its daemon has not loaded[ ({line})].',
    meaning: 'The command reloads the files, and must not apply other changes with its own.',
    advice: 'Run "pairbeat check" and "pairbeat reload" on {node}, and repeat the command.',
  },
  'alert-test-failed': {
    what: 'The test from {node} to {recipient}[ through {server}] failed: {reason}.',
    advice: '{cause}',
    values: {
      cause: {
        certificate:
          'Give "pairbeat add alert" the name for which the certificate is valid. For a private certificate authority, add --ca-file FILE.',
        connection: 'Name the mail server with --smtp HOST:PORT, and check that this node can reach it.',
        login: 'Check --smtp-user and its password. Some providers require a password that is made for applications.',
        refusal:
          'Check the recipient, and that the server relays for this node. --from sets the sender, and --smtp-user a login.',
        tls: 'Port 587 usually has STARTTLS, and port 465 TLS from the start. For the latter on another port, give "pairbeat add alert" --smtp-tls implicit. With --smtp-tls opportunistic, others on the network can read the alerts.',
        webhook: 'Check the URL, and that this node can reach it. Redirects are not followed.',
      },
    },
  },
  'web-port-taken': {
    what: 'Another program listens on TCP port {port} of {node}.',
    advice: '"ss -ltnp" on {node} names it. Stop it, or choose another port with --port.',
  },
  'web-setup-replaces-http': {
    what: '{node} serves metrics and health checks over plain HTTP on {listen}.',
    meaning:
      'The page replaces that server and speaks only HTTPS, so a load balancer that checks it would stop sending clients.',
    advice: 'Prepare Prometheus and load balancers for HTTPS, and repeat the command with --replace-http.',
  },
  'web-setup-customized': {
    what: 'The command cannot set up the web page on {node}, because {reason}.',
    advice: 'Change that, or set the page up by hand, as docs/reference/web-page.md describes.',
  },
  'web-setup-no-group': {
    what: '{node} lacks the group haclient, which the server of the web page needs.',
    advice: 'Run "groupadd -r haclient && heartbeat -R" on {node}, and repeat the command.',
  },
  'web-certificate-unusable': {
    what: 'The web page on {node} cannot use {path}: {reason}.',
    advice: 'Repeat the command with --cert and --key, or with --self-signed.',
  },
  'web-certificate-names': {
    what: 'The certificate for {node} is not valid for {missing}.',
    meaning: 'It is valid for {names}.',
    advice:
      'Give --host a name that is in the certificate and leads to the pair, or use --cert with another one, or --self-signed.',
  },
  'web-check-failed': {
    what: '{from} cannot open the web page[ of {node}] at {url}: {reason}.',
    advice: 'Allow this TCP port in every firewall between the hosts, check their clocks, and repeat the command.',
  },
  'web-server-failed': {
    what: 'The server of the web page does not start on {node}.',
    meaning: 'Its log has: {log}.',
    advice: '"journalctl -u pairbeat-web" on {node} has the whole log. Remove the cause, and repeat the command.',
  },
  'remove-name-ambiguous': {
    what: 'The pair also has a resource or unit named {name}.',
    advice: 'To remove that, run "pairbeat remove resource {name}". {other}.',
    values: {
      other: {
        web: 'To remove the web page of Pairbeat, add --page',
        alert: 'To stop alerts, name their recipients',
      },
    },
  },
  'web-not-restored': {
    what: 'The web page is not set up on {node}.',
    advice: 'Run "pairbeat add web" when this command has ended.',
  },
} satisfies MessageTable;
