/** Streaming XML with namespace prefixes removed. No DTD is read, so no entity is expanded or fetched. */
import { Parser } from 'saxen'
import { decodeXml } from '#docx'
import { damagedFile } from './workbook.ts'

export type Attributes = () => Readonly<Record<string, string | undefined>>

export interface XmlHandlers {
  /** Handles an opening tag. @param attributes raw values: pass names through `decodeXml` */
  open(name: string, attributes: Attributes): void
  text?(text: string): void
  close?(name: string): void
}

export { decodeXml }

const localName = (name: string) => name.slice(name.indexOf(':') + 1)

/** Maximum characters without a complete tag. The parser scans them again with each chunk; a cell holds 32,767 at most. */
const maxToken = 2_000_000

export async function parseXml(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>, handlers: XmlHandlers): Promise<void> {
  let pending = 0
  const parser = new Parser()
    .on('openTag', (name, attributes) => {
      pending = 0
      handlers.open(localName(name), attributes)
    })
    .on('closeTag', (name) => handlers.close?.(localName(name)))
    .on('text', (text) => handlers.text?.(decodeXml(text)))
    .on('cdata', (text) => handlers.text?.(text))
  const decoder = new TextDecoder()
  for await (const chunk of chunks) {
    pending += chunk.length
    if (pending > maxToken) throw damagedFile()
    parser.write(decoder.decode(chunk, { stream: true }))
  }
  parser.end()
}
