// Numbers, times and names as the page writes them.

const NUMBERS = new Intl.NumberFormat("en", { maximumFractionDigits: 1 });
const TIME = new Intl.DateTimeFormat("en", { timeStyle: "medium", hourCycle: "h23" });
const DAY = new Intl.DateTimeFormat("en", { month: "short", day: "numeric" });

/** @param {number} value */
export const number = (value) => NUMBERS.format(value);

/** @param {number} amount @param {string} one */
export const count = (amount, one, many = `${one}s`) => `${number(amount)} ${amount === 1 ? one : many}`;

/** Turns `OUT_OF_SERVICE` into `out of service`. @param {string} constant */
export const plain = (constant) => constant.toLowerCase().replaceAll("_", " ");

/** @param {string} text */
export const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** Only for texts that do not begin with a name, which must keep its letter case. @param {string} text */
export const sentence = (text) => capital(text).replace(/([^.?!])$/, "$1.");

/** @param {number} seconds */
export function duration(seconds) {
  const whole = Math.max(0, Math.floor(seconds));
  if (whole < 120) return `${whole} s`;
  if (whole < 7200) return `${Math.floor(whole / 60)} min`;
  return whole < 172_800 ? `${Math.floor(whole / 3600)} h` : `${Math.floor(whole / 86_400)} d`;
}

/**
 * Returns the local time, with the day unless it is today.
 * @param {string | number} at
 * @param {number} now
 */
export function time(at, now) {
  const date = new Date(at);
  const isToday = date.toDateString() === new Date(now).toDateString();
  return isToday ? TIME.format(date) : `${DAY.format(date)}, ${TIME.format(date)}`;
}

/** @param {string} at an ISO 8601 time @param {number} now */
export const age = (at, now) => duration((now - Date.parse(at)) / 1000);

/** Writes the ISO 8601 times in a node's sentence as `time` does. @param {string} text @param {number} now */
export const withLocalTimes = (text, now) =>
  text.replace(/\b\d{4}-\d\d-\d\dT[\d:.]+Z/g, (at) => (Number.isNaN(Date.parse(at)) ? at : time(at, now)));

/** @param {number} bytes */
export const mib = (bytes) => `${number(bytes < 10 * 2 ** 20 ? bytes / 2 ** 20 : Math.round(bytes / 2 ** 20))} MiB`;

/** Replaces characters that are invisible or change the direction of text. @param {string} text */
export const printable = (text) => text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "\uFFFD");

/** Quotes a word for a POSIX shell if it needs that. @param {string} word */
export const quoted = (word) => (/^[\w.:@%+=/,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);
