/** The remote control. Its OK key arrives as Enter, which presses the focused button. */

const directions: Partial<Record<string, [x: number, y: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
}

/** Remotes differ in what their back key sends. Others only go back in the browser's history. */
export const isBackKey = ({ key }: KeyboardEvent): boolean => ['Escape', 'Backspace', 'GoBack', 'BrowserBack', 'XF86Back'].includes(key)

function centreOf(element: Element): [x: number, y: number] {
  const { x, y, width, height } = element.getBoundingClientRect()
  return [x + width / 2, y + height / 2]
}

/** Moves the focus to the nearest button in the arrow's direction, preferring the same row or column. */
export function moveFocusWithArrows(event: KeyboardEvent): void {
  const direction = directions[event.key]
  if (direction === undefined || event.defaultPrevented) return
  event.preventDefault()
  const buttons = [...document.querySelectorAll('button')]
  const focused = buttons.find((button) => button === document.activeElement)
  if (focused === undefined) return buttons[0]?.focus()
  const [[fromX, fromY], [x, y]] = [centreOf(focused), direction]
  const candidates = buttons.flatMap((button) => {
    const [toX, toY] = centreOf(button)
    const [ahead, aside] = [(toX - fromX) * x + (toY - fromY) * y, Math.abs((toX - fromX) * y + (toY - fromY) * x)]
    return ahead > 1 ? [{ button, distance: ahead + 3 * aside }] : []
  })
  const next = candidates.toSorted((a, b) => a.distance - b.distance)[0]?.button
  next?.focus()
  next?.scrollIntoView({ block: 'nearest' })
}
