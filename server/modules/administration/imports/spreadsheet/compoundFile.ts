/** The streams of a compound file, the container of .xls files and of encrypted workbooks. Source: [MS-CFB] §2. */
import { damagedFile } from './workbook.ts'

/** Sector numbers from here on mark the end of a chain. */
const endOfChain = 0xfffffffa

/** Joins the sectors of a chain. @param table the number of each sector's successor */
function readChain(data: Buffer, table: Buffer, first: number, sectorSize: number): Buffer {
  const sectors: Buffer[] = []
  for (let sector = first; sector < endOfChain; sector = table.readUInt32LE(4 * sector)) {
    if (sectors.length * sectorSize > data.length) throw damagedFile()
    sectors.push(data.subarray(sector * sectorSize, (sector + 1) * sectorSize))
  }
  return Buffer.concat(sectors)
}

/** Lists the file's streams. @returns by name, a function that reads the stream @throws RangeError for a file that is cut short */
export function listStreams(file: Buffer): Map<string, () => Buffer> {
  const sectorSize = 1 << file.readUInt16LE(30)
  if (sectorSize !== 512 && sectorSize !== 4096) throw damagedFile()
  const data = file.subarray(sectorSize)
  const sectorAt = (sector: number) => data.subarray(sector * sectorSize, (sector + 1) * sectorSize)
  const tableSectors = file.readUInt32LE(44)
  if (tableSectors * sectorSize > data.length) throw damagedFile()

  // The header lists the first 109 sectors of the allocation table; a chain of sectors lists the others.
  const lists = [file.subarray(76, 512)]
  for (
    let next = file.readUInt32LE(68);
    next < endOfChain && lists.length <= tableSectors;
    next = sectorAt(next).readUInt32LE(sectorSize - 4)
  )
    lists.push(sectorAt(next).subarray(0, -4))
  const list = Buffer.concat(lists)
  const table = Buffer.concat(Array.from({ length: tableSectors }, (_, n) => sectorAt(list.readUInt32LE(4 * n))))
  const read = (first: number) => readChain(data, table, first, sectorSize)

  const directory = read(file.readUInt32LE(48))
  const streams = new Map<string, () => Buffer>()
  let total = 0
  for (let at = 128; at + 128 <= directory.length; at += 128) {
    if (directory[at + 66] !== 2) continue
    const name = directory.toString('utf16le', at, at + directory.readUInt16LE(at + 64) - 2)
    const [first, size] = [directory.readUInt32LE(at + 116), directory.readUInt32LE(at + 120)]
    if ((total += size) > file.length) throw damagedFile()
    // An embedded workbook has a stream of the same name, and either could be taken for the file's own.
    if (name === 'Workbook' && streams.has(name)) throw damagedFile()
    streams.set(name, () =>
      (size >= 4096 ? read(first) : readChain(read(directory.readUInt32LE(116)), read(file.readUInt32LE(60)), first, 64)).subarray(0, size),
    )
  }
  return streams
}
