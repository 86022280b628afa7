/** The entry point of a PostgreSQL instance manager. The PostgreSQL agent starts it. It is not a command for users. */
import { runManager } from '../postgresql/manager/main.ts';

runManager(process.argv[2] ?? '', process.env);
