/** The entry point of the npm scripts that run one built program. The first argument is the script's name. */
import { runTool, tools } from './tool.ts';

const [name, ...args] = process.argv.slice(2);
process.exitCode = await runTool(tools[name!]!, args);
