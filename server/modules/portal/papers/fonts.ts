/**
 * PDF fonts, loaded on first use: Noto Serif SC (SIL Open Font License), with HanaMin subsets as fallback for rare characters in names
 * (𠮷, 𬎆). PDFKit embeds only the glyphs that are used.
 */
import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import type { Font } from 'fontkit'
import { loadFontkit } from '#platform'

export interface Fonts {
  regular: Buffer
  bold: Buffer
  /** Returns the fallback subset for a character. Undefined if the main font has it, or no font does. */
  sliceWith: (character: string) => FontSubset | undefined
  /**
   * Replaces Word's bullets with standard ones, and other characters that no font has with their code point, such as `[U+30EDD]`. An empty
   * box would make a name ambiguous.
   */
  spelt: (text: string) => string
}

export interface FontSubset {
  name: string
  font: () => Buffer
}

const require = createRequire(import.meta.url)
const paths = [
  require.resolve('@expo-google-fonts/noto-serif-sc/400Regular/NotoSerifSC_400Regular.ttf'),
  require.resolve('@expo-google-fonts/noto-serif-sc/600SemiBold/NotoSerifSC_600SemiBold.ttf'),
] as const
const subsetFolder = dirname(require.resolve('hanamin/HanaMin.css'))

/** Substitutes for ticks and bullets that the font lacks. Word pastes its own as U+F000 plus their position in Wingdings or Symbol. */
const wordBullets: Record<number, string> = {
  0x2610: '□',
  0x2611: '✓',
  0x2612: '×',
  0x2705: '✓',
  0x2714: '✓',
  0x27a2: '▶',
  0x27a4: '▶',
  0xf052: '✓',
  0xf0a3: '□',
  0xf0a8: '□',
  0xf0fe: '✓',
  0xf06c: '●',
  0xf06e: '■',
  0xf06f: '□',
  0xf075: '◆',
  0xf076: '❖',
  0xf0a7: '▪',
  0xf0ab: '★',
  0xf0b2: '◇',
  0xf0b7: '•',
  0xf0d8: '▶',
  0xf0e0: '→',
  0xf0fc: '✓',
  ...Object.fromEntries(Array.from({ length: 10 }, (_, n) => [0xf081 + n, String.fromCodePoint(0x2460 + n)])), // ① to ⑩
}

/** The font has no subscripts, and of the superscripts only ¹ to ⁴. */
const spellScripts = (text: string) =>
  text
    .replaceAll(/[⁰¹²³⁴-ⁿ]+/g, (power) => (/^[¹²³⁴]+$/.test(power) ? power : `^(${power.normalize('NFKC')})`))
    .replaceAll(/[₀-₎ₙ]+/g, (index) => index.normalize('NFKC'))

let cachedFonts: Promise<Fonts> | undefined

/** Loads both weights (about 30 MB in total) and caches them. */
export function fonts(): Promise<Fonts> {
  cachedFonts ??= Promise.all([
    readFile(paths[0]),
    readFile(paths[1]),
    readFile(join(subsetFolder, 'HanaMin.css'), 'utf8'),
    loadWoff2Decoder(),
  ]).then(([regular, bold, css, unpack]) => {
    const common = loadFontkit().create(regular) as Font
    const ranges = rangesOf(css)
    const sliceWith = (character: string) => {
      const point = character.codePointAt(0) ?? 0
      if (point < 0x2_00_00 || common.hasGlyphForCodePoint(point)) return undefined
      const name = ranges.find(({ from, to }) => point >= from && point <= to)?.name
      return name === undefined ? undefined : { name, font: () => unpack(readFileSync(join(subsetFolder, name))) }
    }
    const spelt = (text: string) =>
      spellScripts(text).replaceAll(/[\p{L}\p{So}\p{Co}\p{Cn}]/gu, (letter) => {
        const point = letter.codePointAt(0) ?? 0
        return common.hasGlyphForCodePoint(point) || sliceWith(letter)
          ? letter
          : (wordBullets[point] ?? `[U+${point.toString(16).toUpperCase()}]`)
      })
    return { regular, bold, sliceWith, spelt }
  })
  return cachedFonts
}

const decodedTables = new WeakMap<Buffer, object>()

/**
 * Opens a font for one document. Decoding a Chinese font's tables takes longer than writing a letter, so documents share them. They do not
 * share the font itself: it remembers the first character of each glyph, which would turn 人 into the radical ⼈ in later documents.
 */
export function openFont(file: Buffer): PDFKit.Mixins.PDFFontSource {
  const tables = decodedTables.get(file) ?? {}
  decodedTables.set(file, tables)
  // PDFKit accepts a font from its own version of fontkit, although its types do not say so.
  const fontkit = createRequire(require.resolve('pdfkit'))('fontkit') as ReturnType<typeof loadFontkit>
  return Object.assign(fontkit.create(file), { _tables: tables }) as unknown as PDFKit.Mixins.PDFFontSource
}

/** Parses each subset's character ranges from the package's CSS: `url(NAME.woff2) … unicode-range: U+20000-203ff, U+…;`. */
const rangesOf = (css: string) =>
  [...css.matchAll(/url\(([^)]+)\)[^}]*unicode-range: ([^;]+);/g)].flatMap(([, name = '', ranges = '']) =>
    [...ranges.matchAll(/U\+([\da-f]+)(?:-([\da-f]+))?/gi)].map(([, from = '', to = from]) => ({
      name,
      from: Number.parseInt(from, 16),
      to: Number.parseInt(to, 16),
    })),
  )

/** Loads the WebAssembly WOFF2 decoder, because PDFKit cannot subset a WOFF2 font. */
function loadWoff2Decoder(): Promise<(packed: Buffer) => Buffer> {
  const decoder = require('wawoff2/build/decompress_binding.js') as {
    decompress: (packed: Buffer) => Uint8Array
    onRuntimeInitialized?: () => void
  }
  return new Promise((resolve) => {
    decoder.onRuntimeInitialized = () => resolve((packed) => Buffer.from(decoder.decompress(packed)))
  })
}
