/** Lists the stories that the browser tests check, and that `npm run screenshots -- --all` takes pictures of. */
import { actionStories } from './actions.ts';
import { gapStory } from './fencing-gap.ts';
import { readinessStory } from './readiness.ts';
import { stateStories } from './states.ts';
import { textStory } from './texts.ts';
import type { Story } from './web-test.ts';

export const stories: readonly Story[] = [...stateStories, readinessStory, gapStory, ...actionStories, textStory];
