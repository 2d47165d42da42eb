/** The shared strings of an .xls file, with the fonts of their runs. Source: [MS-XLS] §2.4.265 and §2.5.293. */
import type { Font, RichText } from './richText.ts'
import { cleanText, damagedFile } from './workbook.ts'

/** Reads a record and its Continue records as one. */
export class RecordReader {
  readonly #parts: readonly Buffer[]
  #index = 0
  #at = 0

  constructor(parts: readonly Buffer[]) {
    this.#parts = parts
  }

  get #left(): number {
    const part = this.#parts[this.#index]
    if (part === undefined) throw damagedFile()
    return part.length - this.#at
  }

  get isAtEnd(): boolean {
    return this.#left === 0 && this.#index === this.#parts.length - 1
  }

  bytes(count: number): Buffer {
    const found: Buffer[] = []
    for (let missing = count; missing > 0;) {
      if (this.#left === 0) [this.#index, this.#at] = [this.#index + 1, 0]
      const length = Math.min(missing, this.#left)
      found.push(this.#parts[this.#index]?.subarray(this.#at, (this.#at += length)) ?? Buffer.alloc(0))
      missing -= length
    }
    return Buffer.concat(found)
  }

  /** Reads one string. @param fonts by font index */
  string(fonts: readonly Font[] = []): RichText {
    const length = this.bytes(2).readUInt16LE()
    let flags = this.bytes(1).readUInt8()
    const runCount = flags & 8 ? this.bytes(2).readUInt16LE() : 0
    const phoneticBytes = flags & 4 ? this.bytes(4).readUInt32LE() : 0
    let text = ''
    while (text.length < length) {
      // Each further record has its own flag for whether a character takes one byte or two.
      if (this.#left === 0) flags = this.bytes(1).readUInt8()
      const width = 1 + (flags & 1)
      text += this.bytes(Math.min(this.#left, width * (length - text.length))).toString(width === 2 ? 'utf16le' : 'latin1')
    }
    const starts = Array.from({ length: runCount }, () => this.bytes(4)).map((run) => ({
      at: run.readUInt16LE(0),
      font: fonts[run.readUInt16LE(2)],
    }))
    this.bytes(phoneticBytes)
    if (runCount === 0) return cleanText(text)
    return [{ at: 0, font: undefined }, ...starts.toSorted((a, b) => a.at - b.at)].map(({ at, font }, n, all) => ({
      text: text.slice(at, all[n + 1]?.at),
      font,
    }))
  }
}

/** @param parts the SST record and its Continue records @returns the strings by index */
export function readSharedStrings(parts: readonly Buffer[], fonts: readonly Font[]): RichText[] {
  const reader = new RecordReader(parts)
  const count = reader.bytes(8).readUInt32LE(4)
  const strings: RichText[] = []
  // Some programs state too high a count.
  while (strings.length < count && !reader.isAtEnd) strings.push(reader.string(fonts))
  return strings
}
