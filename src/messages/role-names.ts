/**
 * Rewrites the daemon's key of a promoted role, such as `db#promoted`, in texts for the user, who knows only the IDs of
 * the CIB.
 */
import { promotedSuffix } from '../core/config/crm-configuration.ts';

const roleKey = new RegExp(`([\\w.:-]+)${promotedSuffix}`, 'g');

/** Within quotes the key is the argument of a command, which takes the plain ID. */
export function withoutRoleKeys(text: string): string {
  return text
    .replace(/"[^"]*"/g, adviceWithoutRoleKeys)
    .replace(roleKey, (_, id: string, at: number) => `${at === 0 ? 'The' : 'the'} promoted role of ${id}`);
}

export const adviceWithoutRoleKeys = (advice: string): string => advice.replaceAll(promotedSuffix, '');
