/**
 * Reads the ID that the kernel gives to the current boot. The inventory, the record of respawn programs and the journal
 * store it, because process IDs and boot-time timestamps of another boot mean nothing.
 */
import { readFileSync } from 'node:fs';

export function bootId(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'latin1').trim();
  } catch {
    return 'unknown';
  }
}
