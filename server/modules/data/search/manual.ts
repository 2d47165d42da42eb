import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { contentDocument, type SearchDocument } from '#search'

const folder = join(import.meta.dirname, '../../../../docs/manual')

/** Everyday words for a page that its headings lack, by file name. */
const pageAliases: Readonly<Record<string, readonly string[]>> = {
  'corrections.md': ['撤销', '更正', '搞错了', '误操作'],
}

const toPlainText = (markdown: string): string =>
  markdown
    .replaceAll(/!\[.*?\]\(.*?\)|^\|[ :|-]+$|^```.*|^\s*(-|#+|\||\d+\.) | \|$|\*\*|`/gm, '')
    .replaceAll(/\[(.*?)\]\(.*?\)/g, '$1')
    .replaceAll(' | ', '：')
    .trim()

function readPage(name: string): SearchDocument[] {
  const sections = readFileSync(join(folder, name), 'utf8')
    .split(/^##? /m)
    .slice(1)
    .map((section) => section.split(/\r?\n/))
  const page = sections[0]?.[0] ?? name
  return sections.flatMap(([heading = '', ...lines], n) => {
    const link = `/help/${name}${n === 0 ? '' : `#${encodeURIComponent(heading)}`}`
    const text =
      toPlainText(lines.join('\n')) ||
      sections
        .slice(1)
        .map(([other]) => other)
        .join('、')
    const aliases = [heading, ...(n === 0 ? (pageAliases[name] ?? []) : [])]
    return { ...contentDocument('manual', { id: link, title: n === 0 ? page : `${page}：${heading}`, text }, link), aliases }
  })
}

/** Reads the user manual, one document for each section. */
export const readManual = (): SearchDocument[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.md'))
    .flatMap(readPage)
