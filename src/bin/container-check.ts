/** The entry point of `pairbeat-check URL` in the container image. It runs every few seconds, so it imports little. */
import { checkUrlForms, readCheckUrl, serviceFault } from '../container/service-check.ts';

const url = readCheckUrl(process.argv.slice(2).join(' '));
const fault = url === undefined ? `Give one URL: ${checkUrlForms}.` : await serviceFault(url);
if (fault !== undefined) {
  console.error(fault);
  process.exitCode = url === undefined ? 2 : 1;
}
