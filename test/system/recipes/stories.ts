/** The tests of all recipes. A unit test requires one for each folder of docs/recipes. */

import { cloud } from './cloud.ts';
import { mariadb } from './mariadb.ts';
import { podman } from './podman.ts';
import type { Recipe } from './recipe.ts';
import { redis } from './redis.ts';

export const recipes: readonly Recipe[] = [
  // Each runs on hosts of its own, so the order does not matter.
  redis,
  mariadb,
  podman('crm'),
  podman('haresources'),
  cloud('crm'),
  cloud('haresources'),
];

export const nameOf = ({ folder, mode }: Recipe): string => `${folder}:${mode}`;
