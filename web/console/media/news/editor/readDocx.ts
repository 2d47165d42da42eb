/** Converts a .docx file to HTML in the browser. Its pictures become `data:` addresses. */
import { unzipSync } from 'fflate'
import mammoth from 'mammoth'

export const maxDocxMegabytes = 50
/** Limit for the unpacked XML, so that a small file cannot exhaust the memory. */
const maxXmlBytes = 40_000_000

/** `legacy` is the binary format of Word 97–2003 and of WPS; `other` is any other kind of file. */
export type DocxProblem = 'tooLarge' | 'legacy' | 'encrypted' | 'damaged' | 'other'

/** The part of mammoth's document model that `transformDocument` changes. */
interface DocxElement {
  type: string
  children?: DocxElement[]
  value?: string
  alignment?: string | null
  styleId?: string | null
  styleName?: string | null
  numbering?: { isOrdered: boolean } | null
}

const styleMap = [
  'u => u',
  "p[style-name='Title'] => h1[data-align='center']:fresh",
  "p[style-name='Quote'] => blockquote > p:fresh",
  "p[style-name='center'] => p[data-align='center']:fresh",
  "p[style-name='right'] => p[data-align='right']:fresh",
]

/** Judges the file by its content, because users rename files and WPS saves both formats under either name. */
export async function readDocx(file: Blob): Promise<{ html: string } | { problem: DocxProblem }> {
  if (file.size > maxDocxMegabytes * 1_000_000) return { problem: 'tooLarge' }
  try {
    const arrayBuffer = await file.arrayBuffer()
    const problem = findContainerProblem(new Uint8Array(arrayBuffer))
    if (problem !== undefined) return { problem }
    // mammoth reads `arrayBuffer` in a browser and `buffer` in Node.js.
    const input = { arrayBuffer, buffer: arrayBuffer }
    const transformDocument = (document: DocxElement) => keepLayout(document, new Map())
    return { html: (await mammoth.convertToHtml(input, { styleMap, transformDocument, includeEmbeddedStyleMap: false })).value }
  } catch {
    return { problem: 'damaged' }
  }
}

/** @throws Error if the file is an incomplete ZIP archive */
function findContainerProblem(bytes: Uint8Array): DocxProblem | undefined {
  const head = String.fromCharCode(...bytes.subarray(0, 4))
  // An OLE compound file holds either the binary format or a password-protected .docx.
  if (head === '\xd0\xcf\x11\xe0') return new TextDecoder('utf-16le').decode(bytes).includes('EncryptedPackage') ? 'encrypted' : 'legacy'
  if (!head.startsWith('PK')) return bytes.length === 0 ? 'damaged' : 'other'
  const entries: { name: string; originalSize: number }[] = []
  // The filter lists the entries and unpacks none.
  unzipSync(bytes, {
    filter(entry) {
      entries.push(entry)
      return false
    },
  })
  if (!entries.some(({ name }) => name.startsWith('word/'))) return 'other'
  const xmlBytes = entries.reduce((sum, { name, originalSize }) => sum + (name.endsWith('.xml') ? originalSize : 0), 0)
  return xmlBytes > maxXmlBytes ? 'tooLarge' : undefined
}

/**
 * Keeps what mammoth would drop: alignment, and the numbers of numbered paragraphs with other text between them, which would all be 1.
 * @param counts the last number of each list level
 */
function keepLayout(element: DocxElement, counts: Map<object, number>): DocxElement {
  const children = element.children?.map((child, index, siblings) => {
    const { numbering, alignment, styleId, styleName } = child
    if (child.type !== 'paragraph') return keepLayout(child, counts)
    if (numbering?.isOrdered) {
      const number = (counts.get(numbering) ?? 0) + 1
      counts.set(numbering, number)
      const isAlone = !siblings[index - 1]?.numbering && !siblings[index + 1]?.numbering
      if (isAlone) return { ...child, numbering: null, children: [{ type: 'text', value: `${number}. ` }, ...(child.children ?? [])] }
    }
    const isHeading = /^(heading|title)/i.test(styleName ?? styleId ?? '')
    return !numbering && !isHeading && (alignment === 'center' || alignment === 'right') ? { ...child, styleName: alignment } : child
  })
  return { ...element, children }
}
