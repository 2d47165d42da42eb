/** Keyboard and mouse handlers for the tree. They are attached once, to its root element. */
import type { KeyboardEvent, MouseEvent } from 'react'

/** Handles keys. Up and Down move, Right expands or goes to the first child, Left collapses or goes to the parent, and Enter selects. */
export function handleTreeKey(
  event: KeyboardEvent<HTMLUListElement>,
  open: ReadonlySet<string>,
  toggle: (id: string, to?: boolean) => void,
  choose: (id: string) => void,
): void {
  const item = (event.target as HTMLElement).closest<HTMLElement>('[role="treeitem"]')
  const id = item?.dataset['id']
  if (item === null || id === undefined || event.altKey || event.ctrlKey || event.metaKey) return
  const all = [...event.currentTarget.querySelectorAll<HTMLElement>('[role="treeitem"]')]
  const index = all.indexOf(item)
  const isOpen = open.has(id)
  const hasChildren = item.hasAttribute('aria-expanded')
  switch (event.key) {
    case 'ArrowDown':
      all[index + 1]?.focus()
      break
    case 'ArrowUp':
      all[index - 1]?.focus()
      break
    case 'Home':
      all[0]?.focus()
      break
    case 'End':
      all.at(-1)?.focus()
      break
    case 'ArrowRight':
      if (hasChildren && !isOpen) toggle(id, true)
      else if (hasChildren) all[index + 1]?.focus()
      break
    case 'ArrowLeft':
      if (hasChildren && isOpen) toggle(id, false)
      else item.parentElement?.closest<HTMLElement>('[role="treeitem"]')?.focus()
      break
    case 'Enter':
    case ' ':
      choose(id)
      break
    default:
      return
  }
  event.preventDefault()
}

/** Handles clicks. The caret expands or collapses the item. The rest of the row selects it. */
export function handleTreeClick(event: MouseEvent, toggle: (id: string) => void, choose: (id: string) => void): void {
  const target = event.target as HTMLElement
  const id = target.closest('.tree-row') && target.closest<HTMLElement>('[role="treeitem"]')?.dataset['id']
  if (!id) return
  if (target.closest('[data-caret]')) toggle(id)
  else choose(id)
}
