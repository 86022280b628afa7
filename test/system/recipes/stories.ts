/** The tests of all recipes. A unit test requires one for each folder of docs/recipes. */
import { cloud } from './cloud.ts';
import { podman } from './podman.ts';
import type { Recipe } from './recipe.ts';

export const recipes: readonly Recipe[] = [
  // Each runs on hosts of its own, so the order does not matter.
  podman('crm'),
  podman('haresources'),
  cloud('crm'),
  cloud('haresources'),
];

export const nameOf = ({ folder, mode }: Recipe): string => `${folder}:${mode}`;
