/** Finds and fills the elements that a tour names. */
import { translate } from '../../i18n.ts'
import type { Example, Target } from './steps.ts'

const withoutSpaces = (text: string): string => text.replaceAll(/\s/g, '')

function hasText(element: HTMLElement, { text, isExact }: Target): boolean {
  if (text === undefined) return true
  const [start = '', rest] = withoutSpaces(translate(text)).split('{{')
  const names = [((element as HTMLInputElement).labels?.[0] ?? element).textContent, element.getAttribute('aria-label') ?? '']
  const endsThere = (name: string) => !isExact || rest !== undefined || !/\p{L}/u.test(name.slice(start.length))
  return names.map(withoutSpaces).some((name) => name.startsWith(start) && endsThere(name))
}

const listVisible = (css: string): HTMLElement[] =>
  [...document.querySelectorAll<HTMLElement>(css)].filter((element) => element.getClientRects().length > 0)

/** Returns the topmost modal dialog. Nothing outside it can be used. */
export const findDialog = (): HTMLElement | undefined => listVisible('dialog[open], [aria-modal=true]').at(-1)

/** Lists the matches of a target that the visitor can reach. */
export function listTargets(target: Target, record = ''): HTMLElement[] {
  const dialog = findDialog()
  return listVisible(target.css.replace('{record}', CSS.escape(record))).filter(
    (element) => (dialog?.contains(element) ?? true) && !element.closest('.tour-guide') && hasText(element, target),
  )
}

export const findTarget = (target: Target, record?: string): HTMLElement | undefined => listTargets(target, record)[0]

/** Enters an example as typing would. Does nothing if the page has no such field. @throws TypeError if a file cannot be fetched */
export async function enterExample({ field, value = '', replaces, isFixed }: Example): Promise<void> {
  const input = findTarget(field) as HTMLInputElement | undefined
  if (input?.type === 'checkbox') return input.checked ? undefined : input.click()
  if (input === undefined || (input.value !== '' && !replaces && !isFixed)) return
  if (input.type === 'button') return input.click()
  const text = typeof value === 'string' ? value : value()
  if (input.type === 'file') {
    const content = await (await fetch(text)).blob()
    const transfer = new DataTransfer()
    transfer.items.add(new File([content], 'example', { type: content.type }))
    input.files = transfer.files
  } else {
    // React replaces the element's own setter, and would ignore a value that was set through it.
    Reflect.set(Object.getPrototypeOf(input) as object, 'value', text, input)
  }
  for (const type of ['input', 'change']) input.dispatchEvent(new Event(type, { bubbles: true }))
  if (isFixed) input.setAttribute(input.tagName === 'SELECT' ? 'disabled' : 'readonly', '')
}
