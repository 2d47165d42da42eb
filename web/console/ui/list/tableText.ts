/** Reads a rendered table's text. Cells are components, so only the page knows what the user sees: names for codes, and masked numbers. */
import { type RefObject, useLayoutEffect, useState } from 'react'

function readNode(node: Node): string {
  if (!(node instanceof Element)) return node.textContent ?? ''
  if (node instanceof HTMLSelectElement) return node.selectedOptions[0]?.text ?? ''
  return node.matches('.ant-btn, [aria-hidden="true"]') ? '' : ` ${[...node.childNodes].map(readNode).join('')} `
}

const readRow = (row: HTMLTableRowElement): string[] => [...row.cells].map((cell) => readNode(cell).replaceAll(/\s+/g, ' ').trim())

/** Returns the header and the shown rows, without buttons and icons. */
export const readTable = (table: HTMLTableElement): string[][] => [...table.rows].filter((row) => !row.hidden).map(readRow)

/** Returns the `data-id` of each row below `root` that lacks a word of `search`. */
export function useUnmatchedRows(root: RefObject<HTMLElement | null>, search: string): ReadonlySet<string> {
  const [unmatched, setUnmatched] = useState<ReadonlySet<string>>(new Set())
  // oxlint-disable-next-line react/exhaustive-deps -- any render may change the cells; the comparison ends the updates
  useLayoutEffect(() => {
    const words = search.toLowerCase().split(/\s+/).filter(Boolean)
    const rows = words.length === 0 ? [] : [...(root.current?.querySelectorAll<HTMLTableRowElement>('tr[data-id]') ?? [])]
    const ids = new Set<string>()
    for (const row of rows) {
      const text = readRow(row).join(' ').toLowerCase()
      if (!words.every((word) => text.includes(word))) ids.add(row.dataset['id'] ?? '')
    }
    if ([...ids].join() !== [...unmatched].join()) setUnmatched(ids)
  })
  return unmatched
}
