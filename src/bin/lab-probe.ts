/** The entry point of the lab's probe, which measures outages. */
import '../demo/lab/probe-main.ts';
