/**
 * Decrypts an offline package, finds the device that signed it and verifies the signature. The input is untrusted: each kind of failure has
 * its own error, which reveals nothing further.
 */
import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import { inflateRaw } from 'node:zlib'
import { compactDecrypt, compactVerify, importJWK } from 'jose'
import type { z } from 'zod'
import { PackageContent, packageType, PackedFile, packedFileType } from '#contract/portal/packages'
import { type Context, DomainError, parseJoseHeader, readJson, type Secrets, type RunInTransaction } from '#platform'
import { type Device, findDevice } from './packageKeys.ts'

/** Limit on the decompressed size, against decompression bombs. */
const maxContentBytes = 2 * 1024 * 1024

export interface OpenedPackage {
  content: z.output<typeof PackageContent>
  /** SHA-256 of the signed payload. It stays the same when the package is re-encrypted. */
  hash: Buffer
  device: Device
}

/** @throws DomainError PACKAGE_FOR_ANOTHER, PACKAGE_DAMAGED, PACKAGE_KEY_UNKNOWN, PACKAGE_CONTENT */
export async function openPackage(ctx: Context, secrets: Secrets, sealed: string): Promise<OpenedPackage> {
  const signed = await decrypt(secrets, sealed, packageType)
  const device = await signerOf(ctx, signed, packageType)
  const compressed = await verify(signed, device)
  const content = await parseContent(compressed)
  if (content.accountId !== device.accountId) throw unknownKeyError()
  return { content, hash: createHash('sha256').update(compressed).digest(), device }
}

/**
 * Decrypts and verifies a file. Files are large, so this happens outside a transaction.
 * @throws DomainError as `openPackage`
 */
export async function openFile(within: RunInTransaction, secrets: Secrets, sealed: string) {
  const signed = await decrypt(secrets, sealed, packedFileType)
  const device = await within((ctx) => signerOf(ctx, signed, packedFileType))
  const bytes = await verify(signed, device)
  const header = PackedFile.safeParse(parseJoseHeader(signed))
  if (!header.success) throw invalidContentError()
  return { ...header.data, bytes, device }
}

async function signerOf(ctx: Context, signed: string, type: string): Promise<Device> {
  const header = parseJoseHeader(signed)
  if (header === undefined) throw invalidContentError()
  const { kid, typ } = header
  const device = typ === type && typeof kid === 'string' ? await findDevice(ctx, kid) : undefined
  if (device === undefined) throw unknownKeyError()
  return device
}

async function decrypt(secrets: Secrets, sealed: string, type: string): Promise<string> {
  const header = parseJoseHeader(sealed)
  if (header?.['cty'] !== type) throw notAPackageError()
  const pair = secrets.packages.find(({ publicKey }) => publicKey.kid === header['kid'])
  if (pair === undefined) throw wrongPlatformError()
  try {
    const { plaintext } = await compactDecrypt(sealed, pair.privateKey, {
      keyManagementAlgorithms: ['ECDH-ES+A256KW'],
      contentEncryptionAlgorithms: ['A256GCM'],
      maxDecompressedLength: maxContentBytes,
    })
    return Buffer.from(plaintext).toString('latin1')
  } catch {
    throw damagedError()
  }
}

async function verify(signed: string, { key }: Device): Promise<Buffer> {
  try {
    return Buffer.from((await compactVerify(signed, await importJWK(key, 'ES256'), { algorithms: ['ES256'] })).payload)
  } catch {
    throw unknownKeyError()
  }
}

async function parseContent(compressed: Buffer): Promise<OpenedPackage['content']> {
  try {
    const json = (await promisify(inflateRaw)(compressed, { maxOutputLength: maxContentBytes })) as Buffer
    const parsed = PackageContent.safeParse(readJson(json))
    if (parsed.success) return parsed.data
  } catch {
    // Fall through: the carrier gets the same error for any invalid content.
  }
  throw invalidContentError()
}

const packageError = (code: string, zh: string, en: string) => new DomainError(code, { status: 400, sentence: { zh, en } })

const notAPackageError = () =>
  new DomainError('INVALID', {
    fields: [{ path: 'body.sealed', message: '这不是本平台的交接包，请核对文件 / this is not a package of this platform; check the file' }],
  })
const wrongPlatformError = () =>
  packageError(
    'PACKAGE_FOR_ANOTHER',
    '这个包裹是封给另一个平台的，或者封装用的钥匙这里没有，打不开。请送到它原来的平台，或请本人联网后重新打包。',
    'This package was sealed for another platform, or to a key that is not here. Take it where it belongs, or ask its author to pack again.',
  )
const damagedError = () =>
  packageError(
    'PACKAGE_DAMAGED',
    '包裹在路上被改动了，或没有读全，里面的事一件也没有办。请重新读一遍二维码，或重新拷贝文件。',
    'The package was altered on its way, or not read whole; nothing in it was done. Read the codes or copy the file again.',
  )
const unknownKeyError = () =>
  packageError(
    'PACKAGE_KEY_UNKNOWN',
    '包裹上的签名不是登记过的手机签的，里面的事一件也没有办。请本人在自己登录的手机上重新打包。',
    'The package was not signed by a registered phone; nothing in it was done. Its author should pack it again on their own phone.',
  )
const invalidContentError = () =>
  packageError(
    'PACKAGE_CONTENT',
    '包裹能打开，但里面的写法这里不认识，一件也没有办：可能是更新版本的应用打的包。请告诉系统管理员。',
    'The package opens, but what it holds is not known here and nothing was done; a later version may have made it. Tell the system administrator.',
  )
