/** Reads the styles of pasted HTML, which are in `data-style` attributes. */

/** Returns the value in lower case. */
export function ownStyle(element: Element, property: string): string | undefined {
  const declaration = new RegExp(`(?:^|;)\\s*${property}\\s*:([^;!]*)`, 'i').exec(element.getAttribute('data-style') ?? '')
  return declaration?.[1]?.trim().toLowerCase()
}

/** Returns the value of the nearest element that sets the property. */
export function inheritedStyle(element: Element | null, property: string): string | undefined {
  return element === null ? undefined : (ownStyle(element, property) ?? inheritedStyle(element.parentElement, property))
}

/** Word writes its named styles as rules such as `span.a { display: none }`. Adds them after each element's own style, which wins. */
export function applyClassStyles(body: HTMLElement, html: string): void {
  const rules = new Map<string, string>()
  for (const [, sheet = ''] of html.matchAll(/<style\b[^<>]*>([^]*?)(?:<\/style|$)/gi))
    for (const rule of sheet.replaceAll(/\/\*[^]*?(?:\*\/|$)|<!--|@media[^]*?(?:\}\s*\}|$)/g, '').split('}')) {
      const [selectors = '', declarations = ''] = rule.split('{')
      for (const selector of selectors.split(',')) rules.set(selector.trim(), declarations)
    }
  for (const element of body.querySelectorAll('[class]')) {
    const styles = [...element.classList].map((name) => rules.get(`${element.localName}.${name}`) ?? rules.get(`.${name}`))
    element.setAttribute('data-style', [element.getAttribute('data-style'), ...styles].join(';'))
  }
}
