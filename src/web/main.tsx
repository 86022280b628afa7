/** The entry point of the web page that `pairbeat serve` delivers. scripts/bundle-page.mjs bundles it into dist/web. */
import { render } from 'preact';
import { Page } from './page.tsx';

render(<Page />, document.getElementById('page')!);
