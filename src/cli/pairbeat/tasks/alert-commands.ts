/** `pairbeat add alert` and `pairbeat remove alert`: the command lines. */
import { Option } from 'commander';
import type { AlertFlags } from './run-alert.ts';
import type { TaskCommand } from './task-command.ts';

export const addAlert: TaskCommand<AlertFlags> = {
  name: 'add alert',
  summary: 'send alerts to a mail address or a webhook, and test that from both nodes',
  examples: [
    'add alert ops@example.com --smtp mail.example.com --smtp-user ha@example.com',
    'add alert https://chat.example.com/hooks/abc',
    'add alert ops@example.com --test',
  ],
  declare: (command) =>
    command
      .argument('<recipient...>', 'a mail address, the URL of a webhook, or - to type a secret URL')
      .option('--smtp <server>', 'the mail server, as HOST[:PORT] (default: the present one, or localhost)')
      .option('--smtp-user <name>', 'log in to it, over verified TLS; the default port is then 587')
      .option('--password-file <file>', 'read the password from a file, or - for standard input')
      .addOption(
        new Option(
          '--smtp-tls <mode>',
          'default for a remote server: verify; implicit is verified TLS from the start, as on port 465',
        ).choices(['opportunistic', 'verify', 'implicit']),
      )
      .option('--ca-file <file>', 'also trust this certificate authority, for the server or the webhook')
      .option('--plain-http', 'accept a webhook with http:// on another machine')
      .option('--from <address>', 'the sender (default: the user if that is an address, or pairbeat@NODE)')
      .option('--test', 'send the test even if nothing changes'),
  run: async (call) => (await import('./run-alert.ts')).runAddAlert(call),
};

export const removeAlert: TaskCommand = {
  name: 'remove alert',
  summary: 'stop sending alerts to a mail address or a webhook',
  examples: ['remove alert ops@example.com', 'remove alert chat.example.com'],
  declare: (command) =>
    command.argument('[recipient...]', 'a mail address, or the URL or host of a webhook (default: all of them)'),
  run: async (call) => (await import('./run-alert.ts')).runRemoveAlert(call),
};
