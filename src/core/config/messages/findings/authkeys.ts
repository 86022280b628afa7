/**
 * The texts of the findings about authkeys, which are part of the table in `../finding-texts.ts`. No text ever contains
 * a key.
 *
 * `heartbeat` is how Heartbeat 3.0.6 reacts to the same file; `misreads` means that it starts but behaves differently.
 * A finding with `onlyAsHeartbeat` is shown only by `pairbeat check --as-heartbeat`.
 */
import type { FindingText } from '../finding-texts.ts';

const keygenAdvice = 'Generate a strong key with `pairbeat keygen`, and copy the file to the peer.';

export const authkeysTexts = {
  'authkeys-character': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ character }) =>
      `this line contains a character that is invisible or in a legacy encoding (${character}), so the nodes might read different keys`,
    advice: () =>
      'Retype the line or generate a new key with `pairbeat keygen --write`, and copy the file to the peer.',
  },
  'authkeys-mode': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ mode }) => `mode ${mode}: users other than the owner can read the keys`,
    advice: ({ path }) => `Run \`chmod 600 ${path}\`, and generate new keys if others may have read them.`,
  },
  'authkeys-mode-writable': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ mode }) =>
      `mode ${mode}: users other than the owner can write or execute this file, and whoever can change the keys can impersonate a node`,
    advice: ({ path }) => `Run \`chmod 600 ${path}\`. Heartbeat checks only the read permissions.`,
  },
  'authkeys-owner': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ owner, expected }) =>
      `the file belongs to user ${owner}, who can replace the keys; it must belong to ${expected}`,
    advice: ({ path, expected }) => `chown ${expected} ${path}`,
  },
  'authkeys-not-regular': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ path, kind }) => `${path} is ${kind}, not a regular file, so its contents could be swapped`,
    advice: () => 'Replace it with a regular file.',
  },
  'authkeys-auth-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: () => 'there is no `auth` line to select the key that signs outgoing packets',
    advice: () => `The file needs \`auth 1\`, and below it \`1 aes256gcm KEY\`. ${keygenAdvice}`,
  },
  'authkeys-key-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ index }) => `no line below \`auth ${index}\` defines key ${index}`,
    advice: ({ above }) =>
      above
        ? 'The key is defined above the auth line, but must come below it. Swap the two lines.'
        : 'Add `KEY-NUMBER aes256gcm KEY`, or select another key in the auth line.',
  },
  'authkeys-auth-late': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ index, line }) =>
      `this line selects key ${index}, which is defined above it in line ${line}; Heartbeat interprets that differently`,
    advice: () => 'Keep one auth line, at the top.',
  },
  'authkeys-auth-again': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ line }) => `there is already an auth line in line ${line}; the last one applies`,
    advice: () => 'Keep one auth line, at the top.',
  },
  'authkeys-auth-line': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: () => 'a line that begins with a letter must be `auth NUMBER`',
    advice: () => 'Lines are `auth NUMBER`, `NUMBER METHOD KEY`, or begin with #.',
  },
  'authkeys-line': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: () => 'this is neither an auth line nor a key',
    advice: () => 'Lines are `auth NUMBER`, `NUMBER METHOD KEY`, or begin with #.',
  },
  'authkeys-index': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ index }) => `keys are numbered 1 to 15, not ${index}`,
  },
  'authkeys-index-zero': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: () => 'key number 0 works, but is outside the range that Heartbeat documents (1 to 15)',
    advice: () => 'Renumber it on both nodes.',
  },
  'authkeys-index-again': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ index, line }) => `key ${index} is already defined in line ${line}; this definition applies`,
    advice: () => 'Remove one of them. To rotate keys without an interruption, give the new key its own number.',
  },
  'authkeys-method': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ method }) => `there is no method "${method}"`,
    advice: ({ nearest }) =>
      `The methods are sha256 and sha512, aes256gcm and chacha20poly1305 with encryption, and sha1, md5 and crc for a Heartbeat peer.${nearest ? ` Did you mean ${nearest}?` : ''}`,
  },
  'authkeys-crc-key': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: () => 'crc is a checksum and takes no key',
    advice: () =>
      'To protect against forged packets, change crc to aes256gcm (or sha1 with a Heartbeat peer) on both nodes.',
  },
  'authkeys-secret-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ method }) => `${method} needs a key`,
    advice: () => keygenAdvice,
  },
  'authkeys-words-ignored': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: () => 'a key is a single word: the text after it is ignored, and quotes count as part of the key',
    advice: () => 'Remove the rest of the line, or the spaces in the key.',
  },
  'authkeys-weak': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ weakness }) => `WEAK AUTH: ${weakness}`,
    advice: () => keygenAdvice,
  },
  'authkeys-unknown-to-heartbeat': {
    severity: 'note',
    heartbeat: 'refuses',
    onlyAsHeartbeat: true,
    problem: ({ method }) => `Heartbeat 3.0.6 does not support ${method}, and could not read packets that use it`,
    advice: () => 'Use sha1 with a Heartbeat peer, or before you return to Heartbeat.',
  },
  'authkeys-rotation': {
    severity: 'note',
    heartbeat: 'misreads',
    onlyAsHeartbeat: true,
    problem: () => 'with several keys, Heartbeat 3.0.6 verifies incoming packets only with its own sending key',
    advice: () =>
      "Nodes that send with different keys would reject each other's packets. With Heartbeat, change keys while both nodes are stopped.",
  },
} as const satisfies Record<string, FindingText>;

/** The entries of `Authentication.weaknesses`, which `check`, `status` and the log show after the label WEAK AUTH. */
export const weaknessTexts = {
  crc: (index: number) => `key ${index} uses crc, a checksum without a key: anyone on the network can forge packets`,
  oldHash: (index: number, method: string) =>
    `key ${index} uses ${method}, which is outdated and only for Heartbeat peers`,
  short: (index: number) => `key ${index} is shorter than 16 characters and can be guessed from a recorded packet`,
  placeholder: (index: number) => `key ${index} is a well-known example from documentation`,
};
