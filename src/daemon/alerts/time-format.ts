/**
 * Formats the timestamp that an alert agent receives, according to its `timestamp-format`. It supports the common
 * conversions of strftime(3) and date(1), in this node's local time.
 */
const twoDigits = (value: number): string => String(value).padStart(2, '0');
const days = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

const conversions: Readonly<Record<string, (time: Date) => string>> = {
  Y: (time) => String(time.getFullYear()),
  y: (time) => twoDigits(time.getFullYear() % 100),
  m: (time) => twoDigits(time.getMonth() + 1),
  d: (time) => twoDigits(time.getDate()),
  e: (time) => String(time.getDate()).padStart(2),
  H: (time) => twoDigits(time.getHours()),
  M: (time) => twoDigits(time.getMinutes()),
  S: (time) => twoDigits(time.getSeconds()),
  s: (time) => String(Math.floor(time.getTime() / 1000)),
  a: (time) => days[time.getDay()]!,
  b: (time) => months[time.getMonth()]!,
  z: (time) => offsetOf(time),
  F: (time) => formatTime('%Y-%m-%d', time),
  T: (time) => formatTime('%H:%M:%S', time),
  D: (time) => formatTime('%m/%d/%y', time),
  R: (time) => formatTime('%H:%M', time),
  '%': () => '%',
};

/**
 * As in Pacemaker, `%6N` and `%06N` give six fractional digits of the second. An unknown conversion is left unchanged.
 */
export function formatTime(format: string, time: Date): string {
  return format.replace(/%0?(\d?)N|%(.)/g, (written, digits: string | undefined, letter: string | undefined) => {
    if (letter !== undefined) return conversions[letter]?.(time) ?? written;
    return `${String(time.getMilliseconds()).padStart(3, '0')}000000`.slice(0, Number(digits) || 9);
  });
}

function offsetOf(time: Date): string {
  const minutes = -time.getTimezoneOffset();
  const size = Math.abs(minutes);
  return `${minutes < 0 ? '-' : '+'}${twoDigits(Math.floor(size / 60))}${twoDigits(size % 60)}`;
}
