/**
 * Defines what a secret is, for every output and both modes, and masks secrets in values and in free text.
 *
 * A secret is one of:
 *
 *  - the value of a setting whose name suggests one, such as `password`, `community` or `api_token`;
 *  - a part of any other value: the user part of a URL, or the right side of `password=...`;
 *  - the recipient of an alert, unless it is plainly a file, a mail address or a host.
 *
 * `maskValue` and `maskRecipient` serve outputs that know what they print. For free text, such as an agent's output,
 * collect the secrets with `secretsInValue` and `secretsInRecipient`, and pass them to `maskText`. `cib/secret.ts`
 * applies all this to a CIB.
 */
export const maskedValue = '******';

/**
 * `community` is the password of SNMP. The address of a webhook is all that is needed to use it. `OCF_RESKEY_` is the
 * prefix of every parameter in an agent's environment, and `notify_key_type` describes a notification. A key to sort by
 * and a keyboard open nothing. `primary_key` and `routing_key` are credentials of some cloud services.
 */
const keyWord =
  'key(?<!(?:ocf_res|notify_|(?<![a-z])(?:sort|partition|shard|foreign|lookup)[_-]?)key)(?!(?:board|map|space|word)s?(?![a-z]))';
const secretWords = `pass(?!ive(?![a-z]))|pwd|secret|token|cred|community|${keyWord}|psk|webhook`;
const secretName = new RegExp(`${secretWords}|pin$|(?:^|[_-])pw$|^hexadecimal_kg$`, 'i');

/** Returns whether the value of a parameter, attribute or property of this name is a secret. */
export const isSecretName = (name: string | undefined): boolean => name !== undefined && secretName.test(name);

/** These attributes are named after a resource, such as `master-keycloak`, and hold a number. */
const isScore = (name: string | undefined, value: string): boolean =>
  /^(?:master|fail-count|last-failure)-/.test(name ?? '') && /^[-+]?(?:\d+|INFINITY)$/.test(value);

const isWholeSecret = (name: string | undefined, value: string): boolean => isSecretName(name) && !isScore(name, value);

// In each of these patterns, the first group introduces a secret and the second group is the secret.

/** A password may contain slashes. In `http://host:80/a@b`, the number is a port and the `@` belongs to the path. */
const urlUser =
  /(:\/\/)((?!(?<=https?:\/\/)[^\s/:]{1,255}:\d{1,5}\/)[^\s/:"<>[]{0,255}:(?!:)(?:(?!:\/\/)[^\s"]){1,512}|[^\s/"<>]{1,512})(?=@)/g;

const quotedValue = String.raw`"(?:\\"(?=[^\s"]{0,512}")|[^"\n])*"|'(?:\\'(?=[^\s']{0,512}')|[^'\n])*'`;
/** `;` and `&` end a value only before another setting or an XML entity. */
const bareValue = String.raw`[^\s,;&"']+(?:[;&](?![\w .-]{1,40}=|(?:amp|lt|gt|quot|apos|#\w{1,6});)[^\s,;&"']+){0,16}`;
const introductions = [
  // In `password= host=db`, the password is empty.
  String.raw`(?:(?:${secretWords})[\w-]{0,40}|(?<![a-z\d])(?:pin|pw))(?:[ \t]{1,40}=(?![=>])[ \t]{0,40}|=(?:[ \t]{1,40}(?![\w-]{1,40}=[^\s=]))?)`,
  String.raw`--[\w-]{0,40}(?:password|passwd|passphrase|token|secret|api-?key)[ \t]{1,40}(?!-)`,
  String.raw`(?:authorization: ?(?:bearer|basic) |\bx-[\w-]{0,40}(?:token|key): ?)`,
  // In a sentence or after a path, a colon introduces a reason.
  '(?<![a-z] |/)passw(?:or)?d: ',
];
const assignment = new RegExp(`(${introductions.join('|')})(${quotedValue}|${bareValue})`, 'gi');
const jsonMember = /((?:passw(?:or)?d|secret|token|api_?key)" ?: ?")((?:\\.|[^"\\\n]){1,4096})(?=")/gi;

/** In the lines that the nodes compare, a hash stands for the value of `env`. Guesses could be tested against it. */
const hashedVariable = /(\benv [\w-]+=)sha256:[\da-f]+/g;

/** Masks the secrets that can be recognized without the configuration: user parts of URLs, and `password=...`. */
export const maskEmbeddedSecrets = (text: string): string =>
  [urlUser, assignment, jsonMember, hashedVariable].reduce(
    (shown, pattern) => shown.replace(pattern, `$1${maskedValue}`),
    text,
  );

/** Masks a line that an error message quotes, and moves the range that the message points at accordingly. */
export function maskQuotedLine(line: string, at: number, length: number): { text: string; at: number; length: number } {
  const text = maskEmbeddedSecrets(line);
  if (text === line) return { text, at, length };
  const moved = (offset: number): number => Math.min(maskEmbeddedSecrets(line.slice(0, offset)).length, text.length);
  return { text, at: moved(at), length: Math.max(1, moved(at + length) - moved(at)) };
}

/** Returns the value of a setting as it may be shown. */
export const maskValue = (name: string | undefined, value: string): string =>
  isWholeSecret(name, value) ? maskedValue : maskEmbeddedSecrets(value);

/** Returns whether a setting has anything to hide. */
export const holdsSecret = (name: string | undefined, value: string): boolean =>
  isWholeSecret(name, value) || maskEmbeddedSecrets(value) !== value;

/** A file, a local user, mail addresses, an IP address or a host name with its domain. The last two may have a port. */
const plainRecipients = [
  /^\/[\w./-]*$/,
  /^[a-z]{1,10}$/,
  /^[\w.+-]+@[\w.-]+(?:[, ]+[\w.+-]+@[\w.-]+)*$/,
  /^(?:\d{1,3}(?:\.\d{1,3}){3}|localhost|(?:[a-z\d-]+\.)+[a-z]{2,12})(?::\d{1,5})?$/,
];

/** Returns the recipient of an alert as it may be shown. Only its agent knows what it means, so it may be a token. */
export const maskRecipient = (recipient: string): string =>
  recipient === '' || plainRecipients.some((pattern) => pattern.test(recipient)) ? recipient : maskedValue;

/** Returns the secrets in a setting, for `maskText`. */
export function secretsInValue(name: string | undefined, value: string): readonly string[] {
  const users = Array.from(value.matchAll(urlUser), (match) => match[2]!).flatMap(secretsInUrlUser);
  const assigned = [...value.matchAll(assignment), ...value.matchAll(jsonMember)].map((match) =>
    match[2]!.replace(/^["']|["']$/g, ''),
  );
  return [...(isWholeSecret(name, value) ? [value, ...secretsInUrlPath(value)] : []), ...users, ...assigned];
}

/**
 * Returns whether the value has a mask in the place of a secret. Outputs mask with six stars or with eight. Other stars,
 * as in a banner, are ordinary text.
 */
export const holdsMask = (name: string | undefined, value: string): boolean =>
  value.includes(maskedValue) &&
  (/^(?:\*{6}|\*{8})$|:\/\/\S*\*{6}/.test(value) ||
    secretsInValue(name, value).some((secret) => /^\s*\*{6,}\s*$/.test(secret)));

/** Returns the secrets in parameters or environment variables, for `maskText`. */
export const secretsInSettings = (settings: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(settings).flatMap(([name, value]) => secretsInValue(name, value));

/** Returns the secrets in the recipient of an alert, for `maskText`. */
export const secretsInRecipient = (recipient: string): readonly string[] =>
  maskRecipient(recipient) === recipient ? [] : secretsInValue('webhook', recipient);

/** A part of a URL that is at least this long may be a token. Shorter ones are words such as `root` or `services`. */
const minimumTokenLength = 12;

function secretsInUrlUser(user: string): readonly string[] {
  const colon = user.indexOf(':');
  if (colon >= 0) return [user.slice(colon + 1), percentDecoded(user.slice(colon + 1))];
  return user.length >= minimumTokenLength ? [user] : [];
}

/** A program that fails often prints only the path of its URL. */
function secretsInUrlPath(url: string): readonly string[] {
  const path = /:\/\/[^/?]*(.*)$/.exec(url)?.[1] ?? '';
  return [path, ...path.split(/[/?&=]/)].filter((part) => part.length >= minimumTokenLength);
}

function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Masking these would hide ordinary words and numbers. They are the values of switches such as `use_passphrase`. */
const tooCommon = /^(?:.{0,2}|true|false|yes|off|none|auto|\*+)$/is;

/**
 * Returns the texts to search for: each secret, each of its lines, and its spellings in JSON, XML and URLs. The longest
 * comes first, so that masking a short secret leaves no part of a longer one visible.
 */
export function spellingsOf(secrets: readonly string[]): readonly string[] {
  const spellings = secrets
    .flatMap((secret) => [secret, ...secret.split('\n').map((line) => line.trim())])
    .filter((secret) => !tooCommon.test(secret))
    .flatMap((secret) => [
      secret,
      jsonEscaped(secret),
      jsonEscaped(jsonEscaped(secret)),
      xmlEscaped(secret),
      percentEncoded(secret),
    ]);
  return [...new Set(spellings)].sort((left, right) => right.length - left.length);
}

const jsonEscaped = (text: string): string => JSON.stringify(text).slice(1, -1);

const xmlEscaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

function percentEncoded(text: string): string {
  try {
    return encodeURIComponent(text);
  } catch {
    // The text has half of a surrogate pair.
    return text;
  }
}

/** Masks the given secrets in free text, and whatever else looks like a secret. */
export const maskText = (text: string, secrets: readonly string[]): string =>
  maskEmbeddedSecrets(spellingsOf(secrets).reduce((shown, secret) => shown.replaceAll(secret, maskedValue), text));

/** Masks plain data, such as a status: its secret node attributes, and the secrets inside any other text. */
export function maskData<Value>(value: Value, property = ''): Value {
  if (typeof value === 'string') return maskEmbeddedSecrets(value) as Value;
  if (Array.isArray(value)) return value.map((item) => maskData(item)) as Value;
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).map(([name, held]) => [
    name,
    property === 'attributes' && typeof held === 'string' ? maskValue(name, held) : maskData(held, name),
  ]);
  return Object.fromEntries(entries) as Value;
}
