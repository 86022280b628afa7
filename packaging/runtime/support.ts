/** System updates do not reach the Node.js in a package, so the build warns if that version gets no more fixes. */

/** The last month of each release line, from the schedule of Node.js. */
const lastMonths: Readonly<Record<number, string>> = {
  26: '2029-04',
};

export function supportWarning(version: string, now: Date): string | undefined {
  const last = lastMonths[Number.parseInt(version, 10)];
  if (last === undefined || now.toISOString().slice(0, 7) <= last) return undefined;
  return `Warning: these packages include Node.js ${version}, whose security fixes ended in ${last}, also for its OpenSSL. For production, build them again with --node DIR and a supported release.`;
}
