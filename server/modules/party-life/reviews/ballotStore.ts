/**
 * Keeps boxes as files in the machine's memory, each sealed with a key of its own that stands in the database: neither is of use alone.
 * They outlive this process and end with the machine's power; every process of the machine finds the same ones. What is here decides, and not
 * what the database says of it: one box for each review, one token for each member, and the sums leave the box once. That a box was closed
 * stands on the disk, since it must outlive the power and every key.
 */
import { createCipheriv, createDecipheriv, generateKeyPairSync, type JsonWebKey, randomBytes, randomUUID } from 'node:crypto'
import { existsSync, linkSync, lstatSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Secrets, Services } from '#platform'

/** What is in a box: sums, who took a token, and which tokens were used. No ballot, no order, and nothing that leads from a member to a token. */
export interface Content {
  /** Another one in another memory: then phones hand in again. */
  id: string
  /** What tokens are made from, base64. It is nowhere else, so nobody makes any of what was stolen. */
  seed: string
  /** Opens the ballots that are handed in. */
  opens: JsonWebKey
  /** Who took a token, by member and by account, sorted; with what their phone asked with (base64), which fits every token alike. */
  voters: Record<string, string>
  /** Sorted. */
  tokens: string[]
  /** Votes by member, sorted; each in the order of the grades. */
  votes: Record<string, number[]>
}

export interface Of {
  organisationId: string
  year: string
}

const own = process.getuid?.()
const nameOf = ({ organisationId, year }: Of) => `${organisationId}-${year}`
/** Written beside and put in place; what a killed process left of it is taken away later. */
const unfinished = '.new'
const oldMilliseconds = 60_000

export const emptyContent = (): Content => ({
  id: randomUUID(),
  seed: randomBytes(32).toString('base64'),
  opens: generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ format: 'jwk' }),
  voters: {},
  tokens: [],
  votes: {},
})

export class Keeper {
  readonly #secrets: Secrets
  readonly #memoryDir: string
  /** An empty file for each closed box. Its name depends on no key. */
  readonly #closedDir: string

  constructor({ secrets, memoryDir, dataDir }: Pick<Services, 'secrets' | 'memoryDir' | 'dataDir'>) {
    this.#secrets = secrets
    this.#memoryDir = memoryDir
    this.#closedDir = join(dataDir, 'closed-boxes')
  }

  /** Of this house alone: others on the machine have other keys. After a change of key it stays where it is. */
  get #folder(): string {
    const names = this.#secrets
      .lookups('boxes', this.#memoryDir)
      .map((hash) => join(this.#memoryDir, `yigongli-${own ?? 'boxes'}-${hash.toString('hex', 1, 9)}`))
    return names.find((name) => existsSync(name)) ?? names[0] ?? ''
  }

  /** Which memory this is: another one when the machine has lost its power. @throws Error when somebody else made the folder */
  get id(): string {
    return (this.#read('keeper') ?? this.#begin()).toString('utf8')
  }

  #begin(): Buffer {
    const folder = this.#folder
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    const { uid } = lstatSync(folder)
    if (own !== undefined && uid !== own) {
      throw new Error(`${folder} 属于别的用户，请删除它或用 MEMORY_DIR 另指一处 / belongs to another user; remove it or name another place`)
    }
    const [id, file] = [randomUUID(), join(folder, 'keeper')]
    const beside = join(folder, `${id}${unfinished}`)
    writeFileSync(beside, id, { mode: 0o600 })
    try {
      linkSync(beside, file)
    } catch (error) {
      // Another process was first.
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    }
    rmSync(beside)
    return readFileSync(file)
  }

  /** A key for a new box, sealed for the database. */
  newKey(): Buffer {
    return this.#secrets.seal(randomBytes(32).toString('base64'))
  }

  /** What is in a box; undefined when it is not here, or no longer whole. @throws Error when its key cannot be opened */
  read(review: Of, keySealed: Buffer): Content | undefined {
    const sealed = this.#read(nameOf(review))
    if (sealed === undefined) return undefined
    // Outside: while keys are changed a process may lack the newest for seconds, and the box is not lost for that.
    const key = this.#open(keySealed)
    try {
      const decipher = createDecipheriv('aes-256-gcm', key, sealed.subarray(0, 12), { authTagLength: 16 })
      decipher.setAuthTag(sealed.subarray(12, 28))
      const text = Buffer.concat([decipher.update(sealed.subarray(28)), decipher.final()]).toString('utf8')
      // A box that was open before an update has no list of voters.
      return { voters: {}, ...(JSON.parse(text) as Omit<Content, 'voters'>) }
    } catch {
      return undefined
    }
  }

  /** Writes a box anew as a whole: a process that is killed leaves what was there before, or this. */
  write(review: Of, keySealed: Buffer, content: Content): void {
    const nonce = randomBytes(12)
    const cipher = createCipheriv('aes-256-gcm', this.#open(keySealed), nonce)
    const sealed = Buffer.concat([cipher.update(JSON.stringify(content), 'utf8'), cipher.final()])
    const file = join(this.#folder, nameOf(review))
    writeFileSync(`${file}${unfinished}`, Buffer.concat([nonce, cipher.getAuthTag(), sealed]), { mode: 0o600 })
    renameSync(`${file}${unfinished}`, file)
  }

  /** Closes a box for good, whatever the database says of it later: no ballot more, and when it is gone no other in its place. */
  close(review: Of): void {
    mkdirSync(this.#closedDir, { recursive: true, mode: 0o700 })
    // Flushed: it must be on the disk before the sums are in the database.
    writeFileSync(join(this.#closedDir, nameOf(review)), '', { mode: 0o600, flush: true })
  }

  isClosed(review: Of): boolean {
    return existsSync(join(this.#closedDir, nameOf(review)))
  }

  remove(review: Of): void {
    rmSync(join(this.#folder, nameOf(review)), { force: true })
  }

  /** Destroys every box but these: one that was counted, given up or taken over elsewhere must not be found here with older sums. */
  keepOnly(reviews: readonly Of[]): void {
    const [folder, kept] = [this.#folder, new Set(['keeper', ...reviews.map(nameOf)])]
    if (!existsSync(folder)) return
    for (const name of readdirSync(folder)) {
      const file = join(folder, name)
      // One that was just begun may be younger than the list of those to keep.
      if (!kept.has(name) && isOld(file)) rmSync(file, { force: true })
    }
  }

  #open(keySealed: Buffer): Buffer {
    return Buffer.from(this.#secrets.open(keySealed), 'base64')
  }

  #read(name: string): Buffer | undefined {
    try {
      return readFileSync(join(this.#folder, name))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
      throw error
    }
  }
}

/** Does no process write it any more? */
function isOld(file: string): boolean {
  const written = statSync(file, { throwIfNoEntry: false })?.mtimeMs
  return written !== undefined && written < Date.now() - oldMilliseconds
}
