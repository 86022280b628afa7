/**
 * One visitor of the web page: a browser window with its own cookies. It offers the steps that the tests repeat, and
 * records what no page may do: log an error, violate its content security policy, ask another origin, or receive a
 * planted secret. Code that runs in the page is passed as text, because the tests are compiled without the DOM's types.
 */
import type { Browser, Locator, Page } from 'playwright-core';
import { eventually, waitTimeoutMs } from '../../../src/demo/lab/expect.ts';
import { leaksIn } from '../lab/secret-scan.ts';

export interface Account {
  readonly user: string;
  readonly password: string;
}

export const wide = { width: 1440, height: 900 } as const;
export const narrow = { width: 380, height: 800 } as const;

const reportViolations = `document.addEventListener('securitypolicyviolation', (event) =>
  console.error('The page violates its policy: ' + event.violatedDirective + ' ' + event.blockedURI))`;

export class Visit {
  readonly page: Page;
  /** The number of server-sent events so far. */
  events = 0;
  private readonly faults: string[] = [];
  private readonly readings: Promise<unknown>[] = [];
  /** The browser asks for an icon by itself if the page names none. */
  private readonly allowedErrors: RegExp[] = [];

  private constructor(page: Page) {
    this.page = page;
  }

  static async open(browser: Browser, url: string): Promise<Visit> {
    const context = await browser.newContext({ viewport: wide, locale: 'en-GB', reducedMotion: 'reduce' });
    context.setDefaultTimeout(Number(process.env['WEB_WAIT_MS'] ?? waitTimeoutMs));
    await context.addInitScript(reportViolations);
    const visit = new Visit(await context.newPage());
    await visit.record(new URL(url).origin);
    await visit.page.goto(url);
    return visit;
  }

  /** Accepts errors that the test causes from now on. Chromium logs every refused or failed request as one. */
  allowErrors(pattern: RegExp): void {
    this.allowedErrors.push(pattern);
  }

  /** Waits until an element is visible, and fails with the page's text if that never happens. */
  async sees(selector: string, text: string | RegExp = ''): Promise<Locator> {
    const found = this.page.locator(selector).filter({ hasText: text, visible: true }).first();
    await found.waitFor().catch(async () => {
      throw new Error(`expected: ${selector} shows ${text}\ngot: ${await this.page.locator('body').ariaSnapshot()}`);
    });
    return found;
  }

  /** Waits for the state of a resource on one of the two nodes. */
  async seesResource(id: string, node: string, state: string): Promise<void> {
    const column = node === 'node1' ? 1 : 2;
    await this.sees(`#resources tr:has(button:text-is(${JSON.stringify(id)})) > td:nth-of-type(${column})`, state);
  }

  button(name: string | RegExp, within = 'body'): Locator {
    return this.page.locator(within).getByRole('button', { name, exact: true }).first();
  }

  /** Opens the row of a resource, and waits for the reasons. */
  async openWhy(id: string | RegExp): Promise<void> {
    const toggle = this.button(id, '#resources');
    if ((await toggle.getAttribute('aria-expanded')) !== 'true') await toggle.click();
    await this.sees('tr.why .command', 'crm explain');
  }

  /** Opens the newest failover of the timeline whose summary matches. */
  async openWaterfall(summary: RegExp): Promise<void> {
    await (await this.sees('#timeline .failover summary', summary)).click();
    await this.sees('.waterfall', 'in all');
  }

  async submitSignIn({ user, password }: Account): Promise<void> {
    await this.page.getByLabel('User').fill(user);
    await this.page.getByLabel('Password').fill(password);
    await this.button('Sign in', 'dialog').click();
  }

  async signIn(account: Account): Promise<void> {
    await this.button('Sign in', 'header').click();
    await this.submitSignIn(account);
    await this.sees('header button', 'Sign out');
  }

  /** Waits until every question of the page has its answer. */
  async answered(): Promise<void> {
    const open = this.page.getByText('Asking the cluster…');
    await eventually(
      'every question is answered',
      () => open.count(),
      (count) => count === 0,
    );
  }

  async recordedFaults(): Promise<readonly string[]> {
    await Promise.all(this.readings);
    return [...new Set(this.faults)];
  }

  close(): Promise<void> {
    return this.page.context().close();
  }

  private async record(origin: string): Promise<void> {
    const { page, faults } = this;
    const scan = (where: string, text: string): void => void faults.push(...leaksIn(where, text));
    page.on('pageerror', (error) => faults.push(`exception: ${error.stack}`));
    page.on('console', (message) => {
      const text = `${message.text()} at ${message.location().url}`;
      if (message.type() === 'error' && !this.allowedErrors.some((pattern) => pattern.test(text))) faults.push(text);
    });
    page.on('request', (request) => {
      const url = request.url();
      if (!url.startsWith(`${origin}/`) && !url.startsWith('data:')) faults.push(`request to another origin: ${url}`);
    });
    page.on('requestfinished', (request) => {
      const reading = request.response().then(async (response) => scan(request.url(), (await response?.text()) ?? ''));
      // The browser keeps no body of the event stream, or of a page that it has left.
      this.readings.push(reading.catch(() => undefined));
    });
    const debugging = await page.context().newCDPSession(page);
    debugging.on('Network.eventSourceMessageReceived', ({ data }) => {
      this.events += 1;
      scan('the event stream', data);
    });
    await debugging.send('Network.enable');
  }
}
