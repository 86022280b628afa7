/**
 * The times of a node in the container image. Its guardian is killed or paused together with its daemon, so the kernel
 * must have removed the addresses by the guardian's deadline.
 */
import { longestLifetimeMs } from './lease-timing.ts';

/** The kernel's shortest lifetime is one second, and a keepalive may be somewhat late. */
const neededAtRenewalMs = 1100;

/** Returns whether an address can be added at any time between two keepalives. */
export const leavesTimeForLifetimes = (keepaliveMs: number, deadtimeMs: number, marginMs: number): boolean =>
  longestLifetimeMs(deadtimeMs - marginMs) >= keepaliveMs + neededAtRenewalMs;
