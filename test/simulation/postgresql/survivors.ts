/** The mutants that no trial catches, grouped by the reason. */
import type { Judgement } from '../simulator/mutation/survivors.ts';

export const survivors: readonly (Omit<Judgement, 'mutant'> & { readonly mutants: readonly string[] })[] = [];
