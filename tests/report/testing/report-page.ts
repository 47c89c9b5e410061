/** What a test reads from a report in any browser. */
import { pathToFileURL } from 'node:url';

/** The screen of a small laptop. */
export const SCREEN = { width: 1280, height: 720 };

/** A report, and the place in it to open. */
export interface Address {
  readonly file: string;
  readonly hash?: string;
}

/** An arrow of "What actually happened". `name` is the first word of its label. */
export interface DrawnArrow {
  readonly name: string;
  readonly badge: string;
  readonly mark: string;
  readonly sentY: number;
  readonly receivedY: number;
}

/** An expression for the first element that is displayed. */
export const displayed = (selector: string): string =>
  `[...document.querySelectorAll(${JSON.stringify(selector)})].find((one) => one.getClientRects().length > 0)`;

/** A tab of a browser. */
export abstract class ReportPage {
  protected abstract goto(url: string): Promise<unknown>;
  /** The value of an expression, which may be a promise. */
  abstract evaluate<Value>(expression: string): Promise<Value>;
  /** Clicks the first element that is displayed. */
  abstract click(selector: string): Promise<void>;

  async load({ file, hash = '' }: Address): Promise<void> {
    await this.goto('about:blank');
    await this.goto(pathToFileURL(file).href + hash);
  }

  /** The text of the first element that is displayed, once there is one. */
  textOf(selector: string): Promise<string> {
    return this.evaluate(`(async () => {
      while (${displayed(selector)} === undefined) await new Promise(requestAnimationFrame);
      return ${displayed(selector)}.innerText;
    })()`);
  }

  /** Whether all of an element can be seen without scrolling the page or a pane. */
  isOnScreen(selector: string): Promise<boolean> {
    return this.evaluate(`new Promise((resolve) => new IntersectionObserver(([one]) => resolve(one.intersectionRatio > 0.98))
      .observe(${displayed(selector)}))`);
  }

  /** The arrows of the run that is shown, from top to bottom. */
  arrows(): Promise<readonly DrawnArrow[]> {
    return this.evaluate(`[...document.querySelectorAll('.current [data-slot=actual] .arrow')].map((arrow) => {
      const { y, height } = arrow.querySelector('.shaft').getBBox();
      const [label, badge, mark] = ['.label', '.badge', '.mark'].map((part) => arrow.querySelector(part)?.textContent ?? '');
      return { name: /\\w*/.exec(label)[0], badge, mark, sentY: y, receivedY: y + height };
    })`);
  }
}
