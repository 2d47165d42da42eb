/** Writes the blocks of a Word file as the HTML that Word puts in the clipboard, so that importing and pasting share the remaining steps. */
import { blockText, type DocxBlock, type DocxInline, type DocxParagraph, type DocxPicture, numberPrefix } from '#docx'

/** Offices also give whole paragraphs an outline level. */
const maxHeadingLength = 80
const formatTags = [
  ['bold', 'b'],
  ['italic', 'i'],
  ['underline', 'u'],
  ['strike', 's'],
] as const

const escapeHtml = (text: string) => text.replaceAll(/[&<>"=]/g, (character) => `&#${character.charCodeAt(0)};`)

/** @param pictures receives the pictures. The `data-picture` of an `img` is its index there. */
export function docxToHtml(blocks: readonly DocxBlock[], pictures: DocxPicture[]): string {
  const parts = blocks.map((block) => {
    if (block.type === 'paragraph') return paragraphToHtml(block, pictures)
    const rows = block.rows.map((row) =>
      row.map((cell) => `<td colspan="${cell.colspan}" rowspan="${cell.rowspan}">${docxToHtml(cell.blocks, pictures)}</td>`),
    )
    return `<table>${rows.map((cells) => `<tr>${cells.join('')}</tr>`).join('')}</table>`
  })
  return parts.join('')
}

function paragraphToHtml(paragraph: DocxParagraph, pictures: DocxPicture[]): string {
  const { number, role, content, align = '' } = paragraph
  const level = role === 'title' ? 1 : paragraph.headingLevel
  const tag = level !== undefined && blockText(paragraph).length <= maxHeadingLength ? `h${Math.min(level, 6)}` : 'p'
  const style = number ? ` style="mso-list:level${number.level + 1}"` : ''
  const marker = number ? `<span style="mso-list:ignore">${escapeHtml(numberPrefix(number))}</span>` : ''
  const text = content.map((inline) => inlineToHtml(inline, pictures)).join('')
  const html = `<${tag} data-align="${role === 'title' ? 'center' : align}"${style}>${marker}${text}</${tag}>`
  return role === 'quote' ? `<blockquote>${html}</blockquote>` : html
}

/** Writes one run, picture or notice. */
export function inlineToHtml(inline: DocxInline, pictures: DocxPicture[] = []): string {
  if (inline.type === 'notice') return `<mark data-notice="${inline.kind}">?</mark>`
  if (inline.type === 'picture') {
    // Word fills the description with the path on the author's computer.
    const alt = /[\\/]|^[\w.-]+$/.test(inline.description) ? '' : inline.description
    return `<img data-picture="${pictures.push(inline) - 1}" alt="${escapeHtml(alt)}">`
  }
  let html = escapeHtml(inline.text).replaceAll('\n', '<br>').replaceAll('\t', '&emsp;')
  // Underlined spaces are a blank to fill in, which HTML would collapse.
  if (inline.underline) html = html.replaceAll('  ', '&emsp;')
  if (inline.ruby) html = `<ruby>${html}<rt>${escapeHtml(inline.ruby)}</rt></ruby>`
  if (inline.script) html = inline.script === 'superscript' ? `<sup>${html}</sup>` : `<sub>${html}</sub>`
  for (const [format, tag] of formatTags) if (inline[format]) html = `<${tag}>${html}</${tag}>`
  return inline.href ? `<a href="${escapeHtml(inline.href)}">${html}</a>` : html
}
