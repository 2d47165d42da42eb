/** Extracts text from PDFs, for tests. */
import { inflateSync } from 'node:zlib'

/** Text of a PDF in the order it is written, without spaces, decoded by the fonts' ToUnicode tables as any reader would. */
export function readPdf(file: Buffer): { text: string; pages: number } {
  const objects = new Map<string, { dictionary: string; stream: Buffer | undefined }>()
  const source = file.toString('latin1')
  for (const match of source.matchAll(/(?:^|\n)(\d+) 0 obj\n([\s\S]*?)\nendobj/g)) {
    const body = match[2] ?? ''
    const at = body.indexOf('\nstream\n')
    const raw = at < 0 ? undefined : Buffer.from(body.slice(at + 8, body.lastIndexOf('\nendstream')), 'latin1')
    const dictionary = at < 0 ? body : body.slice(0, at)
    objects.set(match[1] ?? '', { dictionary, stream: raw !== undefined && dictionary.includes('/FlateDecode') ? inflateSync(raw) : raw })
  }
  const tables = new Map<string, Map<string, string>>()
  for (const { dictionary } of objects.values()) {
    for (const [, name = '', id = ''] of dictionary.matchAll(/\/(F\d+) (\d+) 0 R/g)) {
      const toUnicode = /\/ToUnicode (\d+) 0 R/.exec(objects.get(id)?.dictionary ?? '')?.[1]
      if (toUnicode !== undefined) tables.set(name, parseUnicodeTable(objects.get(toUnicode)?.stream?.toString('latin1') ?? ''))
    }
  }
  const pages = [...objects.values()].filter(({ dictionary }) => /\/Type \/Page\b(?!s)/.test(dictionary))
  const text = pages.map(({ dictionary }) => {
    const content = objects.get(/\/Contents (\d+) 0 R/.exec(dictionary)?.[1] ?? '')?.stream?.toString('latin1') ?? ''
    let table = new Map<string, string>()
    let pageText = ''
    for (const [, font, glyphs] of content.matchAll(/\/(F\d+) [\d.]+ Tf|\[([^\]]*)\] TJ/g)) {
      if (font !== undefined) table = tables.get(font) ?? new Map<string, string>()
      else
        for (const [, hex = ''] of (glyphs ?? '').matchAll(/<([0-9a-f]+)>/gi))
          // Glyph 0 is the box that a font prints for a missing character.
          for (const code of hex.match(/.{4}/g) ?? []) pageText += code === '0000' ? '□' : (table.get(code) ?? '?')
    }
    return pageText.replaceAll(' ', '')
  })
  return { text: text.join(''), pages: pages.length }
}

/** PDFKit writes its tables as ranges of an array: `<0000> <00ff> [<4e00> <4e8c> …]`. */
function parseUnicodeTable(table: string): Map<string, string> {
  const found = new Map<string, string>()
  for (const [, first = '', , list = ''] of table.matchAll(/<([0-9a-f]{4})> <([0-9a-f]{4})> \[([^\]]*)\]/gi)) {
    for (const [i, [, hex = '']] of [...list.matchAll(/<([0-9a-f ]+)>/gi)].entries()) {
      const units = hex.replaceAll(' ', '').match(/.{4}/g) ?? []
      found.set(
        (Number.parseInt(first, 16) + i).toString(16).padStart(4, '0'),
        String.fromCharCode(...units.map((u) => Number.parseInt(u, 16))),
      )
    }
  }
  return found
}
