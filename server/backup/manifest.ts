/** A backup's table of contents, and its key file. One passphrase encrypts the keys and authenticates the manifest with all its checksums. */
import { createCipheriv, createDecipheriv, randomBytes, scryptSync } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { z } from 'zod'

const StoredFile = z.object({ path: z.string(), bytes: z.int(), sha256: z.string() })

const Manifest = z.object({
  format: z.literal(1),
  takenAt: z.string(),
  zone: z.enum(['extranet', 'intranet']),
  hasProductionKeys: z.boolean(),
  migrations: z.array(z.object({ name: z.string(), sha256: z.string() })),
  /** No row holds a higher transaction id. */
  lastTransaction: z.string(),
  /** `name` and `columns` are quoted for SQL. */
  tables: z.array(StoredFile.extend({ name: z.string(), columns: z.string(), rows: z.int() })),
  sequences: z.array(z.object({ name: z.string(), value: z.string() })),
  /** Paths are the same in the backup and in the data folder. */
  files: z.array(StoredFile),
  /** Hashes of uploads that the database refers to, but that were not on disk. */
  missingFiles: z.array(z.string()),
  /** `BUCKET/PREFIX`, if files were stored in S3. Its objects are not part of the backup. */
  bucket: z.string().optional(),
})
export type Manifest = z.output<typeof Manifest>

/** Receives a step's label, and how many of its items are done. */
export type Progress = (step: string, done: number, total: number) => void

/** @throws Error when BACKUP_PASSPHRASE is missing or short */
export function readPassphrase({ BACKUP_PASSPHRASE: passphrase = '' }: NodeJS.ProcessEnv): string {
  if (passphrase.length >= 12) return passphrase.normalize('NFC')
  throw new Error('请用 BACKUP_PASSPHRASE 设置备份口令，至少 12 个字符 / set BACKUP_PASSPHRASE to a passphrase of at least 12 characters')
}

const deriveKey = (passphrase: string, salt: Buffer): Buffer => scryptSync(passphrase, salt, 32, { N: 2 ** 17, maxmem: 2 ** 28 })

/** Writes `manifest.json` and `keys.enc`, which is salt(16) · nonce(12) · tag(16) · the key file under AES-256-GCM. */
export async function writeManifest(folder: string, manifest: Manifest, keys: Buffer, passphrase: string): Promise<void> {
  const text = Buffer.from(JSON.stringify(manifest))
  const [salt, nonce] = [randomBytes(16), randomBytes(12)]
  const cipher = createCipheriv('aes-256-gcm', deriveKey(passphrase, salt), nonce).setAAD(text)
  const encrypted = Buffer.concat([cipher.update(keys), cipher.final()])
  const options = { mode: 0o600, flush: true }
  await writeFile(join(folder, 'keys.enc'), Buffer.concat([salt, nonce, cipher.getAuthTag(), encrypted]), options)
  await writeFile(join(folder, 'manifest.json'), text, options)
}

/** @throws Error when the folder is no backup, the passphrase is wrong, or either file was changed */
export async function readManifest(folder: string, passphrase: string): Promise<{ manifest: Manifest; keys: Buffer }> {
  if (folder.endsWith('.partial')) throw new Error('该备份未完成，请换一份备份 / this backup is unfinished; use another')
  if (!['manifest.json', 'keys.enc'].every((name) => existsSync(join(folder, name))))
    throw new Error(
      `${folder} 里没有 manifest.json 或 keys.enc。请指定某一次备份的目录（yigongli-…），不是它的上级目录 / lacks manifest.json or keys.enc; name the folder of one backup (yigongli-…), not its parent`,
    )
  const text = await readFile(join(folder, 'manifest.json'))
  const keys = decryptKeys(await readFile(join(folder, 'keys.enc')), text, passphrase)
  const { data: manifest } = Manifest.safeParse(JSON.parse(text.toString()))
  if (manifest === undefined)
    throw new Error('备份版本高于程序版本，请安装较新的版本 / the backup is newer than this code; install the newer release')
  return { manifest, keys }
}

function decryptKeys(sealed: Buffer, manifest: Buffer, passphrase: string): Buffer {
  const key = deriveKey(passphrase, sealed.subarray(0, 16))
  try {
    const decipher = createDecipheriv('aes-256-gcm', key, sealed.subarray(16, 28), { authTagLength: 16 })
    decipher.setAAD(manifest).setAuthTag(sealed.subarray(28, 44))
    return Buffer.concat([decipher.update(sealed.subarray(44)), decipher.final()])
  } catch {
    throw new Error(
      'BACKUP_PASSPHRASE 错误，或 manifest.json、keys.enc 已损坏 / BACKUP_PASSPHRASE is wrong, or manifest.json or keys.enc is damaged',
    )
  }
}
