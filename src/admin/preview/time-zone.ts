/** The time zone of this machine, for the commands that run the scheduler. Date rules are written in local time. */

/** Returns by how many seconds local time is ahead of UTC at the time `atS`, in seconds since 1970. */
export const utcOffsetS = (atS: number): number => -60 * new Date(atS * 1000).getTimezoneOffset();
