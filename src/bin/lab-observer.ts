/** The entry point of the lab's observer, which detects two owners of an address. */
import '../demo/lab/observer-main.ts';
