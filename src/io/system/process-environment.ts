/** The environment variables of Pairbeat's own long-running processes. Agents and hooks get another environment. */

/**
 * After a large block has been freed, glibc serves blocks up to that size from its heap, which rarely shrinks. That costs
 * about 4 MB in each process that has handled a large CIB. Stating the default threshold keeps it fixed. It is above the
 * 64 KiB that Node.js allocates for each read, so a keepalive needs no mmap(2). Other C libraries ignore the variable.
 */
export const allocatorEnvironment = { MALLOC_MMAP_THRESHOLD_: '131072' } as const;

/** The complete environment of the agent host, the planner and the witness client. */
export const childEnvironment = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LANG: 'C', ...allocatorEnvironment } as const;
