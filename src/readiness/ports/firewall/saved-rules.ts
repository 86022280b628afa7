/** Lists the rules of iptables with its own tools, because nft does not list the details of its extensions. */
import { outputOf, textOf } from '../system.ts';

export interface SavedRules {
  readonly tool: string;
  /** nft lists the same tables, so this listing replaces them. */
  readonly isInNft: boolean;
  readonly text: string;
}

export const hasLegacyTables = (family: string): boolean => textOf(`/proc/net/${family}_tables_names`) !== '';

/** `signs` finds the rules of iptables in nft's `listing`, which is empty without nft. */
export async function savedRules(family: string, listing: string, signs: RegExp): Promise<SavedRules[]> {
  const backends = { nft: listing === '' || signs.test(listing), legacy: hasLegacyTables(family) };
  const saved: SavedRules[] = [];
  for (const [backend] of Object.entries(backends).filter(([, isUsed]) => isUsed)) {
    const tool = `${family}tables-${backend}`;
    saved.push({ tool, isInNft: backend === 'nft', text: await outputOf(`${tool}-save`) });
  }
  return saved;
}
