/* Preloaded into Pairbeat on the test hosts, so that a FIFO answers the requests of a watchdog driver. See witness.ts. */
#include <linux/watchdog.h>
#include <sys/syscall.h>
#include <unistd.h>

int ioctl(int fd, unsigned long request, void *argument) {
  if (request == WDIOC_GETSUPPORT)
    *(struct watchdog_info *)argument = (struct watchdog_info){WDIOF_MAGICCLOSE, 0, "Software Watchdog"};
  else if (request == WDIOC_SETTIMEOUT || request == WDIOC_GETTIMEOUT)
    *(int *)argument = TIMEOUT_SECONDS;
  else
    return syscall(SYS_ioctl, fd, request, argument);
  return 0;
}
