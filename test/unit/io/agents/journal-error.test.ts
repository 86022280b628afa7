import { expect, it } from 'vitest';
import { errorInJournal } from '../../../../src/io/agents/journal-error.ts';

const own = (MESSAGE: unknown, id = 'b'): object => ({ MESSAGE, _PID: '70', _SYSTEMD_INVOCATION_ID: id });
const systemd = (MESSAGE: string, PRIORITY = '4'): object => ({ MESSAGE, _PID: '1', PRIORITY });

it.each([
  [
    'the error, not a warning',
    [own('[warn] could not hash'), own('[emerg] listn'), systemd('Failed')],
    '[emerg] listn',
  ],
  [
    'the first line that the service has logged as an error',
    [
      { ...own('error reports are on'), PRIORITY: '5' },
      { ...own("open '/var/log/audit' failed"), PRIORITY: '3' },
      { ...own('exiting (due to fatal error)'), PRIORITY: '2' },
    ],
    "open '/var/log/audit' failed | exiting (due to fatal error)",
  ],
  [
    'an error on standard error that precedes a logged one',
    [
      { ...own('error: cannot bind port 80'), PRIORITY: '6', _TRANSPORT: 'stdout' },
      { ...own('exiting'), PRIORITY: '3' },
    ],
    'error: cannot bind port 80 | exiting',
  ],
  [
    'no list of options',
    [own("built with '--enable-warn-error' 'CFLAGS=-Werror=format -Wno-error'"), own('cannot bind')],
    'cannot bind',
  ],
  ['the last invocation', [own('error: old', 'a'), own('no port given')], 'no port given'],
  ['the line after the error', [own('Syntax error on line 3:'), own('Listn')], 'Syntax error on line 3: | Listn'],
  ['the end of a traceback', [own('Traceback'), own(' raise KeyError(key)'), own('KeyError: PORT')], 'KeyError: PORT'],
  [
    'the exception after a logged traceback',
    [
      'ERROR in app',
      'Traceback (most recent call last):',
      '  File "a.py"',
      '    run()',
      'locale.Error: unsupported',
    ].map((line) => own(line)),
    'ERROR in app | locale.Error: unsupported',
  ],
  ['a coloured line', [own([...Buffer.from('\u001b[31mfatal\u001b[0m'), 10]), own(null)], 'fatal'],
  ['systemd for a silent service', [systemd('Starting', '6'), systemd('status=1', '5')], 'status=1'],
  ['nothing from an empty journal', [], ''],
])('quotes %s', (_, entries, expected) => {
  expect(
    errorInJournal(
      entries
        .map((entry) => `${JSON.stringify(entry)}\n`)
        .reverse()
        .join(''),
    ),
  ).toBe(expected);
});
