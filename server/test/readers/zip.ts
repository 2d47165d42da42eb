/** Reads zip files, for tests. */
import { inflateRawSync } from 'node:zlib'

/** Files of a zip by its central directory (APPNOTE 4.3.12). @throws Error when a name is not marked as UTF-8 */
export function readZip(file: Buffer): Map<string, Buffer> {
  const end = file.lastIndexOf(Buffer.from('PK\x05\x06', 'latin1'))
  const files = new Map<string, Buffer>()
  let at = file.readUInt32LE(end + 16)
  for (let n = file.readUInt16LE(end + 10); n > 0; n -= 1) {
    const [method, size, nameLength] = [file.readUInt16LE(at + 10), file.readUInt32LE(at + 20), file.readUInt16LE(at + 28)]
    const local = file.readUInt32LE(at + 42)
    if ((file.readUInt16LE(at + 8) & 0x0800) === 0) throw new Error('a name in the zip is not UTF-8')
    const name = file.subarray(at + 46, at + 46 + nameLength).toString('utf8')
    const start = local + 30 + file.readUInt16LE(local + 26) + file.readUInt16LE(local + 28)
    const raw = file.subarray(start, start + size)
    files.set(name, method === 8 ? inflateRawSync(raw) : raw)
    at += 46 + nameLength + file.readUInt16LE(at + 30) + file.readUInt16LE(at + 32)
  }
  return files
}
