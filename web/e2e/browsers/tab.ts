/** A user's actions on top of a `Driver`. Each waits until the page is ready for it. */
import assert from 'node:assert'
import { vi } from 'vitest'
import { reportProgress } from '../../../server/test/harness/watchdog.ts'
import { type Driver, patiently } from './driver.ts'

/** Runs in the browser. Marks the enabled control that has this text or label. @returns whether there is one */
function mark(selector: string, name: string): boolean {
  document.querySelector('[data-target]')?.removeAttribute('data-target')
  const control = [...document.querySelectorAll<HTMLInputElement>(selector)].find(
    (each) =>
      each.getClientRects().length > 0 &&
      !each.matches(':disabled, .ant-btn-loading') &&
      [each, ...(each.labels ?? [])].some((named) => (named.getAttribute('aria-label') ?? named.textContent).trim().startsWith(name)),
  )
  control?.setAttribute('data-target', '')
  return control !== undefined
}

/** Runs in the browser. Scrolls to the marked control, which loses its mark when clicked. @returns its centre, or null if it is covered */
function aim(): [x: number, y: number] | null {
  const control = document.querySelector('[data-target]')
  if (control === null) return null
  control.scrollIntoView({ block: 'nearest', behavior: 'instant' })
  control.addEventListener('click', () => control.removeAttribute('data-target'), { once: true })
  const { left, top, width, height } = control.getBoundingClientRect()
  const [x, y] = [Math.round(left + width / 2), Math.round(top + height / 2)]
  if (control.contains(document.elementFromPoint(x, y))) return [x, y]
  control.scrollIntoView({ block: 'center', behavior: 'instant' })
  return null
}

export class Tab {
  readonly #driver: Driver
  readonly #origin: string

  constructor(driver: Driver, origin: string) {
    this.#driver = driver
    this.#origin = origin
  }

  /** Navigates to a path with a full page load. */
  async open(path: string): Promise<void> {
    reportProgress()
    await this.#driver.navigate(this.#origin + path)
  }

  /** Runs a self-contained function in the page. Its arguments and result travel as JSON. */
  async evaluate<Args extends unknown[], Result>(run: (...args: Args) => Result, ...args: Args): Promise<Awaited<Result>> {
    const call = `(${run.toString()})(...${JSON.stringify(args)})`
    return JSON.parse(
      await this.#driver.evaluate(`Promise.resolve(${call}).then((value) => JSON.stringify(value ?? null))`),
    ) as Awaited<Result>
  }

  /** Repeats `run` until its result is truthy. @throws Error with the page's text after the time limit */
  async waitUntil<Args extends unknown[], Result>(run: (...args: Args) => Result, ...args: Args): Promise<NonNullable<Awaited<Result>>> {
    try {
      return await vi.waitFor(async () => (await this.evaluate(run, ...args)) || Promise.reject(new Error('not yet')), patiently)
    } catch (cause) {
      const shown = await this.evaluate(() => `${location.pathname}: ${document.body.innerText.replaceAll(/\s+/g, ' ')}`)
      throw new Error(`waited in vain for ${args.join(' ') || run.toString()}\n${shown}`, { cause })
    } finally {
      reportProgress()
    }
  }

  async waitForText(text: string): Promise<void> {
    await this.waitUntil((wanted) => document.body.innerText.includes(wanted), text)
  }

  /** Clicks the control whose text or label starts with `name`, and again if it moved away just before the click. */
  async click(name: string, selector = 'button, a'): Promise<void> {
    await this.waitUntil(mark, selector, name)
    await vi.waitFor(async () => {
      const centre = (await this.evaluate(mark, selector, name)) ? await this.evaluate(aim) : null
      assert(centre !== null, `${name} is covered or gone`)
      await this.#driver.click(...centre)
      assert(await this.evaluate(() => document.querySelector('[data-target]') === null), `the click missed ${name}`)
    }, patiently)
  }

  /** Replaces a field's text in one step, as a Chinese input method does. */
  async fill(label: string, text: string): Promise<void> {
    await this.waitUntil(mark, 'input, textarea', label)
    await this.waitUntil((value) => {
      const field = document.querySelector<HTMLInputElement>('[data-target]')
      field?.focus()
      field?.select()
      // oxlint-disable-next-line typescript/no-deprecated -- nothing else edits a field with the browser's own events
      return document.execCommand('insertText', false, value)
    }, text)
  }

  /** @returns the page as a PDF, or undefined if the browser cannot print */
  async print(): Promise<Buffer | undefined> {
    return this.#driver.print?.()
  }

  /** @param selector of a file input */
  async chooseFile(selector: string, path: string): Promise<void> {
    await this.waitUntil((input) => document.querySelector(`${input}:enabled`) !== null, selector)
    await this.#driver.chooseFile(selector, path)
  }
}
