import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import type { Page } from './page.ts';
import type { Mode } from './pair.ts';

/** The test of one recipe in one mode. It begins on new hosts, with a running pair and a copy of the recipe's folder. */
export interface Recipe {
  /** The folder in docs/recipes. */
  readonly folder: string;
  /** Relative to docs/recipes. Default: the folder's README.md. */
  readonly page?: string;
  readonly mode: Mode;
  /** Stands for the mode in the name of a further story. */
  readonly variant?: string;
  /** Debian packages. Their services are not enabled. */
  readonly packages: readonly string[];
  /** Default: true. A fenced host is powered on again, and rejoins. */
  readonly hasFencing?: boolean;
  /** Runs before the hosts exist, while the machine's network can still be reached. */
  readonly download?: () => void;
  readonly steps: (site: Site, page: Page) => Story;
}

/** The test of a recipe that needs no files. It begins with the pair of `pairbeat init`, and a fence device. */
export interface InitRecipe extends Pick<Recipe, 'packages' | 'download'> {
  readonly name: string;
  readonly steps: (site: Site) => Story;
}
